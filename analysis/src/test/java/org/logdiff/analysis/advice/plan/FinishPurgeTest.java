package org.logdiff.analysis.advice.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.analysis.diagnosis.assess.StatedPartition;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.OffsetRange;

/** DeleteRecords keeps the offset that it is given, and deletes all below it. */
class FinishPurgeTest {
  private static final Pattern OFFSET = Pattern.compile("\"offset\": ?(\\d+)");

  @ParameterizedTest
  @ValueSource(longs = {1, 7, 19})
  void thePurgeEndsAtTheLogStartOfTheShortReplica(long logStart) {
    StatedPartition partition =
        new StatedPartition(
                StatedPartition.finding(FindingKind.MISSING_BEGINNING, "k2")
                    .among(0L, List.of(new OffsetRange(0, logStart - 1))))
            .logs("0-20 " + logStart + "-20 0-20")
            .ledBy(1, 1, 2, 3);

    assertEquals(
        List.of(logStart),
        Planner.resultOf(partition.assess().facts()).plan().actionsAndAlternatives().stream()
            .filter(action -> action.type() == ClusterAction.FINISH_PURGE)
            .flatMap(action -> PlanWords.of(action).instructions().stream())
            .flatMap(instruction -> instruction.commands().stream())
            .flatMap(command -> OFFSET.matcher(command.text()).results())
            .map(offset -> Long.valueOf(offset.group(1)))
            .toList());
  }
}
