package org.logdiff.cli.output.json;

import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Documents as trees. */
public final class JsonTree {
  /** With a field that occurs twice, a person could read one value and logdiff the other. */
  private static final JsonMapper MAPPER =
      JsonMapper.builderWithJackson2Defaults()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .build();

  private JsonTree() {}

  /**
   * Reads a document.
   *
   * @throws JacksonException if it is no JSON; the message says where
   */
  public static JsonNode read(byte[] document) {
    return MAPPER.reader().with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).readTree(document);
  }

  /** The tree that a value would be written as. */
  public static JsonNode of(Object value) {
    return MAPPER.valueToTree(value);
  }
}
