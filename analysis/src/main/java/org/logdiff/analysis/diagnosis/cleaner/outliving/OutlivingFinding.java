package org.logdiff.analysis.diagnosis.cleaner.outliving;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.Fingerprint;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.diagnosis.cleaner.outliving.OutlivingValues.ReturningKey;
import org.logdiff.analysis.evidence.bulk.ListWriter;
import org.logdiff.analysis.evidence.bulk.Scratch;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.finding.Exhibits;
import org.logdiff.analysis.evidence.replica.key.PagePool;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.CopyDoubt;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.analysis.report.Step;

/** The one finding for all {@link OutlivingValues} of a replica. */
public final class OutlivingFinding {
  private static final FindingKind KIND = FindingKind.VALUE_OUTLIVES_TOMBSTONE;

  /** The keys that come back first, in that order. */
  private static final Comparator<ReturningKey> SOONEST =
      Comparator.comparingLong((ReturningKey key) -> key.deleteHorizonMs().orElse(Long.MAX_VALUE))
          .thenComparingLong(ReturningKey::offset);

  private final PassedTombstones passed;
  private final Replica replica;
  private final Optional<ListWriter<KeyEvidence>> all;
  private final List<ReturningKey> examples = new ArrayList<>();
  private long count;
  private long lastOffset;
  private boolean areAllTransactional = true;
  private boolean mayBeOfTornCopy = true;
  private boolean isAnyBesideValue;

  /**
   * @param scratch takes the list of all keys; empty if a few examples are enough
   */
  public OutlivingFinding(PassedTombstones passed, Optional<Scratch> scratch) {
    this.passed = passed;
    replica = passed.replica();
    all =
        scratch.map(store ->
            new ListWriter<>(
                store,
                (key, out) -> out.putBytes(key.bytes()),
                in -> new KeyEvidence(in.getBytes())));
  }

  /** Searches the replica. Call this once. */
  public Optional<Finding> find(String partition, String topicId, PagePool memory)
      throws IOException {
    OutlivingValues.find(passed, memory, this::add);
    return count == 0 ? Optional.empty() : Optional.of(finding(partition, topicId));
  }

  private void add(ReturningKey key) throws IOException {
    count++;
    lastOffset = Math.max(lastOffset, key.offset());
    areAllTransactional &= key.isTransactional();
    isAnyBesideValue |= key.isBesideValue();
    mayBeOfTornCopy =
        mayBeOfTornCopy
            && passed.mayBeOfTornCopy(key.offset(), key.writtenMs(), key.deleteHorizonMs());
    all.ifPresent(list -> list.add(new KeyEvidence(key.key())));
    examples.add(key);
    examples.sort(SOONEST);
    if (examples.size() > LossDetail.Keys.MOST_EXAMPLES) {
      examples.remove(examples.size() - 1);
    }
  }

  private Finding finding(String partition, String topicId) throws IOException {
    ReturningKey first = examples.get(0);
    List<String> assumptions =
        passed.mayRetentionComeFirst()
            ? List.of("retention does not delete the values before the tombstones expire")
            : List.of();
    LossDetail.Keys keys =
        new LossDetail.Keys(
                examples.stream().map(each -> new KeyEvidence(each.key())).toList(),
                count,
                true,
                null)
            .with(all.map(ListWriter::toList).orElse(List.of()));
    String node = Fingerprint.node(replica.nodeId(), replica.name());
    return new FindingBuilder(
            KIND,
            // The last offset, so that a further fault is not taken for a known one.
            Fingerprint.of(KIND, partition, topicId, node, null, lastOffset),
            replica.name(),
            "%s %s come back on %s %s, because %s below the cleaner checkpoint"
                .formatted(
                    Figures.count(count, "deleted key"),
                    mayBeOfTornCopy || !assumptions.isEmpty() ? "may" : "will",
                    replica.name(),
                    passed.expiry(first.deleteHorizonMs()),
                    count == 1
                        ? "both its value and its tombstone are"
                        : "both their values and their tombstones are"))
        .at(first.offset())
        .key(new KeyEvidence(first.key()))
        .confidence(
            assumptions.isEmpty() && !mayBeOfTornCopy ? Confidence.DERIVED : Confidence.INFERRED)
        .assumptions(assumptions)
        .reasoning(reasoning(first))
        .exhibits(new Exhibits().batch(replica, first.offset(), "the tombstone").toList())
        .detail(FindingDetail.of(LossDetail.NONE.with(keys)))
        // One file is of one pass. Only a follower that has fetched the tombstone from a compacted
        // log, and was cleaned between the copies of that file and the checkpoint, looks the same.
        .doubtedIf(
            mayBeOfTornCopy,
            isAnyBesideValue
                ? CopyDoubt.Reason.CHANGED_WITHOUT_SIGN
                : CopyDoubt.Reason.CHANGED_DURING_COPY)
        .build();
  }

  private List<Step> reasoning(ReturningKey first) {
    return List.of(
        new Step(
            Confidence.OBSERVED,
            "the committed tombstone at offset %d is its key's last record, and follows a committed value"
                .formatted(first.offset()),
            null),
        new Step(Confidence.OBSERVED, "the cleaner checkpoint is " + passed.checkpoint(), null),
        new Step(
            Confidence.DERIVED,
            "a pass builds its offset map from the checkpoint on, so it will remove the tombstone and keep the value",
            "2"),
        new Step(
            Confidence.INFERRED,
            (areAllTransactional
                    ? "the cleaner left transactional tombstones out of its offset map after that had filled up (KAFKA-21410), or "
                    : "")
                + "the partition's files were replaced or restored under an old cleaner checkpoint",
            null));
  }
}
