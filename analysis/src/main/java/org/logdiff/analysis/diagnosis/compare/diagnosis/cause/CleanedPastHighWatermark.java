package org.logdiff.analysis.diagnosis.compare.diagnosis.cause;

import static org.logdiff.analysis.diagnosis.compare.diagnosis.Support.ORDINARY;

import java.io.IOException;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Cause;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseEvidence;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseWords;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Difference;
import org.logdiff.analysis.diagnosis.compare.diagnosis.ElectionTraces;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Inquiry;
import org.logdiff.analysis.diagnosis.compare.diagnosis.ReplicaEvent;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Tombstone;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;

/**
 * A loser's cleaner removed the value because of a record above the high watermark, which the loser
 * truncated after a clean election. Without the fix for KAFKA-13194, {@code
 * LogCleanerManager.cleanableOffsets} does not stop at the high watermark (Kafka 2.8.0).
 *
 * <p><b>In the files:</b> the losers show a truncation, as after an {@link UncleanElection}. The
 * files do not show Kafka's version, so this cause only disputes a deletion, and never decides
 * against one.
 *
 * <p><b>Ruled out</b> if the brokers run on KRaft, if no leader epoch follows the value, or if a
 * loser's cleaner never reached that epoch. It is not listed if every holder is known to have been
 * out of the ISR.
 *
 * <p>The example stages the truncation with an election that is then stated to have been clean.
 *
 * <pre>
 * history: replicas 2 | k=1 | cut 2 | k=2 | clean 1 | unclean 2 at once
 * history: back 1 | a=1 a=2 | clean
 * given: ZooKeeper, --no-unclean-election
 *
 * offset   0      1      2
 * kafka1   .      .      a=2
 * kafka2   k=1    .      a=2
 *
 * finding: disputed-value
 *   cause: unexplained-loss on kafka1 (cleaner-bug)
 *   cause: lost-tombstone on kafka2 (away)
 * verdict: kafka1 not-ruled-out, kafka2 not-ruled-out
 * </pre>
 */
public record CleanedPastHighWatermark(CauseEvidence evidence) implements Cause {

  @Override
  public void ifTombstoneFits(Inquiry inquiry, Tombstone.Fits tombstone) throws IOException {
    // An unclean election explains the same truncation without a bug.
    if (inquiry.uncleanElection() == ElectionTraces.Sign.NONE
        && !inquiry.hasTracedCause()
        && fits(inquiry.difference())) {
      inquiry.addForLosers(ORDINARY, new Event());
    }
  }

  @Override
  public void ifNoTombstoneFits(Inquiry inquiry, Tombstone.NoneFits none) throws IOException {
    if (inquiry.hasFound(RestoredReplica.Event.class) && fits(inquiry.difference())) {
      inquiry.addForLosers(ORDINARY, new Event());
    }
  }

  private boolean fits(Difference difference) throws IOException {
    PartitionContext context = evidence.context();
    long offset = difference.offset();
    long nextEpochOffset = context.startOfEpoch(context.epochAt(offset) + 1);
    return context.cluster().isOnZooKeeper()
        && nextEpochOffset != Long.MAX_VALUE
        && evidence.elections().doLosersShowTruncation(difference)
        && !difference.holders().allMatch(evidence.outages().above(offset)::isShownAway)
        && evidence.elections().mayHaveCleanedBeyond(difference.losers(), offset, nextEpochOffset);
  }

  public record Event() implements ReplicaEvent.Loss {
    @Override
    public CauseWords words(String replica, Difference difference, PartitionContext context) {
      return new CauseWords(
          FindingKind.UNEXPLAINED_LOSS,
          LifeEvent.CLEANER_BUG,
          replica,
          replica
              + " compacted the value away because of a later one above the high watermark, which was then truncated (KAFKA-13194, a bug of old releases such as Kafka 2.8.0)",
          "no cleaner has passed the high watermark");
    }
  }
}
