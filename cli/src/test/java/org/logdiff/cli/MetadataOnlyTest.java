package org.logdiff.cli;

import static java.time.Duration.ofHours;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.cli.WatchedCluster.Run;

/** {@code risk --metadata-only} against a mock of the protocol. */
class MetadataOnlyTest {
  private static final String PAUSED = "100000000059999";

  @TempDir Path folder;
  private WatchedCluster cluster;

  @BeforeEach
  void start() throws IOException {
    cluster = new WatchedCluster(folder, 41);
  }

  @AfterEach
  void stop() throws IOException {
    assertFalse(cluster.brokers.requests().containsKey("FETCH"));
    cluster.close();
  }

  private static void assertSays(Run run, int status, String... sentences) {
    assertEquals(status, run.status(), run.out() + run.err());
    for (String sentence : sentences) {
      assertTrue((run.text() + run.err()).contains(sentence), run.out() + run.err());
    }
  }

  @Test
  void aHealthyClusterIsOneLine() throws IOException {
    cluster.brokers.createTopic("clicks", 5).settings().put("cleanup.policy", "delete");
    assertEquals(
        "Nothing is at risk: all replicas of 41 compacted partitions are in the ISR.\n",
        cluster.watch().out());
  }

  @Test
  void warnsOnceHalfOfTheTimeIsGone() throws IOException {
    cluster.orders.settings().put("min.compaction.lag.ms", "60000");
    cluster.brokerIsDownFor(ofHours(18));
    Run run = cluster.watch();

    assertSays(
        run,
        1,
        "Broker 2 has been out of the ISR of 41 compacted partitions for 18 of 24 hours. Start broker 2, or pause compaction.",
        "--entity-name orders --add-config min.compaction.lag.ms=100000000060000,");
    long secondsLeft = run.json().at("/outages/0/secondsLeft").asLong();
    assertTrue(secondsLeft <= 6 * 3600 && secondsLeft > 5 * 3600, "" + secondsLeft);
    assertTrue(
        run.metrics()
            .contains("logdiff_risk_seconds_left{run=\"run\",broker=\"2\"} " + secondsLeft),
        run.metrics());
  }

  @Test
  void thePauseNamesItsPermissionAndTakesTheMostUrgentTopicsFirst() throws IOException {
    cluster.brokers.createTopic("visits", 1).settings().put("delete.retention.ms", "3600000");
    cluster.brokers.createTopic("audit", 1).settings().put("delete.retention.ms", "100000000");
    cluster.brokerIsDownFor(ofHours(18));
    Path properties = Files.writeString(folder.resolve("monitor.properties"), "client.id=monitor");
    Run run = cluster.watch("--command-config=" + properties);
    assertSays(
        run,
        1,
        "AlterConfigs permission",
        "COMMAND_CONFIG=admin.properties",
        "printf '%s\\n' visits orders audit | xargs -L 1 -P 4 kafka-configs.sh");
    assertFalse(run.out().contains("monitor.properties"), run.out());
    assertEquals("pause-compaction", run.json().at("/plan/steps/0/actions/0/type").asString());

    cluster.orders.settings().put("min.compaction.lag.ms", "5");
    assertSays(cluster.watch(), 1, "'orders --add-config min.compaction.lag.ms=100000000000005,");
  }

  @ParameterizedTest
  @CsvSource({
    "11, 0, early, It cannot miss anything before",
    "12, 1, due, for 12 of 24 hours",
    "25, 1, overdue, Before you start the broker"
  })
  void theStageFollowsTheTime(int hours, int status, String stage, String text) throws IOException {
    cluster.brokerIsDownFor(ofHours(hours));
    Run run = cluster.watch();
    assertSays(run, status, text);
    assertEquals(stage, run.json().at("/outages/0/stage").asString());
  }

  @Test
  void theTimeBetweenTwoObservationsCountsAsAnOutage() throws IOException {
    cluster.observed(ofHours(20));
    cluster.brokers.stop(2);
    assertSays(cluster.watch(), 1, "for up to 20 of 24 hours");
  }

  @Test
  void raisingTheRetentionGainsNoTime() throws IOException {
    cluster.brokerIsDownFor(ofHours(18));
    cluster.orders.settings().put("delete.retention.ms", "604800000");
    assertSays(cluster.watch(), 1, "for 18 of 24 hours");
  }

  @Test
  void anOutageWhoseStartNobodySawIsUndetermined() throws IOException {
    cluster.brokers.stop(2);
    assertSays(cluster.watch(), 3, "no run saw it leave");
    assertSays(cluster.run(Stream.of("risk", "--metadata-only")), 3, "Without --state FILE");
  }

  @Test
  void aPauseInTimeEndsTheWarningAndIsUndoneWithTheEarlierLag() throws IOException {
    cluster.brokerIsDownFor(ofHours(40));
    cluster.orders.settings().put("min.compaction.lag.ms", PAUSED);
    cluster.observed(ofHours(20));
    Run run = cluster.watch();
    assertSays(
        run,
        0,
        "paused in time",
        "Check that all replicas are in the ISR",
        "--add-config min.compaction.lag.ms=59999");
    assertTrue(
        run.json().at("/resumeCommands/0").asString().contains("min.compaction.lag.ms=59999"));
    assertFalse(run.metrics().contains("logdiff_risk_seconds_left{"));

    cluster.brokers.startAll();
    assertSays(cluster.watch(), 0, "all replicas of 41 compacted partitions are in the ISR");
  }

  @Test
  void aLatePauseAndAReturnStayUndetermined() throws IOException {
    cluster.brokerIsDownFor(ofHours(30));
    cluster.orders.settings().put("min.compaction.lag.ms", PAUSED);
    assertSays(cluster.watch(), 3, "the pause may have come too late");
    cluster.brokers.startAll();
    assertSays(cluster.watch(), 3, "no run has compared its replicas since", "--state ");
  }

  @Test
  void settingsThatMayNotBeReadAreNotTakenForFacts() throws IOException {
    cluster.orders.settings().clear();
    cluster.brokerIsDownFor(ofHours(2));
    assertSays(cluster.watch(), 3, "DescribeConfigs");
    assertSays(cluster.watch("--config=delete.retention.ms=14400000"), 1, "for 2 of 4 hours");
  }

  @Test
  void aTransactionThatOnlyOneReplicaHasOpenIsStuck() throws IOException {
    cluster.orders.partitions().get(3).openTransaction(0, 2);
    assertSays(
        cluster.watch(),
        1,
        "orders-3: the transaction of producer 7 at offset 0 is open on broker 2, but not on brokers 1 and 3.",
        "--partition=orders-3");
  }

  @Test
  void aTransactionOnAllReplicasIsDatedByItsTimestampOnlyAtTheFirstRun() throws IOException {
    cluster.orders.partitions().get(3).openTransaction(0, 1, 2, 3);
    assertSays(cluster.watch(), 3, "may be hanging", "has the timestamp", "logdiff txns");
    assertSays(cluster.watch(), 0);
    cluster.idleFor(ofHours(1));
    assertSays(cluster.watch(), 3, "may be hanging", "at offset 0, since");
    cluster.orders.partitions().get(3).openTransaction(1, 1, 2, 3);
    assertSays(cluster.watch(), 0);
  }

  @Test
  void whatItWouldPassOverIsRefused() throws IOException {
    assertSays(cluster.watch("--away=2"), 2, "cannot be combined with --away");
    assertSays(cluster.watch("samples"), 2, "takes no directories");
    assertSays(cluster.watch("--topic=absent"), 3, "it does not exist");
  }
}
