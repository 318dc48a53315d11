package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.EVENTS;
import static org.logdiff.brokers.drill.PreparedClusters.ORDERS;
import static org.logdiff.brokers.drill.PreparedClusters.PAYMENTS;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.server.Server;

/**
 * Files that a broker derives from its logs are wrong, and the operator asks {@code check}. Later,
 * a Schema Registry's topic is created with the wrong cleanup.policy.
 */
final class DerivedFilesWrong implements Mishap {
  @Override
  public void whileStopped(Scene scene) throws Exception {
    Server broker = scene.cluster.broker;
    Path timeIndex =
        LogFiles.list(LogFiles.directory(broker, EVENTS).orElseThrow(), ".timeindex").get(1);
    Files.write(timeIndex, Arrays.copyOf(Files.readAllBytes(timeIndex), 7));
    Files.writeString(
        LogFiles.directory(broker, ORDERS).orElseThrow().resolve("leader-epoch-checkpoint"),
        "0\n2\n0 0\n1 50\n");
    List<Path> snapshots =
        LogFiles.list(LogFiles.directory(broker, PAYMENTS).orElseThrow(), ".snapshot");
    Files.copy(
        snapshots.get(0), snapshots.get(snapshots.size() - 1), StandardCopyOption.REPLACE_EXISTING);
  }

  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    operator.checkBroker();

    TopicPartition schemas = new TopicPartition("_schemas", 0);
    scene.cluster.create(
        schemas.topic(), 1, List.of(scene.cluster.broker), "cleanup.policy=delete");
    try (Application application = scene.application()) {
      application.write(schemas, 5);
    }
    operator.checkBroker();
  }
}
