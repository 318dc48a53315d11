package org.logdiff.repair.step;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.cli.file.Unicode;
import org.logdiff.cli.row.Row;
import org.logdiff.cli.row.RowReader;

/** The list in which an owner confirms the values that misdirected tombstones have left behind. */
final class Candidates {
  private static final String HEAD =
      """
      # A tombstone for each of these values is in another partition, or has other key bytes. It may
      # have been meant for the value. But if the application has moved the key on purpose, the value
      # is the live one. Change keep to delete only for the values that should be gone.
      # To see a value: logdiff key KEY DIR... -t TOPIC --show-keys --show-values
      # DECISION TOPIC PARTITION OFFSET "KEY"
      """;

  private Candidates() {}

  /**
   * Leaves only the confirmed rows in their file, each with the offset at which the search of its
   * partition ended. A line of the list names the value's offset, so the list of an earlier script
   * confirms no value that was written since.
   *
   * @return why nothing is confirmed; empty if something is
   */
  static Optional<String> confirm(Path rows, Path list, Map<TopicPartition, Long> endOffsets)
      throws IOException {
    Map<String, String> rowsByLine = new LinkedHashMap<>();
    try (RowReader reader = new RowReader(rows)) {
      for (Row row = reader.take(); row != null; row = reader.take()) {
        TopicPartition partition = row.partition();
        rowsByLine.put(
            "delete %s %s %s \"%s\""
                .formatted(
                    partition.topic(),
                    partition.partition(),
                    row.sinceOffset(),
                    row.message().key()),
            new Row(partition, endOffsets.getOrDefault(partition, 0L), row.message()).line());
      }
    }
    if (!Files.exists(list)) {
      return Optional.of(writeList(list, rowsByLine.keySet()));
    }
    Set<String> confirmed = new TreeSet<>();
    List<String> lines = Unicode.text(Files.readAllBytes(list)).lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      // A mail may quote the lines.
      String line = lines.get(i).replaceFirst("^[ \t>]+", "").strip();
      if (rowsByLine.containsKey(line)) {
        confirmed.add(rowsByLine.get(line));
      } else if (!line.isEmpty() && !line.startsWith("#") && !line.startsWith("keep ")) {
        return Optional.of(
            "Line %s of %s is not a candidate of this script. Change only the first word of a line, or remove the file to get a new list."
                .formatted(i + 1, list));
      }
    }
    Files.write(rows, confirmed);
    return Optional.of("There is no line of " + list + " that begins with delete.")
        .filter(any -> confirmed.isEmpty());
  }

  private static String writeList(Path list, Set<String> lines) {
    try {
      Files.writeString(
          list,
          lines.stream()
              .map(line -> line.replaceFirst("delete", "keep") + "\n")
              .collect(Collectors.joining("", HEAD, "")));
    } catch (IOException e) {
      return list + " cannot be written. Name another file in CANDIDATES.";
    }
    return "Have the application's owner change keep to delete in %s, for each value that should be gone. Then run this again."
        .formatted(list);
  }
}
