package org.logdiff.cli.verify;

import java.util.ArrayList;
import java.util.List;
import org.logdiff.cli.output.json.HeaderJson;
import org.logdiff.cli.output.json.JsonTree;
import org.logdiff.format.batch.RecordBatchHeader;
import tools.jackson.databind.JsonNode;

/** Compares the header of a batch with what a document says of it. */
final class HeaderClaims {
  private HeaderClaims() {}

  /** Names of the fields that differ. */
  static List<String> differing(RecordBatchHeader header, JsonNode said) {
    JsonNode read = JsonTree.of(HeaderJson.of(header, !said.path("crc").isNull()));
    List<String> differing = new ArrayList<>();
    read.propertyNames()
        .forEach(field -> {
          if (read.path(field).longValue(0) != said.path(field).longValue(0)) {
            differing.add(field);
          }
        });
    said.propertyNames()
        .forEach(field -> {
          if (!read.has(field)) {
            differing.add(field);
          }
        });
    return differing;
  }
}
