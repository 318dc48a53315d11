package org.logdiff.cli.output.decode;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.logdiff.cli.output.decode.DecodedField.Format;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;

/**
 * A key that the user has given as JSON. The order of its fields and its white space do not count.
 * Confluent's console consumers print the formats' own JSON mappings, so those are accepted too.
 */
final class JsonKey {
  private static final ObjectReader READER =
      JsonMapper.shared().reader().with(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

  /** The names under which Avro's JSON encoding puts the value of a union. */
  private static final Set<String> AVRO_TYPES =
      Set.of("boolean", "int", "long", "float", "double", "string", "array", "map");

  private final JsonNode typed;
  private final boolean hasFieldNumbers;

  private JsonKey(JsonNode typed) {
    this.typed = typed;
    hasFieldNumbers =
        typed.isObject()
            && typed.properties().stream().allMatch(field -> field.getKey().matches("[0-9]+"));
  }

  /** Empty unless the text is one JSON object or array. */
  static Optional<JsonKey> of(String text) {
    return JsonOutput.compact(text)
        .flatMap(JsonKey::tree)
        .filter(JsonNode::isContainer)
        .map(JsonKey::new);
  }

  private static Optional<JsonNode> tree(String json) {
    try {
      return Optional.of(READER.readTree(json));
    } catch (JacksonException | NumberFormatException e) {
      return Optional.empty();
    }
  }

  /**
   * @param again decodes the same key once more, with Protobuf's fields in another form
   */
  boolean matches(DecodedField key, Function<FieldForm, DecodedField> again) {
    JsonNode stored = key.json().flatMap(JsonKey::tree).orElse(null);
    if (stored == null) {
      return false;
    }
    if (key.format() != Format.PROTOBUF) {
      return covers(typed, stored, key.format(), true);
    }
    if (covers(typed, stored, Format.PROTOBUF, false)) {
      // Each further field of the typed key must be one that has its default value.
      return covers(typed, stored, Format.PROTOBUF, true)
          || tree(again, FieldForm.WITH_DEFAULTS)
              .filter(whole -> covers(whole, typed, Format.PROTOBUF, false))
              .isPresent();
    }
    return hasFieldNumbers
        && tree(again, FieldForm.NUMBERED)
            .filter(numbered -> covers(typed, numbered, Format.JSON, true))
            .isPresent();
  }

  private static Optional<JsonNode> tree(
      Function<FieldForm, DecodedField> decoder, FieldForm fields) {
    return decoder.apply(fields).json().flatMap(JsonKey::tree);
  }

  /**
   * Whether the first tree has all that the second has.
   *
   * @param isExact whether it may have no further fields
   */
  private static boolean covers(JsonNode outer, JsonNode inner, Format format, boolean isExact) {
    if (format == Format.AVRO && outer.isObject() && outer.size() == 1) {
      Map.Entry<String, JsonNode> branch = outer.properties().iterator().next();
      boolean isUnion =
          !inner.has(branch.getKey())
              && (AVRO_TYPES.contains(branch.getKey()) || branch.getKey().contains("."));
      if (isUnion && covers(branch.getValue(), inner, format, isExact)) {
        return true;
      }
    }
    if (outer.isObject() && inner.isObject()) {
      return (!isExact || outer.size() == inner.size())
          && coversFields(outer, inner, format, isExact);
    }
    if (outer.isArray() && inner.isArray()) {
      boolean isSame = outer.size() == inner.size();
      for (int i = 0; isSame && i < outer.size(); i++) {
        isSame = covers(outer.get(i), inner.get(i), format, isExact);
      }
      return isSame;
    }
    if (outer.isNumber() && inner.isNumber()) {
      return outer.decimalValue().compareTo(inner.decimalValue()) == 0;
    }
    // Protobuf's JSON mapping puts 64-bit integers in quotes.
    return format == Format.PROTOBUF && (outer.isIntegralNumber() || inner.isIntegralNumber())
        ? outer.asString("").equals(inner.asString(""))
        : outer.equals(inner);
  }

  private static boolean coversFields(
      JsonNode outer, JsonNode inner, Format format, boolean isExact) {
    Map<String, JsonNode> byJsonName = new HashMap<>();
    if (format == Format.PROTOBUF) {
      outer
          .properties()
          .forEach(field -> byJsonName.put(jsonName(field.getKey()), field.getValue()));
    }
    for (Map.Entry<String, JsonNode> field : inner.properties()) {
      JsonNode value =
          outer.has(field.getKey())
              ? outer.get(field.getKey())
              : byJsonName.get(jsonName(field.getKey()));
      if (value == null || !covers(value, field.getValue(), format, isExact)) {
        return false;
      }
    }
    return true;
  }

  /** Protobuf's JSON mapping writes {@code order_id} as {@code orderId}. */
  private static String jsonName(String name) {
    StringBuilder json = new StringBuilder();
    for (String word : name.split("_")) {
      json.append(
          json.isEmpty() || word.isEmpty()
              ? word
              : word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1));
    }
    return json.toString();
  }
}
