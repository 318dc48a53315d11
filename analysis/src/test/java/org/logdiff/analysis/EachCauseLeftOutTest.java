package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.FewerCauses;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.samples.Effort;

/** The causes are independent: without any one of them, the examples of all still get an answer. */
@Tag(Effort.SLOW)
class EachCauseLeftOutTest {
  @Test
  void nothingCrashesAndNoDifferenceIsCalledConsistent() {
    assertEquals(List.of(), new WithFewerCauses().call(EachCauseLeftOutTest.class, "problems"));
  }

  static List<String> problems() throws IOException {
    List<String> causes =
        CauseExamplesTest.causes().filter(name -> name.startsWith("cause/")).toList();
    List<String> problems = new ArrayList<>();
    for (String owner : causes) {
      String history =
          CauseExamplesTest.source(owner)
              .split("</?pre>")[1]
              .replaceAll("(?m)^ \\* ?", "")
              .split("\n\n", 2)[0];
      WrittenCase example = new WrittenCase(history);
      FewerCauses.leaveOut("none");
      boolean isConsistent = isConsistent(example.compare());
      for (String cause : causes) {
        FewerCauses.leaveOut(cause.substring("cause/".length()));
        ComparisonReport report = example.compare();
        if (!report.failures().isEmpty() || (isConsistent(report) && !isConsistent)) {
          problems.add(
              "the example of %s, without %s: %s".formatted(owner, cause, report.failures()));
        }
      }
    }
    return problems;
  }

  private static boolean isConsistent(ComparisonReport report) {
    return report.partitions().stream().allMatch(each -> each.verdict() == Verdict.CONSISTENT);
  }
}
