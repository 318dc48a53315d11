package org.logdiff.samples.drill;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The offsets of which logdiff has said, before the broker was started, that they are lost. */
final class Warnings {
  private static final Pattern PARTITION = Pattern.compile("^[\\w.-]+?-\\d+(?=[/:. ])");

  private record Range(String partition, long first, long last) {}

  private final List<Range> ranges = new ArrayList<>();
  private boolean isTooLate;

  /** What logdiff says from now on is no warning. */
  void close() {
    isTooLate = true;
  }

  void read(Answer answer) {
    if (!isTooLate && answer.status() != 0) {
      read(answer.json(), "");
    }
  }

  /**
   * @param partition that of the nearest object around this node which names one
   */
  private void read(JsonNode node, String partition) {
    String own = node.path("partition").isTextual() ? node.get("partition").asText() : partition;
    if (node.has("fingerprint") && !node.path("severity").asText().equals("info")) {
      readFinding(node, own);
    }
    for (JsonNode hole : node.path("holes")) {
      JsonNode offsets = hole.path("offsets");
      long last =
          hole.path("endKnown").asBoolean() ? offsets.path("last").asLong() : Long.MAX_VALUE;
      ranges.add(new Range(own, offsets.path("first").asLong(), last));
    }
    node.forEach(child -> read(child, own));
  }

  private void readFinding(JsonNode finding, String around) {
    Matcher named = PARTITION.matcher(finding.path("summary").asText());
    String partition = named.find() ? named.group() : around;
    for (JsonNode offsets : finding.path("candidateOffsets")) {
      ranges.add(new Range(partition, offsets.get(0).asLong(), offsets.get(1).asLong()));
    }
    if (finding.path("candidateOffsets").isEmpty()
        && finding.path("id").asText().equals("start-loses-records")) {
      ranges.add(new Range(partition, 0, Long.MAX_VALUE));
    }
  }

  boolean cover(Ledger.Entry entry) {
    return ranges.stream()
        .anyMatch(
            range ->
                range.partition.equals(entry.topicPartition().toString())
                    && entry.offset() >= range.first
                    && entry.offset() <= range.last);
  }
}
