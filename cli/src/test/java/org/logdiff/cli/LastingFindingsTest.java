package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.cli.WatchedCluster.expect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.brokers.mock.ProtocolMock;
import org.logdiff.cli.WatchedCluster.Run;
import org.logdiff.samples.Effort;

/** What ends a stored finding, and what does not. Broker 2 has lost a tombstone of orders-0. */
@Tag(Effort.SLOW)
class LastingFindingsTest {
  private static final String ERRORS = "logdiff_findings.*replica=\"broker-2\".*severity=\"error\"";
  private static final List<Integer> ALL = List.of(1, 2, 3);

  @TempDir Path folder;
  private WatchedCluster cluster;
  private ProtocolMock.Partition log;

  @BeforeEach
  void findTheLoss() throws IOException {
    cluster = new WatchedCluster(folder, 2);
    cluster.brokers.createTopic("users", 1).partitions().get(0).append("kept", "v");
    log = cluster.orders.partitions().get(0);
    cluster.loseTombstone(0);
    expect(1, cluster.compare());
  }

  @AfterEach
  void stop() throws IOException {
    cluster.close();
  }

  @Test
  void aLossThatHasSpreadStaysUntilItsKeyIsWrittenAgain() throws IOException {
    log.reassign(List.of(2));
    Run alone =
        expect(1, cluster.compare(), "orders-0: probably lost-tombstone", "Every replica now has");
    assertEquals(1, alone.gauge(ERRORS));
    log.reassign(List.of(2, 1, 3));
    expect(1, cluster.compare(), "The wrong value is at offset 1.", "a rebuild repairs nothing");
    expect(1, cluster.watch(), "INCONSISTENT: an earlier run found errors in orders-0");
    expect(3, cluster.run(Stream.of("risk", "--state=" + cluster.state)), "has an error");

    log.append("secret-key", null);
    assertEquals(0, expect(0, cluster.compare()).gauge(ERRORS));
    expect(0, cluster.watch());
  }

  @Test
  void aReportOfTheSpreadLossAcceptsItInBothRuns() throws IOException {
    log.reassign(List.of(2));
    log.reassign(ALL);
    Path known = Files.writeString(folder.resolve("known"), cluster.compare().json().toString());
    assertEquals(1, expect(0, cluster.compare("--known=" + known)).gauge("logdiff_known_findings"));
    expect(0, cluster.watch("--known=" + known), "No new risk");
    expect(1, cluster.compare());
  }

  @Test
  void aFurtherLossThatOnlyRiskHasFoundOutlastsTheFirst() throws IOException {
    log.append("second-key", "v", 2);
    log.skipOffset();
    log.append("later", "2");
    cluster.run(Stream.of("risk", "--state=" + cluster.state));
    assertEquals(2, cluster.watch().gauge("logdiff_risk_findings"));
    log.append("secret-key", null);
    log.reassign(List.of(2));
    expect(1, cluster.compare(), "The wrong value is at offset 4.");
  }

  @Test
  void removingTheWrongReplicaEndsIt() throws IOException {
    log.reassign(List.of(1));
    assertEquals(0, expect(0, cluster.compare()).gauge(ERRORS));
  }

  @Test
  void aWrongReplicaThatIsTakenFromAStoppedBrokerCountsUntilItIsRepaired() throws IOException {
    cluster.brokers.stop(2);
    log.reassign(List.of(1, 3));
    Run removed = expect(1, cluster.compare(), "is not known to have deleted its log");
    assertEquals(1, removed.gauge("logdiff_wrong_partitions.*broker=\"2\",topic=\"orders\""));
    expect(1, cluster.watch(), "start the broker before you assign the partition");
    log.reassign(List.of(1, 3, 2));
    expect(1, cluster.compare("--partition=orders-0"));
    cluster.brokers.startAll();
    expect(1, cluster.compare(), "has the value (offset 1)");
    log.reassign(List.of(1, 3));
    log.reassign(ALL);
    expect(0, cluster.compare());
  }

  @ParameterizedTest
  @CsvSource({"false, true", "false, false", "true, true", "true, false"})
  void aBrokerThatStartsWithoutTheAssignmentGivesUpItsLogOnlyOnKraft(
      boolean isOnZooKeeper, boolean mayListLogs) throws IOException {
    if (isOnZooKeeper) {
      cluster.brokers.useZooKeeper();
    }
    if (!mayListLogs) {
      cluster.brokers.refuseSizes();
    }
    cluster.brokers.stop(2);
    cluster.watch();
    log.reassign(List.of(1, 3));
    assertEquals(1, cluster.compare().gauge(ERRORS));
    cluster.brokers.startAll();
    assertEquals(isOnZooKeeper ? 1 : 0, cluster.compare().gauge(ERRORS));

    log.reassign(ALL);
    cluster.watch();
    log.reassign(List.of(1, 3));
    assertEquals(0, cluster.compare().gauge(ERRORS));
  }

  @Test
  void theRepairOfACopyDoesNotEndTheFindingOfAStoppedBroker() throws IOException {
    log.elect(2);
    log.reassign(List.of(2, 3));
    log.reassign(ALL);
    cluster.brokers.stop(2);
    assertEquals(1, expect(1, cluster.compare("--partition=orders-0")).gauge(ERRORS));
    log.reassign(List.of(3));
    log.reassign(List.of(3, 1));
    Run run = cluster.compare("--partition=orders-0");
    assertEquals(
        List.of(1L, 1L), List.of(run.gauge(ERRORS), run.gauge("logdiff_wrong_partitions")));
  }

  @Test
  void aTopicThatIsCreatedAgainWithFewerPartitionsHidesNone() throws IOException {
    cluster.brokers.createTopic("orders", 1).partitions().get(0).append("kept", "v");
    assertEquals(0, expect(0, cluster.watch()).gauge("logdiff_risk_hidden_partitions"));
    assertEquals(2, expect(0, cluster.compare()).gauge("logdiff_state_partitions"));
  }

  @Test
  void theOutageOfANewTopicIsNoOlderThanTheTopic() throws IOException {
    cluster.brokers.deleteTopic("orders");
    cluster.watch();
    for (String topic : List.of("fresh", "users")) {
      ProtocolMock.Partition fresh = cluster.brokers.createTopic(topic, 1).partitions().get(0);
      fresh.append("kept", "v");
      fresh.setIsr(1, 3);
      expect(0, cluster.watch(), "of 24 hours. It cannot miss anything before");
      fresh.setIsr(1, 2, 3);
      expect(0, cluster.watch(), "Nothing is at risk");
    }
  }

  @Test
  void aTopicThatWasOnlyExcludedIsNotNew() throws IOException {
    cluster.brokers.deleteTopic("orders");
    ProtocolMock.Partition old = cluster.brokers.createTopic("old", 1).partitions().get(0);
    old.append("kept", "v");
    old.setIsr(1, 3);
    expect(0, cluster.watch("--exclude-topic=old"));
    expect(3, cluster.watch(), "no run saw it leave");
    old.setIsr(1, 2, 3);
    expect(3, cluster.watch(), "the length of the outage is not known");
  }

  @Test
  void aStoppedBrokerThatIsAssignedAgainHasAnOutageOfUnknownLength() throws IOException {
    cluster.brokers.stop(3);
    ProtocolMock.Partition other = cluster.orders.partitions().get(1);
    other.reassign(List.of(1, 2));
    cluster.watch();
    other.reassign(ALL);
    assertEquals(1, cluster.watch().gauge("logdiff_risk_outages.*start-unknown"));
  }

  @Test
  void theSeriesThatNameTopicsAreBounded() throws IOException {
    for (int i = 0; i < 14; i++) {
      ProtocolMock.Partition more = cluster.brokers.createTopic("more-" + i, 1).partitions().get(0);
      more.append("deleted", "v", 2);
      more.skipOffset();
      more.append("later", "v");
    }
    Run run = cluster.compare();
    assertEquals(
        11,
        run.metrics().lines().filter(line -> line.startsWith("logdiff_wrong_partitions{")).count());
    assertEquals(1, run.gauge("logdiff_wrong_partitions.*topic=\"orders\""));
    assertEquals(5, run.gauge("logdiff_wrong_partitions.*topic=\"\\(other\\)\""));
    cluster.orders.settings().put("delete.retention.ms", "3600000");
    cluster.brokers.stop(3);
    Run outage = cluster.watch();
    assertEquals(16, outage.gauge("logdiff_risk_endangered_topics"));
    assertEquals(16, outage.gauge("logdiff_risk_endangered_topics.*broker=\"3\",topic=\"orders\""));
  }

  @Test
  void aSampleOfManyKeysProvesARebuildAndShowsASpread() throws IOException {
    for (int number : List.of(0, 1)) {
      long from = cluster.orders.partitions().get(number).endOffset();
      for (int key = 0; key < 600; key++) {
        cluster.orders.partitions().get(number).append("key-" + key, "v", 2);
        cluster.orders.partitions().get(number).skipOffset();
      }
      cluster.orders.partitions().get(number).leaveEmptyBatches(2, from, Long.MAX_VALUE, 1, 3);
      cluster.orders.partitions().get(number).append("last", "v");
    }
    cluster.idleFor(Duration.ofDays(2));
    assertEquals(1201, expect(1, cluster.compare()).gauge(ERRORS));
    log.reassign(List.of(1, 3));
    log.reassign(ALL);
    log.elect(2);
    cluster.orders.partitions().get(1).reassign(List.of(2));
    cluster.orders.partitions().get(1).reassign(ALL);
    assertEquals(600, expect(1, cluster.compare()).gauge(ERRORS));
  }

  @Test
  void aRunOnAnotherPartitionHasItsOwnStatusAndTheMetricsOfAll() throws IOException {
    Run run = expect(0, cluster.compare("--partition=users-0"), "still with errors", "orders-0");
    assertEquals(1, run.gauge(ERRORS));
    assertEquals(1, run.gauge("logdiff_exit_status"));
    assertEquals(3, run.gauge("logdiff_state_partitions"));
    assertEquals(1, expect(0, cluster.watch("--topic=users")).gauge("logdiff_risk_exit_status"));
    assertEquals(1, expect(0, cluster.compare("--exclude-topic=ord*")).gauge(ERRORS));
  }

  @Test
  void aRunThatFailsStillHasTheFindingsInItsMetrics() throws IOException {
    assertEquals(1, expect(2, cluster.compare("--partition=absent-0")).gauge(ERRORS));
  }

  @Test
  void aHiddenTopicKeepsItsFindingsAndHasNoVerdict() throws IOException {
    cluster.brokers.setHidden("orders", true);
    Run run = expect(1, cluster.compare(), "Hidden from this client", "orders-1");
    assertEquals(1, run.gauge(ERRORS));
    assertEquals(1, run.gauge("logdiff_state_partitions.*\"hidden\""));
    cluster.idleFor(Duration.ofDays(100));
    assertEquals(1, expect(1, cluster.compare()).gauge(ERRORS));

    cluster.brokers.deleteTopic("orders");
    assertEquals(0, expect(0, cluster.compare()).gauge(ERRORS));
    expect(0, cluster.watch());
  }

  @Test
  void aHiddenTopicWithoutFindingsIsUndeterminedUntilItIsExcluded() throws IOException {
    cluster.brokers.deleteTopic("orders");
    cluster.brokers.createTopic("seen", 1).partitions().get(0).append("kept", "v");
    cluster.brokers.setHidden("users", true);
    expect(3, cluster.compare(), "--exclude-topic");
    assertEquals(1, expect(3, cluster.watch(), "users-0").gauge("logdiff_risk_hidden_partitions"));
    assertEquals(0, cluster.compare("--exclude-topic=users").gauge("logdiff_exit_status"));
    assertEquals(0, cluster.watch("--exclude-topic=users").gauge("logdiff_risk_exit_status"));
  }

  @Test
  void aRunWithOtherPermissionsHidesNothingThatItDoesNotSelect() throws IOException {
    cluster.brokers.setHidden("users", true);
    Run run = cluster.compare("--partition=orders-1");
    assertEquals(0, run.gauge("logdiff_state_partitions.*\"hidden\""));
  }

  @Test
  void aTopicThatIsNoLongerCompactedIsComparedUntilItIsRepaired() throws IOException {
    cluster.orders.settings().put("cleanup.policy", "delete");
    assertEquals(1, expect(1, cluster.compare(), "has the value (offset 1)").gauge(ERRORS));
    log.reassign(List.of(1, 3));
    expect(0, cluster.compare());
    assertEquals(1, expect(0, cluster.compare()).gauge("logdiff_state_partitions"));
  }

  /** That release has stored no symptoms, so the observations decide. */
  @ParameterizedTest
  @ValueSource(strings = {"rebuilt", "spread", "seen to spread"})
  void aFindingOfTheFirstReleaseEndsOnlyIfACorrectReplicaHasStayed(String life) throws IOException {
    Files.copy(
        Released.file("2677fddb/cluster.state"),
        cluster.state,
        StandardCopyOption.REPLACE_EXISTING);
    cluster.idleFor(Duration.ofDays(3650));
    ProtocolMock.Topic orders = cluster.brokers.createTopic("orders", 3, "rLuS_D0ASV6SJe2NH4e0HQ");
    orders.partitions().forEach(each -> each.append("kept", "v"));
    log = orders.partitions().get(0);
    log.reassign(life.equals("rebuilt") ? List.of(1, 3) : List.of(2));
    if (life.startsWith("seen")) {
      expect(1, cluster.compare(), "each of them may be the wrong one");
    }
    log.reassign(ALL);
    log.elect(life.equals("spread") ? 2 : 1);
    assertEquals(life.equals("rebuilt") ? 0 : 1, cluster.compare().gauge(ERRORS));
  }

  @Test
  void aStuckTransactionCountsUntilAComparisonHasReadItsPartition() throws IOException {
    cluster.brokers.deleteTopic("orders");
    ProtocolMock.Partition ledger = cluster.brokers.createTopic("ledger", 1).partitions().get(0);
    ledger.append("kept", "v");
    ledger.openTransaction(0, 2);
    Path known = Files.writeString(folder.resolve("known"), expect(1, cluster.watch()).out());
    expect(0, cluster.watch("--known=" + known));
    ledger.openTransaction(0);
    expect(1, cluster.watch(), "ledger-0: lost-end-marker on broker 2", "--partition=ledger-0");
    assertEquals(1, cluster.compare("--topic=users").gauge(ERRORS));
    expect(0, cluster.compare());
    expect(0, cluster.watch());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void thePlanForASpreadLossOfACommitMarkerDoesNotLeadToAnAbort(boolean isCommit)
      throws IOException {
    cluster.brokers.deleteTopic("orders");
    ProtocolMock.Partition ledger = cluster.brokers.createTopic("ledger", 1).partitions().get(0);
    ledger.appendInTransaction(7, "paid", "v");
    ledger.appendMarker(7, isCommit, 1, 3);
    ledger.appendInTransaction(8, "later", "v");
    ledger.appendMarker(8, true);
    Path known =
        Files.writeString(folder.resolve("known"), expect(1, cluster.compare()).json().toString());
    ledger.reassign(List.of(2));
    ledger.reassign(ALL);

    for (Run run :
        List.of(
            cluster.compare("--partition=ledger-0", "--plan"),
            cluster.compare("--partition=ledger-0", "--plan", "--known=" + known))) {
      assertEquals(!isCommit, run.text().contains("logdiff txns --bootstrap-server"), run.out());
      assertEquals(isCommit, run.text().contains("It was committed."), run.out());
      assertEquals(isCommit, run.text().contains("/dev/null}\" ledger 0 0"), run.out());
    }
  }

  @Test
  void theScriptKnowsTheStateFileAndTheFileHasNoKey() throws IOException {
    Path plan = folder.resolve("plan.sh");
    cluster.compare("--plan-script=" + plan);
    assertTrue(Files.readString(plan).contains("stateFile: " + cluster.state + "\n"));
    assertFalse(Files.readString(cluster.state).contains("secret"));
  }
}
