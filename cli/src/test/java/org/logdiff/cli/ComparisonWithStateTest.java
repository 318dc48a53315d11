package org.logdiff.cli;

import static java.time.Duration.ofHours;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.cli.WatchedCluster.expect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.brokers.mock.ProtocolMock;
import org.logdiff.cli.WatchedCluster.Run;
import org.logdiff.samples.Effort;

/** The comparison with {@code --state}, against a mock of the protocol. */
class ComparisonWithStateTest {
  private static final String ONE_PARTITION = "--budget=" + (WatchedCluster.PARTITION_BYTES + 200);

  @TempDir Path folder;
  private WatchedCluster cluster;

  @BeforeEach
  void start() throws IOException {
    cluster = new WatchedCluster(folder, 5);
  }

  @AfterEach
  void stop() throws IOException {
    cluster.close();
  }

  private static List<String> compared(Run run) {
    return run.json()
        .path("partitions")
        .valueStream()
        .map(each -> each.path("partition").asString())
        .toList();
  }

  @Test
  void aBudgetTakesEachPartitionInTurnAndNothingElseCountsAsConsistent() throws IOException {
    Run first = expect(3, cluster.compare(ONE_PARTITION), "Never compared: orders (4 partitions)");
    assertEquals("undetermined", first.json().path("verdict").asString());
    assertFalse(first.out().startsWith("orders-0"), first.out());
    assertTrue(first.metrics().contains("standing=\"never-compared\"} 4"), first.metrics());
    for (int night = 1; night <= 5; night++) {
      Run run = expect(night < 4 ? 3 : 0, cluster.compare(ONE_PARTITION), "The oldest verdict is");
      assertEquals(List.of("orders-" + night % 5), compared(run));
    }
    expect(3, cluster.compare(ONE_PARTITION, "--max-age=0s"), "(--max-age): orders (4 partitions)");
  }

  @Test
  @Tag(Effort.SLOW)
  void aLossIsFoundInTheFirstRunAfterTheOutageAndStaysUntilItIsRepaired() throws IOException {
    ProtocolMock.Partition log = cluster.orders.partitions().get(4);
    expect(0, cluster.compare());
    log.setIsr(1, 3);
    cluster.watch();
    cluster.idleFor(ofHours(25));
    cluster.loseTombstone(4);
    cluster.brokers.startAll();
    expect(3, cluster.watch(), "no run has compared");

    Run found =
        expect(
            1,
            cluster.compare("--budget=4000"),
            "Broker 2 is wrong",
            "the deleted value (offset 1)");
    assertEquals(List.of("orders-4"), compared(found));
    assertFalse(Files.readString(cluster.state).contains("secret"));
    expect(1, cluster.watch(), "no comparison has proven a repair");

    Run next =
        expect(
            1,
            cluster.compare(ONE_PARTITION),
            "Verdict: INCONSISTENT by the findings of earlier runs",
            "orders-4: lost-tombstone on");
    assertFalse(compared(next).contains("orders-4"));
    assertTrue(next.metrics().contains("id=\"lost-tombstone\",severity=\"error\"} 1"));

    Path known = Files.writeString(folder.resolve("known.json"), found.json().toString());
    expect(0, cluster.compare(ONE_PARTITION, "--known=" + known));

    Path secret = Files.writeString(folder.resolve("secret"), "0123456789abcdef0123456789abcdef");
    Run redacted =
        expect(1, cluster.compare(ONE_PARTITION, "--redact=" + secret, "--redact-topics"));
    String all = redacted.out() + redacted.json() + redacted.metrics();
    assertFalse(all.replace("borders", "").contains("orders"), all);

    cluster.brokers.stop(2);
    expect(1, cluster.compare("--partition=orders-4"), "not proven to be repaired");
    cluster.brokers.startAll();
    log.remove(2, 1);
    expect(0, cluster.compare("--partition=orders-4"));
    expect(0, cluster.compare(ONE_PARTITION));
  }

  @Test
  void aVerdictFromBeforeALongOutageNoLongerCounts() throws IOException {
    cluster.orders.settings().put("delete.retention.ms", "1");
    expect(0, cluster.compare());
    cluster.brokers.stop(2);
    cluster.watch();
    cluster.brokers.startAll();
    expect(3, cluster.compare(ONE_PARTITION), "Not compared since a long outage");
  }

  @Test
  void aTopicThatWasCreatedAgainHasNoVerdict() throws IOException {
    expect(0, cluster.compare());
    cluster
        .brokers
        .createTopic("orders", 5)
        .partitions()
        .forEach(p -> p.append("k", "v".repeat(900)));
    expect(3, cluster.compare(ONE_PARTITION), "Never compared: orders (4 partitions)");
  }

  @Test
  void aPartitionThatNoBudgetHoldsIsNamed() throws IOException {
    expect(
        3, cluster.compare("--budget=1k"), "Larger than the whole --budget: orders (5 partitions)");
    assertFalse(cluster.brokers.requests().containsKey("FETCH"));
  }

  @Test
  void anEstimateHonoursTheBudgetAndChangesNothing() throws IOException {
    cluster.observed(ofHours(1));
    byte[] before = Files.readAllBytes(cluster.state);
    expect(0, cluster.compare(ONE_PARTITION, "--estimate"), "3 replicas of 1 partition");
    assertArrayEquals(before, Files.readAllBytes(cluster.state));
  }

  @Test
  void aFileThatDoesNotFitIsRefusedAndKept() throws IOException {
    Files.writeString(cluster.state, "my notes");
    expect(2, cluster.compare(), "is damaged, or is not a state file", "move it away");
    expect(2, cluster.watch(), "is damaged, or is not a state file");
    assertEquals("my notes", Files.readString(cluster.state));
    assertFalse(cluster.brokers.requests().containsKey("FETCH"));
  }

  @Test
  void wrongOptionsAreRefused() throws IOException {
    expect(2, cluster.run(Stream.of("--budget=1G")), "--budget needs --state");
    expect(2, cluster.compare("--max-age=7"), "not a length of time");
    expect(2, cluster.compare("--junit=" + cluster.state), "that is the file of --state");
    expect(2, cluster.run(Stream.of("--state=" + folder)), "it is a directory");
  }

  @Test
  void riskWithRecordsObservesToo() throws IOException {
    expect(0, cluster.run(Stream.of("risk", "--state=" + cluster.state)));
    cluster.brokers.stop(2);
    assertEquals("early", cluster.watch().json().at("/outages/0/stage").asString());
  }

  @Test
  void aLossThatTheObservationsRuleOutStaysAnErrorAndChoosesNoSource() throws IOException {
    expect(0, cluster.compare());
    cluster.loseTombstone(4);

    Run run =
        expect(
            1,
            cluster.compare(),
            "no known cause fits all the evidence",
            "Broker 2 is probably wrong");

    assertFalse(
        run.text()
            .replace("Rebuild from a replica that fits the answer", "")
            .matches("(?is).*rebuild \\S+ on .*"),
        run.out());
  }
}
