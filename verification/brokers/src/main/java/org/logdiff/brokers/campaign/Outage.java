package org.logdiff.brokers.campaign;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import org.logdiff.brokers.cluster.Cluster;

/**
 * Some brokers go down and come back.
 *
 * @param isTogether whether nothing is written between the stops
 * @param isLong whether the other replicas compact for longer than delete.retention.ms after the
 *     first stop
 */
record Outage(
    Manner manner, List<Integer> stops, boolean isTogether, boolean isLong, List<Integer> starts) {
  enum Manner {
    CLEAN_STOP,
    KILL,
    POWER_FAILURE
  }

  /** One outage of each size, and one in each manner. */
  static List<Outage> draw(Random random) {
    Iterator<Manner> manners = shuffled(List.of(Manner.values()), random).iterator();
    List<Outage> outages = new ArrayList<>();
    for (int size : shuffled(List.of(1, 2, 3), random)) {
      List<Integer> stops = shuffled(Cluster.BROKERS, random).subList(0, size);
      outages.add(
          new Outage(
              manners.next(),
              stops,
              random.nextBoolean(),
              size == 1 || random.nextInt(3) == 0,
              shuffled(stops, random)));
    }
    return outages;
  }

  static <T> List<T> shuffled(List<T> items, Random random) {
    List<T> copy = new ArrayList<>(items);
    Collections.shuffle(copy, random);
    return copy;
  }
}
