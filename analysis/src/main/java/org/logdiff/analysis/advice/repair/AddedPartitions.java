package org.logdiff.analysis.advice.repair;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.logdiff.analysis.evidence.replica.key.ClientHashes;
import org.logdiff.format.Bytes;
import org.logdiff.format.privacy.Shown;

/**
 * After partitions were added, producers write a key to another partition, where the writer does
 * not look for a newer record. Log dirs do not show a topic's number of partitions, so the first
 * run notes it beside the saved file.
 */
public final class AddedPartitions {
  private static final int MOST_SAMPLED_KEYS = 200;

  /** Fewer keys often fit the partitioner of another client by chance. */
  private static final int LEAST_KEYS_OF_OTHER_CLIENT = 8;

  /**
   * The sample may have only keys of partition 0, and those always fit a topic of one partition.
   */
  private static final int KEYS_OF_EACH_PARTITION = 8;

  private AddedPartitions() {}

  /**
   * @param notedCount of the topic's partitions when its keys were saved
   */
  public static void checkUnchanged(ScopedPartition partition, int notedCount, Path saved)
      throws BadInput {
    if (notedCount != partition.partitionCount()) {
      throw new BadInput(
          "The number of partitions of %s has changed from %s to %s since its keys were saved, so their newer records may be in other partitions. Compare again with --plan-script, and have the topic's team answer for today. Keep %s."
              .formatted(
                  Shown.topic(partition.topic()),
                  notedCount,
                  partition.partitionCount(),
                  Shown.path(saved)));
    }
  }

  /**
   * The topics whose saved keys fit Kafka's default partitioner only with fewer partitions. A
   * custom partitioner can do that too, so only the counts that the topic can have had are tried.
   */
  static Set<String> grownTopics(Decisions decisions) throws IOException {
    Map<String, Map<Bytes, ScopedPartition>> samples = new HashMap<>();
    Map<String, Integer> seenByPartition = new HashMap<>();
    Set<String> withOtherPartitioner = new HashSet<>();
    if (decisions.scope().values().stream().anyMatch(each -> each.partitionCount() > 1)) {
      decisions.forEach(key -> {
        Map<Bytes, ScopedPartition> sample =
            samples.computeIfAbsent(key.topic(), any -> new HashMap<>());
        if (sample.size() < MOST_SAMPLED_KEYS) {
          sample.put(key.key(), decisions.partitionOf(key));
        }
        if (seenByPartition.merge(key.partitionName(), 1, Integer::sum) <= KEYS_OF_EACH_PARTITION
            && !fitsAnyCount(key.key(), decisions.partitionOf(key))) {
          withOtherPartitioner.add(key.topic());
        }
      });
    }
    samples.keySet().removeAll(withOtherPartitioner);
    samples
        .values()
        .removeIf(sample -> {
          ScopedPartition any = sample.values().iterator().next();
          int count = any.partitionCount();
          return fits(sample, ClientHashes::java, count)
              || (sample.size() >= LEAST_KEYS_OF_OTHER_CLIENT
                  && (fits(sample, ClientHashes::librdkafka, count)
                      || fits(sample, ClientHashes::sarama, count)))
              || IntStream.range(Math.max(1, any.partitionsAtCreation()), count)
                  .noneMatch(fewer -> fits(sample, ClientHashes::java, fewer));
        });
    return samples.keySet();
  }

  private static boolean fitsAnyCount(Bytes key, ScopedPartition partition) {
    long hash = ClientHashes.java(key);
    return IntStream.rangeClosed(1, partition.partitionCount())
        .anyMatch(count -> hash % count == partition.partition());
  }

  private static boolean fits(
      Map<Bytes, ScopedPartition> sample, ToLongFunction<Bytes> hash, int count) {
    return sample.entrySet().stream()
        .allMatch(each -> hash.applyAsLong(each.getKey()) % count == each.getValue().partition());
  }
}
