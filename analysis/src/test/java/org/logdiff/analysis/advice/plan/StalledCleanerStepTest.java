package org.logdiff.analysis.advice.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.analysis.diagnosis.assess.StatedPartition.finding;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.diagnosis.assess.StatedPartition;
import org.logdiff.analysis.report.FindingKind;

class StalledCleanerStepTest {
  @ParameterizedTest
  @CsvSource({
    "k2, 0-20-20 0-4-20 0-20-20, false",
    "k2, 0-20-20 0-20-20 0-20-20, true",
    "k3, 0-20-20 0-4-20 0-20-20, true"
  })
  void onlyAStallThatTheRebuildEndsGetsNoStep(String stalled, String logs, boolean hasStep) {
    StatedPartition partition =
        new StatedPartition(
                finding(FindingKind.LOST_ABORT_MARKER, "k2"),
                finding(FindingKind.STALLED_CLEANER, stalled))
            .logs(logs)
            .ledBy(1, 1, 2, 3);
    List<ActionType> types =
        Planner.resultOf(partition.assess().facts()).plan().actions().stream()
            .map(Action::type)
            .toList();

    assertTrue(types.contains(ClusterAction.REBUILD_BY_REASSIGNMENT), types::toString);
    assertEquals(hasStep, types.contains(Note.CHECK_CLEANER), types::toString);
  }
}
