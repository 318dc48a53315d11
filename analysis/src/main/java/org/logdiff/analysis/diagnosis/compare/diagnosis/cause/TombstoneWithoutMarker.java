package org.logdiff.analysis.diagnosis.compare.diagnosis.cause;

import static org.logdiff.analysis.diagnosis.compare.diagnosis.Support.POSSIBLE;

import java.util.List;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Cause;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseEvidence;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Inquiry;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Tombstone;
import org.logdiff.analysis.diagnosis.compare.diagnosis.TombstonePlace;
import org.logdiff.analysis.diagnosis.transaction.MarkerLoss;
import org.logdiff.analysis.diagnosis.transaction.Outcomes;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;

/**
 * The key's tombstone was aborted, but the losers lack the ABORT marker. Their cleaners applied the
 * tombstone all the same, and later removed it. The old bug KAFKA-13727 has this effect.
 *
 * <p><b>In the files:</b> every loser lacks the marker of a transaction, and a possible offset of
 * the tombstone lies among that transaction's offsets.
 *
 * <p><b>Ruled out</b> if the transaction was committed, if a loser has its marker, or if a
 * committed tombstone exists.
 *
 * <pre>
 * history: replicas 2 | [k=1 a=1 b=1 c=1] | cut 2 | p1: begin [d=1 k=-] abort | roll
 * history: fullpass 1 | wait 1000 | pass 1 | wait 1000 | fullpass 1
 * given: KAFKA_13727
 *
 * offset   0      1      2      3      4      5      6
 * kafka1   .      a=1    b=1    c=1    d=1    .      .
 * kafka2   k=1    a=1    b=1    c=1
 *
 * finding: lost-end-marker on kafka1
 *   cause: lost-end-marker (away)
 *   cause: lost-abort-marker (away)
 *   cause: lost-commit-marker (away)
 *   cause: lost-end-marker (cleaner-bug)
 * finding: tombstone-gone-before-catch-up on kafka2
 *   cause: tombstone-gone-before-catch-up (away)
 *   cause: lost-abort-marker on kafka1 (misled-cleaner)
 * verdict: kafka1 wrong, kafka2 probably-wrong
 * </pre>
 */
record TombstoneWithoutMarker(CauseEvidence evidence) implements Cause {

  @Override
  public void ifTombstoneFits(Inquiry inquiry, Tombstone.Fits tombstone) {
    List<Integer> withoutMarker =
        evidence.transactions().losses().stream()
            .filter(loss -> inquiry.difference().losers().contains(loss.replica()))
            .filter(loss -> loss.part().outcome() != Outcomes.Outcome.COMMITTED)
            .filter(loss -> canContain(loss.part(), tombstone.place()))
            .map(MarkerLoss::replica)
            .distinct()
            .toList();
    if (withoutMarker.containsAll(inquiry.difference().losers())) {
      withoutMarker.forEach(loser -> inquiry.add(loser, POSSIBLE, MissedAbort.WITHOUT_TRACE));
    }
  }

  private static boolean canContain(TransactionPart part, TombstonePlace place) {
    return place.candidates().stream()
        .anyMatch(gap -> gap.first() <= part.lastOffset() && part.firstOffset() <= gap.last());
  }
}
