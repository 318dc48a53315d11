package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A tombstone or marker that the capture program made a broker miss, by the sample's truth.json.
 */
record TrueLoss(SamplePartition partition, JsonNode finding) {
  static List<TrueLoss> allIn(SamplePartition partition) {
    return partition
        .truthOf("findings")
        .filter(each -> each.has("offset") && each.path("broker").asInt() >= 0)
        .map(each -> new TrueLoss(partition, each))
        .toList();
  }

  long offset() {
    return finding.get("offset").asLong();
  }

  int broker() {
    return finding.get("broker").asInt();
  }

  /** Empty for a tombstone. */
  Optional<JsonNode> transaction() {
    return partition
        .truthOf("transactions")
        .filter(each -> each.path("markerOffset").asLong(-1) == offset())
        .findFirst();
  }

  /** One of tombstone, commit and abort. */
  String type() {
    return transaction()
        .map(each -> each.get("outcome").asString().toLowerCase(Locale.ROOT))
        .orElseGet(() ->
            finding.get("kind").asString().replaceFirst(".*(tombstone|commit|abort).*", "$1"));
  }

  List<String> keys() {
    return transaction()
        .map(own ->
            partition
                .truthOf("produced")
                .filter(each -> own.get("name").equals(each.get("transaction"))))
        .orElseGet(() -> Stream.of(finding))
        .map(each -> each.get("key").asString())
        .toList();
  }

  /** Whether a period can have the lost record, by the times of the records around it. */
  boolean fits(JsonNode period) {
    long fromMs = Instant.parse(period.get("from").asString()).toEpochMilli();
    long untilMs = Instant.parse(period.get("until").asString()).toEpochMilli();
    return partition
        .truthOf("produced")
        .allMatch(each ->
            each.get("offset").asLong() <= offset()
                ? each.get("timestampMs").asLong() <= untilMs
                : fromMs <= each.get("timestampMs").asLong());
  }

  /** The only one of a document's losses that has this type, broker and offset. */
  JsonNode among(Stream<JsonNode> losses) {
    List<JsonNode> all = losses.toList();
    List<JsonNode> own =
        all.stream()
            .filter(each ->
                each.get("type").asString().equals(type())
                    && each.get("brokerId").asInt() == broker()
                    && each.at("/offsets/0").asLong() <= offset()
                    && offset() <= each.at("/offsets/1").asLong())
            .toList();
    assertEquals(1, own.size(), () -> finding + " in " + all);
    return own.get(0);
  }
}
