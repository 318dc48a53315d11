package org.logdiff.brokers.drill;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.logdiff.brokers.cluster.CleanerPasses;
import org.logdiff.brokers.server.Server;

/** Consumes every topic of the cluster, with each replica as the leader, and checks the ledger. */
final class Judge {
  private static final TopicPartition CLOCK = new TopicPartition("retention-clock", 0);

  private final Site cluster;
  private final Ledger ledger;
  private final Warnings warnings;

  Judge(Site cluster, Ledger ledger, Warnings warnings) {
    this.cluster = cluster;
    this.ledger = ledger;
    this.warnings = warnings;
  }

  Verdict judge() throws Exception {
    if (!BrokerSettings.FIRST_CHECK_MS.equals(
        cluster.broker.settings.put(BrokerSettings.FIRST_CHECK, BrokerSettings.FIRST_CHECK_MS))) {
      // The plan has put the first retention check off for one start.
      cluster.stop(List.of(cluster.broker));
    }
    cluster.startAll();
    awaitRetention(cluster);
    Map<TopicPartition, TopicPartitionInfo> partitions = cluster.partitions();
    partitions.remove(CLOCK);
    writeToAll(partitions.keySet());
    Verdict verdict = readEachReplica(partitions);
    if (partitions.containsKey(PreparedClusters.TRACES)) {
      cluster.await(
          "the tiered topic uploads its closed segments",
          () -> cluster.isUploaded(PreparedClusters.TRACES));
    }
    return verdict;
  }

  /**
   * The same once the tombstones have expired. This comes last, because the passes would hide that
   * a plan has left compaction switched off.
   */
  Verdict judgeAfterCleanerPasses() throws Exception {
    cluster.startAll();
    CleanerPasses.await(cluster.bootstrapServers());
    Map<TopicPartition, TopicPartitionInfo> partitions = cluster.partitions();
    partitions.remove(CLOCK);
    return readEachReplica(partitions);
  }

  private Verdict readEachReplica(Map<TopicPartition, TopicPartitionInfo> partitions)
      throws Exception {
    Verdict verdict = Verdict.NOTHING;
    for (Server leader : cluster.brokers) {
      cluster.lead(
          leader,
          partitions.keySet().stream()
              .filter(each -> Site.ids(partitions.get(each).replicas()).contains(leader.id))
              .collect(Collectors.toSet()));
      verdict = verdict.and(Verdict.of(ledger, consume(partitions.keySet()), warnings));
    }
    return verdict;
  }

  /**
   * What the first retention check deletes is lost by the start too. A check has gone over all logs
   * once the next one has begun. Kafka 3.3 makes the first after 30 seconds.
   */
  static void awaitRetention(Site cluster) throws Exception {
    cluster.create(
        CLOCK.topic(), 1, List.of(cluster.broker), "cleanup.policy=delete\nretention.ms=1");
    Ledger ticks = new Ledger();
    try (Application application = new Application(cluster, ticks)) {
      for (int check = 0; check < 2; check++) {
        application.write(CLOCK, 1);
        long end = ticks.of(CLOCK).getLast().offset() + 1;
        cluster.await(
            "a retention check has run",
            () ->
                cluster
                        .admin()
                        .listOffsets(Map.of(CLOCK, OffsetSpec.earliest()))
                        .partitionResult(CLOCK)
                        .get()
                        .offset()
                    == end);
      }
    }
  }

  /** Every partition must take writes again. The tiered one gets enough for a new segment. */
  private void writeToAll(Set<TopicPartition> partitions) throws Exception {
    try (Application application = new Application(cluster, ledger)) {
      for (TopicPartition partition : partitions) {
        if (!partition.topic().startsWith("__")) {
          application.write(partition, partition.equals(PreparedClusters.TRACES) ? 30 : 1);
        }
      }
    }
  }

  /** The values of each key in order, by topic. Kafka's own topics only have to be readable. */
  private Map<String, Map<String, List<String>>> consume(Set<TopicPartition> partitions)
      throws Exception {
    Map<String, Map<String, List<String>>> values = new HashMap<>();
    if (partitions.isEmpty()) {
      return values;
    }
    Map<String, Object> settings =
        Map.of(
            "bootstrap.servers",
            cluster.bootstrapServers(),
            "isolation.level",
            "read_committed",
            "auto.offset.reset",
            "earliest",
            "default.api.timeout.ms",
            (int) Site.WAIT_MS);
    try (KafkaConsumer<String, String> consumer =
        new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      consumer.assign(partitions);
      Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
      List<TopicPartition> unread = new ArrayList<>(partitions);
      try {
        cluster.await(
            "all topics are read",
            () -> {
              consumer
                  .poll(Duration.ofMillis(200))
                  .forEach(record ->
                      values
                          .computeIfAbsent(record.topic(), any -> new HashMap<>())
                          .computeIfAbsent(record.key(), any -> new ArrayList<>())
                          .add(Application.content(record.value(), record.headers())));
              unread.removeIf(each -> consumer.position(each) >= ends.get(each));
              return unread.isEmpty();
            });
      } catch (KafkaException | IllegalStateException e) {
        throw new IllegalStateException(
            "a consumer does not get to the end of " + unread + ": " + e.getMessage(), e);
      } finally {
        consumer.unsubscribe();
      }
    }
    return values;
  }
}
