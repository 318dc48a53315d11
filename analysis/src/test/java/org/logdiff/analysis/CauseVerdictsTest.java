package org.logdiff.analysis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.analysis.diagnosis.assess.AssessedReplica;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.report.ComparisonReport;

/**
 * Each {@link WrittenCase} in {@code cause-verdicts.txt} depends on a condition in the method that
 * its title names. With that condition changed, other replicas would be called correct, or the plan
 * would rebuild or delete more. In some cases the operator's statement is false.
 */
class CauseVerdictsTest {
  static Stream<Named<String>> cases() throws IOException {
    try (InputStream in = CauseVerdictsTest.class.getResourceAsStream("cause-verdicts.txt")) {
      return Stream.of(new String(in.readAllBytes(), UTF_8).split("\n\n"))
          .map(text -> Named.of(text.lines().findFirst().orElseThrow(), text));
    }
  }

  @ParameterizedTest
  @MethodSource("cases")
  void theVerdictIsAsWrittenAndHarmless(String text) {
    WrittenCase written = new WrittenCase(text);
    ComparisonReport report = written.compare();

    assertEquals(written.lines("verdict"), List.of(verdict(report)), text);
    assertEquals(List.of(), harms(written, report), text);
  }

  static String verdict(ComparisonReport report) {
    Assessment partition = DiagnosisAlone.of(report.partitions().get(0));
    List<String> rebuilt =
        partition.keyRepair().stream()
            .flatMap(repair -> repair.faulty().stream())
            .map(AssessedReplica::name)
            .toList();
    return WrittenCase.verdict(report)
        + (partition.deletedKeys().isEmpty() ? "" : "; deletes " + partition.deletedKeys().size())
        + (partition.keyRepair().isEmpty() ? "" : "; repair by keys")
        + (rebuilt.isEmpty() ? "" : " rebuilds " + String.join(", ", rebuilt));
  }

  /** By the model's truth, which does not depend on the written verdict. */
  static List<String> harms(WrittenCase written, ComparisonReport report) {
    return new HarmCheck(written.aftermath())
        .problems(report).stream()
            .filter(problem ->
                problem.startsWith(HarmCheck.Harm.TRUSTS_WRONG.name())
                    || problem.startsWith(HarmCheck.Harm.DELETES_LIVING_KEY.name()))
            .toList();
  }
}
