package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.ORDERS;
import static org.logdiff.brokers.drill.PreparedClusters.PAYMENTS;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.cluster.DataFiles;

/**
 * A topic is backed up with {@code collect --whole}. Later it is deleted, its files are gone, and
 * it is created again. The operator exports the backup, and produces the records as the report
 * says.
 */
final class RestoreFromBackup implements Mishap {
  private TopicPartition partition;

  @Override
  public void whileRunning(Scene scene) throws Exception {
    Site cluster = scene.cluster;
    partition = scene.take(ORDERS, PAYMENTS);
    String topic = partition.topic();
    cluster.startAll();
    String collect =
        "logdiff collect --bootstrap-server \"$BOOTSTRAP_SERVER\" --whole --to fetched";
    scene.expect(
        scene.terminal.run(collect + " --topic " + topic, Map.of()).status() == 0,
        "collect fails on a healthy cluster");
    int partitions = cluster.delete(topic).size();
    for (Path directory : LogFiles.entries(cluster.broker)) {
      if (directory.toString().endsWith("-delete")) {
        DataFiles.delete(directory);
      }
    }
    cluster.create(topic, partitions, List.of(cluster.broker), "");
  }

  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    for (TopicPartition each : scene.cluster.partitions().keySet()) {
      if (each.topic().equals(partition.topic())) {
        operator.follow(
            operator.ask(
                "export fetched/broker-1 -p %s --as %s --out %1$s.txt"
                    .formatted(each, operator.formFor(each.topic()))));
      }
    }
  }
}
