package org.logdiff.analysis.diagnosis.compare.diagnosis.cause;

import static org.logdiff.analysis.diagnosis.compare.diagnosis.Support.ORDINARY;
import static org.logdiff.analysis.diagnosis.compare.diagnosis.Support.POSSIBLE;

import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.cleaner.TombstoneSkipping;
import org.logdiff.analysis.diagnosis.cleaner.TombstoneSkipping.Chance;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseAcrossKeys;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseEvidence;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseSearch;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseWords;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Difference;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Inquiry;
import org.logdiff.analysis.diagnosis.compare.diagnosis.PossibleCauses;
import org.logdiff.analysis.diagnosis.compare.diagnosis.ReplicaEvent;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Tombstone;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyGroups;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.TransactionUse;
import org.logdiff.analysis.diagnosis.compare.scan.Survey;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.OffsetRange;

/**
 * The holder received the tombstone, but its cleaner left it out of the offset map, and later
 * removed it without the value (KAFKA-21410). That needs no outage. Cleaners that work on the same
 * log fill their maps at the same offset, so several holders do not confirm each other.
 *
 * <p><b>In the files:</b> the logs fit {@link MissedTombstone}, and have transactions.
 *
 * <p><b>Ruled out</b> if a file shows that the tombstone was not transactional, if the gaps are too
 * few for the tombstones of all such keys, or by {@link TombstoneSkipping}. If it needs a smaller
 * offset map than Kafka's default, it is only possible, and is listed only if a holder has stayed
 * in the ISR and no missed ABORT marker fits.
 *
 * <p>The example stages the same files with an outage that the metadata log does not record.
 *
 * <pre>
 * history: brokers 4 | k=1 | p1: begin a=1 abort | kill 2 | p1: begin k=- b=1 commit
 * history: clean 1 3 | back 2 | clean 2
 * recorded: brokers 4 | k=1 | p1: begin a=1 abort | kill 2 | p1: begin k=- b=1 commit
 * recorded: back 2 | clean
 * given: small offset map
 *
 * offset   0      1      2      3      4      5
 * kafka1   .      .      .      .      b=1    COMMIT
 * kafka2   k=1    .      .      .      b=1    COMMIT
 * kafka3   .      .      .      .      b=1    COMMIT
 *
 * finding: disputed-value
 *   cause: unexplained-loss on kafka1 (unknown)
 *   cause: unexplained-loss on kafka3 (unknown)
 *   cause: lost-tombstone on kafka2 (unknown)
 *   cause: lost-tombstone on kafka2 (cleaner-bug)
 * verdict: kafka1 not-ruled-out, kafka2 not-ruled-out, kafka3 not-ruled-out
 * </pre>
 */
public final class SkippedTombstone implements CauseAcrossKeys {
  private final CauseEvidence evidence;
  private final List<TombstoneSkipping> byReplica;

  /** The samples that no missed tombstone explains, but a skipped one. */
  private final BitSet onlySkipped = new BitSet();

  private boolean areGapsTooFew;

  SkippedTombstone(CauseEvidence evidence) {
    this.evidence = evidence;
    PartitionContext context = evidence.context();
    byReplica =
        IntStream.range(0, context.replicas().size())
            .mapToObj(r ->
                TombstoneSkipping.of(
                    context.cluster().configuration(),
                    context.replicas().get(r).nodeId(),
                    firstRemovedOffset(evidence.partition().survey(), r)))
            .toList();
  }

  private static long firstRemovedOffset(Survey survey, int replica) {
    return survey.firstBatchOffset > 0
        ? 0
        : Stream.of(survey.nobody, survey.lacking[replica])
            .filter(ranges -> !ranges.isEmpty())
            .mapToLong(ranges -> ranges.first(0))
            .min()
            .orElse(Long.MAX_VALUE);
  }

  @Override
  public void ifTombstoneExists(Inquiry inquiry, Tombstone.Exists tombstone) {
    if (tombstone.inDeletedSegment() != null
        || inquiry.difference().key().history.at(tombstone.offset()).isTransactional()) {
      add(inquiry, tombstone.offset());
    }
  }

  @Override
  public void ifTombstoneFits(Inquiry inquiry, Tombstone.Fits tombstone) {
    if (tombstone.kind() == FindingKind.LOST_TOMBSTONE) {
      List<OffsetRange> places = tombstone.place().possible().ranges();
      add(inquiry, places.get(places.size() - 1).last());
    }
  }

  @Override
  public void ifNoTombstoneFits(Inquiry inquiry, Tombstone.NoneFits none) throws IOException {
    Difference difference = inquiry.difference();
    if (hasTransactions()
        && difference.isKeyGone()
        && hasHolderInSync(difference)
        && !difference.isOnlyInDamagedSegments(evidence.context())) {
      evidence
          .tombstones()
          .fittingGaps(difference)
          .ifPresent(tombstone -> ifTombstoneFits(inquiry, tombstone));
    }
  }

  private void add(Inquiry inquiry, long highestOffset) {
    Difference difference = inquiry.difference();
    Chance chance =
        hasTransactions()
            ? byReplica.get(difference.holder()).upTo(highestOffset)
            : Chance.RULED_OUT;
    if (chance == Chance.POSSIBLE) {
      inquiry.addForHolder(ORDINARY, new Event(false));
    } else if (chance == Chance.ONLY_WITH_SMALLER_MAP && hasHolderInSync(difference)) {
      inquiry.addForHolder(POSSIBLE, new Event(true));
    }
  }

  @Override
  public void noteSample(int key, List<PossibleCauses> explanations) {
    // A later record of the key may be the tombstone, which then needs no gap.
    long highestOffset = evidence.details().groups().highestOffset(key);
    onlySkipped.set(
        key,
        explanations.stream()
            .anyMatch(each -> isOnlySkipped(each) && each.difference().offset() == highestOffset));
  }

  private static boolean isOnlySkipped(PossibleCauses each) {
    return each.tombstone() instanceof Tombstone.NoneFits && each.has(Event.class);
  }

  @Override
  public void survey(CauseSearch.Keys keys) {
    if (onlySkipped.isEmpty()) {
      return;
    }
    KeyGroups groups = evidence.details().groups();
    OffsetDemand demand = new OffsetDemand(evidence.details().gaps().all(), 0);
    for (KeyGroups.Range group : groups.all()) {
      if (groups.keysOf(group).anyMatch(onlySkipped::get)) {
        groups.keysOf(group).mapToLong(groups::highestOffset).forEach(demand::addTombstoneAbove);
      }
    }
    areGapsTooFew = demand.shortage().isPresent();
  }

  @Override
  public List<PossibleCauses> revise(int key, List<PossibleCauses> some, CauseSearch search) {
    return some.stream()
        .map(each ->
            (areGapsTooFew && isOnlySkipped(each)) || isFarFetched(each) ? without(each) : each)
        .toList();
  }

  /** A setting that no file shows is not supposed where a missed ABORT explains the difference. */
  private static boolean isFarFetched(PossibleCauses each) {
    return each.has(MissedAbort.Event.class)
        && each.causes().stream()
            .anyMatch(cause -> cause.event() instanceof Event event && event.needsSmallerMap());
  }

  private static PossibleCauses without(PossibleCauses each) {
    return new PossibleCauses(
        each.difference(),
        each.tombstone(),
        each.causes().stream().filter(cause -> !(cause.event() instanceof Event)).toList(),
        each.inSync());
  }

  private boolean hasTransactions() {
    return evidence.details().transactionUse() == TransactionUse.IN_PARTITION;
  }

  private boolean hasHolderInSync(Difference difference) {
    return difference.holders().anyMatch(r -> evidence.outages().isInSync(r, difference.offset()));
  }

  public record Event(boolean needsSmallerMap) implements ReplicaEvent.Deletion {
    @Override
    public CauseWords words(String replica, Difference difference, PartitionContext context) {
      return new CauseWords(
          FindingKind.LOST_TOMBSTONE,
          LifeEvent.CLEANER_BUG,
          replica,
          "the key was deleted, and the cleaner of "
              + replica
              + " skipped the tombstone after its offset map was full (KAFKA-21410"
              + (needsSmallerMap ? ", only with a smaller map than Kafka's default)" : ")"),
          "no cleaner has skipped the tombstone");
    }

    @Override
    public Object form() {
      return this;
    }
  }
}
