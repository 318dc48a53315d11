package org.logdiff.cli.decide;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.cli.output.csv.Cells;
import org.logdiff.cli.output.decode.ConnectJson;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * The fields of a structured key, in their order. A nested field has a name such as {@code
 * order.id}, and a schema's single value has an empty name.
 */
public record KeyFields(Map<String, JsonNode> byName) {
  /** Begins the name of a field's column, so that a field may be called id or topic. */
  public static final String COLUMN_PREFIX = "key.";

  public static final KeyFields NONE = new KeyFields(Map.of());
  private static final int LARGEST_SCALE = 1000;

  /** A spreadsheet keeps 15 digits of a number, and a time to the millisecond. */
  private static final Pattern EXACT_IN_SPREADSHEET =
      Pattern.compile(
          "-?[\\d.]{1,15}|true|false|(\\d{4}-\\d\\d-\\d\\d ?)?(\\d\\d:\\d\\d:\\d\\d(\\.\\d{1,3})?)?");

  /** None unless the text is a JSON object. */
  public static KeyFields of(String text) {
    return text.startsWith("{")
        ? ConnectJson.payload(text)
            .or(() -> ConnectJson.parse(text))
            .map(KeyFields::of)
            .orElse(NONE)
        : NONE;
  }

  static KeyFields of(JsonNode tree) {
    Map<String, JsonNode> fields = new LinkedHashMap<>();
    return collect("", tree, fields) ? new KeyFields(fields) : NONE;
  }

  /** False if two fields have one name. */
  private static boolean collect(String name, JsonNode node, Map<String, JsonNode> into) {
    JsonNode value = name.isEmpty() ? node : asOneValue(node);
    if (!value.isObject()) {
      return into.put(name, value) == null;
    }
    for (Map.Entry<String, JsonNode> field : value.properties()) {
      if (!collect((name.isEmpty() ? "" : name + ".") + field.getKey(), field.getValue(), into)) {
        return false;
      }
    }
    return true;
  }

  /** Debezium's VariableScaleDecimal, confluent.type.Decimal and google.type.Date are structs. */
  private static JsonNode asOneValue(JsonNode node) {
    if (node.path("scale").isInt() && node.size() == (node.has("precision") ? 3 : 2)) {
      return ConnectJson.decimal(node.path("value"), node.get("scale").asInt(0)).orElse(node);
    } else if (node.size() == 3
        && Stream.of("year", "month", "day").allMatch(part -> node.path(part).isInt())) {
      return JsonNodeFactory.instance.stringNode(
          String.format(
              Locale.ROOT,
              "%04d-%02d-%02d",
              node.get("year").asInt(0),
              node.get("month").asInt(0),
              node.get("day").asInt(0)));
    }
    return node;
  }

  /** Is empty for null, and for a field that the key lacks. */
  String text(String name) {
    JsonNode value = byName.get(name);
    if (value == null || value.isNull()) {
      return "";
    } else if (value.isBigDecimal()
        && Math.abs((long) value.decimalValue().scale()) <= LARGEST_SCALE) {
      return value.decimalValue().toPlainString();
    }
    return value.isValueNode() ? value.asString("") : value.toString();
  }

  /** A spreadsheet converts a number or a date as it does in the export, so a lookup finds it. */
  public String cell(String name) {
    FieldType type = byName.containsKey(name) ? FieldType.of(byName.get(name)) : FieldType.TEXT;
    String text =
        type == FieldType.MOMENT ? text(name).replace('T', ' ').replace("Z", "") : text(name);
    return type != FieldType.TEXT && EXACT_IN_SPREADSHEET.matcher(text).matches()
        ? text
        : Cells.of(text);
  }

  /** Names the cells that are not plain, for which a lookup can fail although it finds others. */
  String unusualCells() {
    return byName.keySet().stream()
        .sorted()
        .filter(name -> cell(name).startsWith("=") || cell(name).startsWith("'"))
        .map(name -> " " + name + cell(name).charAt(0))
        .collect(Collectors.joining());
  }
}
