package org.logdiff.analysis.diagnosis.compare.diagnosis.cause;

import static org.logdiff.analysis.diagnosis.compare.diagnosis.Support.ORDINARY;

import org.logdiff.analysis.diagnosis.compare.diagnosis.Cause;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseEvidence;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseWords;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Difference;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Inquiry;
import org.logdiff.analysis.diagnosis.compare.diagnosis.ReplicaEvent;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Tombstone;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;

/**
 * A loser's {@code .txnindex} lost an entry, or an old cleaner removed a marker too early. The
 * cleaner learns from that index which records are aborted, so it let an aborted record supersede
 * the value.
 *
 * <p><b>In the files:</b> a cleaner has passed a later record of the key and has kept it, although
 * no COMMIT marker ends its transaction there.
 *
 * <p><b>Ruled out</b> if no replica has such a record, or if a committed tombstone exists.
 *
 * <pre>
 * history: [k=1 a=1 a=2 b=1 c=1] | p1: begin k=2 abort | d=1
 * history: roll | pass | pass 2
 * given: KAFKA_13727
 *
 * offset   0      1      2      3      4      5      6      7
 * kafka1   k=1    .      a=2    b=1    c=1    k=2    ABORT  d=1
 * kafka2   .      .      a=2    b=1    c=1    k=2    ABORT  d=1
 * kafka3   k=1    .      a=2    b=1    c=1    k=2    ABORT  d=1
 *
 * finding: disputed-value
 *   cause: unexplained-loss on kafka2 (misled-cleaner)
 *   cause: lost-tombstone on kafka1 (away)
 *   cause: lost-tombstone on kafka3 (away)
 * verdict: kafka1 not-ruled-out, kafka2 not-ruled-out, kafka3 not-ruled-out
 * </pre>
 */
public record UncommittedRecordKept(CauseEvidence evidence) implements Cause {

  @Override
  public void ifTombstoneFits(Inquiry inquiry, Tombstone.Fits tombstone) {
    Difference difference = inquiry.difference();
    difference
        .laterTransactionalRecords()
        .filter(record -> evidence.transactions().isKept(difference.key().partOf(record)))
        .findFirst()
        .ifPresent(record -> inquiry.addForLosers(ORDINARY, new Event(record.offset())));
  }

  public record Event(long keptOffset) implements ReplicaEvent.Loss {
    @Override
    public CauseWords words(String replica, Difference difference, PartitionContext context) {
      return new CauseWords(
          FindingKind.UNEXPLAINED_LOSS,
          LifeEvent.MISLED_CLEANER,
          replica,
          "the cleaner of "
              + replica
              + " let the record at "
              + keptOffset
              + " supersede the value, though no COMMIT ends it there: a .txnindex was lost, or a marker removed too early",
          CauseWords.NOT_MISLED);
    }
  }
}
