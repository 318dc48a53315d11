package org.logdiff.cli.decide;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.logdiff.analysis.deletion.Partitioner;
import org.logdiff.analysis.repair.BadInput;
import org.logdiff.analysis.repair.Decisions;
import org.logdiff.analysis.repair.ScopedPartition;
import org.logdiff.format.Bytes;

/**
 * After partitions were added, producers write a key to another partition, where the writer does
 * not look for a newer record. Log dirs do not show a topic's number of partitions, so the first
 * run notes it beside the saved file.
 */
final class AddedPartitions {
  private static final int MOST_SAMPLED_KEYS = 200;

  private AddedPartitions() {}

  /** The file has the rows {@code TOPIC SAVED_FILE_ID COUNT}. */
  static void checkUnchanged(Decisions decisions, Path file, String savedId) throws IOException {
    Map<String, String> counts = new TreeMap<>();
    ScopeFile.rows(file).stream()
        .filter(row -> row.length == 3)
        .forEach(row -> counts.put(row[0] + " " + row[1], row[2]));
    int known = counts.size();
    for (ScopedPartition each : decisions.scope().values()) {
      String now = Integer.toString(each.partitionCount());
      String earlier =
          each.partitionCount() == 0
              ? now
              : counts.computeIfAbsent(each.topic() + " " + savedId, any -> now);
      if (!earlier.equals(now)) {
        throw new BadInput(
            "The number of partitions of %s has changed from %s to %s since its keys were saved, so their newer records may be in other partitions. Compare again with --plan-script, and have the owners answer for today. Keep %s."
                .formatted(each.topic(), earlier, now, decisions.saved().path()));
      }
    }
    if (counts.size() > known) {
      Files.write(
          file,
          counts.entrySet().stream().map(each -> each.getKey() + " " + each.getValue()).toList());
    }
  }

  /** The topics whose saved keys fit Kafka's default partitioner only with fewer partitions. */
  static Set<String> grownTopics(Decisions decisions) throws IOException {
    Map<String, Map<Bytes, ScopedPartition>> samples = new HashMap<>();
    if (decisions.scope().values().stream().anyMatch(each -> each.partitionCount() > 1)) {
      decisions.forEach(
          key -> {
            Map<Bytes, ScopedPartition> sample =
                samples.computeIfAbsent(key.topic(), any -> new HashMap<>());
            if (sample.size() < MOST_SAMPLED_KEYS) {
              sample.put(key.key(), decisions.partitionOf(key));
            }
          });
    }
    samples
        .values()
        .removeIf(
            sample -> {
              int count = sample.values().iterator().next().partitionCount();
              return fits(sample, count)
                  || IntStream.range(1, count).noneMatch(fewer -> fits(sample, fewer));
            });
    return samples.keySet();
  }

  private static boolean fits(Map<Bytes, ScopedPartition> sample, int count) {
    return sample.entrySet().stream()
        .allMatch(
            each ->
                Partitioner.JAVA.partitionOf(each.getKey(), count) == each.getValue().partition());
  }
}
