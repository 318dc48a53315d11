package org.logdiff.brokers.campaign;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;

/** Lowers the retention and the cleanup policy of topics for a few seconds, and restores them. */
record PurgeHistory(Site site, Random random) {
  private static final List<String> POLICIES = List.of("delete", "compact", "compact,delete");
  private static final int PARTITIONS = 3;
  private static final int TOPICS = 9;
  private static final long HOUR_MS = 3_600_000;

  /** Topics with this prefix keep the lower retention, so their followers are merely ahead. */
  static final String EXPIRING = "expiring";

  /** Each broker checks its retention at other times. */
  static ClusterSettings settings() {
    ClusterSettings settings = ClusterSettings.standard();
    for (int broker : Cluster.BROKERS) {
      settings =
          settings.withBroker(
              broker, "log.retention.check.interval.ms", Integer.toString(7000 + 2000 * broker));
    }
    return settings;
  }

  /** Plays the history on some topics for each prefix, all at once. */
  void play(List<String> prefixes) throws Exception {
    site.create();
    Map<String, String> policies = new TreeMap<>();
    for (int i = 0; i < TOPICS; i++) {
      for (String prefix : prefixes) {
        policies.put(prefix + i, POLICIES.get(i % POLICIES.size()));
      }
      policies.put(EXPIRING + i, "delete");
    }
    site.admin()
        .createTopics(
            policies.keySet().stream()
                .map(topic ->
                    new NewTopic(topic, PARTITIONS, (short) 3)
                        .configs(
                            Map.of(
                                "cleanup.policy",
                                policies.get(topic),
                                "segment.ms",
                                "600000",
                                "min.insync.replicas",
                                "2")))
                .toList())
        .all()
        .get();
    site.settle();
    List<String> topics = new ArrayList<>(policies.keySet());
    write(policies);
    Collections.shuffle(topics, random);
    topics.removeIf(topic -> topic.startsWith(EXPIRING));
    for (int first = 0; first < topics.size(); first += 3) {
      List<String> purged = topics.subList(first, first + 3);
      for (String topic : purged) {
        configure(topic, "delete", random.nextInt(1, 3) * HOUR_MS);
      }
      Thread.sleep(random.nextInt(2000, 6000));
      for (String topic : purged) {
        configure(topic, policies.get(topic), 1000 * HOUR_MS);
      }
    }
    for (int i = 0; i < TOPICS; i++) {
      configure(EXPIRING + i, "delete", HOUR_MS);
      Thread.sleep(1000);
    }
  }

  /** Three segments, whose records are three hours old, half as old, and new. */
  private void write(Map<String, String> policies) throws Exception {
    try (KafkaProducer<String, String> producer =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", site.cluster.bootstrapServers()),
            new StringSerializer(),
            new StringSerializer())) {
      for (int age = 2; age >= 0; age--) {
        long timestampMs = System.currentTimeMillis() - age * 3 * HOUR_MS / 2;
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        for (String topic : policies.keySet()) {
          for (int i = 0; i < 4 * PARTITIONS; i++) {
            String value = age + "." + i;
            String key = policies.get(topic).contains("compact") ? "k" + random.nextInt(10) : value;
            sent.add(
                producer.send(
                    new ProducerRecord<>(topic, i % PARTITIONS, timestampMs, key, value)));
          }
        }
        for (Future<RecordMetadata> each : sent) {
          each.get();
        }
      }
    }
  }

  private void configure(String topic, String policy, long retentionMs) throws Exception {
    site.admin()
        .incrementalAlterConfigs(
            Map.of(
                new ConfigResource(ConfigResource.Type.TOPIC, topic),
                List.of(
                    set("cleanup.policy", policy),
                    set("retention.ms", Long.toString(retentionMs)))))
        .all()
        .get();
  }

  private static AlterConfigOp set(String name, String value) {
    return new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
  }
}
