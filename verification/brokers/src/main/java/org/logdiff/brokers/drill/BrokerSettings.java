package org.logdiff.brokers.drill;

import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.logdiff.brokers.cluster.FolderStorage;

/** The settings of a drill's brokers. They differ from Kafka's defaults to be small and quick. */
final class BrokerSettings {
  /** How long after its start a broker of Kafka 3.8 or later first checks retention. */
  static final String FIRST_CHECK = "log.initial.task.delay.ms";

  static final String FIRST_CHECK_MS = "1000";

  /** How long a broker keeps deleted files. Most drills have an hour, to save them at leisure. */
  static final String DELETE_DELAY = "log.segment.delete.delay.ms";

  static final String LONG_DELETE_DELAY_MS = "3600000";

  private static final String COMMON =
      """
      auto.create.topics.enable=false
      auto.leader.rebalance.enable=false
      background.threads=2
      num.io.threads=2
      num.network.threads=1
      num.recovery.threads.per.data.dir=1
      log.cleaner.backoff.ms=500
      log.cleaner.dedupe.buffer.size=2000000
      log.index.size.max.bytes=4096
      log.retention.check.interval.ms=1000
      offsets.topic.num.partitions=1
      offsets.topic.replication.factor=1
      replica.fetch.backoff.ms=200
      replica.high.watermark.checkpoint.interval.ms=1000
      transaction.state.log.min.isr=1
      transaction.state.log.num.partitions=1
      transaction.state.log.replication.factor=1
      """;

  private static final String KRAFT =
      """
      broker.heartbeat.interval.ms=500
      broker.session.timeout.ms=15000
      controller.quorum.fetch.timeout.ms=20000
      controller.quorum.request.timeout.ms=20000
      initial.broker.registration.timeout.ms=600000
      """;

  private static final String TIERED =
      """
      remote.log.manager.task.interval.ms=500
      remote.log.metadata.manager.listener.name=PLAINTEXT
      remote.log.storage.system.enable=true
      rlmm.config.remote.log.metadata.initialization.retry.max.timeout.ms=600000
      rlmm.config.remote.log.metadata.topic.min.isr=1
      rlmm.config.remote.log.metadata.topic.num.partitions=1
      rlmm.config.remote.log.metadata.topic.replication.factor=1
      """;

  private BrokerSettings() {}

  private static Map<String, String> common(String further) {
    Map<String, String> settings = parse(COMMON + further);
    settings.put(FIRST_CHECK, FIRST_CHECK_MS);
    settings.put(DELETE_DELAY, LONG_DELETE_DELAY_MS);
    return settings;
  }

  static Map<String, String> withZooKeeper() {
    return common("zookeeper.connection.timeout.ms=" + Site.WAIT_MS);
  }

  static Map<String, String> withKraft() {
    return common(KRAFT);
  }

  static Map<String, String> tiered(Path storage, Path gate) {
    Map<String, String> settings = parse(TIERED);
    settings.put("remote.log.storage.manager.class.name", FolderStorage.class.getName());
    settings.put("remote.log.storage.manager.class.path", FolderStorage.classPath());
    settings.put("rsm.config.folder", storage.toString());
    settings.put("rsm.config.gate", gate.toString());
    return settings;
  }

  /** Lines of the form {@code name=value}. */
  static Map<String, String> parse(String lines) {
    Map<String, String> settings = new TreeMap<>();
    lines.lines().map(line -> line.split("=", 2)).forEach(pair -> settings.put(pair[0], pair[1]));
    return settings;
  }
}
