package org.logdiff.analysis.diagnosis.transaction.health;

import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.logdiff.analysis.diagnosis.transaction.health.Coordinators.Ownership;
import org.logdiff.analysis.diagnosis.transaction.health.OpenData.Sign;
import org.logdiff.analysis.diagnosis.transaction.health.Outlook.Reason;
import org.logdiff.analysis.diagnosis.transaction.health.Outlook.Waiting;
import org.logdiff.analysis.diagnosis.transaction.health.OutlookFacts.Fate;

/**
 * The two tables of "Whether waiting helps" in docs/reference/transactions.md, row by row. In each,
 * the first row that applies decides.
 */
final class OutlookTable {
  record Row(Reason reason, BiPredicate<OutlookFacts, Fate> applies) {}

  /** A row that replaces the answer of the first table. */
  record Correction(Reason reason, BiPredicate<OutlookFacts, Reason> applies) {}

  static final List<Row> ROWS =
      List.of(
          row(Reason.ENDING, OutlookFacts::hasEndedSince),
          row(Reason.LATE_DATA, it -> it.data().epochOfMarkerBefore() > it.data().firstEpoch()),
          bySign(Reason.OUTDATED_SNAPSHOT, Sign.OUTDATED_SNAPSHOT, it -> !it.isOngoing()),
          row(Reason.MARKER_MISSED, it -> it.data().has(Sign.MARKER_MISSED)),
          bySign(Reason.UNREADABLE, Sign.DAMAGE, it -> !it.isOngoing()),
          bySign(
              Reason.CLEANER_PASSED, Sign.CLEANER_PASSED, it -> !it.data().mayFetchMarkerAgain()),
          coordinated(Reason.NO_TIMEOUT, it -> it.isUndecided() && !it.hasTimeout()),
          stranded(Reason.NO_COORDINATOR, it -> it.ownership() == Ownership.ORPHANED),
          stranded(Reason.EPOCH_EXHAUSTED, it -> Coordinators.isEpochExhausted(it.entry())),
          byFate(
              Reason.LATE_DATA,
              Fate.NONE_DUE,
              it ->
                  it.data().epochOfMarkerBefore() == it.data().firstEpoch()
                      && !it.owners().mayBeDropped()
                      && !it.mayHaveLostMarker()),
          byFate(Reason.NOT_RUNNING, Fate.NONE_DUE),
          coordinated(Reason.COORDINATOR_OFFLINE, CoordinatorState::isDown),
          coordinated(Reason.BELOW_MIN_ISR, it -> !it.refusingIsrs().isEmpty()),
          new Row(
              Reason.COORDINATOR_LATE,
              (it, fate) ->
                  (it.isCoordinated() || fate == Fate.PERHAPS_AWAITED)
                      && it.coordinator().isLate()),
          coordinated(Reason.COORDINATOR_CHANGED, it -> it.ownership() != Ownership.OWNED),
          coordinated(Reason.MIN_ISR_UNKNOWN, it -> !it.shortIsrs().isEmpty()),
          byFate(Reason.RUNNING, Fate.AWAITED, it -> it.coordinator().isUndecided()),
          new Row(Reason.ENDING, (it, fate) -> fate == Fate.AWAITED || fate == Fate.ON_ITS_WAY),
          byFate(Reason.ENDED_AFTER_COPY, Fate.BEYOND_COPY),
          byFate(Reason.FINISHED, Fate.LOST),
          byFate(Reason.MAY_BE_COMMITTED, Fate.LOST_OR_NONE_DUE),
          byFate(Reason.FORGOTTEN, Fate.FORGOTTEN),
          row(Reason.TOO_OLD, OutlookFacts::isTooOld),
          row(Reason.NO_ENTRY, it -> it.coordinator().entry() == null),
          row(Reason.ENTRY_OLDER, it -> true));

  static final List<Correction> CORRECTIONS =
      List.of(
          new Correction(
              Reason.MARKER_LOST_ON_ALL_REPLICAS,
              (it, first) -> !it.confirmedLosses(first).isEmpty()),
          ifWaitingHelps(Reason.BEGAN_EARLIER, OutlookFacts::seemsToBeginEarlier),
          ifWaitingHelps(
              Reason.ENDED_AFTER_COPY,
              it -> it.coordinator().listsPartition() && it.suspected().haveCompletedTransaction()),
          new Correction(
              Reason.MAY_BE_COMMITTED,
              (it, first) -> isUnclear(it, first) && it.mayAbortHideCommit()),
          new Correction(Reason.NOT_RUNNING, OutlookTable::isUnclear));

  private OutlookTable() {}

  static Reason firstAnswer(OutlookFacts facts) {
    Fate fate = facts.fate();
    return ROWS.stream()
        .filter(row -> row.applies().test(facts, fate))
        .findFirst()
        .orElseThrow()
        .reason();
  }

  static Reason corrected(OutlookFacts facts, Reason first) {
    return CORRECTIONS.stream()
        .filter(row -> row.applies().test(facts, first))
        .map(Correction::reason)
        .findFirst()
        .orElse(first);
  }

  private static boolean isUnclear(OutlookFacts facts, Reason first) {
    return first == Reason.MAY_BE_COMMITTED
        || (first.isOver() && facts.suspected().leaveOutcomeOpen());
  }

  private static Row row(Reason reason, Predicate<OutlookFacts> condition) {
    return new Row(reason, (it, fate) -> condition.test(it));
  }

  private static Row bySign(Reason reason, Sign sign, Predicate<OutlookFacts> condition) {
    return row(reason, it -> it.data().has(sign) && condition.test(it));
  }

  private static Row byFate(Reason reason, Fate wanted) {
    return byFate(reason, wanted, it -> true);
  }

  private static Row byFate(Reason reason, Fate wanted, Predicate<OutlookFacts> condition) {
    return new Row(reason, (it, fate) -> fate == wanted && condition.test(it));
  }

  private static Row coordinated(Reason reason, Predicate<CoordinatorState> condition) {
    return row(reason, it -> it.isCoordinated() && condition.test(it.coordinator()));
  }

  /** These rows allow an abort although the entry is Ongoing. */
  private static Row stranded(Reason reason, Predicate<CoordinatorState> condition) {
    return row(
        reason,
        it ->
            it.isCoordinated()
                && condition.test(it.coordinator())
                && it.isAllOfOngoingTransaction());
  }

  private static Correction ifWaitingHelps(Reason reason, Predicate<OutlookFacts> condition) {
    return new Correction(
        reason, (it, first) -> first.waiting() == Waiting.HELPS && condition.test(it));
  }
}
