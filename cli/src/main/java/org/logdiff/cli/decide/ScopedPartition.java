package org.logdiff.cli.decide;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.format.message.InternalTopic;

/**
 * A partition on which the script works, from its row {@code TOPIC PARTITION COMPARED_OFFSET
 * CORRECT LEADER}.
 *
 * @param comparedOffset the records below this offset are older than any list of the owners
 * @param correct the brokers that the plan has proven correct, whose replicas decide the keys
 */
record ScopedPartition(
    String topic, String name, long comparedOffset, Set<Integer> correct, int leader) {
  /** By their names, and without those of internal topics. */
  static Map<String, ScopedPartition> read(Path file) throws IOException {
    Map<String, ScopedPartition> partitions = new LinkedHashMap<>();
    for (String line : Files.readAllLines(file)) {
      String[] fields = line.split(" ", -1);
      String name = fields[0] + "-" + fields[1];
      if (InternalTopic.of(fields[0]).isEmpty()) {
        partitions.put(
            name,
            new ScopedPartition(
                fields[0],
                name,
                Long.parseLong(fields[2]),
                ids(fields[3]),
                ids(fields[4]).stream().findAny().orElse(SavedKey.NONE)));
      }
    }
    return partitions;
  }

  private static Set<Integer> ids(String list) {
    return Stream.of(list.split(",", -1))
        .filter(id -> id.matches("\\d+"))
        .map(Integer::valueOf)
        .collect(Collectors.toSet());
  }
}
