package org.logdiff.brokers.drill;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The offsets of which logdiff has said, before the broker was started, that they are lost. */
final class Warnings {
  private static final Pattern PARTITION = Pattern.compile("^[\\w.-]+?-\\d+(?=[/:. ])");
  private static final Pattern OFFSETS = Pattern.compile("offsets (\\d+)(?:-| to )(\\d+)");

  private record Range(String partition, long first, long last) {}

  private final List<Range> ranges = new ArrayList<>();
  private boolean isTooLate;

  /** What logdiff says from now on is no warning. */
  void close() {
    isTooLate = true;
  }

  /** Nobody reads the details of an answer with status 0, so only its warnings count. */
  void read(Answer answer) {
    if (!isTooLate) {
      read(answer.json(), "", answer.status() != 0);
    }
  }

  /**
   * @param around the partition of the nearest object around this node that names one
   */
  private void read(JsonNode node, String around, boolean readsDetails) {
    String partition = node.path("partition").isTextual() ? node.get("partition").asText() : around;
    if (node.has("fingerprint") && !node.path("severity").asText().equals("info")) {
      readFinding(node, partition);
    }
    if (readsDetails) {
      readDetails(node, partition);
    }
    node.forEach(child -> read(child, partition, readsDetails));
  }

  private void readFinding(JsonNode finding, String around) {
    String summary = finding.path("summary").asText();
    Matcher named = PARTITION.matcher(summary);
    String partition = named.find() ? named.group() : around;
    for (Matcher offsets = OFFSETS.matcher(summary); offsets.find(); ) {
      add(partition, Long.parseLong(offsets.group(1)), Long.parseLong(offsets.group(2)));
    }
  }

  private void readDetails(JsonNode node, String partition) {
    for (JsonNode dropout : node.path("dropouts")) {
      add(
          dropout.path("partition").asText(),
          dropout.path("firstOffset").asLong(),
          dropout.path("lastOffset").asLong());
    }
    for (JsonNode absent : node.path("absentPartitions")) {
      add(absent.asText(), 0, Long.MAX_VALUE);
    }
    for (String field : List.of("holes", "leftOut")) {
      for (JsonNode hole : node.path(field)) {
        JsonNode offsets = hole.path("offsets");
        boolean isEndKnown = hole.path("endKnown").asBoolean(true);
        add(
            partition,
            offsets.path("first").asLong(),
            isEndKnown ? offsets.path("last").asLong() : Long.MAX_VALUE);
      }
    }
  }

  private void add(String partition, long first, long last) {
    ranges.add(new Range(partition, first, last));
  }

  boolean cover(Ledger.Entry entry) {
    return ranges.stream()
        .anyMatch(range ->
            range.partition.equals(entry.topicPartition().toString())
                && entry.offset() >= range.first
                && entry.offset() <= range.last);
  }
}
