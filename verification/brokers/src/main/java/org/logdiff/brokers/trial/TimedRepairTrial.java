package org.logdiff.brokers.trial;

import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.server.KafkaRelease;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/**
 * Times the dry run and the repair of a topic with 100 small partitions. This build and each other
 * launcher get a topic of their own on one cluster, and run one after the other.
 *
 * <pre>TimedRepairTrial EMPTY_DIRECTORY [LAUNCHER...]</pre>
 */
public final class TimedRepairTrial {
  private static final int PARTITIONS = 100;

  private TimedRepairTrial() {}

  /** Throws if a repair leaves a wrong key or a change. */
  public static void main(String[] arguments) throws Exception {
    Path work = Files.createDirectories(Path.of(arguments[0])).toAbsolutePath();
    List<String> launchers = new ArrayList<>(List.of(arguments));
    launchers.set(0, System.getProperty("logdiff.launcher"));
    try (Cluster cluster =
        new Cluster(work, SecuredRepairTrial.settings(KafkaRelease.current().version()))) {
      Runtime.getRuntime().addShutdownHook(new Thread(cluster::closeQuietly));
      cluster.formatAndStart();
      try (Stage stage = new Stage(cluster, new Truth())) {
        stage.awaitCluster();
        LostTombstones losses = new LostTombstones(work, stage);
        List<List<TopicPartition>> topics = new ArrayList<>();
        for (int i = 0; i < launchers.size(); i++) {
          topics.add(losses.createTopic("timed" + i, PARTITIONS));
        }
        losses.provoke();
        KafkaTools tools =
            new KafkaTools(work.resolve("bin"), cluster.release(), cluster.bootstrapServers());
        for (int i = 0; i < launchers.size(); i++) {
          ClusterShape before = ClusterShape.of(stage.control());
          repair(tools, launchers.get(i), topics.get(i).getFirst().topic());
          before.expectIn(stage.control(), "after the repair");
          for (TopicPartition partition : topics.get(i)) {
            losses.expectKeys(partition, Cluster.BROKERS);
          }
        }
      }
    }
  }

  private static void repair(KafkaTools tools, String launcher, String topic) throws Exception {
    tools.set("LOGDIFF", launcher);
    tools
        .start(
            "\"$LOGDIFF\" --bootstrap-server \"$BOOTSTRAP_SERVER\" %s -t %s --plan-script %2$s.sh"
                .formatted(LostTombstones.STATEMENT, topic))
        .ends(1, "");
    for (String option : List.of("", " --execute")) {
      long startNanos = System.nanoTime();
      tools.run("bash " + topic + ".sh" + option);
      System.out.printf(
          Locale.ROOT,
          "TIME: the %s of %s takes %.1f s, at a load average of %.1f%n",
          option.isEmpty() ? "dry run" : "repair",
          launcher,
          (System.nanoTime() - startNanos) / 1e9,
          ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
    }
  }
}
