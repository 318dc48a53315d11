package org.logdiff.analysis.diagnosis.compare.diagnosis.cause;

import static org.logdiff.analysis.diagnosis.compare.diagnosis.Support.ORDINARY;
import static org.logdiff.analysis.diagnosis.compare.diagnosis.Support.POSSIBLE;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Cause;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseEvidence;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseWords;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Difference;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Inquiry;
import org.logdiff.analysis.diagnosis.compare.diagnosis.ReplicaEvent;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Tombstone;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.TransactionUse;
import org.logdiff.analysis.diagnosis.compare.scan.KeyRecord;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;

/**
 * A transaction was aborted, and some cleaners removed its records. A replica with those records
 * but without the ABORT marker then won an unclean election, and all others truncated the marker.
 * The producer's next COMMIT has made the remaining copies of the records visible.
 *
 * <p><b>In the files:</b> only some replicas have a transactional value or tombstone, and a leader
 * epoch begins between that record and the marker that seems to commit it.
 *
 * <p><b>Ruled out</b> unless an unclean election, or the return of a crashed leader, within the
 * transaction is recorded, or all replicas are known to lack its marker. A leader that is merely
 * killed within a transaction leaves a new epoch there too.
 *
 * <pre>
 * given: metadata log
 * history: k=1 | p1: begin k=- | kill 1 | p1: abort | f=1 | clean | unclean 1 | back 2 3
 * history: p1: begin f=2 commit
 *
 * offset   0      1      2      3
 * kafka1   k=1    k=-    f=2    COMMIT
 * kafka2   k=1    .      f=2    COMMIT
 * kafka3   k=1    .      f=2    COMMIT
 *
 * finding: disputed-value
 *   cause: lost-tombstone on kafka2 (away)
 *   cause: lost-abort-marker on kafka1 (tail-cut-off)
 *   cause: lost-tombstone on kafka3 (away)
 * finding: marker-lost-on-all-replicas
 * finding: unclean-election
 * verdict: kafka1 not-ruled-out, kafka2 not-ruled-out, kafka3 not-ruled-out
 * </pre>
 */
public record TruncatedAbort(CauseEvidence evidence) implements Cause {
  @Override
  public void ifTombstoneExists(Inquiry inquiry, Tombstone.Exists tombstone) throws IOException {
    Difference difference = inquiry.difference();
    if (tombstone.inDeletedSegment() == null
        && mayBeAborted(difference, tombstone.offset(), List.of(difference.holder()))) {
      inquiry.add(tombstone.replica(), ORDINARY, new Event());
    }
  }

  /**
   * The losers' cleaners have since removed the value, the aborted tombstone and its transaction.
   */
  @Override
  public void ifTombstoneFits(Inquiry inquiry, Tombstone.Fits tombstone) {
    PartitionContext context = evidence.context();
    Difference difference = inquiry.difference();
    long firstGap = tombstone.place().candidates().get(0).first();
    boolean haveHoldersTruncatedAboveGap =
        truncatingElectionsAfter(difference.offset())
            .filter(election -> election.isUnclean() && !isRestartAfterOutage(election, difference))
            .mapToInt(PartitionEvent::leaderEpoch)
            .filter(epoch -> firstGap < context.startOfEpoch(epoch))
            .anyMatch(epoch ->
                difference.holders().noneMatch(r -> context.receivedAllSinceEpoch(r, epoch)));
    if (haveHoldersTruncatedAboveGap
        && evidence.details().transactionUse() == TransactionUse.IN_PARTITION) {
      inquiry.addForLosers(POSSIBLE, new Event());
    }
  }

  @Override
  public void ifNoTombstoneFits(Inquiry inquiry, Tombstone.NoneFits none) throws IOException {
    if (mayBeAborted(inquiry.difference(), inquiry.difference().offset(), none.losers())) {
      inquiry.difference().holders().forEach(holder -> inquiry.add(holder, ORDINARY, new Event()));
    }
  }

  private boolean mayBeAborted(Difference difference, long offset, List<Integer> lacking)
      throws IOException {
    PartitionContext context = evidence.context();
    KeyRecord record = difference.key().history.at(offset);
    TransactionPart transaction = difference.key().partOf(record);
    if (transaction == null) {
      return false;
    }
    List<PartitionEvent> within =
        truncatingElectionsAfter(offset)
            .filter(election ->
                context.startOfEpoch(election.leaderEpoch()) <= transaction.nextOffset())
            .toList();
    // A cleaner goes by an unflushed marker too, so a crashed leader may itself have removed the
    // record.
    if (within.stream().anyMatch(context.cluster().leadership()::isOfPreviousLeader)) {
      return true;
    }
    return isAbortLostOnAll(transaction, offset)
        ? evidence.elections().allowTruncationAbove(record, lacking)
        : !within.isEmpty() && evidence.elections().pointToTruncationAbove(record, lacking);
  }

  /**
   * After all brokers were killed, the previous leader's return is marked as unclean, although it
   * rarely truncates anything. It is no sign of this cause if an earlier outage explains the gap.
   */
  private boolean isRestartAfterOutage(PartitionEvent election, Difference difference) {
    return evidence.context().cluster().leadership().isOfPreviousLeader(election)
        && evidence
            .outages()
            .above(difference.offset())
            .provenAbsences(difference.holder())
            .stream()
            .anyMatch(absence -> absence.untilMs() < election.timestampMs());
  }

  private Stream<PartitionEvent> truncatingElectionsAfter(long offset) {
    PartitionContext context = evidence.context();
    return context
        .cluster()
        .leadership()
        .truncatingElectionsAfter(context.epochAt(offset))
        .stream();
  }

  private boolean isAbortLostOnAll(TransactionPart transaction, long offset) {
    return evidence.transactions().lostOnAll().stream()
        .anyMatch(loss ->
            loss.producerId() == transaction.producerId()
                && loss.offsets().contains(offset)
                && !Boolean.TRUE.equals(loss.isCommit()));
  }

  public record Event() implements ReplicaEvent.WrongAssumption {
    @Override
    public CauseWords words(String replica, Difference difference, PartitionContext context) {
      return new CauseWords(
          FindingKind.LOST_ABORT_MARKER,
          LifeEvent.TAIL_CUT_OFF,
          replica,
          "an unclean election lost an ABORT marker, so "
              + replica
              + " takes an aborted record of the key for committed",
          "no unclean election has lost an ABORT marker");
    }
  }
}
