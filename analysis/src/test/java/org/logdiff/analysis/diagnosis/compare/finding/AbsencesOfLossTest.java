package org.logdiff.analysis.diagnosis.compare.finding;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.ComparedHistory;
import org.logdiff.analysis.NotedHistory;
import org.logdiff.analysis.Planned;
import org.logdiff.analysis.model.ControllerNote.PartitionState;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.report.PartitionReport;

/** Broker 2 is away twice: first for a day and without harm, then while k is deleted. */
class AbsencesOfLossTest {
  private static final String HARMLESS = "k=1 | away 2 | wait 86400000 | back 2 | wait 10 | ";

  @ParameterizedTest
  @ValueSource(
      strings = {
        // It is still away.
        "away 2 | k=- x=1 | clean 1 3",
        // It has fetched a record between the two.
        "j=1 | away 2 | k=- x=1 | clean 1 3 | back 2",
        // Only the leader epoch tells: the producers' clocks run backwards.
        "leader 3 | clocks -999999999 | j=1 | away 2 | k=- x=1 | clean 1 3 | back 2"
      })
  void sinceNamesTheSecondAbsence(String rest) {
    History history = History.history(HARMLESS + rest);
    List<PartitionState> states =
        history.controllerNotes().stream()
            .filter(PartitionState.class::isInstance)
            .map(PartitionState.class::cast)
            .toList();
    long leftLastMs = -1;
    for (int i = 1; i < states.size(); i++) {
      if (states.get(i - 1).isr().contains(2) && !states.get(i).isr().contains(2)) {
        leftLastMs = states.get(i).atMs();
      }
    }
    PartitionReport report = ComparedHistory.report(history.replay(), NotedHistory.noted(history));
    assertEquals(leftLastMs, Planned.assessmentOf(report).since().orElseThrow().fromMs());
  }
}
