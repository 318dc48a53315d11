package org.logdiff.cli.inspect;

import org.logdiff.cli.output.json.JsonDocument;
import org.logdiff.cli.output.record.ByteBuilder;
import tools.jackson.databind.ObjectWriter;

/** Objects one by one, each on a line of its own; all ASCII, as {@link JsonDocument}. */
final class JsonLines {
  private static final ObjectWriter WRITER = JsonDocument.asciiMapper().build().writer();

  private JsonLines() {}

  static byte[] line(Object object) {
    return ByteBuilder.ascii(WRITER.writeValueAsString(object) + "\n");
  }
}
