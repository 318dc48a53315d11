package org.logdiff.brokers.trial;

import static org.logdiff.brokers.stage.ConsumerGroups.OFFSETS;
import static org.logdiff.brokers.trial.RepairTrial.expect;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.cluster.CleanerPasses;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.server.KafkaRelease;
import org.logdiff.brokers.stage.ConsumerGroups;
import org.logdiff.brokers.stage.KeyValue;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/**
 * The rebuilds whose keys no answer can decide. Broker 2 has missed the deletion of a group's
 * offset, has a wrong checksum in foo-0, and cannot serve torn-0.
 *
 * <pre>GatedRebuildsTrial EMPTY_DIRECTORY</pre>
 */
public final class GatedRebuildsTrial {
  private static final TopicPartition TORN = new TopicPartition("torn", 0);
  private static final List<TopicPartition> DAMAGED = List.of(Stage.FOO_0, TORN);
  private static final Map<String, String> VALUES =
      Map.of("a", "first", "b", "second", "c", "third");
  private static final int LAST_OFFSET_DELTA_POSITION = 23;
  private static final int VALUE_POSITION = 70;

  private final Stage stage;
  private final ConsumerGroups groups;
  private final KafkaTools tools;

  private GatedRebuildsTrial(Stage stage, ConsumerGroups groups, KafkaTools tools) {
    this.stage = stage;
    this.groups = groups;
    this.tools = tools;
  }

  public static void main(String[] arguments) throws Exception {
    Path work = Files.createDirectories(Path.of(arguments[0])).toAbsolutePath();
    try (Cluster cluster =
        new Cluster(work, RepairTrial.settings(KafkaRelease.current().version()))) {
      Runtime.getRuntime().addShutdownHook(new Thread(cluster::closeQuietly));
      cluster.formatAndStart();
      KafkaTools tools =
          new KafkaTools(work.resolve("bin"), cluster.release(), cluster.bootstrapServers());
      tools.set("LOGDIFF", System.getProperty("logdiff.launcher"));
      try (Stage stage = new Stage(cluster, new Truth());
          ConsumerGroups groups = new ConsumerGroups(cluster.bootstrapServers())) {
        GatedRebuildsTrial trial = new GatedRebuildsTrial(stage, groups, tools);
        trial.provoke();
        trial.repairUnattended();
        trial.repairWithoutBackup();
        trial.readEachReplica();
      }
    }
  }

  private void provoke() throws Exception {
    stage.awaitCluster();
    for (TopicPartition partition : DAMAGED) {
      // Log recovery does not read a closed segment, so the plan needs no restart.
      stage.createTopic(
          partition.topic(),
          1,
          Map.of(
              "cleanup.policy", "compact", "segment.ms", "1", "min.compaction.lag.ms", "3600000"));
      for (Map.Entry<String, String> each : VALUES.entrySet()) {
        stage
            .writer("plain", Map.of())
            .write(partition, List.of(KeyValue.of(each.getKey(), each.getValue())));
      }
    }
    groups.commit("billing", 2);
    stage.lead(OFFSETS, 1);
    stage.stop(2);
    stage.awaitIsr(OFFSETS, 1, 3);
    groups.delete("billing");
    stage.cleanEagerly(OFFSETS.topic());
    ManyLosses.cleanAway(
        stage, List.of(OFFSETS), () -> groups.commit("clock", System.currentTimeMillis()));
    stage.start(2);
    for (TopicPartition partition : List.of(OFFSETS, Stage.FOO_0, TORN)) {
      stage.awaitIsr(partition, 1, 2, 3);
    }
    stage.lead(OFFSETS, 2);
    expect("2", groups.committed("billing"), "the deleted offset on broker 2");
    overwrite(Stage.FOO_0, VALUE_POSITION);
  }

  private void overwrite(TopicPartition partition, int position) throws IOException {
    Path segment = stage.directory(partition, 2).resolve("0".repeat(20) + ".log");
    try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
      file.seek(position);
      file.write(0xff);
    }
  }

  private void repairUnattended() throws Exception {
    plan("-t foo -t " + OFFSETS.topic());
    String said =
        tools.start("bash plan.sh --execute").ends(0, "the replica of broker 2 is saved in");
    expect(false, said.contains("Type "), "whether a proven rebuild asks anything");
    tools.run(
        "cd repair-*; grep 'billing.*offset 2' rebuild.*.jsonl && grep billing rebuild.*.change.csv");
    tools
        .start("\"$LOGDIFF\" repair-*/backup/broker-? -p foo-0")
        .ends(1, "damaged-batch on broker 2");
    System.out.println(
        "PASSED: the removed offset and the damaged replica are saved, without a question");
  }

  private void repairWithoutBackup() throws Exception {
    overwrite(TORN, LAST_OFFSET_DELTA_POSITION);
    plan("-t torn");
    tools.start("yes yes | bash plan.sh --execute").ends(1, "the rebuild is not approved");
    tools.start("\"$LOGDIFF\" check kafka2 -p torn-0").ends(1, "");
    tools.start("echo approve | bash plan.sh --execute").ends(0, "The plan is carried out");
    System.out.println(
        "PASSED: a replica that cannot be fetched is dropped only after an approval");
  }

  private void plan(String selection) throws Exception {
    tools.start("\"$LOGDIFF\" kafka1 kafka2 kafka3 --plan-script plan.sh " + selection).ends(1, "");
  }

  private void readEachReplica() throws Exception {
    CleanerPasses.await(stage.bootstrapServers());
    for (int broker : Cluster.BROKERS) {
      stage.lead(OFFSETS, broker);
      expect("none", groups.committed("billing"), "the deleted offset on broker " + broker);
      for (TopicPartition partition : DAMAGED) {
        stage.lead(partition, broker);
        expect(
            VALUES,
            stage.readCommitted(partition, broker).finalState(),
            partition + " on broker " + broker);
      }
    }
    System.out.println("PASSED: consumers get the truth from each of the three leaders");
  }
}
