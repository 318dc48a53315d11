package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.logdiff.cli.WatchedCluster.expect;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.evidence.config.CompactionPause;
import org.logdiff.brokers.mock.ProtocolMock;
import org.logdiff.cli.WatchedCluster.Run;

/** A client that loses DescribeConfigs goes by the settings that it last read, and says so. */
class LostSettingsTest {
  private static final String NOTE = "goes by the last known settings";

  @TempDir Path folder;
  private WatchedCluster cluster;

  @BeforeEach
  void start() throws IOException {
    cluster = new WatchedCluster(folder, 1);
  }

  @AfterEach
  void stop() throws IOException {
    cluster.close();
  }

  /** The mock refuses to describe a topic without settings. */
  private void losePermission(ProtocolMock.Topic topic) throws IOException {
    expect(0, cluster.watch());
    topic.settings().clear();
    expect(3, cluster.watch(), NOTE);
  }

  @ParameterizedTest
  @CsvSource({"2, 3, overdue", "4, 3, due", "168, 30, early"})
  void aLaterOutageHasTheLastRetention(long retentionHours, int outageHours, String stage)
      throws IOException {
    cluster.orders.settings().put("delete.retention.ms", "" + retentionHours * 3_600_000);
    losePermission(cluster.orders);
    cluster.compare(); // forgets the periods in which the settings were read
    cluster.brokers.stop(2);
    cluster.watch();
    cluster.idleFor(Duration.ofHours(outageHours));
    Run run = cluster.watch();
    assertEquals(1, run.gauge("logdiff_risk_outages.*\"" + stage), run.out());
    assertFalse(run.text().contains("default"), run.out());
  }

  @Test
  void aPauseHoldsTheWarningBackButTheReplicaIsComparedAfterwards() throws IOException {
    cluster.orders.settings().putAll(CompactionPause.settings(Map.of()));
    losePermission(cluster.orders);
    cluster.brokers.stop(2);
    cluster.watch();
    cluster.idleFor(Duration.ofHours(30));
    Run run = expect(3, cluster.watch("--plan"), NOTE);
    assertEquals(1, run.gauge("logdiff_risk_outages.*\"paused\""), run.out());
    assertEquals(1, run.gauge("logdiff_risk_paused_topics"));
    assertFalse(run.out().contains("--delete-config"), run.out());
    cluster.brokers.startAll();
    assertEquals(1, cluster.watch().gauge("logdiff_risk_outages.*returned"));
  }

  @Test
  void anUncompactedTopicIsNeitherWatchedNorFetchedUntilItIsCreatedAgain() throws IOException {
    ProtocolMock.Topic clicks = cluster.brokers.createTopic("clicks", 4);
    clicks.settings().put("cleanup.policy", "delete");
    losePermission(clicks);
    assertEquals(1, cluster.compare().gauge("logdiff_partitions"));
    assertEquals(1, cluster.watch().gauge("logdiff_risk_observed_partitions"));
    expect(0, cluster.watch("--exclude-topic=clicks"));
    cluster.brokers.deleteTopic("clicks");
    cluster.brokers.createTopic("clicks", 4).settings().clear();
    assertEquals(5, cluster.watch().gauge("logdiff_risk_observed_partitions"));
  }

  @Test
  void thePermissionOrAGivenRetentionEndsTheDoubt() throws IOException {
    losePermission(cluster.orders);
    cluster.orders.settings().put("cleanup.policy", "compact");
    losePermission(cluster.orders);
    expect(0, cluster.watch("--config=delete.retention.ms=7200000"));
  }
}
