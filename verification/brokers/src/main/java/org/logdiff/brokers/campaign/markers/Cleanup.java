package org.logdiff.brokers.campaign.markers;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;

/** Lets compaction and DeleteRecords remove what they would in the days after an outage. */
record Cleanup(Variety variety, Nodes nodes) {
  static final List<String> COMPACTED_TOPICS = List.of(Variety.COMPACTED, Variety.PURGED);

  /** A marker goes in the second cleaner pass after its transaction's records have gone. */
  private static final int ROUNDS = 4;

  private static final long ROUND_MS = 3000;

  void run(SplittableRandom random) throws Exception {
    for (String topic : COMPACTED_TOPICS) {
      cleanEagerly(topic);
    }
    set(Variety.PURGED, "delete.retention.ms", "500");
    set(Variety.TRIMMED, "segment.ms", "500");
    if (variety.compactsCoordinators()) {
      cleanEagerly(Nodes.COORDINATORS);
    }
    try (KafkaProducer<String, String> producer =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", nodes.bootstrapServers()),
            new StringSerializer(),
            new StringSerializer())) {
      for (int round = 0; round < ROUNDS; round++) {
        rollSegments(producer);
        if (round == 1) {
          deleteRecords(random);
          rollCoordinators();
        }
        Thread.sleep(ROUND_MS);
      }
    }
  }

  private void cleanEagerly(String topic) throws Exception {
    set(topic, "segment.ms", "500");
    set(topic, "min.cleanable.dirty.ratio", "0.001");
  }

  private void set(String topic, String setting, String value) throws Exception {
    AlterConfigOp change =
        new AlterConfigOp(new ConfigEntry(setting, value), AlterConfigOp.OpType.SET);
    nodes
        .admin()
        .incrementalAlterConfigs(
            Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic), List.of(change)))
        .all()
        .get();
  }

  /** A segment rolls by the records' timestamps, so these are later than any application's. */
  private void rollSegments(KafkaProducer<String, String> producer) throws Exception {
    long timestampMs = System.currentTimeMillis() + Duration.ofMinutes(21).toMillis();
    List<Future<?>> sends = new ArrayList<>();
    for (String topic : List.of(Variety.COMPACTED, Variety.PURGED, Variety.TRIMMED)) {
      for (TopicPartition each : variety.partitionsOf(topic)) {
        sends.add(
            producer.send(
                new ProducerRecord<>(topic, each.partition(), timestampMs, "filler", "filler")));
      }
    }
    for (Future<?> send : sends) {
      send.get();
    }
  }

  /** Consecutive names have consecutive hash codes, so each coordinator writes an entry. */
  private void rollCoordinators() throws Exception {
    List<String> ids =
        Nodes.COORDINATOR_REPLICAS.keySet().stream().map(each -> "filler-" + each).toList();
    nodes.admin().fenceProducers(ids).all().get();
  }

  private void deleteRecords(SplittableRandom random) throws Exception {
    Map<TopicPartition, RecordsToDelete> starts = new HashMap<>();
    for (TopicPartition each : variety.partitionsOf(Variety.TRIMMED)) {
      long end =
          nodes
              .admin()
              .listOffsets(Map.of(each, OffsetSpec.latest()))
              .partitionResult(each)
              .get()
              .offset();
      starts.put(
          each,
          RecordsToDelete.beforeOffset(random.nextBoolean() ? end - 1 : random.nextLong(end)));
    }
    nodes.admin().deleteRecords(starts).all().get();
  }
}
