package org.logdiff.cli;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.cli.WatchedCluster.expect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
import org.logdiff.brokers.mock.ProtocolMock;
import org.logdiff.cli.WatchedCluster.Run;
import org.logdiff.samples.Effort;

/** When the scheduled runs of a cluster without a loss stay green, and when they must not. */
@Tag(Effort.SLOW)
class QuietRunsTest {
  private static final String ONE_PARTITION = "--budget=5k";

  @TempDir Path folder;
  private WatchedCluster cluster;

  @BeforeEach
  void start() throws IOException {
    cluster = new WatchedCluster(folder, 2);
  }

  @AfterEach
  void stop() throws IOException {
    cluster.close();
  }

  private void busyFor(Duration time) throws IOException {
    cluster.orders.partitions().forEach(each -> each.append("kept", "v"));
    cluster.idleFor(time);
  }

  @Test
  void aGapInTheObservationsIsAnOutageOfUnknownLength() throws IOException {
    cluster.orders.settings().put("delete.retention.ms", "3600000");
    expect(0, cluster.compare());
    busyFor(ofHours(8));
    Run watched = expect(3, cluster.watch(), "No run observed orders-0 and orders-1 for 8 h");
    assertEquals(2, watched.gauge("logdiff_risk_unobserved_partitions"));
    // Both are equally urgent, so either one is left over.
    Run first = expect(3, cluster.compare(ONE_PARTITION));
    assertTrue(first.text().matches("(?s).*No run observed orders-[01] for 8 h.*"), first.out());
    assertEquals(1, first.gauge("logdiff_state_partitions.*\"outdated\""));
    expect(0, cluster.compare(ONE_PARTITION));
    expect(0, cluster.watch());
  }

  @Test
  void aGapWithoutAWriteIsNone() throws IOException {
    cluster.watch();
    cluster.idleFor(ofDays(2));
    expect(0, cluster.watch());
  }

  @Test
  void nightlyRunsAloneGoByMaxAgeAlsoAWeekAfterOneObservationByHand() throws IOException {
    expect(0, cluster.compare());
    busyFor(ofDays(2));
    expect(0, cluster.compare(ONE_PARTITION));
    cluster.watch();
    busyFor(ofDays(8));
    expect(0, cluster.compare());
    busyFor(ofDays(2));
    expect(0, cluster.compare(ONE_PARTITION));
  }

  @ParameterizedTest
  @CsvSource({"0", "100", "60000"})
  void aRestartPagesNobodyWhereNoWarningCanComeInTime(String retentionMs) throws IOException {
    for (int minute = 0; minute < 4; minute++) {
      cluster.watch();
      busyFor(ofMinutes(1));
    }
    cluster.orders.settings().put("delete.retention.ms", retentionMs);
    expect(0, cluster.compare());
    busyFor(ofMinutes(1));
    cluster.brokers.stop(2);
    Run down = expect(0, cluster.watch(), "No warning can come in time for orders");
    assertFalse(down.metrics().contains("logdiff_risk_seconds_left{"));
    expect(0, cluster.compare(ONE_PARTITION));
    busyFor(ofMinutes(1));
    cluster.brokers.startAll();
    assertEquals("too-short", expect(0, cluster.watch()).json().at("/outages/0/stage").asString());
    expect(3, cluster.compare(ONE_PARTITION), "Not compared since a long outage");
    expect(0, cluster.compare(ONE_PARTITION));
    assertTrue(expect(0, cluster.watch()).json().path("outages").isEmpty());
  }

  /** {@code watch} also observes whenever a comparison has ended. */
  @Test
  void extraObservationsDoNotMakeARestartPage() throws IOException {
    cluster.orders.settings().put("delete.retention.ms", "60000");
    for (int seconds : List.of(60, 1, 60, 1, 60, 1, 60)) {
      cluster.watch();
      busyFor(ofSeconds(seconds));
    }
    cluster.brokers.stop(2);
    expect(0, cluster.watch(), "No warning can come in time for orders");
    expect(0, cluster.watch(), "No warning can come in time for orders");
  }

  @ParameterizedTest
  @CsvSource({
    "message.timestamp.type, LogAppendTime, early",
    "message.timestamp.before.max.ms, 3600000, early",
    "message.timestamp.difference.max.ms, 72000000, due",
    "message.timestamp.before.max.ms, 9223372036854775807, overdue",
    "message.timestamp.type, CreateTime, overdue"
  })
  void theCompactionLagCountsAsFarAsProducersCannotUndoIt(String name, String value, String stage)
      throws IOException {
    cluster.orders.settings().put("delete.retention.ms", "60000");
    cluster.orders.settings().put("min.compaction.lag.ms", "86400000");
    cluster.orders.settings().put(name, value);
    cluster.brokerIsDownFor(ofHours(3));
    assertEquals(stage, cluster.watch().json().at("/outages/0/stage").asString());
  }

  @Test
  void aLagThatIsRaisedDuringTheOutageGainsNoTime() throws IOException {
    cluster.orders.settings().put("message.timestamp.type", "LogAppendTime");
    cluster.brokerIsDownFor(ofHours(18));
    cluster.orders.settings().put("min.compaction.lag.ms", "864000000");
    expect(1, cluster.watch(), "for 18 of 24 hours");
  }

  @Test
  void aKnownOutageIsMutedUntilTheBrokerIsBack() throws IOException {
    cluster.brokerIsDownFor(ofHours(30));
    Path known = Files.writeString(folder.resolve("known"), expect(1, cluster.watch()).out());
    expect(0, cluster.watch("--known=" + known), "--known leaves out 2 findings");
    cluster.brokers.startAll();
    expect(3, cluster.watch("--known=" + known), "no run has compared its replicas since");
  }

  @Test
  void anExcludedTopicIsNeitherWatchedNorFetched() throws IOException {
    cluster.brokers.createTopic("users", 1).partitions().get(0).append("kept", "v");
    cluster.loseTombstone(0);
    cluster.orders.partitions().get(1).setIsr(1, 3);
    expect(0, cluster.watch("--exclude-topic=o*"));
    expect(0, cluster.compare("--exclude-topic=o*"));
    expect(0, cluster.run(Stream.of("--exclude-topic=orders")), "Left out: orders");
  }

  @Test
  void whileABrokerIsDownFreshVerdictsStayAndNothingIsFetchedForThem() throws IOException {
    expect(0, cluster.compare());
    long fetches = cluster.brokers.requests().get("FETCH");
    cluster.brokers.stop(2);
    expect(0, cluster.compare(ONE_PARTITION), "2 consistent in all");
    expect(0, cluster.compare());
    assertEquals(fetches, cluster.brokers.requests().get("FETCH"));
    expect(3, cluster.compare("--partition=orders-0"), "1 consistent in all");

    busyFor(ofDays(2));
    Run late =
        expect(3, cluster.compare(ONE_PARTITION), "Start broker 2; a larger budget does not");
    assertEquals(2, late.gauge("logdiff_partitions_awaiting_broker.*broker=\"2\""));
  }

  @Test
  void withoutSizesTheBudgetHoldsAndEveryPartitionThatFitsGetsItsTurn() throws IOException {
    cluster.brokers.refuseSizes();
    ProtocolMock.Topic large = cluster.brokers.createTopic("large", 4);
    for (int record = 0; record < 1000; record++) {
      for (int number = 0; number < (record < 50 ? 4 : 1); number++) {
        large.partitions().get(number).append("key-" + record, "v".repeat(4000));
      }
    }
    expect(
        0,
        cluster.compare("--estimate"),
        "Traffic: about 13.4 MiB",
        "estimated from small samples");
    Run run = null;
    for (int night = 0; night < 6; night++) {
      long sentBytes = cluster.brokers.sentBytes();
      run = expect(3, cluster.compare("--budget=1M"));
      assertTrue(cluster.brokers.sentBytes() - sentBytes < 1_250_000, run.out());
      cluster.idleFor(ofSeconds(1));
    }
    expect(3, run, "5 consistent in all", "Larger than the whole --budget: large-0.");
  }
}
