package org.logdiff.brokers.trial;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ReplicaLog;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.stage.Stage;

/**
 * Topics in which only broker 2 has some keys. It has missed the tombstones of most, and the others
 * have lost the rest in an unclean election. The owners take the saved values of those.
 */
final class TwoCauses {
  static final int LIVE_DISPUTED_KEYS = 30;
  private static final int UNDISPUTED_KEYS = 200;
  private static final long WAIT_MS = 300_000;

  private final Stage stage;
  private final Map<String, Integer> deletedKeysByTopic;
  private final Map<String, Map<String, String>> truth = new HashMap<>();
  private final KafkaProducer<String, String> producer;

  TwoCauses(Stage stage, Map<String, Integer> deletedKeysByTopic) {
    this.stage = stage;
    this.deletedKeysByTopic = deletedKeysByTopic;
    producer =
        stage
            .writer("application", Map.of("compression.type", "zstd", "max.request.size", 4 << 20))
            .producer();
  }

  static List<String> keys(int first, int count) {
    return IntStream.range(first, first + count).mapToObj(Integer::toString).toList();
  }

  static List<String> liveDisputed() {
    return keys(1000, LIVE_DISPUTED_KEYS);
  }

  static List<String> undisputed() {
    return keys(1, UNDISPUTED_KEYS);
  }

  List<String> deleted(String topic) {
    return keys(2000, deletedKeysByTopic.get(topic));
  }

  Map<String, String> truth(String topic) {
    return truth.computeIfAbsent(topic, any -> new TreeMap<>());
  }

  void write(String topic, List<String> keys, String value) throws Exception {
    send(topic, keys, value);
    keys.forEach(key -> truth(topic).compute(key, (any, was) -> value));
  }

  private void send(String topic, List<String> keys, String value) throws Exception {
    for (Future<RecordMetadata> each :
        keys.stream().map(key -> producer.send(new ProducerRecord<>(topic, key, value))).toList()) {
      each.get();
    }
  }

  /** A null value stands for a tombstone. */
  Map<String, String> lastRecords(String topic, int broker) throws IOException {
    Map<String, String> last = new TreeMap<>();
    entries(topic, broker).forEach(each -> last.put(each.key(), each.value()));
    return last;
  }

  private Stream<ReplicaLog.Entry> entries(String topic, int broker) throws IOException {
    return stage.log(new TopicPartition(topic, 0), broker).batches().stream()
        .flatMap(batch -> batch.records().stream());
  }

  /**
   * @param spared the topics that lose no value, although their logs cannot prove that
   */
  void provoke(Set<String> spared) throws Exception {
    Set<String> topics = deletedKeysByTopic.keySet();
    for (String topic : topics) {
      stage.createTopic(topic, 1, Stage.compacted());
      stage.setTopic(topic, "unclean.leader.election.enable", "true");
      write(topic, undisputed(), "value");
      write(topic, deleted(topic), "value");
      write(topic, liveDisputed().subList(1, LIVE_DISPUTED_KEYS), "value");
      write(topic, liveDisputed().subList(0, 1), fittingOnlyWithZstd());
    }
    stage.stop(2);
    for (String topic : topics) {
      write(topic, deleted(topic), null);
    }
    cleanAway(topics, entry -> entry.value() == null, 1, 3);
    stage.start(2);
    awaitIsrs(1, 2, 3);
    for (String topic : topics) {
      write(topic, List.of("2"), "value");
    }
    stage.stop(2);
    Set<String> losing = new TreeSet<>(topics);
    losing.removeAll(spared);
    for (String topic : losing) {
      send(topic, liveDisputed(), "truncated");
    }
    cleanAway(
        losing,
        entry -> liveDisputed().contains(entry.key()) && !entry.value().equals("truncated"),
        1,
        3);
    stage.stop(3);
    stage.stop(1);
    stage.start(2);
    awaitIsrs(2);
    stage.start(1);
    stage.start(3);
    awaitIsrs(1, 2, 3);
    // The truncation has left compacted offsets in the active segments, until these roll.
    for (String topic : topics) {
      write(topic, List.of("1"), "replaced");
    }
    cleanAway(topics, entry -> "replaced".equals(entry.value()), 1, 2, 3);
    for (String topic : topics) {
      stage.setTopic(topic, "unclean.leader.election.enable", "false");
      stage.setTopic(topic, "delete.retention.ms", "86400000");
      write(topic, keys(500, 10), null);
      stage.lead(new TopicPartition(topic, 0), 1);
    }
  }

  /** The window of gzip is too small to see that the halves are equal. */
  private static String fittingOnlyWithZstd() {
    byte[] half = new byte[750_000];
    new Random(1).nextBytes(half);
    return Base64.getEncoder().encodeToString(half).repeat(2);
  }

  private void awaitIsrs(int... brokers) throws Exception {
    for (String topic : deletedKeysByTopic.keySet()) {
      stage.awaitIsr(new TopicPartition(topic, 0), brokers);
    }
  }

  void cleanAway(Set<String> topics, Predicate<ReplicaLog.Entry> isToGo, int... brokers)
      throws Exception {
    for (String topic : topics) {
      stage.setTopic(topic, "min.cleanable.dirty.ratio", "0");
      stage.rollQuickly(topic, true);
    }
    Waiting.until(
        "the cleaners have removed the records",
        WAIT_MS,
        () -> {
          boolean isDone = true;
          for (String topic : topics) {
            write(topic, List.of("1"), "value");
            for (int broker : brokers) {
              isDone &= entries(topic, broker).noneMatch(isToGo);
            }
          }
          Thread.sleep(1000);
          return isDone;
        });
    for (String topic : topics) {
      stage.rollQuickly(topic, false);
    }
  }

  /** How many keys are not as the owners want them, on brokers 1, 2 and 3. */
  List<Long> wrongKeys(String topic) throws Exception {
    stage.awaitReplicated(new TopicPartition(topic, 0), 1, 2, 3);
    List<Long> counts = new ArrayList<>();
    for (int broker : Cluster.BROKERS) {
      Map<String, String> last = lastRecords(topic, broker);
      counts.add(
          Stream.concat(last.keySet().stream(), truth(topic).keySet().stream())
              .distinct()
              .filter(key -> !Objects.equals(last.get(key), truth(topic).get(key)))
              .count());
    }
    return counts;
  }
}
