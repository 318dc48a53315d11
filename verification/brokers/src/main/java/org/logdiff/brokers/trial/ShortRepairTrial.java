package org.logdiff.brokers.trial;

import static org.logdiff.brokers.trial.RepairTrial.expect;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.application.CheckedLoad;
import org.logdiff.brokers.cluster.CleanerPasses;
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
 * <pre>ShortRepairTrial EMPTY_DIRECTORY [slim|fetched-slim]</pre>
 */
public final class ShortRepairTrial {
  private static final String TOPICS = " -t ledger -t accounts";
  private static final String EACH_NODE = "for node in kafka1 kafka2 kafka3 kafka100; do ";
  private static final String COLLECT =
      "mkdir slim; " + EACH_NODE + "logdiff collect $node" + TOPICS + " >slim/$node.tar.zst; done";

  /** The command of chapter 3. */
  private static final String COPY =
      EACH_NODE
          + """
          mkdir -p "$WHOLE_COPIES/$node"
          (cd $node && tar -cSf - --format=posix --sort=name --hard-dereference \
            $(find . -maxdepth 1 -type f ! -name "cleaner-*" ! -name "log-start-*" ! -name "*.tmp") \
            $(ls -dU __*/ ledger-*/ accounts-*/ cleaner-*point log-start-*point 2>/dev/null)) |
            tar -xf - -C "$WHOLE_COPIES/$node"
          done\
          """;

  /** What the plan is made from. */
  private enum Evidence {
    LOG_DIRS,
    SLIM,
    FETCHED_SLIM
  }

  private ShortRepairTrial() {}

  public static void main(String[] arguments) throws Exception {
    run(
        Path.of(arguments[0]),
        Path.of(System.getProperty("logdiff.launcher")),
        arguments.length > 1
            ? Evidence.valueOf(arguments[1].toUpperCase(Locale.ROOT).replace('-', '_'))
            : Evidence.LOG_DIRS);
  }

  /** Throws at the first thing that is not as it should be. */
  public static void run(Path directory, Path launcher) throws Exception {
    run(directory, launcher, Evidence.LOG_DIRS);
  }

  private static void run(Path directory, Path launcher, Evidence evidence) throws Exception {
    Path work = Files.createDirectories(directory).toAbsolutePath();
    try (Cluster cluster =
        new Cluster(work, SecuredRepairTrial.settings(KafkaRelease.current().version()))) {
      cluster.formatAndStart();
      KafkaTools tools =
          new KafkaTools(work.resolve("bin"), cluster.release(), cluster.bootstrapServers());
      tools.set("LOGDIFF_ARCHIVE", "off");
      tools.set("BACKUP_DIR", work.toString());
      tools.set("WHOLE_COPIES", work.resolve("whole copies").toString());
      Running host = tools.hostInOneJvm();
      try (Stage stage = new Stage(cluster, new Truth())) {
        stage.awaitCluster();
        LedgerLosses losses = new LedgerLosses(stage);
        try (CheckedLoad load = new CheckedLoad(stage.bootstrapServers(), losses.partitions())) {
          provoke(stage, losses);
          expect(losses.partitions(), losses.wrongWithLeader(2, load), "wrong on broker 2");
          PastedPlan plan = new PastedPlan(stage, tools, launcher);
          repair(stage, losses, load, plan, gather(evidence, cluster, plan) + TOPICS);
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

  /** Returns the directories to compare, and tells the plan how the operator makes new copies. */
  private static String gather(Evidence evidence, Cluster cluster, PastedPlan plan)
      throws Exception {
    return switch (evidence) {
      case LOG_DIRS -> "kafka1 kafka2 kafka3";
      case SLIM -> {
        plan.run(COLLECT, 0);
        plan.at("to its own directory in WHOLE_COPIES", COPY);
        plan.at("make new copies under the old names", "mv slim earlier; " + COLLECT);
        yield "slim";
      }
      case FETCHED_SLIM -> {
        String fetch =
            "logdiff collect --bootstrap-server \"$BOOTSTRAP_SERVER\" --bootstrap-controller "
                + cluster.controllerAddress()
                + TOPICS;
        plan.run(fetch + " --to slim", 0);
        plan.at("with --whole, into WHOLE_COPIES", fetch + " --whole --to \"$WHOLE_COPIES\"");
        yield "slim";
      }
    };
  }

  private static void repair(
      Stage stage, LedgerLosses losses, CheckedLoad load, PastedPlan plan, String comparison)
      throws Exception {
    List<Object> settings = settings(stage, losses);
    try (HarmJudge harm = losses.harmJudge()) {
      plan.carryOut(comparison, losses.partitions());
      expect(
          losses.partitions().size(), harm.check("after the plan"), "the tombstones for consumers");
    }
    expect(settings, settings(stage, losses), "the settings and the replica lists");
    load.finish();
    CleanerPasses.await(stage.bootstrapServers());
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
