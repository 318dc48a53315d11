package org.logdiff.analysis.command.key;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.logdiff.analysis.command.key.PartitionCounts.Choice;
import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.format.Bytes;

/**
 * A sample of a topic's keys with their partitions, to which partitioners are fitted. For a single
 * key, some partitioner fits some number of partitions by chance.
 */
final class PlacementSample {
  private static final int MOST_KEYS = 2048;

  /** Fewer keys than these may be too few to show the partitioner that has placed them. */
  private static final int LEAST_TELLING_KEYS = 100;

  /** How often keys that were placed at random may seem to follow a partitioner. */
  private static final double FALSE_FIT_RATE = 0.001;

  /**
   * @param hashes by the partitioners' ordinals
   */
  private record Placed(List<Long> hashes, int partition) {
    boolean follows(Choice choice) {
      return hashes.get(choice.partitioner().ordinal()) % choice.partitions() == partition;
    }
  }

  /**
   * @param shown the choices that explain more keys than chance does
   * @param mayHaveOthers whether the remaining keys are too few to rule a further choice out
   */
  record Fitted(List<Choice> shown, boolean mayHaveOthers) {
    /** Of the choices that fit one record, those that also fit the topic. */
    List<Choice> among(List<Choice> ofRecord) {
      List<Choice> common =
          ofRecord.stream().filter(each -> shown.stream().anyMatch(each::placesLike)).toList();
      return common.isEmpty() && mayHaveOthers ? ofRecord : common;
    }
  }

  /** Those with the lowest hashes, so that a key counts once however often it was written. */
  private final TreeMap<Long, Placed> keys = new TreeMap<>();

  /** The highest rank in the sample, once it is full. Nearly all keys are dismissed by it. */
  private long rankLimit = Long.MAX_VALUE;

  void add(Bytes key, int partition) {
    long rank = KeyHash.of(key).low() + partition;
    if (rank <= rankLimit) {
      add(rank, key, partition);
    }
  }

  private void add(long rank, Bytes key, int partition) {
    keys.computeIfAbsent(
        rank,
        any ->
            new Placed(
                Stream.of(Partitioner.values()).map(each -> each.hash(key)).toList(), partition));
    if (keys.size() > MOST_KEYS) {
      keys.pollLastEntry();
      rankLimit = keys.lastKey();
    }
  }

  /** Takes the choice that explains the most keys, and repeats that for the remaining keys. */
  Fitted fit(int partitions) {
    List<Placed> left = new ArrayList<>(keys.values());
    List<Choice> shown = new ArrayList<>();

    while (!left.isEmpty()) {
      Choice best = best(left, partitions);
      if (partitions > 1 && isChance(explained(left, best), left.size(), partitions)) {
        break;
      }
      shown.add(best);
      left.removeIf(key -> key.follows(best));
    }
    return new Fitted(shown, left.size() < LEAST_TELLING_KEYS);
  }

  private static Choice best(List<Placed> keys, int partitions) {
    Choice best = null;
    long most = -1;
    for (int count = partitions; count > 0 && most < keys.size(); count--) {
      for (Partitioner partitioner : Partitioner.values()) {
        Choice choice = new Choice(partitioner, count);
        long explained = explained(keys, choice);
        if (explained > most) {
          best = choice;
          most = explained;
        }
      }
    }
    return best;
  }

  private static long explained(List<Placed> keys, Choice choice) {
    return keys.stream().filter(key -> key.follows(choice)).count();
  }

  /** By the Chernoff bound of the binomial distribution, over all choices that were tried. */
  private static boolean isChance(long hits, int keys, int partitions) {
    double expected = (double) keys / partitions;
    long misses = keys - hits;
    double surprise =
        hits * Math.log(hits / expected)
            + (misses == 0 ? 0 : misses * Math.log(misses / (keys - expected)));
    return hits <= expected
        || surprise < Math.log(partitions / FALSE_FIT_RATE * Partitioner.values().length);
  }
}
