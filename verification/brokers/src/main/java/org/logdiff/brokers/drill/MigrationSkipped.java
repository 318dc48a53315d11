package org.logdiff.brokers.drill;

import java.util.List;
import java.util.Map;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.server.KafkaRelease;
import org.logdiff.brokers.server.Server;

/** A ZooKeeper broker gets Kafka 4.4 and the settings of a KRaft node, without a migration. */
final class MigrationSkipped implements Mishap {
  private final boolean isStarted;

  /**
   * @param isStarted whether it has run like that once, and so made strays of all its directories
   */
  MigrationSkipped(boolean isStarted) {
    this.isStarted = isStarted;
  }

  @Override
  public void whileStopped(Scene scene) throws Exception {
    Site cluster = scene.cluster;
    Server broker = cluster.broker;
    Map<String, String> earlierSettings = Map.copyOf(broker.settings);
    KafkaRelease earlierRelease = broker.release();
    broker.settings.keySet().removeIf(name -> name.matches("zookeeper\\..*|broker\\.id"));
    broker.settings.putAll(BrokerSettings.withKraft());
    broker.settings.putAll(Cluster.kraft(broker, broker.id, Server.freeAddress()));
    broker.install(KafkaRelease.current());
    scene.byHand.put(
        "migrate-first",
        () -> {
          broker.settings.clear();
          broker.settings.putAll(earlierSettings);
          broker.install(earlierRelease);
        });
    if (isStarted) {
      cluster.start(List.of(broker));
      cluster.await(
          "the directories are strays",
          () ->
              scene.ledger.entries().stream()
                  .allMatch(entry -> LogFiles.directory(broker, entry.topicPartition()).isEmpty()));
      cluster.stop(List.of(broker));
    }
  }
}
