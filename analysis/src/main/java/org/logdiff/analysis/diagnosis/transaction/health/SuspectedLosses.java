package org.logdiff.analysis.diagnosis.transaction.health;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.logdiff.analysis.diagnosis.transaction.health.OutlookJudge.Evidence;
import org.logdiff.analysis.diagnosis.transaction.health.OutlookJudge.Recheck;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAll;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAll.Doubt;
import org.logdiff.analysis.diagnosis.transaction.leaderless.Testimony;

/** The parts of some open data that a change of leader may have left without their markers. */
record SuspectedLosses(List<LostOnAll> parts) {

  /**
   * @param isLogNewer whether the copy of the coordinator's log is newer than the data
   */
  static SuspectedLosses of(Evidence evidence, OpenData data, boolean isLogNewer) {
    return new SuspectedLosses(
        evidence.recheck() == Recheck.ENDED
            ? List.of()
            : evidence
                .openLossesOf(data)
                .map(each ->
                    isLogNewer ? Objects.requireNonNullElse(each.ifLogIsNewer(), each) : each)
                .toList());
  }

  boolean isEmpty() {
    return parts.isEmpty();
  }

  boolean have(Doubt... anyOf) {
    return parts.stream().map(LostOnAll::doubt).anyMatch(List.of(anyOf)::contains);
  }

  boolean haveCompletedTransaction() {
    return parts.stream().anyMatch(each -> each.completedMs() != null);
  }

  boolean leaveOutcomeOpen() {
    return testimony().isVetoed()
        || have(Doubt.MAY_BE_LATE_DATA, Doubt.MAY_HAVE_GONE_ON, Doubt.MAY_HAVE_JOINED_NEXT);
  }

  Testimony testimony() {
    return parts.stream()
        .map(each -> each.proof().testimony())
        .filter(each -> !each.equals(Testimony.NONE))
        .max(Comparator.comparing(Testimony::isVetoed))
        .orElse(Testimony.NONE);
  }
}
