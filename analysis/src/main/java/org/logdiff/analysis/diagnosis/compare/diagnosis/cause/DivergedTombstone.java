package org.logdiff.analysis.diagnosis.compare.diagnosis.cause;

import java.io.IOException;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Cause;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseEvidence;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseWords;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Difference;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Inquiry;
import org.logdiff.analysis.diagnosis.compare.diagnosis.ReplicaEvent;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Support;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Tombstone;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.scan.KeyRecord;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;

/**
 * A replica with the tombstone stopped, and a replica without it won an unclean election. The new
 * leader used the tombstone's offset again, and compaction has removed that record. So the logs
 * have diverged, although they have no conflicting records.
 *
 * <p><b>In the files:</b> only replicas that are behind have the tombstone. The holder's log goes
 * on in a leader epoch that they have never seen.
 *
 * <p><b>Ruled out</b> if all elections since are known, or if a replica without the tombstone lacks
 * the value too.
 *
 * <pre>
 * history: k=1 | kill 2 | kill 3 | k=- | unclean 2 | f=1 | f=2 | g=1 | clean 2
 * history: replace 3 from 2 | replace 2 from 3
 *
 * offset   0      1      2      3
 * kafka1   k=1    k=-
 * kafka2   k=1    .      f=2    g=1
 * kafka3   k=1    .      f=2    g=1
 *
 * finding: lost-tombstone on kafka2
 *   cause: lost-tombstone (away)
 *   cause: unexplained-loss on kafka1 (tail-cut-off)
 * finding: lost-tombstone on kafka3
 *   cause: lost-tombstone (away)
 *   cause: unexplained-loss on kafka1 (tail-cut-off)
 * verdict: kafka1 not-ruled-out, kafka2 probably-wrong, kafka3 probably-wrong
 * </pre>
 */
public record DivergedTombstone(CauseEvidence evidence) implements Cause {
  @Override
  public void ifTombstoneExists(Inquiry inquiry, Tombstone.Exists tombstone) throws IOException {
    if (tombstone.inDeletedSegment() != null) {
      return;
    }
    Difference difference = inquiry.difference();
    KeyRecord record = difference.key().history.at(tombstone.offset());
    if (difference.losers().stream().allMatch(record::isOn)
        && evidence.elections().mayBeOfUnrecordedTail(record)) {
      inquiry.addForLosers(Support.POSSIBLE, new Event());
    }
  }

  public record Event() implements ReplicaEvent.Loss {
    @Override
    public CauseWords words(String replica, Difference difference, PartitionContext context) {
      return new CauseWords(
          FindingKind.UNEXPLAINED_LOSS,
          LifeEvent.TAIL_CUT_OFF,
          replica,
          "an unclean election has discarded the tombstone, and "
              + replica
              + " has yet to truncate it",
          "no leader was elected uncleanly since");
    }
  }
}
