package org.logdiff.brokers.campaign;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.Server;

/**
 * Reads the applications' partitions and committed offsets with real clients, with each replica as
 * the leader in turn.
 */
final class Readers {
  private Readers() {}

  /**
   * By the name of the partition, and the node id of the leader. The assignments end as they were.
   */
  static Map<String, Map<Integer, Recording.View>> ofEachReplica(Site site) throws Exception {
    Map<TopicPartition, List<Integer>> assigned = new HashMap<>();
    site.partitions()
        .forEach((partition, state) ->
            assigned.put(partition, new ArrayList<>(Site.ids(state.replicas()))));
    assigned.keySet().removeIf(partition -> partition.topic().equals("__transaction_state"));
    Map<String, Map<Integer, Recording.View>> views = new TreeMap<>();
    for (int turn = 0; turn < Cluster.BROKERS.size(); turn++) {
      int done = turn;
      assigned.values().removeIf(replicas -> replicas.size() <= done);
      assigned.values().forEach(replicas -> Collections.rotate(replicas, 1));
      site.reassign(assigned);
      ofLeaders(site, assigned.keySet())
          .forEach((partition, view) ->
              views
                  .computeIfAbsent(partition.toString(), any -> new TreeMap<>())
                  .put(assigned.get(partition).get(0), view));
    }
    return views;
  }

  static Map<TopicPartition, Recording.View> ofLeaders(Site site, Set<TopicPartition> partitions)
      throws Exception {
    Read all = read(site, partitions, "read_uncommitted");
    Read committed = read(site, partitions, "read_committed");
    Map<TopicPartition, Recording.View> views = new HashMap<>();
    for (TopicPartition partition : partitions) {
      Map<String, String> values = new TreeMap<>();
      Set<String> hidden = new HashSet<>();
      all.records.get(partition).forEach(record -> hidden.add(record.value()));
      hidden.remove(null);
      for (ConsumerRecord<String, String> record : committed.records.get(partition)) {
        values.compute(record.key(), (key, before) -> record.value());
        hidden.remove(record.value());
      }
      views.put(
          partition,
          new Recording.View(
              values, hidden, committed.ends.get(partition) < all.ends.get(partition)));
    }
    if (views.containsKey(Workload.OFFSETS)) {
      views.put(
          Workload.OFFSETS,
          new Recording.View(
              committedOffsets(site), Set.of(), views.get(Workload.OFFSETS).stuck()));
    }
    return views;
  }

  /** The metadata of each offset that the group coordinator has loaded, by partition. */
  private static Map<String, String> committedOffsets(Site site) throws Exception {
    Map<String, String> committed = new TreeMap<>();
    site.admin()
        .listConsumerGroupOffsets(Workload.GROUP)
        .partitionsToOffsetAndMetadata()
        .get()
        .forEach((partition, offset) -> committed.put(partition.toString(), offset.metadata()));
    return committed;
  }

  private record Read(
      Map<TopicPartition, Long> ends,
      Map<TopicPartition, List<ConsumerRecord<String, String>>> records) {}

  private static Read read(Site site, Set<TopicPartition> partitions, String isolation)
      throws Exception {
    try (KafkaConsumer<String, String> consumer = consumer(site, "isolation.level", isolation)) {
      consumer.assign(partitions);
      consumer.seekToBeginning(partitions);
      Read read = new Read(consumer.endOffsets(partitions), new HashMap<>());
      Waiting.until(
          "the consumer has reached the ends",
          Server.WAIT_MS,
          () -> {
            ConsumerRecords<String, String> polled = consumer.poll(Duration.ofMillis(200));
            partitions.forEach(each ->
                read.records
                    .computeIfAbsent(each, any -> new ArrayList<>())
                    .addAll(polled.records(each)));
            return partitions.stream()
                .allMatch(each ->
                    consumer.position(each) >= read.ends.get(each)
                        || (polled.isEmpty()
                            && hasNothingBetween(
                                consumer.position(each), read.ends.get(each), each, site)));
          });
      return read;
    }
  }

  /** No consumer reaches a log end or a last stable offset that follows a compacted gap. */
  private static boolean hasNothingBetween(
      long offset, long endOffset, TopicPartition partition, Site site) {
    Path logDir = site.cluster.node(site.partitions().get(partition).leader().id()).home();
    try {
      return LogFiles.batches(logDir.resolve(partition.toString())).stream()
          .allMatch(batch -> batch.lastOffset() < offset || batch.baseOffset() >= endOffset);
    } catch (IOException e) {
      return false; // the cleaner has replaced a segment, and the caller asks again
    }
  }

  static KafkaConsumer<String, String> consumer(Site site, String setting, String value) {
    return new KafkaConsumer<>(
        Map.of(
            "bootstrap.servers",
            site.cluster.bootstrapServers(),
            "max.poll.records",
            100_000,
            "fetch.max.wait.ms",
            100,
            setting,
            value),
        new StringDeserializer(),
        new StringDeserializer());
  }
}
