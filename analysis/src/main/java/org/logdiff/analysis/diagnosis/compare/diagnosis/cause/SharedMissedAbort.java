package org.logdiff.analysis.diagnosis.compare.diagnosis.cause;

import static org.logdiff.analysis.diagnosis.compare.diagnosis.Support.ORDINARY;

import java.util.List;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Cause;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Difference;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Inquiry;
import org.logdiff.analysis.diagnosis.compare.diagnosis.ReplicaEvent;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Tombstone;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.diagnosis.transaction.MissedEnd;
import org.logdiff.analysis.diagnosis.transaction.Outcomes;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;

/**
 * A loser missed the same ABORT marker as a third replica, or was copied from that replica. The
 * rest is as in {@link MissedAbort}. The third replica's fault is known anyway, so this cause
 * requires no further outage, and a missed tombstone does.
 *
 * <p><b>In the files:</b> the third replica has a later record of the key, and lacks the marker of
 * that record's transaction.
 *
 * <p><b>Ruled out</b> if that transaction was committed, if a loser has stayed in the ISR, or if a
 * committed tombstone exists. If the holder lacks a marker too, only {@link MissedAbort} applies.
 *
 * <pre>
 * history: k=1 | p1: begin k=- | cut 2 | p1: abort begin a=1 commit | clean 1 3 | back 2
 * history: rebuild 1 from 2 | away 3 | b=1 | clean 1 | roll 2 | pass 2
 * given: --no-unclean-election
 *
 * offset   0      1      2      3      4      5
 * kafka1   .      .      .      a=1    COMMIT b=1
 * kafka2   .      k=-    .      a=1    COMMIT b=1
 * kafka3   k=1    .      .      a=1    COMMIT
 *
 * finding: lost-end-marker on kafka2
 *   cause: lost-end-marker (away)
 *   cause: lost-abort-marker (away)
 *   cause: lost-commit-marker (away)
 *   cause: lost-abort-marker on kafka1 (misled-cleaner)
 * finding: disputed-value
 *   cause: lost-abort-marker on kafka1 (misled-cleaner)
 *   cause: lost-tombstone on kafka3 (away)
 * verdict: kafka1 not-ruled-out, kafka2 wrong, kafka3 not-ruled-out
 * </pre>
 */
record SharedMissedAbort(MissingMarkers markers) implements Cause {

  @Override
  public void ifTombstoneFits(Inquiry inquiry, Tombstone.Fits tombstone) {
    Difference difference = inquiry.difference();
    if (inquiry.hasFound(ReplicaEvent.Loss.class)) {
      return; // an earlier cause has evidence of what misled the cleaners
    }
    List<TransactionPart> withoutMarker =
        difference
            .laterTransactionalRecords()
            .map(difference.key()::partOf)
            .filter(part -> part.outcome() != Outcomes.Outcome.COMMITTED)
            .filter(part -> markers.isMissingOnlyOnOthers(difference.holder(), part))
            .toList();
    if (withoutMarker.isEmpty() || markers.isAnyLoserInSync(difference)) {
      return;
    }
    for (int loser : difference.losers()) {
      List<MissedEnd> aborts =
          difference.key().missedAborts(loser, difference.offset(), KeyEvaluation.MISSED_ENDS);
      withoutMarker.stream()
          .flatMap(part -> aborts.stream().filter(abort -> abort.producerId() == part.producerId()))
          .findFirst()
          .ifPresent(abort -> inquiry.add(loser, ORDINARY, new MissedAbort.Event(List.of(abort))));
    }
  }
}
