package org.logdiff.cli.output.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.report.NotExamined;

class NotExaminedLinesTest {
  @Test
  void anUndeterminedComparisonIsAlwaysOnTheScreen() {
    NotExamined note = new NotExamined(null, "foo-0", "a marker is not decided", false);
    assertEquals(List.of(), new NotExaminedLines().add(List.of(note)).open());

    List<String> open =
        new NotExaminedLines()
            .add(List.of(note.withCause(NotExamined.Cause.COMPARISON_UNDETERMINED)))
            .open();
    assertEquals(1, open.size());
    assertTrue(open.getFirst().contains("a marker is not decided"), open::toString);
  }
}
