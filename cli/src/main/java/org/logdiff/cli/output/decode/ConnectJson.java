package org.logdiff.cli.output.decode;

import java.util.Base64;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Reads the envelope of schema and payload that Kafka Connect's {@code JsonConverter} writes. */
public final class ConnectJson {
  private static final ObjectMapper MAPPER =
      JsonMapper.builderWithJackson2Defaults()
          .enable(
              DeserializationFeature.FAIL_ON_TRAILING_TOKENS,
              DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .configure(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES, false)
          .build();

  private ConnectJson() {}

  /** Empty unless the text is one JSON value. */
  public static Optional<JsonNode> parse(String text) {
    try {
      return Optional.of(MAPPER.readTree(text)).filter(tree -> !tree.isMissingNode());
    } catch (JacksonException | NumberFormatException e) {
      return Optional.empty();
    }
  }

  public static boolean isEnvelope(JsonNode tree) {
    return tree.size() == 2
        && tree.has("payload")
        && (tree.path("schema").has("type") || tree.path("schema").isNull());
  }

  /** With dates, times and decimals as people write them; empty unless the text is an envelope. */
  public static Optional<JsonNode> payload(String text) {
    return text.startsWith("{") && text.contains("\"payload\"")
        ? parse(text)
            .filter(ConnectJson::isEnvelope)
            .map(tree -> resolved(tree.get("schema"), tree.get("payload")))
        : Optional.empty();
  }

  /** The payload of an envelope, and any other text as it is. */
  public static String withoutSchema(String text) {
    return payload(text)
        .map(node -> node.isString() ? node.asString("") : node.toString())
        .orElse(text);
  }

  private static JsonNode resolved(JsonNode schema, JsonNode value) {
    String name = schema.path("name").asString("");
    if (value instanceof ObjectNode struct) {
      for (JsonNode field : schema.path("fields")) {
        String fieldName = field.path("field").asString("");
        if (struct.has(fieldName)) {
          struct.set(fieldName, resolved(field, struct.get(fieldName)));
        }
      }
    } else if (name.equals("org.apache.kafka.connect.data.Decimal")) {
      return decimal(value, schema.at("/parameters/scale").asInt(0)).orElse(value);
    } else if (value.isIntegralNumber() && value.canConvertToLong()) {
      String time = AvroJson.time(avroTypeOf(name), value.asLong(0));
      return time == null ? value : MAPPER.getNodeFactory().stringNode(time);
    }
    return value;
  }

  /** Empty unless the node has the bytes of an unscaled value in base64. */
  public static Optional<JsonNode> decimal(JsonNode unscaled, int scale) {
    try {
      return Optional.ofNullable(unscaled.stringValue(null))
          .map(text -> AvroJson.decimal(Base64.getDecoder().decode(text), scale))
          .flatMap(ConnectJson::parse);
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** The logical type of Avro that counts time as a type of Connect or Debezium does, or "". */
  static String avroTypeOf(String connectName) {
    return switch (String.valueOf(connectName)) {
      case "org.apache.kafka.connect.data.Date", "io.debezium.time.Date" -> "date";
      case "org.apache.kafka.connect.data.Time", "io.debezium.time.Time" -> "time-millis";
      case "io.debezium.time.MicroTime" -> "time-micros";
      case "io.debezium.time.NanoTime" -> "time-nanos";
      case "org.apache.kafka.connect.data.Timestamp", "io.debezium.time.Timestamp" ->
          "local-timestamp-millis";
      case "io.debezium.time.MicroTimestamp" -> "local-timestamp-micros";
      case "io.debezium.time.NanoTimestamp" -> "local-timestamp-nanos";
      default -> "";
    };
  }
}
