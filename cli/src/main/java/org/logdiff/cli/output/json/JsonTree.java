package org.logdiff.cli.output.json;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;

/** Documents as trees. */
public final class JsonTree {
  /** With a field that occurs twice, a person could read one value and logdiff the other. */
  private static final JsonMapper MAPPER =
      JsonMapper.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();

  private JsonTree() {}

  /**
   * Reads a document.
   *
   * @throws JsonProcessingException if it is no JSON; the message says where
   */
  public static JsonNode read(byte[] document) throws java.io.IOException {
    return MAPPER.reader().with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).readTree(document);
  }

  /** The tree that a value would be written as. */
  public static JsonNode of(Object value) {
    return MAPPER.valueToTree(value);
  }
}
