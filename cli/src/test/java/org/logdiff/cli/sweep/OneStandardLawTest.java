package org.logdiff.cli.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.diagnosis.assess.AffectedTransaction;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.cli.Program;
import org.logdiff.cli.TestConsole;
import org.logdiff.cli.command.ExitStatus;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * On the files of each captured sample, no command is greener or surer than the comparison, and
 * none raises an alarm where the comparison has nothing to say. {@code OneStandardInModelTest} has
 * the same law for simulated faults.
 */
class OneStandardLawTest {
  /** Before any record of the samples expires. */
  private static final String START_TIME = "2026-12-01T00:00:00Z";

  private static final int PARTITIONS_OF_SAMPLE = 3;

  @TempDir Path folder;
  private int runs;

  private record Run(int status, String text, JsonNode json) {}

  static List<Sample> samples() {
    return Effort.oneIn(
        1, 3, Samples.all().stream().filter(each -> each.brokers().size() > 1).toList());
  }

  @ParameterizedTest
  @MethodSource("samples")
  void everyCommandGoesByTheComparison(Sample sample) throws IOException {
    ComparisonRequest.Builder request = ComparisonRequest.builder();
    sample.brokers().forEach(request::broker);
    ComparisonReport report = Comparison.run(request.build(), Progress.NONE);
    for (PartitionReport partition :
        report.partitions().stream()
            .filter(each ->
                each.replicas().size() > 1
                    && (!each.topic().startsWith("__") || !each.findings().isEmpty()))
            .filter(each -> !each.topic().equals("__cluster_metadata"))
            .sorted(Comparator.comparing(each -> each.findings().isEmpty()))
            .limit(PARTITIONS_OF_SAMPLE)
            .toList()) {
      export(sample, partition);
      salvage(sample, partition);
      txns(sample, partition);
      key(sample, partition);
    }
    Run start =
        run(
            "start",
            sample.brokers().getFirst(),
            "--at",
            START_TIME,
            "--beside",
            sample.brokers().subList(1, sample.brokers().size()));
    assertTrue(start.status() != 0 || ExitStatus.of(report) != ExitStatus.ERROR_FOUND, start::text);
  }

  @ParameterizedTest
  @MethodSource("samples")
  void withoutOneBrokerNoCommandIsGreenBesideAnUndeterminedComparison(Sample sample)
      throws IOException {
    for (Path leftOut : sample.brokers()) {
      List<Path> given = sample.brokers().stream().filter(each -> !each.equals(leftOut)).toList();
      if (given.size() < 2 || run("compare", given, "-p", "foo-0").status() != 3) {
        continue;
      }
      for (Run run :
          List.of(
              run("key", "absent", given, "-p", "foo-0"),
              run("key", "/./", given, "-p", "foo-0"),
              run("export", given, "-p", "foo-0", "--out", folder.resolve(runs + ".jsonl")),
              run(
                  "salvage",
                  given.getFirst(),
                  "-p",
                  "foo-0",
                  "--out",
                  folder.resolve("new-" + runs).resolve("foo-0"),
                  "--beside",
                  given.subList(1, given.size())))) {
        assertNotEquals(0, run.status(), run::text);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("samples")
  void oneReplicaIsNotGreenWhereItsCheckFindsALostMarker(Sample sample) throws IOException {
    for (Path broker : sample.brokers()) {
      Run check = run("check", broker, "-p", "foo-0");
      Run export = run("export", broker, "-p", "foo-0", "--out", folder.resolve(runs + ".jsonl"));
      if (check.status() == 1 && check.text().contains("marker")) {
        assertNotEquals(0, export.status(), export::text);
        Run key = run("key", "/./", broker, "-p", "foo-0");
        assertNotEquals(0, key.status(), key::text);
      } else if (check.status() == 0) {
        assertFalse(export.text().contains("which records were committed"), export::text);
      }
    }
  }

  private void export(Sample sample, PartitionReport partition) throws IOException {
    Run run =
        run(
            "export",
            sample.brokers(),
            "-p",
            partition.partition(),
            "--out",
            folder.resolve(runs + ".jsonl"));
    JsonNode exported = run.json().at("/partitions/0");
    if (run.status() == 0 || exported.path("complete").asBoolean()) {
      // The only copy of records that a start would truncate is complete, and says so.
      assertTrue(
          vouchesFor(partition, Path.of(exported.path("source").asString()))
              || exported.path("notExamined").toString().contains("truncates committed records"),
          run::text);
    }
    if (isQuiet(partition)
        && partition.replicas().stream()
            .allMatch(each -> each.logEndOffset().equals(each.lastStableOffset()))) {
      assertEquals(0, run.status(), run::text);
    }
  }

  private void salvage(Sample sample, PartitionReport partition) throws IOException {
    for (ReplicaSummary replica : partition.replicas()) {
      Path logDir = replica.directory().getParent();
      Run run =
          run(
              "salvage",
              logDir,
              "-p",
              partition.partition(),
              "--out",
              folder.resolve("new-" + runs).resolve(partition.partition()),
              "--beside",
              sample.brokers().stream().filter(each -> !each.equals(logDir)).toList());
      boolean isRepaired = !run.json().path("filled").isEmpty() || replica.damagedBytes() > 0;
      if (!isRepaired && (run.status() == 0 || run.text().contains("No records were lost"))) {
        assertTrue(vouchesFor(partition, replica.directory()), run::text);
      }
    }
  }

  private void txns(Sample sample, PartitionReport partition) throws IOException {
    if (partition.topic().equals("__transaction_state")) {
      return;
    }
    Run run = run("txns", sample.brokers(), "-p", partition.partition());
    if (run.text().startsWith("INCONSISTENT")) {
      assertEquals(1, run.status(), run::text);
      assertEquals(ExitStatus.ERROR_FOUND, statusOf(partition), run::text);
    }
    if (errorsOf(partition).anyMatch(each -> AffectedTransaction.of(each).isPresent())) {
      assertEquals(1, run.status(), run::text);
    }
    if (isQuiet(partition)) {
      assertEquals(0, run.status(), run::text);
    }
  }

  private void key(Sample sample, PartitionReport partition) throws IOException {
    for (Finding finding :
        errorsOf(partition).filter(each -> each.key() != null).limit(2).toList()) {
      Run run =
          run(
              "key",
              "0x" + HexFormat.of().formatHex(finding.key().bytes().toArray()),
              sample.brokers(),
              "-p",
              partition.partition());
      assertEquals(1, run.status(), run::text);
    }
  }

  /** Whether the replicas agree, or this one is called correct. */
  private static boolean vouchesFor(PartitionReport partition, Path directory) {
    return partition.verdict() == Verdict.CONSISTENT
        || Assessment.of(PartitionFacts.of(partition)).correct().stream()
            .anyMatch(each -> each.directory().equals(directory));
  }

  private static boolean isQuiet(PartitionReport partition) {
    return partition.verdict() == Verdict.CONSISTENT && partition.findings().isEmpty();
  }

  private static ExitStatus statusOf(PartitionReport partition) {
    return ExitStatus.of(partition.verdict(), partition.findings());
  }

  private static Stream<Finding> errorsOf(PartitionReport partition) {
    return partition.findings().stream().filter(each -> each.severity() == Severity.ERROR);
  }

  private Run run(Object... words) throws IOException {
    Path report = folder.resolve(runs++ + ".json");
    List<String> arguments = new ArrayList<>();
    for (Object word : words) {
      (word instanceof List<?> several ? several : List.of(word))
          .forEach(each -> arguments.add(each.toString()));
    }
    arguments.addAll(List.of("--json", report.toString()));
    TestConsole console = new TestConsole();
    int status = Program.run(console.console, arguments.toArray(String[]::new));
    ObjectMapper json = new ObjectMapper();
    return new Run(
        status,
        console.out() + console.err() + arguments,
        Files.exists(report) ? json.readTree(report.toFile()) : json.createObjectNode());
  }
}
