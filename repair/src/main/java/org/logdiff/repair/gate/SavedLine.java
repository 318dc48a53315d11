package org.logdiff.repair.gate;

import java.util.Base64;
import java.util.List;
import org.logdiff.analysis.advice.repair.SavedKey;
import org.logdiff.cli.output.decode.ReadableKeys;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordHeader;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** A key in the format of {@code --disputed-keys}, with what is needed to put a value back. */
final class SavedLine {
  private SavedLine() {}

  static String of(SavedKey key) {
    ObjectNode line = JsonNodeFactory.instance.objectNode();
    line.put("topic", key.topic()).put("partition", key.partition()).set("key", bytes(key.key()));
    line.put("id", key.id()).put("topicId", key.topicId()).put("endOffset", key.endOffset());
    ArrayNode replicas = line.putArray("replicas");
    for (SavedKey.Version each : key.versions()) {
      boolean hasRecord = each.offset() != SavedKey.NONE;
      ObjectNode replica =
          replicas
              .addObject()
              .put("replica", each.replica())
              .put("nodeId", each.nodeId())
              .put("offset", hasRecord ? each.offset() : null)
              .put("timestampMs", hasRecord ? each.timestampMs() : null)
              .set("value", each.value().map(SavedLine::bytes).orElse(null));
      ArrayNode headers = replica.putArray("headers");
      for (RecordHeader header : each.headers().orElse(List.of())) {
        headers
            .addObject()
            .set("key", bytes(header.key()))
            .set("value", header.value().map(SavedLine::bytes).orElse(null));
      }
    }
    return line.toString();
  }

  private static ObjectNode bytes(Bytes bytes) {
    ObjectNode node = JsonNodeFactory.instance.objectNode();
    return ReadableKeys.text(bytes)
        .map(text -> node.put("text", text))
        .orElseGet(() -> node.put("base64", Base64.getEncoder().encodeToString(bytes.toArray())));
  }
}
