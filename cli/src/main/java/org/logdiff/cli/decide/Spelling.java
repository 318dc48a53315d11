package org.logdiff.cli.decide;

import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.logdiff.cli.output.decode.ConnectJson;
import org.logdiff.cli.output.decode.ReadableKeys;
import org.logdiff.cli.row.Escaped;
import org.logdiff.format.Bytes;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;

/** How a list may spell the keys of a topic. */
enum Spelling {
  /** As text, or as it is decoded. */
  READABLE,
  /** JSON with any order of fields and any white space, and without Connect's schema. */
  JSON,
  /** The only field of a structured key, as a database has it. */
  ONLY_FIELD,
  /** A Long or an Integer, also if its bytes happen to be text. */
  NUMBER,
  /** Also with the prefix of a database, or with the hyphens of a UUID. */
  HEX,
  BASE64,
  /** As in the table: like {@link #READABLE}, and {@link Escaped} where that has no spelling. */
  ESCAPED;

  private static final ObjectMapper MAPPER =
      JsonMapper.builderWithJackson2Defaults()
          .enable(
              DeserializationFeature.FAIL_ON_TRAILING_TOKENS,
              DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .configure(JsonNodeFeature.WRITE_PROPERTIES_SORTED, true)
          .build();
  private static final Pattern BESIDE_DIGITS = Pattern.compile("^[0\\\\]x|-");

  /** Empty if the key cannot be spelled in this way. */
  Optional<String> of(KnownKey key) {
    return switch (this) {
      case READABLE -> key.readable();
      case ESCAPED -> key.readable().or(() -> Optional.of(Escaped.of(key.bytes().toArray())));
      case JSON -> key.readable().flatMap(Spelling::canonical);
      case ONLY_FIELD -> key.readable().flatMap(Spelling::payload).flatMap(Spelling::onlyField);
      case NUMBER -> ReadableKeys.number(key.bytes());
      case HEX -> Optional.of(HexFormat.of().formatHex(key.bytes().toArray()));
      case BASE64 -> Optional.of(Base64.getEncoder().encodeToString(key.bytes().toArray()));
    };
  }

  /** A list's entry, in the form that {@link #of} gives. */
  String ofEntry(String entry) {
    return switch (this) {
      case JSON -> canonical(entry).orElse(entry);
      case HEX -> BESIDE_DIGITS.matcher(entry.toLowerCase(Locale.ROOT)).replaceAll("");
      case NUMBER -> entry.contains(".") ? FieldType.NUMBER.read(entry).orElse(entry) : entry;
      default -> entry;
    };
  }

  /** See {@link ListReading#textIn}. A database converts a text before it spells out the bytes. */
  Optional<String> textIn(String entry) {
    return switch (this) {
      case HEX -> ReadableKeys.text(Bytes.copyOf(HexFormat.of().parseHex(entry)));
      case BASE64 -> ReadableKeys.text(Bytes.copyOf(Base64.getDecoder().decode(entry)));
      default -> Optional.of(entry);
    };
  }

  static Optional<JsonNode> payload(String text) {
    if (text.isEmpty() || "{[\"".indexOf(text.charAt(0)) < 0) {
      return Optional.empty();
    }
    try {
      JsonNode tree = MAPPER.readTree(text);
      return Optional.of(ConnectJson.isEnvelope(tree) ? tree.get("payload") : tree);
    } catch (JacksonException | NumberFormatException e) {
      return Optional.empty();
    }
  }

  private static Optional<String> canonical(String text) {
    return payload(text).map(MAPPER::writeValueAsString);
  }

  private static Optional<String> onlyField(JsonNode node) {
    if (node.isContainer()) {
      return node.size() == 1 ? onlyField(node.iterator().next()) : Optional.empty();
    }
    return node.isString() || node.isIntegralNumber()
        ? Optional.of(node.asString(""))
        : Optional.empty();
  }

  boolean isOfBytes() {
    return this == NUMBER || this == HEX || this == BASE64;
  }

  /**
   * The kind of a key, with the names of its fields. A list of one kind says nothing about another.
   */
  String shapeOf(KnownKey key) {
    if (isOfBytes()) {
      return "";
    } else if (this == ESCAPED && key.isShownEscaped()) {
      return "escaped";
    }
    String readable = key.readable().orElse("");
    return payload(readable)
        .map(tree -> tree.properties().stream().map(Map.Entry::getKey).sorted().toList().toString())
        .orElseGet(() ->
            ReadableKeys.text(key.bytes()).isPresent()
                ? "text"
                : readable.contains("@") ? "windowed" : "binary");
  }
}
