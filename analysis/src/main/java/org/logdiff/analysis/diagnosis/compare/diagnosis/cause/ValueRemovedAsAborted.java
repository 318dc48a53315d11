package org.logdiff.analysis.diagnosis.compare.diagnosis.cause;

import static org.logdiff.analysis.diagnosis.compare.diagnosis.Support.ORDINARY;
import static org.logdiff.analysis.diagnosis.compare.diagnosis.Support.POSSIBLE;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Cause;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseEvidence;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseWords;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Difference;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Inquiry;
import org.logdiff.analysis.diagnosis.compare.diagnosis.ReplicaEvent;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Tombstone;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.format.index.AbortedTxn;

/**
 * A loser received the value in a transaction, and missed the COMMIT marker. The producer's next
 * ABORT marker ended the transaction there, so the loser's cleaner removed the value as aborted.
 *
 * <p><b>In the files:</b> the loser's next marker or its {@code .txnindex} aborts the value's
 * transaction, or another replica lacks the same marker.
 *
 * <p><b>Ruled out</b> if the value is not transactional, if the loser commits its transaction, if a
 * loser has stayed in the ISR, or if a committed tombstone exists.
 *
 * <pre>
 * history: p1: begin k=1 commit | a=1 a=2 | roll | pass 1 | clean 2 | rebuild 3 from 2
 * history: p1: begin b=1 abort | roll 3 | pass 3
 * given: KAFKA_8351, small segments, --no-unclean-election
 *
 * offset   0      1      2      3      4      5
 * kafka1   k=1    COMMIT .      a=2    b=1    ABORT
 * kafka2   k=1    .      .      a=2    b=1    ABORT
 * kafka3   .      .      .      a=2    .      ABORT
 *
 * finding: lost-commit-marker on kafka2
 *   cause: lost-commit-marker (away)
 *   cause: lost-commit-marker (cleaner-bug)
 * finding: transaction-index-missing-entry on kafka3
 * finding: disputed-value
 *   cause: missing-segment on kafka3 (incomplete-copy)
 *   cause: unexplained-loss on kafka3 (misled-cleaner)
 *   cause: unexplained-loss on kafka3 (lost-segment)
 *   cause: lost-tombstone on kafka1 (away)
 *   cause: lost-tombstone on kafka2 (away)
 * verdict: kafka1 not-ruled-out, kafka2 wrong, kafka3 wrong
 * </pre>
 */
public final class ValueRemovedAsAborted implements Cause {
  private final CauseEvidence evidence;
  private final MissingMarkers markers;
  private final Map<Integer, Set<Long>> firstAbortedOffsets = new HashMap<>();

  ValueRemovedAsAborted(CauseEvidence evidence, MissingMarkers markers) {
    this.evidence = evidence;
    this.markers = markers;
  }

  @Override
  public void ifTombstoneFits(Inquiry inquiry, Tombstone.Fits tombstone) {
    Difference difference = inquiry.difference();
    TransactionPart part = difference.key().partOf(difference.value());
    if (part == null || markers.isAnyLoserInSync(difference)) {
      return;
    }
    for (int loser : difference.losers()) {
      boolean isExplained =
          inquiry.found().stream().anyMatch(cause -> cause.isLoss() && cause.replica() == loser);
      boolean isCommittedThere = evidence.transactions().endsOtherwise(loser, part, false);
      if (isExplained || isCommittedThere) {
        continue;
      }
      if (evidence.transactions().isKept(part)
          || markers.isMissingOnlyOnOthers(difference.holder(), part)) {
        inquiry.add(loser, ORDINARY, new Event(part));
      } else if (isAbortedOn(loser, part)) {
        // If the holder lacks the marker, the loser's ABORT may well be the true outcome.
        inquiry.add(
            loser,
            markers.isMissingOn(difference.holder(), part) ? POSSIBLE : ORDINARY,
            new Event(part));
      }
    }
  }

  private boolean isAbortedOn(int replica, TransactionPart part) {
    return evidence.transactions().endsOtherwise(replica, part, true)
        || firstAbortedOffsets
            .computeIfAbsent(replica, this::readFirstAbortedOffsets)
            .contains(part.firstOffset());
  }

  private Set<Long> readFirstAbortedOffsets(int replica) {
    return evidence.context().replicas().get(replica).abortedEntries().stream()
        .map(AbortedTxn::firstOffset)
        .collect(Collectors.toSet());
  }

  public record Event(TransactionPart part) implements ReplicaEvent.Loss {
    @Override
    public CauseWords words(String replica, Difference difference, PartitionContext context) {
      return new CauseWords(
          FindingKind.UNEXPLAINED_LOSS,
          LifeEvent.MISLED_CLEANER,
          replica,
          replica
              + " lacked the COMMIT of producer "
              + part.producerId()
              + "'s transaction at "
              + part.firstOffset()
              + ", and its cleaner removed the value as aborted",
          CauseWords.NOT_MISLED);
    }
  }
}
