package org.logdiff.brokers.trial;

import static org.logdiff.brokers.trial.RepairTrial.expect;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.application.CheckedLoad;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.cluster.Running;
import org.logdiff.brokers.server.KafkaRelease;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/**
 * Repairs a lost tombstone and two lost ABORT markers by the printed commands, beside an
 * application. It is short enough to run before each merge.
 *
 * <pre>ShortRepairTrial EMPTY_DIRECTORY</pre>
 */
public final class ShortRepairTrial {
  private ShortRepairTrial() {}

  public static void main(String[] arguments) throws Exception {
    run(Path.of(arguments[0]), Path.of(System.getProperty("logdiff.launcher")));
  }

  /** Throws at the first thing that is not as it should be. */
  public static void run(Path directory, Path launcher) throws Exception {
    Path work = Files.createDirectories(directory).toAbsolutePath();
    try (Cluster cluster =
        new Cluster(work, SecuredRepairTrial.settings(KafkaRelease.current().version()))) {
      cluster.formatAndStart();
      KafkaTools tools =
          new KafkaTools(work.resolve("bin"), cluster.release(), cluster.bootstrapServers());
      tools.set("LOGDIFF_ARCHIVE", "off");
      Running host = tools.hostInOneJvm();
      try (Stage stage = new Stage(cluster, new Truth())) {
        stage.awaitCluster();
        LedgerLosses losses = new LedgerLosses(stage);
        try (CheckedLoad load = new CheckedLoad(stage.bootstrapServers(), losses.partitions())) {
          provoke(stage, losses);
          repair(stage, losses, load, new PastedPlan(stage, tools, launcher));
        }
      } finally {
        host.kill();
      }
    }
    System.out.println("PASSED: the printed commands repair every replica, and harm no consumer");
  }

  private static void provoke(Stage stage, LedgerLosses losses) throws Exception {
    losses.beforeOutage();
    stage.stop(2);
    losses.duringOutage();
    ManyLosses.cleanAway(stage, losses.partitions(), () -> {});
    stage.start(2);
    for (TopicPartition partition : losses.partitions()) {
      stage.awaitIsr(partition, 1, 2, 3);
    }
    losses.afterOutage();
  }

  private static void repair(Stage stage, LedgerLosses losses, CheckedLoad load, PastedPlan plan)
      throws Exception {
    expect(losses.partitions(), losses.wrongWithLeader(2, load), "wrong on broker 2");
    List<Object> settings = settings(stage, losses);
    try (HarmJudge harm = losses.harmJudge()) {
      plan.carryOut("kafka1 kafka2 kafka3 -t ledger -t accounts", losses.partitions());
      expect(
          losses.partitions().size(), harm.check("after the plan"), "the tombstones for consumers");
    }
    expect(settings, settings(stage, losses), "the settings and the replica lists");
    load.finish();
    for (int broker : Cluster.BROKERS) {
      expect(List.of(), losses.wrongWithLeader(broker, load), "wrong with leader " + broker);
    }
  }

  private static List<Object> settings(Stage stage, LedgerLosses losses) throws Exception {
    List<Object> settings = new ArrayList<>();
    for (TopicPartition partition : losses.partitions()) {
      settings.add(stage.control().replicas(partition));
      settings.add(stage.control().topicConfig(partition.topic()));
    }
    return settings;
  }
}
