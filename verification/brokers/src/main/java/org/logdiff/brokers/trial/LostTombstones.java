package org.logdiff.brokers.trial;

import static org.logdiff.brokers.trial.RepairTrial.expect;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.cluster.ReplicaLog;
import org.logdiff.brokers.cluster.Running;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.KafkaRelease;
import org.logdiff.brokers.server.Server;
import org.logdiff.brokers.stage.Stage;

/**
 * One outage in which broker 2 misses a tombstone in each of many small partitions, which it leads
 * afterwards. It knows the keys that the brokers have acknowledged.
 */
final class LostTombstones {
  /** The operator's true statement about the outage. */
  static final String STATEMENT = "--away=2 --no-unclean-election";

  private static final String DELETED_KEY = "deleted";

  private final Path work;
  private final Stage stage;
  private final KafkaProducer<String, String> producer;
  private final List<TopicPartition> partitions = new ArrayList<>();
  private final Map<TopicPartition, Set<String>> acknowledged = new ConcurrentHashMap<>();
  private final AtomicLong sent = new AtomicLong();

  LostTombstones(Path work, Stage stage) {
    this.work = work;
    this.stage = stage;
    producer = stage.writer("application", Map.of("delivery.timeout.ms", 300_000)).producer();
  }

  /** The second compiler would only take processor time from the brokers. */
  KafkaTools toolsForManyRuns() throws IOException {
    KafkaTools tools =
        new KafkaTools(work.resolve("bin"), KafkaRelease.current(), stage.bootstrapServers());
    tools.set("LOGDIFF", System.getProperty("logdiff.launcher"));
    tools.set("LOGDIFF_OPTS", "-XX:TieredStopAtLevel=1");
    return tools;
  }

  /** Follows a script to its end. It confirms each question, and declines to write keys. */
  static Running confirmAll(Running script) throws IOException {
    while (script.until("Type yes to go on", "Type ") instanceof String said) {
      script.type(said.contains("Type yes to go on") ? "yes" : "no");
    }
    return script;
  }

  List<TopicPartition> createTopic(String topic, int count) throws Exception {
    Map<String, String> config = Stage.compacted();
    config.put("min.insync.replicas", "2");
    config.put("min.cleanable.dirty.ratio", "0");
    Map<Integer, List<Integer>> replicas = new HashMap<>();
    for (int partition = 0; partition < count; partition++) {
      partitions.add(new TopicPartition(topic, partition));
      replicas.put(partition, List.of(2, 1, 3));
    }
    stage.control().createTopic(topic, replicas, config);
    return List.copyOf(partitions.subList(partitions.size() - count, partitions.size()));
  }

  void provoke() throws Exception {
    writeDeletedKey("value");
    write(partitions);
    awaitAll("all replicas are in sync", each -> each.isr().size() == 3);
    for (TopicPartition each : partitions) {
      stage.awaitReplicated(each, 1, 2, 3);
    }
    stage.stop(2);
    writeDeletedKey(null);
    ManyLosses.cleanAway(stage, partitions, () -> write(partitions));
    stage.start(2);
    awaitAll("broker 2 is in sync", each -> each.isr().size() == 3);
    // The controller refuses an election for a single partition without failing the request.
    ProductionCluster.await(
        "broker 2 leads",
        () -> {
          stage.control().electPreferredLeaders();
          return holdsForAll(each -> each.leader() != null && each.leader().id() == 2);
        });
    for (TopicPartition each : partitions) {
      expect(true, keysOn(2, each).contains(DELETED_KEY), "the deleted key on broker 2");
    }
  }

  private void awaitAll(String what, Predicate<TopicPartitionInfo> isReached) throws Exception {
    Waiting.until(what, Server.WAIT_MS, () -> holdsForAll(isReached));
  }

  private boolean holdsForAll(Predicate<TopicPartitionInfo> isReached) throws Exception {
    Map<TopicPartition, TopicPartitionInfo> all = stage.control().partitions();
    return partitions.stream()
        .allMatch(each -> all.containsKey(each) && isReached.test(all.get(each)));
  }

  /** Writes the plan of each topic to TOPIC.sh. */
  void writeScripts() throws Exception {
    LoadedLogdiff logdiff = new LoadedLogdiff(Path.of(System.getProperty("logdiff.launcher")));
    for (String topic : partitions.stream().map(TopicPartition::topic).distinct().toList()) {
      List<Object> words = new ArrayList<>(List.of(STATEMENT.split(" ")));
      Cluster.BROKERS.forEach(broker -> words.add(work.resolve("kafka" + broker)));
      words.addAll(List.of("-t", topic, "--plan-script=" + work.resolve(topic + ".sh")));
      LoadedLogdiff.Answer compared = logdiff.run(words.toArray());
      expect(1, compared.status(), compared.text());
    }
  }

  private void writeDeletedKey(String value) throws Exception {
    await(
        partitions.stream()
            .map(each ->
                producer.send(
                    new ProducerRecord<>(each.topic(), each.partition(), DELETED_KEY, value)))
            .toList());
  }

  /** Writes a new key to each partition. */
  void write(List<TopicPartition> some) throws Exception {
    await(some.stream().map(this::send).toList());
  }

  private static void await(List<Future<RecordMetadata>> writes) throws Exception {
    for (Future<RecordMetadata> each : writes) {
      each.get();
    }
  }

  Future<RecordMetadata> send(TopicPartition partition) {
    String key = "key-" + sent.incrementAndGet();
    return producer.send(
        new ProducerRecord<>(partition.topic(), partition.partition(), key, "value"),
        (_, error) -> {
          if (error == null) {
            acknowledged.computeIfAbsent(partition, _ -> ConcurrentHashMap.newKeySet()).add(key);
          }
        });
  }

  int acknowledged(TopicPartition partition) {
    return acknowledged.get(partition).size();
  }

  /** Each replica must have every acknowledged key, and only a wrong one the deleted key. */
  void expectKeys(TopicPartition partition, Collection<Integer> correct) throws Exception {
    stage.awaitReplicated(partition, 1, 2, 3);
    for (int broker : Cluster.BROKERS) {
      Set<String> keys = keysOn(broker, partition);
      String where = " of " + partition + " on broker " + broker;
      expect(!correct.contains(broker), keys.contains(DELETED_KEY), "the deleted key" + where);
      expect(true, keys.containsAll(acknowledged.get(partition)), "all records" + where);
    }
  }

  private Set<String> keysOn(int broker, TopicPartition partition) throws IOException {
    return stage.log(partition, broker).batches().stream()
        .flatMap(batch -> batch.records().stream())
        .map(ReplicaLog.Entry::key)
        .collect(Collectors.toSet());
  }
}
