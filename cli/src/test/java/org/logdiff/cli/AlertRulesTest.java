package org.logdiff.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.samples.Effort;
import tools.jackson.databind.ObjectMapper;

/**
 * Prometheus' own {@code promtool} evaluates the alert rules of deploy/alerts.yaml on the metrics
 * of real runs.
 */
@Tag(Effort.SLOW)
class AlertRulesTest {
  private static final String SAMPLES = "samples/captured/";
  private static final String HEALTHY = SAMPLES + "healthy";

  @TempDir Path folder;

  @BeforeAll
  static void needsPromtool() {
    InstalledTool.assume("promtool");
  }

  @ParameterizedTest
  @CsvSource({
    HEALTHY + ", ''",
    "risk " + HEALTHY + ", ''",
    SAMPLES + "lost-tombstone, KafkaReplicaIsWrong",
    HEALTHY + "/kafka1 " + HEALTHY + "/kafka2, KafkaReplicasNotAllCompared",
    "--bootstrap-server 127.0.0.1:1 --command-config absent, KafkaReplicasNotAllCompared",
    "risk " + SAMPLES + "last-surviving-tombstone, LogdiffFoundAnError",
    "check " + SAMPLES + "stuck-lso-gravestone-tv2-killed, LogdiffFoundAnError",
    "start " + SAMPLES + "unclean-election, LogdiffFoundAnError",
    "risk --no-such-option, LogdiffRunHasNoVerdict",
    "check --no-such-option, LogdiffRunHasNoVerdict",
    "start --no-such-option, LogdiffRunHasNoVerdict",
    "usage --no-such-option, LogdiffRunHasNoVerdict",
    "fleet --no-such-option, LogdiffRunHasNoVerdict",
    "txns --no-such-option, LogdiffRunHasNoVerdict",
    "txns " + SAMPLES + "hanging-on-all, ''",
    "txns " + SAMPLES + "stuck-lso-tv2-killed --open, KafkaTransactionIsStuck",
  })
  void aRunBesideAHealthyComparison(String words, String alert) throws Exception {
    assertFiring(alert, 1, metrics(HEALTHY, "healthy") + metrics(words, "nightly"));
  }

  /** Without the metric's name, the series of two commands with one run name would collide. */
  @Test
  void twoCommandsFailUnderOneRunName() throws Exception {
    assertFiring(
        "LogdiffRunHasNoVerdict",
        1,
        metrics(HEALTHY, "orders") + metrics("risk", "orders") + metrics("check", "orders"));
  }

  @ParameterizedTest
  @CsvSource({"-3600, KafkaTransactionTimedOut", "-172800, ''"})
  void aTransactionThatTimedOutSomeSecondsBeforeTheRun(String seconds, String alert)
      throws Exception {
    String txns =
        metrics("txns " + SAMPLES + "healthy-transactions-tv0", "txns")
            .replaceAll("(?m)^(logdiff_txns_last_timeout\\S+) .*", "$1 " + seconds);
    assertFiring(alert, 1, metrics(HEALTHY, "healthy") + txns);
  }

  @Test
  void aComparisonThatIsTwoDaysOld() throws Exception {
    assertFiring("LogdiffHasNotRun", 48, metrics(HEALTHY, "nightly"));
  }

  @Test
  void anotherCommandThatIsTwoDaysOld() throws Exception {
    assertFiring(
        "LogdiffHasNotRun LogdiffCommandHasNotRun",
        48,
        metrics("risk " + HEALTHY, "orders") + metrics("check " + HEALTHY, "orders"));
  }

  @Test
  void aComparisonThatHasNeverRun() throws Exception {
    assertFiring("LogdiffHasNotRun", 1, metrics("risk " + HEALTHY, "nightly"));
  }

  @ParameterizedTest
  @CsvSource({
    "2, 10m, ''",
    "2, 20m, LogdiffDoesNotObserve",
    "18, 10m, KafkaBrokerIsAboutToMissTombstones LogdiffFoundAnError",
  })
  void aBrokerThatIsDownForSomeHours(int hours, String later, String alerts) throws Exception {
    try (WatchedCluster cluster = new WatchedCluster(folder, 2)) {
      cluster.brokerIsDownFor(Duration.ofHours(hours));
      assertFiring(alerts, later, 1, besideAComparison(cluster.watch()));
    }
  }

  @Test
  void aStuckTransactionAndAForgottenPause() throws Exception {
    try (WatchedCluster cluster = new WatchedCluster(folder, 2)) {
      cluster.orders.settings().put("min.compaction.lag.ms", "99999999999999");
      cluster.orders.partitions().get(0).openTransaction(0, 2);
      assertFiring(
          "KafkaReplicaHasStuckTransaction LogdiffFoundAnError KafkaCompactionIsStillPaused LogdiffDoesNotObserve",
          13,
          besideAComparison(cluster.watch()));
    }
  }

  @Test
  void anEarlierFindingAndPartitionsWithoutAVerdict() throws Exception {
    try (WatchedCluster cluster = new WatchedCluster(folder, 3)) {
      cluster.loseTombstone(0);
      cluster.compare("--partition=orders-0");
      cluster.compare("--partition=orders-1", "--partition=orders-2");
      String metrics = checked(cluster.compare("--budget=3300", "--max-age=0s").metrics());
      assertFiring("KafkaReplicaIsWrong KafkaPartitionsHaveNoVerdict", 1, metrics);
    }
  }

  /** The next daily comparison takes a new partition, so only a second day without it counts. */
  @ParameterizedTest
  @CsvSource({"24, ''", "37, KafkaPartitionsWaitForComparison LogdiffHasNotRun"})
  void partitionsThatWereNeverCompared(int hours, String alerts) throws Exception {
    try (WatchedCluster cluster = new WatchedCluster(folder, 3)) {
      assertFiring(alerts, hours, checked(cluster.compare("--budget=3300").metrics()));
    }
  }

  /** The series end after an hour, as when the exporter is gone. */
  @ParameterizedTest
  @CsvSource({"70m, ''", "2h, LogdiffMetricsAreAbsent LogdiffHasNotRun"})
  void metricsThatDisappear(String time, String alerts) throws Exception {
    String metrics = metrics(HEALTHY, "orders") + metrics("risk " + HEALTHY, "orders");
    assertFiring(alerts, time, 1, metrics);
  }

  @ParameterizedTest
  @CsvSource({"3, ''", "37, LogdiffHasNotRun LogdiffCommandHasNotRun"})
  void theFirstComparisonOfWatchTakesHours(int hours, String alert) throws Exception {
    assertFiring(
        alert,
        hours,
        "logdiff_watch_start_timestamp_seconds{run=\"orders\"} 0\n"
            + "logdiff_risk_last_run_timestamp_seconds{run=\"orders\"} 0\n");
  }

  @Test
  void theObservationsOfWatchFail() throws Exception {
    assertFiring(
        "LogdiffCannotObserve LogdiffRunHasNoVerdict",
        1,
        metrics("risk --metadata-only --bootstrap-server 127.0.0.1:1 --command-config absent", "a")
            + "logdiff_watch_start_timestamp_seconds{run=\"a\"} 0\n");
  }

  private String besideAComparison(WatchedCluster.Run run) throws Exception {
    return metrics(HEALTHY, "healthy") + checked(run.metrics());
  }

  private String checked(String metrics) throws Exception {
    Path file = Files.writeString(folder.resolve("checked.prom"), metrics);
    promtool(new ProcessBuilder("promtool", "check", "metrics").redirectInput(file.toFile()));
    return metrics;
  }

  private String metrics(String words, String run) throws Exception {
    Path file = Files.createTempDirectory(folder, "run").resolve(run + ".prom");
    Program.run(TestConsole.pipe().console, (words + " --metrics " + file).split(" "));
    return checked(Files.readString(file));
  }

  /**
   * Asserts that just these alerts fire, or none if there is no name, some hours after the runs.
   */
  private void assertFiring(String alerts, int hoursLater, String metrics) throws Exception {
    assertFiring(alerts, hoursLater + "h", hoursLater, metrics);
  }

  /**
   * @param hoursLater for how long the metrics are scraped
   */
  private void assertFiring(String alerts, String time, int hoursLater, String metrics)
      throws Exception {
    List<Map<String, String>> series = new ArrayList<>();
    for (String line : metrics.lines().filter(line -> !line.startsWith("#")).toList()) {
      String name = line.substring(0, line.lastIndexOf(' '));
      // promtool's clock starts at 0, which is taken for the time of the runs.
      String value = name.contains("last_run_timestamp") ? "0" : line.substring(name.length() + 1);
      series.add(Map.of("series", name, "values", value + "+0x" + hoursLater * 60));
    }
    Map<String, Object> expectation =
        Map.of(
            "expr",
            "group by (alertname) (ALERTS{alertstate=\"firing\"})",
            "eval_time",
            time,
            "exp_samples",
            Stream.of(alerts.split(" "))
                .filter(alert -> !alert.isEmpty())
                .map(alert -> Map.of("labels", "{alertname=\"" + alert + "\"}", "value", 1))
                .toList());
    Path test = folder.resolve("test.yml");
    new ObjectMapper() // JSON is YAML too
        .writeValue(
            test.toFile(),
            Map.of(
                "rule_files",
                List.of(Path.of("deploy/alerts.yaml").toAbsolutePath().toString()),
                "evaluation_interval",
                "5m",
                "tests",
                List.of(
                    Map.of(
                        "interval",
                        "1m",
                        "input_series",
                        series,
                        "promql_expr_test",
                        List.of(expectation)))));
    promtool(new ProcessBuilder("promtool", "test", "rules", test.toString()));
  }

  private static void promtool(ProcessBuilder command) throws IOException, InterruptedException {
    InstalledTool.run(0, command);
  }
}
