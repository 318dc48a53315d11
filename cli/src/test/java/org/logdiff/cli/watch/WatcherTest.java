package org.logdiff.cli.watch;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.brokers.mock.ProtocolMock;
import org.logdiff.cli.Program;
import org.logdiff.cli.Released;
import org.logdiff.cli.TestConsole;
import org.logdiff.cli.WatchedCluster;
import org.logdiff.cli.console.Console;
import org.logdiff.samples.Effort;
import picocli.CommandLine;

/**
 * The rounds of {@code watch} on a mock of the brokers. The comparisons are real, but run in this
 * process; {@code WatchIT} has real processes.
 */
@Tag(Effort.SLOW)
class WatcherTest implements Runs {
  private static final String ERRORS = "logdiff_findings.*severity=\"error\"";
  private static final String RUNNING = "logdiff_watch_running_comparisons";

  @TempDir Path folder;
  private WatchedCluster cluster;
  private Watcher watcher;
  private TestConsole log = TestConsole.pipe();
  private final List<List<String>> comparisons = new ArrayList<>();

  /** Shell commands that stand in for the next comparisons. */
  private final Queue<String> mishaps = new ArrayDeque<>();

  @Override
  public int inThisProcess(Console console, List<String> arguments) {
    return Program.run(console, arguments.toArray(String[]::new));
  }

  @Override
  public List<String> inOwnProcess(List<String> arguments) {
    comparisons.add(arguments);
    if (!mishaps.isEmpty()) {
      return List.of("sh", "-c", mishaps.remove());
    }
    TestConsole test = TestConsole.pipe();
    inThisProcess(test.console, arguments);
    return List.of("printf", "%s", test.out());
  }

  @BeforeEach
  void startCluster() throws IOException {
    cluster = new WatchedCluster(folder, 3);
  }

  @AfterEach
  void stop() throws IOException {
    if (watcher != null) {
      watcher.close();
    }
    cluster.close();
  }

  @Test
  void aHealthyClusterIsComparedOnceAndHasTheMetricsOfBothRuns() throws Exception {
    start();
    settle();
    settle();
    assertEquals(1, comparisons.size());
    assertEquals(0, value("logdiff_exit_status\\{cluster_id=\"cluster-a\",run=\"orders\"}"));
    assertEquals(3, value("logdiff_state_partitions.*\"consistent\""));
    for (String alone : List.of(cluster.compare().metrics(), cluster.watch().metrics())) {
      alone
          .lines()
          .filter(line -> !line.matches("logdiff_\\w*(timestamp|oldest_verdict_age)_seconds.*"))
          .map(line -> line.replace("run=\"run\"", "run=\"orders\""))
          .forEach(line -> assertTrue(metrics().contains(line + "\n"), line));
    }
    List<String> names = metrics().lines().filter(line -> line.startsWith("# TYPE")).toList();
    assertEquals(names.stream().distinct().toList(), names);
  }

  @Test
  void onlyThePartitionsOfALongOutageAreComparedOnceItHasEnded() throws Exception {
    cluster.orders.settings().put("delete.retention.ms", "0");
    start();
    settle();
    cluster.orders.partitions().get(1).setIsr(1, 3);
    settle();
    cluster.loseTombstone(1);
    settle();
    assertEquals(1, comparisons.size());

    cluster.orders.partitions().get(1).setIsr(1, 2, 3);
    roundsUntil(() -> value(ERRORS) > 0);
    settle();
    assertEquals(2, comparisons.size());
    assertEquals(
        List.of("--partition=orders-1"),
        comparisons.get(1).stream().filter(word -> word.startsWith("--partition")).toList());
    assertEquals(1, value("logdiff_exit_status"));
  }

  @Test
  void aScheduledComparisonThatMetAnOutageIsRepeatedAfterIt() throws Exception {
    cluster.brokerIsDownFor(Duration.ofHours(1));
    start();
    settle();
    settle();
    assertEquals(1, comparisons.size());
    assertEquals(0, value("logdiff_state_partitions.*\"consistent\""));

    cluster.brokers.startAll();
    settle();
    settle();
    assertEquals(2, comparisons.size());
    assertEquals(3, value("logdiff_state_partitions.*\"consistent\""));
  }

  @Test
  void aFollowUpDoesNotWaitForTheScheduledComparison() throws Exception {
    cluster.orders.settings().put("delete.retention.ms", "0");
    mishaps.add("exec cat");
    start();
    watcher.round();
    cluster.orders.partitions().get(1).setIsr(1, 3);
    watcher.round();
    cluster.loseTombstone(1);
    cluster.orders.partitions().get(1).setIsr(1, 2, 3);
    roundsUntil(() -> value(ERRORS) > 0);
    assertEquals(1, value(RUNNING + ".*scheduled"));
  }

  @Test
  void aRepairThatAnotherRunHasProvenEndsTheAlertWithoutAComparison() throws Exception {
    startWithLoss();
    repair();
    assertEquals(0, cluster.compare("--partition=orders-0").status());
    watcher.round();
    assertEquals(0, value(ERRORS));
    assertEquals(0, value("logdiff_exit_status"));
    assertEquals(1, comparisons.size());
  }

  @Test
  void aRepairThatNobodyHasReportedIsFoundByARepeatedFollowUp() throws Exception {
    startWithLoss();
    repair();
    settle();
    assertEquals(1, comparisons.size());

    cluster.idleFor(Duration.ofHours(2));
    settle();
    assertEquals(0, value(ERRORS));
    assertTrue(comparisons.get(1).contains("--partition=orders-0"), comparisons::toString);
  }

  @ParameterizedTest
  @CsvSource({
    "exec sleep 600, 1s, no progress for 1 s",
    "kill -9 $$, 1h, lack of memory",
    "echo 'logdiff: out of memory' >&2; exit 2, 1h, out of memory",
    "exit 1, 1h, ended with status 1"
  })
  void aComparisonThatFailsHidesNoFindingAndStopsNoObservation(
      String mishap, String stallLimit, String said) throws Exception {
    cluster.loseTombstone(0);
    cluster.compare();
    mishaps.add(mishap);
    start("--stall-limit=" + stallLimit);
    roundsUntil(() -> value("logdiff_watch_failed_comparisons") == 1);
    assertEquals(1, value(ERRORS));
    assertEquals(1, value("logdiff_failures"));
    assertTrue(log.err().contains(said), log::err);
    assertTrue(watcher.page().contains(said));

    cluster.orders.partitions().get(1).setIsr(1, 3);
    watcher.round();
    assertEquals(1, value("logdiff_risk_outages"));
    assertEquals(1, comparisons.size());
  }

  @Test
  void aWarningOutlastsALostConnection() throws Exception {
    cluster.brokerIsDownFor(Duration.ofHours(18));
    start();
    settle();
    List.of(1, 3).forEach(cluster.brokers::stop);
    watcher.round();
    assertEquals(2, value("logdiff_risk_exit_status"));
    assertEquals(3, value("logdiff_risk_outages.*due"));
    assertTrue(watcher.isHealthy());

    cluster.brokers.startAll();
    watcher.round();
    assertEquals(0, value("logdiff_risk_outages"));
  }

  @Test
  void aWarningOutlastsLostPermissionsAndARestart() throws Exception {
    cluster.brokerIsDownFor(Duration.ofHours(18));
    start();
    settle();
    cluster.brokers.setHidden("orders", true);
    watcher.close();
    cluster.idleFor(Duration.ofHours(7));
    start();
    watcher.round();
    assertEquals(3, value("logdiff_risk_outages.*overdue"));
    assertEquals(1, value("logdiff_watch_status.*at-risk"));
    assertPageHas(
        "<h1>NOT WATCHING: the brokers hide 3 of 3 partitions",
        "Still AT RISK",
        "could last see orders-0",
        "kafka-configs.sh");
    cluster.brokers.startAll();
    cluster.brokers.setHidden("orders", false);
    roundsUntil(() -> value("logdiff_watch_status.*healthy") == 1);
    cluster.brokers.setHidden("orders", true);
    watcher.round();
    assertVerdict("blind", "a broker may have left an ISR");
  }

  @Test
  void theCountdownRunsBetweenObservations() throws Exception {
    cluster.brokerIsDownFor(Duration.ofHours(18));
    start();
    settle();
    long deadlineMs = 1000 * value("logdiff_risk_deadline_timestamp_seconds");
    String series = "logdiff_risk_seconds_left{run=\"orders\",broker=\"2\"} ";
    assertTrue(WatchMetrics.of(watcher.status(), deadlineMs - 90_000).contains(series + "90\n"));
    assertTrue(WatchMetrics.of(watcher.status(), deadlineMs + 7_000).contains(series + "0\n"));
  }

  @Test
  void thePauseIsShownOnceForAllOutages() throws Exception {
    cluster.orders.partitions().get(0).setIsr(1, 2);
    cluster.observed(Duration.ofHours(1));
    cluster.brokers.createTopic("quick", 1).settings().put("delete.retention.ms", "600000");
    cluster.brokerIsDownFor(Duration.ofMinutes(30));
    start();
    settle();
    assertVerdict("at-risk", "UNDETERMINED: broker 3 may have missed");
    assertEquals(2, watcher.page().split("Set both compaction lags", -1).length);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theEndOfAStuckTransactionIsFollowedUpOnce(boolean leavesEmptyBatch) throws Exception {
    ProtocolMock.Partition partition = cluster.orders.partitions().get(0);
    partition.appendInTransaction(7, "paid", "v");
    partition.appendMarker(7, true, 1, 3);
    if (leavesEmptyBatch) {
      partition.replaceByEmptyControlBatch(2, 2, 7);
    }
    partition.append("later", "v");
    start();
    settle();
    assertVerdict("wrong", "A replica has a stuck transaction");
    partition.reassign(List.of(2));
    partition.reassign(List.of(2, 1, 3));
    roundsUntil(() -> comparisons.size() == 2);
    settle();
    assertFalse(watcher.page().contains("no longer open"));
    partition.appendMarker(7, true);
    watcher.round();
    assertPageHas("no longer open on any replica");
    roundsUntil(() -> comparisons.size() == 3);
    settle();
    settle();
    assertEquals(3, comparisons.size());
    assertEquals(0, watcher.status().awaitingFollowUp());
    assertFalse(watcher.page().contains("has a stuck transaction"));
    assertEquals(leavesEmptyBatch, value(ERRORS) > 0);
  }

  @Test
  void inAPodTheScriptIsWrittenToTheStateVolumeAndRunInTheRepairPod() throws Exception {
    log =
        new TestConsole(
            false,
            Map.of(
                "LOGDIFF_POD_NAMESPACE",
                "kafka",
                "LOGDIFF_POD_NAME",
                "watcher",
                "LOGDIFF_REPAIR_STATEFULSET",
                "repair"));
    startWithLoss();
    Path script = folder.resolve("orders.state.watch/plan.sh");
    assertPageHas(
        "kubectl -n kafka exec -it watcher ",
        " -Xmx",
        " --memory=",
        "-- cat " + script,
        "exec -it repair-0 ");
    Matcher command = Pattern.compile(" logdiff (--\\w[^<]*)</pre>").matcher(watcher.page());
    assertTrue(command.find());
    assertEquals(1, inThisProcess(log.console, List.of(command.group(1).split(" "))), log::err);
    assertTrue(Files.readString(script).contains("orders"));
  }

  @Test
  void aFindingOutlastsARestartAndADamagedStateFile() throws Exception {
    startWithLoss();
    long endedSeconds = value("logdiff_last_run_timestamp_seconds");
    watcher.close();
    start();
    assertEquals(1, value(ERRORS));
    assertEquals(endedSeconds, value("logdiff_last_run_timestamp_seconds"));
    settle();
    assertEquals(1, comparisons.size());

    Files.writeString(folder.resolve("orders.state"), "{");
    watcher.round();
    assertEquals(1, value(ERRORS));
    assertEquals(2, value("logdiff_risk_exit_status"));
    watcher.close();
    assertTrue(assertThrows(IOException.class, this::start).getMessage().contains("damaged"));
  }

  @Test
  void anInterruptedComparisonGoesOnAfterARestart() throws Exception {
    mishaps.add("exec cat");
    start();
    watcher.round();
    watcher.close();
    start();
    assertEquals(0, value("logdiff_watch_failed_comparisons"));
    settle();
    assertEquals(3, value("logdiff_state_partitions.*\"consistent\""));
  }

  @Test
  void theFileOfKnownFindingsIsReadAgain() throws Exception {
    Path known = Files.writeString(folder.resolve("known"), "# nothing yet\n");
    startWithLoss("--known=" + known);
    Files.writeString(known, cluster.compare("--verbose").out());
    watcher.round();
    assertEquals(0, value(ERRORS));
    assertVerdict(
        "healthy",
        "Muted, and not repaired: orders-0",
        "class=\"muted\">2 consistent, 1 muted",
        "1 with muted errors");
    assertEquals(1, value("logdiff_muted_partitions"));
    assertEquals(1, value("logdiff_state_muted_partitions"));
    assertEquals(3, value("logdiff_state_partitions.*\"consistent\""));
    Files.delete(known);
    watcher.round();
    assertEquals(1, value(ERRORS));
  }

  @Test
  void theStatusPageSaysThatALossHasSpread() throws Exception {
    startWithLoss();
    cluster.orders.partitions().get(0).reassign(List.of(2));
    cluster.compare();
    watcher.round();
    assertVerdict(
        "wrong", "an error has spread to all replicas of orders-0", "a rebuild repairs nothing");
  }

  @Test
  void thePageAndTheMetricsFollowALossFromTheWarningToTheRepair() throws Exception {
    start("--external-url=https://logdiff.example.org/orders/");
    assertVerdict("undetermined", "the first observation has not ended");
    settle();
    assertVerdict("healthy", "OK: the replicas of 3 partitions are consistent", "3 in the ISR");
    assertEquals(
        1, value("logdiff_watch_info.*\"cluster-a\",url=\"https://logdiff.example.org/orders/\""));

    cluster.brokers.stop(2);
    watcher.round();
    assertVerdict(
        "healthy",
        "no warning is due yet",
        "Start broker 2",
        "3 of 3 out of the ISR",
        "23 h 59 min left");
    cluster.idleFor(Duration.ofHours(18));
    watcher.round();
    assertVerdict("at-risk", "AT RISK: in 5 h 59 min", "kafka-configs.sh", "5 h 59 min left");
    assertTrue(
        StatusPage.of(watcher.status(), System.currentTimeMillis() + 3_600_000)
            .contains("AT RISK: in 4 h 59 min"));

    cluster.idleFor(Duration.ofHours(7));
    cluster.loseTombstone(0);
    cluster.brokers.startAll();
    roundsUntil(() -> value(ERRORS) > 0);
    settle();
    assertVerdict(
        "wrong",
        "orders-0 has an unrepaired error, probably on broker 2",
        "No replica with an error is the leader",
        "--partition=orders-0 --plan-script=plan.sh",
        "1 with errors");
    long firstSeconds = value("logdiff_wrong_since_timestamp_seconds");

    cluster.idleFor(Duration.ofHours(2));
    cluster.orders.partitions().get(0).elect(2);
    cluster.compare();
    watcher.round();
    assertVerdict("wrong", "Consumers read a replica with an error now");
    assertEquals(firstSeconds - 7_200, value("logdiff_wrong_since_timestamp_seconds"));

    repair();
    cluster.compare("--partition=orders-0");
    settle();
    assertVerdict(
        "healthy", "ended at", "lost-tombstone", Times.readable((firstSeconds - 7_200) * 1000));
    assertFalse(watcher.page().contains("INCONSISTENT"), watcher.page());
    assertEquals(0, value("logdiff_partitions.*\"inconsistent\""));
    assertEquals(3, value("logdiff_partitions.*\"consistent\""));
    assertEquals(0, value("logdiff_wrong_partitions"));
  }

  @Test
  void aPageWithoutObservationsIsNotGreen() throws Exception {
    Path known = Files.writeString(folder.resolve("known"), "# nothing yet\n");
    start("--known=" + known);
    settle();
    long laterMs = System.currentTimeMillis() + 600_000;
    assertTrue(
        StatusPage.of(watcher.status(), laterMs)
            .contains("<h1>NOT WATCHING: no observation has ended"));
    assertTrue(WatchMetrics.of(watcher.status(), laterMs).contains("status=\"blind\"} 1"));
    Files.delete(known);
    watcher.round();
    assertVerdict("blind", "the last observation of the cluster failed", "there is no " + known);
  }

  @Test
  void aWrongReplicaOnAStoppedBrokerIsComparedAsSoonAsItIsBack() throws Exception {
    startWithLoss();
    ProtocolMock.Partition wrong = cluster.orders.partitions().get(0);
    cluster.brokers.stop(2);
    wrong.reassign(List.of(1, 3));
    roundsUntil(() -> comparisons.size() == 2);
    settle();
    assertVerdict("wrong", "broker 2 may still have a wrong log of orders-0");
    wrong.reassign(List.of(1, 3, 2));
    cluster.brokers.startAll();
    roundsUntil(() -> comparisons.size() == 3);
    settle();
    assertVerdict("wrong", "orders-0 has an unrepaired error, probably on broker 2");

    cluster.brokers.stop(2);
    wrong.reassign(List.of(1, 3));
    roundsUntil(() -> comparisons.size() == 4);
    settle();
    cluster.brokers.startAll();
    roundsUntil(() -> value(ERRORS) == 0);
  }

  @Test
  void maintenanceIsFollowedUpUntilOneMoreBudgetIsSpent() throws Exception {
    start("--budget=10k");
    settle();
    cluster.brokers.createTopic("fresh", 1).partitions().get(0).append("kept", "v");
    List.of(2, 3, 1).forEach(cluster.orders.partitions().get(1)::elect);
    watcher.round();
    assertEquals(1, value("logdiff_outdated_partitions.*unexplained-election"));
    assertVerdict(
        "undetermined",
        "elections that are not known to have been clean: orders-1",
        "Never compared: fresh-0");
    settle();
    assertEquals(0, value("logdiff_exit_status"));
    assertEquals(
        List.of("--partition=fresh-0", "--partition=orders-1", "--budget=10240"),
        comparisons.get(1).stream()
            .filter(word -> word.matches("--(partition|budget).*"))
            .toList());

    watcher.close();
    start("--budget=10k");
    for (ProtocolMock.Partition each : cluster.orders.partitions()) {
      each.reassign(List.of(1, 2));
      watcher.round();
    }
    cluster.orders.partitions().forEach(each -> each.reassign(List.of(1, 2, 3)));
    roundsUntil(() -> comparisons.size() == 3);
    settle();
    settle();
    assertEquals(3, comparisons.size());
    assertEquals(1, value("logdiff_outdated_partitions.*new-replica"));
    assertVerdict(
        "undetermined", "a reassignment that added a replica", "wait for the scheduled comparison");
  }

  @Test
  void aFollowUpDoesNotResetTheFailuresOfTheScheduledComparison() throws Exception {
    start("--partition=orders-0", "--partition=absent-0");
    settle();
    assertEquals(1, value("logdiff_failures"));
    List.of(2, 3, 1).forEach(cluster.orders.partitions().get(0)::elect);
    roundsUntil(() -> comparisons.size() == 2);
    settle();
    assertEquals(1, value("logdiff_failures"));
    assertEquals(2, value("logdiff_exit_status"));
  }

  /** The process exits without a further round if a silent broker blocks the observation. */
  @Test
  void aStopDoesNotWaitForTheRoundToRecordTheInterruption() throws Exception {
    mishaps.add("exec cat");
    start();
    watcher.round();
    watcher.stop();
    String stored = Files.readString(folder.resolve("orders.state.watch/scheduled.json"));
    assertTrue(stored.contains("\"failuresInARow\":0") && !stored.contains("killed"), stored);
    watcher.round();
    assertEquals(1, comparisons.size());
  }

  /**
   * Release 0.2.0 wrote them on this mock: a scheduled comparison with one failure, and a follow-up
   * that found a loss. Its metrics have wrongly lost that failure.
   */
  @Test
  void theFilesOfTheReleasedWatchOpen() throws Exception {
    Path released = Released.file("watch-1");
    Files.copy(released.resolve("orders.state"), folder.resolve("orders.state"));
    Path directory = Files.createDirectory(folder.resolve("orders.state.watch"));
    for (String name : List.of("scheduled.json", "follow-up.json")) {
      Files.copy(released.resolve(name), directory.resolve(name));
    }
    start();
    assertEquals("", log.err());
    assertVerdict(
        "wrong",
        "orders-1 has an unrepaired error on broker 2",
        "The last follow-up comparison ended");
    Files.readAllLines(released.resolve("metrics.prom")).stream()
        .filter(line -> line.matches("logdiff_(failures|findings|last_run|exit_status|replicas).*"))
        .map(line -> line.startsWith("logdiff_failures") ? line.replaceFirst("0$", "1") : line)
        .forEach(line -> assertTrue(metrics().contains(line + "\n"), line + metrics()));
    Files.readAllLines(released.resolve("metrics.prom")).stream()
        .filter(line -> line.startsWith("# TYPE") && !line.contains("_risk_"))
        .forEach(line -> assertTrue(metrics().contains(line), line));
  }

  /** That build has watched a mock on which broker 2 lacked a tombstone and a COMMIT marker. */
  @Test
  void theWholeDirectoryOfAReleasedWatchIsServedAgain() throws Exception {
    Path released = Released.file("ceb7e9df/watch");
    try (Stream<Path> files = Files.walk(released)) {
      for (Path file : files.skip(1).toList()) {
        Files.copy(file, folder.resolve(released.relativize(file)));
      }
    }
    start();
    assertEquals("", log.err());
    assertVerdict("wrong", "orders-1", "orders-2", "The last scheduled comparison ended");
    List<String> stored =
        Files.readAllLines(released.resolve("metrics.prom")).stream()
            .filter(line -> line.matches("logdiff_(failures|findings|exit_status|replicas).*"))
            .toList();
    assertFalse(stored.isEmpty());
    stored.forEach(line -> assertTrue(metrics().contains(line + "\n"), line + metrics()));
    try (WatchServer server = new WatchServer(new ListenAddress().convert("0"), watcher)) {
      assertEquals(
          Files.readString(released.resolve("orders.state.watch/scheduled.html")),
          request("GET", server.url() + "report").body());
    }
    settle();
    Files.readAllLines(released.resolve("metrics.prom")).stream()
        .filter(line -> line.startsWith("# TYPE"))
        .forEach(line -> assertTrue(metrics().contains(line), line));
  }

  private void assertVerdict(String level, String... phrases) throws IOException {
    String page = watcher.page();
    assertTrue(page.contains("id=\"verdict\" class=\"" + level + "\""), page);
    assertEquals(1, value("logdiff_watch_status.*\"" + level + "\""));
    assertEquals(1, value("logdiff_watch_status"));
    assertPageHas(phrases);
  }

  private void assertPageHas(String... phrases) throws IOException {
    String page = watcher.page();
    for (String phrase : phrases) {
      assertTrue(
          page.contains(phrase),
          () -> phrase + " is not in " + page.replaceAll("(?s)<style.*</style>", ""));
    }
  }

  @Test
  void theServerAnswersOnlyGetAndShowsNoRecord() throws Exception {
    startWithLoss();
    try (WatchServer server = new WatchServer(new ListenAddress().convert("0"), watcher)) {
      assertTrue(server.url().startsWith("http://127.0.0.1:"), server.url());
      for (String page : List.of("", "metrics", "report", "report-scheduled")) {
        HttpResponse<String> answer = request("GET", server.url() + page);
        assertEquals(200, answer.statusCode(), page);
        assertTrue(answer.body().contains("lost-tombstone"), page);
        // The key and the value begin with "secret", which is 73 65 63 in a hex dump.
        assertFalse(answer.body().matches("(?s).*(secret-|73 ?65 ?63 ?72|c2VjcmV0).*"), page);
      }
      assertEquals("ok\n", request("GET", server.url() + "healthz").body());
      for (String page : List.of("report-follow-up", "orders.state", "report/../../orders.state")) {
        assertEquals(404, request("GET", server.url() + page).statusCode(), page);
      }
      for (String method : List.of("POST", "PUT", "DELETE", "HEAD")) {
        assertEquals(405, request(method, server.url() + "metrics").statusCode(), method);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "--listen=:9404, is not an address",
    "--listen=127.0.0.1:65536, is not an address",
    "--observe-every=0s, at least 1s",
    "--compare-at=24:00, is not a time of day",
    "--command-config=/dev/stdin, must be a regular file",
    "--command-config=absent, there is no absent",
    "--known=absent, there is no absent",
    "--threads=0, at least 1",
    "--external-url=logdiff:9404, needs an address",
    "--show-keys, Unknown option"
  })
  void aMistakeEndsTheCommandAtOnce(String option, String complaint) {
    List<String> words = new ArrayList<>(List.of("watch"));
    words.addAll(arguments(option));
    assertEquals(2, inThisProcess(log.console, words));
    assertTrue(log.err().contains(complaint), log::err);
  }

  @Test
  void eachOptionReachesTheRunsThatTakeIt() throws Exception {
    cluster.brokers.createTopic("other", 1);
    start(
        "--topic=o*",
        "--topic=orders",
        "--exclude-topic=other",
        "--budget=1G",
        "--max-age=2d",
        "--no-coordinators",
        "--threads=1",
        "--memory=64m",
        "--config=segment.ms=1h",
        "--run-name=east",
        "--compare-at=1:30");
    settle();
    assertEquals(3, value("logdiff_risk_observed_partitions\\{run=\"east\""));
    assertEquals(3, value("logdiff_state_partitions.*run=\"east\""));
    assertEquals(2 * 86_400, value("logdiff_max_verdict_age_seconds"));
    assertEquals(0, value("logdiff(_risk)?_exit_status"), log::err);
    assertTrue(comparisons.get(0).containsAll(List.of("--budget=1G", "--no-coordinators")));
  }

  private void startWithLoss(String... options) throws Exception {
    cluster.loseTombstone(0);
    start(options);
    settle();
    assertEquals(1, value(ERRORS));
  }

  private void repair() {
    cluster.orders.partitions().get(0).append("secret-key", null);
  }

  private List<String> arguments(String... options) {
    List<String> words = new ArrayList<>(List.of(options));
    words.add("--bootstrap-server=" + cluster.brokers.address());
    words.add("--state=" + folder.resolve("orders.state"));
    return words;
  }

  private void start(String... options) throws IOException {
    WatchCommand command = new WatchCommand(log.console, this);
    new CommandLine(command).parseArgs(arguments(options).toArray(String[]::new));
    watcher = command.watcher(new WatchLog(log.console));
  }

  private void settle() throws Exception {
    roundsUntil(() -> value(RUNNING) == 0);
  }

  private void roundsUntil(BooleanSupplier isReached) throws Exception {
    long giveUpNanos = System.nanoTime() + Duration.ofMinutes(3).toNanos();
    watcher.round();
    while (!isReached.getAsBoolean()) {
      assertTrue(System.nanoTime() < giveUpNanos, () -> log.out() + log.err() + metrics());
      Thread.sleep(200);
      watcher.round();
    }
  }

  private String metrics() {
    return assertDoesNotThrow(watcher::metrics);
  }

  /** The sum of the series whose line begins with this pattern. */
  private long value(String series) {
    return metrics()
        .lines()
        .filter(line -> line.matches(series + ".*"))
        .mapToLong(line -> Long.parseLong(line.substring(line.lastIndexOf(' ') + 1)))
        .sum();
  }

  private static HttpResponse<String> request(String method, String url) throws Exception {
    return HttpClient.newBuilder()
        .proxy(HttpClient.Builder.NO_PROXY)
        .build()
        .send(
            HttpRequest.newBuilder(URI.create(url))
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build(),
            HttpResponse.BodyHandlers.ofString());
  }
}
