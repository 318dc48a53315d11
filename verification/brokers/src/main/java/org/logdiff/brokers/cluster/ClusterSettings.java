package org.logdiff.brokers.cluster;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.logdiff.brokers.server.KafkaRelease;

/**
 * How a scenario's cluster is set up.
 *
 * @param oldRelease version of the brokers' Kafka if it is not this program's; else null
 * @param transactionVersion the feature level {@code transaction.version}: 2 or 0
 * @param all settings of all nodes
 * @param perBroker settings of single brokers, by node id
 */
public record ClusterSettings(
    String oldRelease,
    int transactionVersion,
    Map<String, String> all,
    Map<Integer, Map<String, String>> perBroker) {

  /** Protocol 2, small internal topics, quick checkpoints, a cleaner that looks every 300 ms. */
  public static ClusterSettings standard() {
    Map<String, String> all = new LinkedHashMap<>();
    all.put("offsets.topic.num.partitions", "2");
    all.put("offsets.topic.replication.factor", "3");
    all.put("transaction.state.log.num.partitions", "2");
    all.put("transaction.state.log.replication.factor", "3");
    all.put("transaction.state.log.min.isr", "1");
    all.put("min.insync.replicas", "1");
    all.put("default.replication.factor", "3");
    all.put("log.cleaner.backoff.ms", "300");
    all.put("log.cleaner.dedupe.buffer.size", "8388608");
    // Preallocated index files of a killed broker are evidence; they need not be large.
    all.put("log.index.size.max.bytes", "8192");
    all.put("log.initial.task.delay.ms", "500");
    all.put("log.flush.offset.checkpoint.interval.ms", "2000");
    all.put("log.flush.start.offset.checkpoint.interval.ms", "2000");
    all.put("replica.high.watermark.checkpoint.interval.ms", "1000");
    all.put("broker.heartbeat.interval.ms", "400");
    all.put("broker.session.timeout.ms", "3000");
    all.put("group.initial.rebalance.delay.ms", "0");
    all.put("auto.create.topics.enable", "false");
    all.put("auto.leader.rebalance.enable", "false");
    all.put("group.share.enable", "false");
    all.put("controlled.shutdown.enable", "true");
    return new ClusterSettings(null, 2, all, Map.of());
  }

  /** Brokers of 2.8.2 with ZooKeeper, the last release line that writes magic 0 and 1 as told. */
  public static ClusterSettings before3() {
    return withZooKeeper("2.8.2");
  }

  public static ClusterSettings withZooKeeper(String version) {
    ClusterSettings standard = standard();
    return new ClusterSettings(version, 0, standard.all, standard.perBroker)
        .with("zookeeper.session.timeout.ms", "3000");
  }

  /**
   * For clients in processes of their own: brokers that wait longer for each other on the busier
   * machine, one partition for each coordinator, and timeouts of transactions that are soon
   * noticed.
   */
  public ClusterSettings forApplications() {
    return with("offsets.topic.num.partitions", "1")
        .with("transaction.state.log.num.partitions", "1")
        .with("transaction.abort.timed.out.transaction.cleanup.interval.ms", "1000")
        .with(
            oldRelease == null ? "broker.session.timeout.ms" : "zookeeper.session.timeout.ms",
            "18000")
        .with(
            oldRelease == null
                ? "initial.broker.registration.timeout.ms"
                : "zookeeper.connection.timeout.ms",
            "300000");
  }

  KafkaRelease release() {
    return oldRelease == null ? KafkaRelease.current() : KafkaRelease.old(oldRelease);
  }

  public ClusterSettings withTransactionVersion(int version) {
    return new ClusterSettings(oldRelease, version, all, perBroker);
  }

  public ClusterSettings with(String setting, String value) {
    Map<String, String> more = new LinkedHashMap<>(all);
    more.put(setting, value);
    return new ClusterSettings(oldRelease, transactionVersion, more, perBroker);
  }

  public ClusterSettings withBroker(int broker, String setting, String value) {
    Map<Integer, Map<String, String>> more = new TreeMap<>(perBroker);
    Map<String, String> own = new LinkedHashMap<>(more.getOrDefault(broker, Map.of()));
    own.put(setting, value);
    more.put(broker, own);
    return new ClusterSettings(oldRelease, transactionVersion, all, more);
  }

  /** Only the settings of the one broker that differ from those of all. */
  Map<String, String> ownOf(int node) {
    return perBroker.getOrDefault(node, Map.of());
  }
}
