package org.logdiff.cli.inspect;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.json.JsonMapper;
import org.logdiff.cli.output.json.EscapeDelete;
import org.logdiff.cli.output.json.JsonDocument;
import org.logdiff.cli.output.record.ByteBuilder;

/** Objects one by one, each on a line of its own; all ASCII, as {@link JsonDocument}. */
final class JsonLines {
  private static final ObjectWriter WRITER = newWriter();

  private JsonLines() {}

  static byte[] line(Object object) {
    try {
      return ByteBuilder.ascii(WRITER.writeValueAsString(object) + "\n");
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(e); // all are records of ours
    }
  }

  private static ObjectWriter newWriter() {
    JsonMapper mapper = JsonMapper.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();
    mapper.getFactory().setCharacterEscapes(new EscapeDelete());
    return mapper.writer();
  }
}
