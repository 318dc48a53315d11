package org.logdiff.repair;

import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * The cluster, the fault and the operator's habits that a seed draws.
 *
 * @param faults one for each topic
 * @param dropsTombstones whether {@code delete.retention.ms} is so short that it passes in a run
 * @param isStated whether the operator's true statements prove the plan, which otherwise asks
 * @param answersLater whether a first run stops at the question
 * @param hasOwnSettings whether somebody has set a compaction lag and a throttle before the repair
 */
record Site(
    int brokers,
    List<Integer> replicas,
    int minInSyncReplicas,
    List<Fault> faults,
    boolean dropsTombstones,
    boolean isStated,
    boolean answersLater,
    boolean writesForConsumers,
    boolean throttles,
    boolean hasOwnSettings,
    boolean allowsUncleanElection) {

  static final int ODD_BROKER = 2;

  enum Fault {
    /** Only broker 2 has some keys, which are deleted. */
    MISSED_TOMBSTONES,

    /** One broker has lost some keys that exist. */
    LOST_VALUES,

    /** Broker 2 has missed tombstones, and each other one has lost values, so keys are written. */
    TOMBSTONES_AND_VALUES,

    /** Broker 2 lacks a transaction marker, in a topic with {@code cleanup.policy=delete}. */
    LOST_MARKER;

    boolean isOnlyOddBrokerWrong() {
      return this == MISSED_TOMBSTONES || this == LOST_MARKER;
    }
  }

  /**
   * Any twelve consecutive seeds have each first fault with each number of replicas and brokers.
   */
  static Site of(int seed) {
    Random random = random(seed);
    Fault first = Fault.values()[seed % 4];
    List<Fault> faults =
        random.nextInt(3) == 0 ? List.of(first, Fault.values()[random.nextInt(4)]) : List.of(first);
    int replicationFactor = 2 + (seed + seed / 4) % 2;
    boolean hasSpare = seed % 3 == 0;
    List<Integer> order = random.nextBoolean() ? List.of(2, 1, 3) : List.of(1, 2, 3);
    return new Site(
        hasSpare ? random.nextInt(replicationFactor + 1, 5) : replicationFactor,
        order.subList(0, replicationFactor),
        random.nextInt(1, replicationFactor),
        faults,
        random.nextInt(3) > 0,
        faults.stream().allMatch(Fault::isOnlyOddBrokerWrong) && random.nextInt(3) > 0,
        random.nextInt(3) == 0,
        random.nextInt(3) == 0,
        random.nextBoolean(),
        random.nextBoolean(),
        random.nextInt(replicationFactor) == 0);
  }

  /** The first numbers of {@link Random} are alike for consecutive seeds. */
  static Random random(long seed) {
    return new Random(new SplittableRandom(seed).nextLong());
  }

  List<Integer> brokerIds() {
    return IntStream.rangeClosed(1, brokers).boxed().toList();
  }
}
