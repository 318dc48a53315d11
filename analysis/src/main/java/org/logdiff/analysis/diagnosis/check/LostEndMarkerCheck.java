package org.logdiff.analysis.diagnosis.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.logdiff.analysis.diagnosis.check.core.BatchCheck;
import org.logdiff.analysis.diagnosis.check.core.FindingDraft;
import org.logdiff.analysis.diagnosis.check.core.ReplicaFindings;
import org.logdiff.analysis.diagnosis.check.core.WalkedBatch;
import org.logdiff.analysis.diagnosis.check.core.WalkedLog;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.ProducerState;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Effect;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.OffsetRange;

/**
 * No data of a transaction without its end marker, if the log itself shows that the transaction had
 * ended.
 *
 * <table>
 * <caption>Rows: data at epoch e, open, is followed by the same producer's</caption>
 * <tr><td>only an empty batch</td><td>gravestone at e or e + 1 (the empty-marker law)</td><td>the marker was there, or in a gap
 *     before</td></tr>
 * <tr><td>epoch raised</td><td>data or gravestone at a higher epoch, COMMIT above e + 1, ABORT above e + 2,
 *     and a gap lies between</td><td>the marker was in a gap</td></tr>
 * </table>
 *
 * <p>Data below the log start is left out: a cleaner does not look at it any more, and nobody gets
 * it. An ABORT at e + 2 may be a fence by brokers of 4.0.0 (KAFKA-19367). The rows are those of
 * docs/internals/semantics.md, 5.2, as far as one replica shows them.
 */
final class LostEndMarkerCheck implements BatchCheck {
  private static final int CANDIDATES = 64;

  private final ReplicaFindings findings;

  /** Where data begins whose marker is known to be lost, by producer. */
  private final Map<Long, Long> told = new HashMap<>();

  /** By producer, the findings whose effect depends on whether a later marker of it follows. */
  private final Map<Long, List<FindingDraft>> undecided = new HashMap<>();

  LostEndMarkerCheck(ReplicaFindings findings) {
    this.findings = findings;
  }

  /** Whether the end of what a producer has open was found to be lost. */
  boolean hasTold(ProducerState producer) {
    return told.getOrDefault(producer.producerId(), ProducerState.NONE)
        == producer.openEpochOffset();
  }

  @Override
  public void batch(WalkedBatch batch, WalkedLog before) {
    judge(batch, before);
    boolean isCommit = batch.kind() == ProducerEvent.Kind.COMMIT;
    if (!undecided.isEmpty() && (isCommit || batch.kind() == ProducerEvent.Kind.ABORT)) {
      decide(
          batch.header().producerId(),
          "the data takes the outcome of the %s at offset %d, right or wrong"
              .formatted(batch.kind(), batch.baseOffset()),
          new Effect.Seen(isCommit ? Effect.Kind.DATA_SERVED : Effect.Kind.DATA_HIDDEN, -1));
    }
  }

  @Override
  public void end(WalkedLog state) {
    Replica replica = findings.context().replica();
    for (ProducerState open : state.openAtEnd(replica)) {
      long offset = Math.max(open.openFirstOffset(), replica.logStartOffset());
      if (!state.hides(open.openLastOffset(), replica.logEndOffset())) {
        decide(
            open.producerId(),
            "the last stable offset is stuck at or below %d until the producer's next transaction marker, whose outcome the data then takes, right or wrong"
                .formatted(offset),
            new Effect.Seen(Effect.Kind.STUCK, offset));
      }
    }
    for (long producerId : List.copyOf(undecided.keySet())) {
      decide(
          producerId,
          "the data takes the outcome of the producer's next transaction marker, right or wrong; damage may hide that marker",
          new Effect.Seen(Effect.Kind.DATA_HIDDEN, -1));
    }
  }

  private void decide(long producerId, String effect, Effect.Seen seen) {
    undecided
        .getOrDefault(producerId, List.of())
        .forEach(draft -> findings.add(draft.effectOnCommitted(effect, seen)));
    undecided.remove(producerId);
  }

  private void keep(ProducerState producer, FindingDraft draft) {
    undecided.computeIfAbsent(producer.producerId(), any -> new ArrayList<>()).add(draft);
    told.put(producer.producerId(), producer.openEpochOffset());
  }

  private void judge(WalkedBatch batch, WalkedLog before) {
    ProducerState producer = before.producer(batch.header().producerId());
    if (producer == null
        || !producer.isOpen()
        || producer.openLastOffset() < findings.context().replica().logStartOffset()
        || hasTold(producer)
        || before.hides(producer.openLastOffset(), batch.baseOffset())) {
      return;
    }
    int above = batch.header().producerEpoch() - producer.openEpoch();
    List<OffsetRange> gaps =
        before.gaps().within(producer.openLastOffset() + 1, batch.baseOffset() - 1, CANDIDATES);
    if (batch.kind() == ProducerEvent.Kind.GRAVESTONE && (above == 0 || above == 1)) {
      gravestone(batch, producer, gaps);
    } else if (!gaps.isEmpty() && raisesEpoch(batch, producer)) {
      epochBump(batch, producer, gaps);
    }
  }

  /** Whether a producer's batch is of an epoch that none can have with this data still open. */
  static boolean raisesEpoch(WalkedBatch batch, ProducerState producer) {
    int above = batch.header().producerEpoch() - producer.openEpoch();
    return switch (batch.kind()) {
      case DATA -> batch.header().isTransactional() && above > 0;
      case GRAVESTONE, COMMIT -> above > 1;
      case ABORT -> above > 2;
      case OTHER_CONTROL -> false;
    };
  }

  private void gravestone(WalkedBatch batch, ProducerState producer, List<OffsetRange> gaps) {
    boolean isItsOwn =
        producer.speaksProtocol2() && batch.header().producerEpoch() == producer.openEpoch() + 1;
    List<OffsetRange> candidates = new ArrayList<>(isItsOwn ? List.of() : gaps);
    candidates.add(new OffsetRange(batch.baseOffset(), batch.baseOffset()));
    keep(
        producer,
        draft(producer, candidates)
            .derived(
                "the empty control batch of this producer at offset "
                    + batch.baseOffset()
                    + " is what compaction leaves of a marker once its transaction has no data left, so"
                    + " this replica never had the marker together with this data",
                "law E, 5.2 j")
            .exhibit(batch, "the empty control batch"));
  }

  private void epochBump(WalkedBatch batch, ProducerState producer, List<OffsetRange> gaps) {
    FindingDraft draft =
        draft(producer, gaps)
            .observed(
                "the producer continues at epoch "
                    + batch.header().producerEpoch()
                    + ", at "
                    + batch.baseOffset())
            .derived(
                "the epoch rises only after a transaction has ended, so the marker was in a gap in between",
                "5.2 k")
            .exhibit(batch, "the producer's next batch");
    boolean canBeLate =
        producer.endOffset() != ProducerState.NONE && producer.endEpoch() == producer.openEpoch();
    if (canBeLate) {
      draft
          .reading(FindingKind.LOST_END_MARKER)
          .reading(
              FindingKind.LATE_TRANSACTIONAL_DATA,
              "the data at "
                  + producer.openEpochOffset()
                  + " arrived after the "
                  + producer.endKind()
                  + " at "
                  + producer.endOffset()
                  + " that was to end it");
    }
    keep(producer, draft);
  }

  private FindingDraft draft(ProducerState producer, List<OffsetRange> candidates) {
    String data =
        producer.openEpochOffset() == producer.openLastOffset()
            ? "offset " + producer.openLastOffset()
            : "offsets " + producer.openEpochOffset() + " to " + producer.openLastOffset();
    return findings
        .draft(
            FindingKind.LOST_END_MARKER,
            findings.context().name()
                + " missed the transaction marker of producer "
                + producer.producerId()
                + " for "
                + data)
        .about(producer.openEpochOffset())
        .among(candidates)
        .of(producer.producerId())
        .sure(Confidence.DERIVED)
        .observed(
            "producer "
                + producer.producerId()
                + " has data at "
                + data
                + " at epoch "
                + producer.openEpoch()
                + ", and no transaction marker after it")
        .assuming("the cleaners that ran on these replicas follow Kafka's rules for markers");
  }
}
