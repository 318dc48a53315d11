package org.logdiff.live.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.evidence.fetched.ObservedHistory;
import org.logdiff.analysis.evidence.fetched.ObservedPeriod;
import org.logdiff.analysis.report.Severity;
import org.logdiff.live.state.StoredVerdict.Doubt;
import org.logdiff.live.state.StoredVerdict.StoredFindings;

/** Broker 2 has lacked the beginning of its log, and now all replicas agree. */
class ClearanceTest {
  private static final List<Integer> ALL = List.of(1, 2, 3);

  @Test
  void anElectionOfTheShortReplicaIsNoRepair() {
    assertEquals(List.of(Doubt.UNPROVEN), after(seen(0, 1, ALL), seen(1, 2, ALL)));
    assertEquals(List.of(Doubt.UNPROVEN), after(seen(0, 1, ALL), seen(1, 2, ALL), seen(2, 1, ALL)));
  }

  @Test
  void aFinishedPurgeEndsTheFinding() {
    assertEquals(List.of(), after(seen(0, 1, ALL), seen(1, 3, ALL)));
  }

  @Test
  void theRebuiltReplicaMayLead() {
    assertEquals(
        List.of(),
        after(seen(0, 1, ALL), seen(1, 1, List.of(1, 3)), seen(2, 1, ALL), seen(3, 2, ALL)));
  }

  @Test
  void theShortReplicaMayHaveLedInAnEpochThatNobodyObserved() {
    assertEquals(List.of(Doubt.UNPROVEN), after(seen(0, 1, ALL), seen(2, 1, ALL)));
    assertEquals(List.of(), after(seen(0, 1, ALL), seen(1, 1, ALL)));
  }

  private static ObservedPeriod seen(int epoch, int leader, List<Integer> replicas) {
    return ObservedPeriod.at(
        epoch * 60_000L, leader, epoch, replicas, replicas, 86_400_000, false, 100, true);
  }

  private static List<Doubt> after(ObservedPeriod... periods) {
    StoredFindings loss =
        new StoredFindings(
            "missing-beginning", Severity.ERROR, "broker 2", 1, "f", List.of("f"), 0);
    return new Clearance(
            List.of(loss),
            new ObservedHistory("id", List.of(periods), ObservedPeriod.UNKNOWN),
            List.of(),
            Map.of("f", new Recurrence(Set.of(), Set.of(), Set.of(), false, false)),
            ALL,
            Set.of(),
            true,
            true,
            true)
        .remaining().stream().map(StoredFindings::doubt).toList();
  }
}
