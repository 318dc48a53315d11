package org.logdiff.cli.verify;

import java.util.List;
import org.logdiff.format.layout.PartitionDirectoryName;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * logdiff 0.3.0 and earlier took a log dir such as {@code kafka-0} for a partition, and left its
 * name in a redacted path: {@code node-1/kafka-0/foo-0}.
 */
final class EarlierRedaction {
  private EarlierRedaction() {}

  /** A copy of the document with the paths that logdiff writes today. */
  static JsonNode updated(JsonNode document) {
    JsonNode copy = document.deepCopy();
    for (String field : List.of("directory", "file")) {
      for (JsonNode owner : copy.findParents(field)) {
        String[] path = owner.path(field).asString("").split("/", -1);
        if (path.length == 3
            && (LogDirFiles.isOne(path[2]) || PartitionDirectoryName.parse(path[2]).isPresent())) {
          ((ObjectNode) owner).put(field, path[0] + "/" + path[2]);
        }
      }
    }
    return copy;
  }
}
