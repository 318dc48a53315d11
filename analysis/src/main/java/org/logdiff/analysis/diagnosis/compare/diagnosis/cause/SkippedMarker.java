package org.logdiff.analysis.diagnosis.compare.diagnosis.cause;

import static org.logdiff.analysis.diagnosis.compare.diagnosis.Support.ORDINARY;
import static org.logdiff.analysis.diagnosis.compare.diagnosis.Support.POSSIBLE;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Cause;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseEvidence;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseWords;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Difference;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Inquiry;
import org.logdiff.analysis.diagnosis.compare.diagnosis.ReplicaEvent;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Tombstone;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.diagnosis.compare.evidence.LeaderlessTimes;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;

/**
 * No replica got a transaction's marker, because the partition had no leader (KAFKA-20734), or the
 * new leader had lost the marker. The losers took the producer's next marker for it, which had the
 * other type. So their cleaners removed a committed value, or applied an aborted tombstone. The
 * holder missed that next marker, and kept the value.
 *
 * <p><b>In the files:</b> the transaction has written the key, or the holder's {@code .txnindex} or
 * the coordinator's log shows an aborted transaction above the value. That transaction was open
 * while the partition had no leader, or may have had none ({@link LeaderlessTimes}).
 *
 * <p><b>Ruled out</b> if the coordinator completed the transaction at another time, which rests on
 * two assumptions that the finding names, or if no replica can have missed the next marker. It is
 * not ruled out if only the losers have stayed in the ISR.
 *
 * <pre>
 * given: metadata log
 * history: brokers 4 | p1: begin k=1 | away 2 3 | p1: commit-skipped | back 3
 * history: p1: begin a=1 abort | p1: begin b=1 commit | clean | back 2
 *
 * offset   0      1      2      3      4
 * kafka1   .      .      .      b=1    COMMIT
 * kafka2   k=1    .      .      b=1    COMMIT
 * kafka3   .      .      .      b=1    COMMIT
 *
 * finding: disputed-value
 *   cause: lost-commit-marker on kafka1 (no-leader)
 *   cause: lost-commit-marker on kafka3 (no-leader)
 *   cause: lost-tombstone on kafka2 (away)
 * verdict: kafka1 not-ruled-out, kafka2 not-ruled-out, kafka3 not-ruled-out
 * </pre>
 */
public final class SkippedMarker implements Cause {
  private final CauseEvidence evidence;
  private final LeaderlessTimes leaderless;

  /**
   * By replica, the offset after the last time without a leader in which an aborted transaction was
   * open.
   */
  private final Map<Integer, Long> interruptedAborts = new HashMap<>();

  SkippedMarker(CauseEvidence evidence) {
    this.evidence = evidence;
    leaderless = evidence.details().leaderless();
  }

  @Override
  public void ifTombstoneExists(Inquiry inquiry, Tombstone.Exists tombstone) {
    KeyEvaluation key = inquiry.difference().key();
    TransactionPart part =
        tombstone.inDeletedSegment() == null
            ? key.partOf(key.history.at(tombstone.offset()))
            : null;
    if (part != null && !inquiry.hasFound(TruncatedAbort.Event.class)) {
      addIfLost(inquiry, part, false);
    }
  }

  @Override
  public void ifTombstoneFits(Inquiry inquiry, Tombstone.Fits tombstone) {
    addIfPossible(inquiry);
  }

  @Override
  public void ifOnlyLostTransactionFits(Inquiry inquiry) {
    addIfPossible(inquiry);
  }

  @Override
  public void ifNoTombstoneFits(Inquiry inquiry, Tombstone.NoneFits none) {
    addIfPossible(inquiry);
  }

  private void addIfPossible(Inquiry inquiry) {
    Difference difference = inquiry.difference();
    TransactionPart own = difference.key().partOf(difference.value());
    if (own != null && addIfLost(inquiry, own, true)) {
      return;
    }
    if (difference
            .laterTransactionalRecords()
            .map(difference.key()::partOf)
            .anyMatch(later -> leaderless.mayExplainDifference(later, false, evidence.outages()))
        || difference.offset()
            < interruptedAborts.computeIfAbsent(difference.holder(), this::lastInterruptedAbort)) {
      inquiry.addForLosers(POSSIBLE, new Event(false));
    }
  }

  private boolean addIfLost(Inquiry inquiry, TransactionPart part, boolean isCommit) {
    boolean isPossible = leaderless.mayExplainDifference(part, isCommit, evidence.outages());
    if (isPossible) {
      inquiry.addForLosers(
          leaderless.isLikelyToExplainDifference(part, isCommit, evidence.outages())
              ? ORDINARY
              : POSSIBLE,
          new Event(isCommit));
    }
    return isPossible;
  }

  /** A replica that has stayed in the ISR since then has the same next marker as the others. */
  private long lastInterruptedAbort(int replica) {
    LongStream inIndex =
        evidence.context().replicas().get(replica).abortedEntries().stream()
            .mapToLong(entry -> leaderless.lastBetween(entry.firstOffset(), entry.lastOffset()));
    return LongStream.concat(inIndex, leaderless.afterLostAborts())
        .distinct()
        .filter(offset -> offset > 0 && !evidence.outages().isInSync(replica, offset - 1))
        .max()
        .orElse(-1);
  }

  public record Event(boolean isCommit) implements ReplicaEvent.Loss {
    @Override
    public CauseWords words(String replica, Difference difference, PartitionContext context) {
      return new CauseWords(
          MissedMarkerWords.lostWithoutLeader(replica, isCommit),
          List.of(MissedMarkerWords.NOT_LOST_WITHOUT_LEADER));
    }

    @Override
    public Object form() {
      return this;
    }
  }
}
