package org.logdiff.brokers.trial;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ReplicaLog;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.Server;
import org.logdiff.brokers.stage.KeyValue;
import org.logdiff.brokers.stage.Stage;

/**
 * Three topics in which some keys have a value only on broker 2, for different reasons, and the
 * application that knows what it wrote.
 */
final class DisputedTopics {
  /** Broker 2 has missed tombstones. */
  static final TopicPartition DELETED = new TopicPartition("deleted", 0);

  /**
   * Brokers 1 and 3 compacted values away after newer ones, and truncated the newer ones when
   * broker 2 was elected uncleanly.
   */
  static final TopicPartition UNCLEAN = new TopicPartition("unclean", 0);

  static final TopicPartition BOTH = new TopicPartition("both", 0);
  static final List<TopicPartition> ALL = List.of(DELETED, UNCLEAN, BOTH);

  private static final int KEYS = 40;
  private static final String UNCLEAN_ELECTION = "unclean.leader.election.enable";

  private final Stage stage;
  private final Map<TopicPartition, Map<String, String>> written = new HashMap<>();
  private final Map<TopicPartition, Set<String>> disputed = new HashMap<>();

  /** The offsets that the cleaners of brokers 1 and 3 are to remove during an outage. */
  private final Map<TopicPartition, List<Long>> doomed = new HashMap<>();

  DisputedTopics(Stage stage) {
    this.stage = stage;
  }

  /** The keys that should exist, each with the value that the application wrote last. */
  Map<String, String> truth(TopicPartition partition) {
    return written.get(partition);
  }

  /** The keys that have a value only on broker 2 after {@link #play}. */
  Set<String> disputed(TopicPartition partition) {
    return disputed.get(partition);
  }

  /**
   * @param value null for a tombstone
   */
  long write(TopicPartition partition, String key, String value) throws Exception {
    truth(partition).compute(key, (same, earlier) -> value);
    return stage
        .writer("application", Map.of())
        .write(partition, List.of(KeyValue.of(key, value)))
        .get(0);
  }

  void play() throws Exception {
    for (TopicPartition partition : ALL) {
      create(partition);
    }
    missTombstones();
    electUncleanly();
    for (int broker : Cluster.BROKERS) {
      stop(broker);
      stage.start(broker);
      awaitIsr(1, 2, 3);
      fill();
    }
    for (TopicPartition partition : ALL) {
      stage.control().replaceTopicConfig(partition.topic(), Stage.compacted());
      stage.lead(partition, 2);
    }
    fill();
  }

  private void create(TopicPartition partition) throws Exception {
    Map<String, String> config = Stage.compacted();
    config.put("segment.ms", "700");
    stage.createTopic(partition.topic(), 1, config);
    written.put(partition, new TreeMap<>());
    disputed.put(partition, new TreeSet<>());
    for (int key = 0; key < KEYS; key++) {
      RepairTrial.expect((long) key, write(partition, key(key), "first of " + key), "the offset");
    }
  }

  private void missTombstones() throws Exception {
    stop(2);
    awaitIsr(1, 3);
    for (TopicPartition partition : List.of(DELETED, BOTH)) {
      for (int key : IntStream.range(0, KEYS).filter(each -> each % 4 == 0).toArray()) {
        long tombstone = replace(partition, key, null);
        doomed.get(partition).add(tombstone);
      }
    }
    awaitCleaned();
    stage.start(2);
    awaitIsr(1, 2, 3);
    fill();
  }

  /** In one topic, the few keys that should exist lie between those that were deleted. */
  private void electUncleanly() throws Exception {
    stop(2);
    awaitIsr(1, 3);
    for (int key = 0; key < KEYS; key += 4) {
      replace(UNCLEAN, key, "second of " + key);
    }
    for (int key : List.of(13, 14)) {
      replace(BOTH, key, "second of " + key);
    }
    awaitCleaned();
    for (TopicPartition partition : List.of(UNCLEAN, BOTH)) {
      stage.setTopic(partition.topic(), UNCLEAN_ELECTION, "true");
    }
    stop(3);
    stop(1);
    stage.start(2);
    for (TopicPartition partition : List.of(UNCLEAN, BOTH)) {
      stage.awaitIsr(partition, 2);
      write(partition, "after-the-election", "value");
      stage.setTopic(partition.topic(), UNCLEAN_ELECTION, "false");
    }
    stage.start(1);
    stage.start(3);
    awaitIsr(1, 2, 3);
    fill();
  }

  /** Each key's first value has the key's number as its offset. */
  private long replace(TopicPartition partition, int key, String value) throws Exception {
    disputed.get(partition).add(key(key));
    doomed.computeIfAbsent(partition, any -> new ArrayList<>()).add((long) key);
    return write(partition, key(key), value);
  }

  private static String key(int number) {
    return "user-" + number;
  }

  private void awaitCleaned() throws Exception {
    Waiting.until(
        "brokers 1 and 3 have compacted " + doomed + " away",
        Server.WAIT_MS,
        () -> {
          boolean isCleaned = true;
          for (Map.Entry<TopicPartition, List<Long>> each : doomed.entrySet()) {
            stage.fill(each.getKey());
            for (int broker : List.of(1, 3)) {
              ReplicaLog log = stage.log(each.getKey(), broker);
              isCleaned &= each.getValue().stream().noneMatch(log::hasRecordAt);
            }
          }
          Thread.sleep(400);
          return isCleaned;
        });
    doomed.clear();
  }

  /** Gives each leader epoch some records, and the cleaners something to do. */
  private void fill() throws Exception {
    for (int round = 0; round < 4; round++) {
      for (TopicPartition partition : ALL) {
        stage.fill(partition);
      }
      Thread.sleep(800);
    }
  }

  /** New producers follow, because an unclean election takes the old ones' sequence numbers. */
  private void stop(int broker) throws Exception {
    stage.closeWriters();
    stage.stop(broker);
  }

  private void awaitIsr(int... brokers) throws Exception {
    for (TopicPartition partition : ALL) {
      stage.awaitIsr(partition, brokers);
    }
  }
}
