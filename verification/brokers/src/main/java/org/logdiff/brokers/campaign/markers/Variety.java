package org.logdiff.brokers.campaign.markers;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;

/**
 * All that a seed draws. The traits of the whole cluster follow from its remainders, so that a few
 * consecutive seeds have each of them.
 *
 * @param isCombined whether the brokers are also the controllers
 * @param clocksAheadMs by node id
 * @param losesDisk whether {@link #PARTNER} returns with an empty disk
 * @param replicas by the partition's name, in the order of the partitions' numbers
 */
record Variety(
    boolean isCombined,
    int transactionVersion,
    Map<Integer, Integer> clocksAheadMs,
    boolean losesDisk,
    boolean compactsCoordinators,
    boolean timesOutAppends,
    List<Failure> failures,
    Map<String, List<Integer>> replicas,
    List<Habits> producers) {
  /** The broker with most of the coordinators. */
  static final int SURVIVOR = 1;

  /** The broker that is stopped first, and so leaves many partitions with one replica in sync. */
  static final int PARTNER = 2;

  /** The broker whose failures leave those partitions without a leader. */
  static final int VICTIM = 3;

  static final int CONTROLLER = 9;

  /** That of Kafka Streams. A coordinator waits as long for the append of an entry. */
  static final int SHORT_TIMEOUT_MS = 10_000;

  /** The cleaner removes records from this topic, but no markers. */
  static final String COMPACTED = "compacted";

  /** The cleaner also removes markers from this topic. */
  static final String PURGED = "purged";

  /** DeleteRecords moves the log starts of this topic. */
  static final String TRIMMED = "trimmed";

  static final List<String> TOPICS = List.of("plain", COMPACTED, PURGED, TRIMMED);

  private static final int PARTITIONS_PER_TOPIC = 11;
  private static final int PRODUCERS_OF_SHARED_PARTITIONS = 8;

  enum Failure {
    CLEAN_STOP,
    KILL,
    /** As in a long garbage collection. Afterwards the broker works off old requests. */
    FREEZE,
    /** The controllers die too, and the victim returns last. */
    ALL_KILLED
  }

  /** What an application does when a send hangs in an outage. */
  enum Reaction {
    GOES_ON,
    IS_FENCED,
    NEVER_RETURNS
  }

  /**
   * @param id the transactional id
   * @param timestampsAheadMs how far the records' timestamps are from the true time
   * @param firstOutage the index of the failure before which the producer begins
   * @param usesIdsOnce whether each transaction has a transactional id of its own, as in Flink
   */
  record Habits(
      String id,
      boolean isOldClient,
      List<String> partitions,
      int commitIntervalMs,
      int timeoutMs,
      int abortPercent,
      long timestampsAheadMs,
      Reaction reaction,
      int firstOutage,
      boolean sendsOffsets,
      boolean usesIdsOnce,
      long seed) {}

  static Variety draw(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    boolean isCombined = seed % 3 == 2;
    Map<Integer, Integer> clocks = new TreeMap<>();
    for (int node : List.of(SURVIVOR, PARTNER, VICTIM, CONTROLLER)) {
      clocks.put(node, seed % 2 == 0 ? random.nextInt(-8000, 8001) : 0);
    }
    // While the partner is down, combined nodes have no quorum without the victim.
    List<Failure> failures =
        isCombined
            ? List.of(
                Failure.ALL_KILLED, oneOf(random, List.of(Failure.CLEAN_STOP, Failure.FREEZE)))
            : List.of(
                oneOf(random, List.of(Failure.CLEAN_STOP, Failure.FREEZE)),
                oneOf(random, List.of(Failure.values())));
    Map<String, List<Integer>> replicas = new LinkedHashMap<>();
    List<Habits> producers = new ArrayList<>();
    for (String topic : TOPICS) {
      for (int number = 0; number < PARTITIONS_PER_TOPIC; number++) {
        String partition = topic + "-" + number;
        replicas.put(partition, drawReplicas(random));
        if (number > 0) {
          producers.add(drawHabits("of-" + partition, List.of(partition), random));
        }
      }
    }
    for (int i = 0; i < PRODUCERS_OF_SHARED_PARTITIONS; i++) {
      producers.add(
          drawHabits("shared-" + i, TOPICS.stream().map(topic -> topic + "-0").toList(), random));
    }
    return new Variety(
        isCombined,
        seed % 5 == 3 ? 1 : 2,
        clocks,
        random.nextInt(3) == 0,
        seed % 4 >= 2,
        seed % 3 != 0,
        failures,
        replicas,
        producers);
  }

  private static List<Integer> drawReplicas(SplittableRandom random) {
    return switch (random.nextInt(8)) {
      case 0 -> List.of(VICTIM);
      case 1 -> List.of(VICTIM, SURVIVOR, PARTNER);
      case 2, 3 -> List.of(PARTNER, VICTIM);
      default -> List.of(VICTIM, PARTNER);
    };
  }

  private static Habits drawHabits(String id, List<String> partitions, SplittableRandom random) {
    int intervalMs = oneOf(random, List.of(100, 100, 100, 300, 1500, 60_000));
    return new Habits(
        id,
        random.nextInt(3) > 0,
        partitions,
        intervalMs,
        intervalMs == 60_000 || random.nextBoolean() ? 600_000 : SHORT_TIMEOUT_MS,
        oneOf(random, List.of(0, 20, 50)),
        oneOf(
            random,
            List.of(0L, 0L, Duration.ofDays(-3).toMillis(), Duration.ofMinutes(20).toMillis())),
        oneOf(random, List.of(Reaction.values())),
        random.nextInt(2),
        random.nextInt(4) == 0,
        intervalMs >= 1500 && random.nextBoolean(),
        random.nextLong());
  }

  private static <T> T oneOf(SplittableRandom random, List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  List<TopicPartition> partitionsOf(String topic) {
    return replicas.keySet().stream()
        .map(Variety::partition)
        .filter(each -> each.topic().equals(topic))
        .toList();
  }

  static TopicPartition partition(String name) {
    int dash = name.lastIndexOf('-');
    return new TopicPartition(name.substring(0, dash), Integer.parseInt(name.substring(dash + 1)));
  }
}
