package org.logdiff.cli.output.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.cli.console.Paint.Style;

class UnfetchedTopicsTest {
  @Test
  void everyVerdictSaysThatTopicsWereLeftOut() {
    Finding error = new FindingBuilder(FindingKind.DAMAGED_BATCH, "", "k1", "").at(5).build();
    assertEquals(
        List.of("Topics that are not compacted were left out; name them with --topic."),
        belowVerdict(List.of(error)));
    assertEquals(belowVerdict(List.of(error)), belowVerdict(List.of()));
  }

  private static List<String> belowVerdict(List<Finding> findings) {
    NotExamined note = new NotExamined(null, "the topics that are not compacted", "", false);
    return new Summary(
            Style.PLAIN,
            "",
            List.of(),
            List.of(),
            new Causes(PlacedFinding.of("foo-0", findings, null)),
            List.of(),
            new NotExaminedLines(List.of(note)))
        .coverage();
  }
}
