package org.logdiff.brokers.trial;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.Server;
import org.logdiff.brokers.stage.Stage;

/**
 * Pastes the commands that {@code --plan} prints into a shell, each as it stands. It waits where
 * the text says so, and ends with the last step.
 */
final class PastedPlan {
  private final Stage stage;
  private final KafkaTools tools;
  private final Path withLogdiff;
  private final Map<String, String> deeds = new HashMap<>();

  PastedPlan(Stage stage, KafkaTools tools, Path launcher) {
    this.stage = stage;
    this.tools = tools;
    withLogdiff = launcher.toAbsolutePath().getParent();
  }

  /** The plan must have a sentence with these words, and the command does what it says. */
  void at(String words, String command) {
    deeds.put(words, command);
  }

  /**
   * @param comparison the arguments of logdiff
   * @param partitions those that the plan rebuilds
   */
  void carryOut(String comparison, List<TopicPartition> partitions) throws Exception {
    for (String line : planOf(comparison).lines().toList()) {
      if (line.contains("If something goes wrong")) {
        break;
      }
      for (String words : List.copyOf(deeds.keySet())) {
        if (line.contains(words)) {
          run(deeds.remove(words), 0);
        }
      }
      if (line.contains("Wait until it is back in the ISR")) {
        for (TopicPartition partition : partitions) {
          stage.awaitIsr(partition, 1, 2, 3);
        }
      } else if (line.matches(" {7}\\S.*")) {
        paste(line.strip());
      }
    }
    RepairTrial.expect(Set.of(), deeds.keySet(), "the sentences that the plan lacks");
  }

  /** Without a metadata log, as on ZooKeeper, the plan says how to get complete commands. */
  private String planOf(String comparison) throws Exception {
    String plan = run("logdiff " + comparison + " --plan", 1);
    if (!plan.contains("For commands with complete replica lists")) {
      return plan;
    }
    String describe =
        plan.lines()
            .filter(line -> line.matches(" {7}kafka-topics.sh .*"))
            .findFirst()
            .orElseThrow();
    run(describe.strip() + " >described.txt", 0);
    return run("logdiff " + comparison + " --config described.txt --plan", 1);
  }

  private void paste(String command) throws Exception {
    if (command.contains("BROKER_LOG_DIR")) {
      for (int broker : Cluster.BROKERS) {
        run("BROKER_LOG_DIR=kafka%d BACKUP_DIR=$PWD; %s".formatted(broker, command), 0);
      }
    } else if (command.startsWith("kafka-log-dirs.sh")) {
      Waiting.until("it prints nothing", Server.WAIT_MS, () -> run(command + " || :", 0).isEmpty());
    } else {
      // The keys are saved by a comparison of the replicas that still differ.
      run(command, command.contains("--disputed-keys") ? 1 : 0);
    }
  }

  String run(String command, int status) throws Exception {
    return tools.start("unset LOGDIFF; " + command, withLogdiff).ends(status, "");
  }
}
