package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.evidence.bulk.LossOptions;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.generate.GenerateReplicas;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** An outage that has hit each partition of a broker. The pasted commands share one folder. */
@Execution(ExecutionMode.SAME_THREAD)
class ManyPartitionsTest {
  private static final int PARTITIONS = 22;
  private static final Set<String> NAMES =
      IntStream.range(0, PARTITIONS)
          .mapToObj(number -> "foo-" + number)
          .collect(Collectors.toSet());

  @TempDir static Path cluster;
  @TempDir static Path results;
  private static String plan;

  @BeforeAll
  static void loseTombstones() throws IOException {
    GenerateReplicas.generate(
        GenerateReplicas.options(
            cluster.toString(),
            "--shape",
            "broken",
            "--partitions",
            "" + PARTITIONS,
            "--records",
            "100",
            "--records-per-batch",
            "1"));
    Path description =
        Files.write(
            results.resolve("topics.txt"),
            IntStream.range(0, PARTITIONS)
                .mapToObj(
                    "\tTopic: foo\tPartition: %d\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3"
                        ::formatted)
                .toList());
    plan =
        run(
            "--plan",
            "--config",
            description.toString(),
            "--no-unclean-election",
            "--away",
            "2",
            "--incident",
            results.resolve("incident.json").toString());
  }

  @Test
  void thePlanNamesEachPartitionOnce() {
    assertEquals(1, plan.split("\\bfoo-17\\b", -1).length - 1, plan);
    assertFalse(plan.contains("\"partition\":17"), plan);
  }

  @Test
  void thePastedCommandsGetAllPartitions() throws Exception {
    JsonNode assignment =
        new ObjectMapper().readTree(paste(">without-2.json", "cat without-2.json"));
    assertEquals(PARTITIONS, assignment.get("partitions").size());
    for (JsonNode each : assignment.get("partitions")) {
      assertTrue(
          NAMES.contains(each.get("topic").asString() + "-" + each.get("partition").intValue()));
      assertEquals("[1,3]", each.get("replicas").toString());
    }
    assertTrue(List.of(paste("logdiff " + cluster, "").split("\\s")).containsAll(NAMES));
    assertEquals(PARTITIONS, paste("logdiff export", "").lines().distinct().count());
    assertEquals(NAMES, paste("cp -a", "ls copy.*").lines().collect(Collectors.toSet()));
  }

  @Test
  void thePastedBatchesHaveEachPartitionOnce() throws Exception {
    paste(">without-2.json", "");
    paste(">with-2.json", "");
    List<String> rebuilt = new ArrayList<>();
    for (int batch = 1; batch <= 3; batch++) {
      String held =
          paste(
              ">with-2.json",
              String.join(
                  "\n",
                  "BATCH=" + batch,
                  line(">batch-without-2.json"),
                  line(">batch-with-2.json"),
                  line("kafka-log-dirs.sh") + " || true"));
      List<String> numbers = numbersIn("batch-without-2.json");
      assertEquals(batch < 3 ? 10 : 2, numbers.size());
      assertEquals(numbers, numbersIn("batch-with-2.json"));
      assertEquals(numbers.contains("17") ? "\"foo-17\"\n" : "", held);
      rebuilt.addAll(numbers);
    }
    assertEquals(PARTITIONS, Set.copyOf(rebuilt).size());
    assertFalse(plan.contains("--reassignment-json-file without-2.json"), plan);
  }

  private static String line(String words) {
    return plan.replace("\\\n", "")
        .lines()
        .filter(line -> line.contains(words))
        .findFirst()
        .orElseThrow();
  }

  private static List<String> numbersIn(String file) throws IOException {
    return new ObjectMapper()
        .readTree(results.resolve(file).toFile())
        .findValuesAsString("partition");
  }

  @Test
  void theIncidentHasEachLossAndTheProofOfTheFirst() throws IOException {
    JsonNode losses =
        new ObjectMapper().readTree(results.resolve("incident.json").toFile()).get("losses");
    assertEquals(PARTITIONS, losses.size());
    assertEquals(
        20, losses.findValues("examples").stream().filter(each -> !each.isEmpty()).count());
  }

  @Test
  void theAnswersAboutThePastAreTriedOnlyForAnOutputThatShowsThem() {
    ComparisonRequest request =
        ComparisonRequest.builder()
            .brokers(List.of(List.of(cluster)))
            .partition("foo-0")
            .threads(1)
            .memoryBytes(64 << 20)
            .listedFindings(1)
            .build();
    assertFalse(outcomes(request).isEmpty());
    assertEquals(
        List.of(),
        outcomes(request.withLosses(request.losses().postponing(LossOptions.Work.ANSWERS))));
    assertTrue(run("-p", "foo-0", "--verbose").contains("the files fit more than one answer"));
  }

  private static List<String> outcomes(ComparisonRequest request) {
    PartitionReport report =
        Comparison.result(EvidenceView.shared().newRun(), request, Progress.NONE)
            .report()
            .partitions()
            .get(0);
    return report.background().premises().question().inquiry().outcomes();
  }

  /** Runs the plan's list and its first command with some words, and returns the output. */
  private static String paste(String words, String then) throws Exception {
    List<String> lines = plan.replace("\\\n", "").lines().toList();
    Path script =
        Files.write(
            results.resolve("pasted.sh"),
            List.of(
                "logdiff() { echo \"$@\"; }",
                "kafka-log-dirs.sh() { echo '{\"partition\":\"foo-17\"},{\"partition\":\"foo-170\"}'; }",
                "BACKUP_DIR=$PWD BROKER_LOG_DIR=$1",
                lines.stream()
                    .filter(line -> line.contains("partitions_1() {"))
                    .findFirst()
                    .orElseThrow(),
                lines.stream()
                    .filter(line -> line.contains(words) && line.contains("partitions_1"))
                    .findFirst()
                    .orElseThrow(),
                then));
    Process shell =
        new ProcessBuilder("bash", script.toString(), cluster.resolve("kafka2").toString())
            .directory(results.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, shell.waitFor(), output);
    return output;
  }

  private static String run(String... options) {
    TestConsole test = TestConsole.pipe();
    assertEquals(
        1,
        Program.run(
            test.console,
            Stream.concat(Stream.of(cluster.toString()), Stream.of(options))
                .toArray(String[]::new)),
        test::err);
    return test.out();
  }
}
