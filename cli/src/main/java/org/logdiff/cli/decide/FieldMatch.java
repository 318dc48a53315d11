package org.logdiff.cli.decide;

import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.logdiff.analysis.advice.repair.BadInput;
import org.logdiff.analysis.advice.repair.Digests;
import org.logdiff.analysis.evidence.words.Words;

/**
 * One way to read a list by the fields of a structured key, and how many undisputed keys it finds.
 */
final class FieldMatch {
  private final FieldRows rows;
  private final List<String> fields;
  private final Function<KnownKey, KeyFields> fieldsOf;
  private final List<FieldType> types = new ArrayList<>();
  private final BitSet fieldsWithKnownValue = new BitSet();
  private final Map<Integer, DateColumn> dateColumns = new HashMap<>();
  private final Map<Integer, EpochUnit> units = new HashMap<>();
  private final KeyFields example;
  private long found;

  private FieldMatch(
      FieldRows rows, Function<KnownKey, KeyFields> fieldsOf, List<KnownKey> undisputed)
      throws IOException {
    this.rows = rows;
    this.fieldsOf = fieldsOf;
    fields = rows.fields();
    example = fieldsOf.apply(undisputed.get(0));
    if (rows.fieldsWithoutColumn().isEmpty()) {
      findTypes(undisputed);
      count(undisputed);
      if (found < undisputed.size() && findDates(undisputed)) {
        count(undisputed);
      }
    }
  }

  /** Empty unless keys have fields. Of several kinds of key, it takes the most common one. */
  static Optional<FieldMatch> best(List<ListLayout> layouts, List<KnownKey> undisputed)
      throws IOException {
    List<KnownKey> alike =
        undisputed.stream()
            .collect(
                Collectors.groupingBy(
                    key -> key.fields().byName().keySet(), LinkedHashMap::new, Collectors.toList()))
            .values()
            .stream()
            .max(Comparator.comparingInt(List::size))
            .orElseThrow();
    KnownKey first = alike.get(0);
    List<Function<KnownKey, KeyFields>> forms =
        first.fields().equals(first.storedFields())
            ? List.of(KnownKey::fields)
            : List.of(KnownKey::fields, KnownKey::storedFields);
    List<String> names = List.copyOf(first.fields().byName().keySet());
    if (names.isEmpty()) {
      return Optional.empty();
    }
    List<FieldMatch> matches = new ArrayList<>();
    for (ListLayout layout : layouts) {
      try {
        FieldRows rows = new FieldRows(layout, names);
        for (Function<KnownKey, KeyFields> form : forms) {
          FieldMatch match = new FieldMatch(rows, form, alike);
          if (match.found == alike.size()) {
            return Optional.of(match);
          }
          matches.add(match);
        }
      } catch (BadInput e) {
        // The file may have another layout. If it has none, ListColumn reports this.
      }
    }
    return matches.stream()
        .max(
            Comparator.comparingLong(FieldMatch::found)
                .thenComparingInt(each -> each.fields.size()));
  }

  private void findTypes(List<KnownKey> undisputed) {
    Map<String, FieldType> byField = new HashMap<>();
    for (KnownKey key : undisputed) {
      fieldsOf
          .apply(key)
          .byName()
          .forEach((name, value) -> {
            if (!value.isNull()) {
              byField.merge(
                  name, FieldType.of(value), (one, other) -> one == other ? one : FieldType.TEXT);
            }
          });
    }
    fields.forEach(name -> types.add(byField.getOrDefault(name, FieldType.TEXT)));
  }

  /** Returns whether a column has dates, which may have another form than the key's. */
  private boolean findDates(List<KnownKey> undisputed) throws IOException {
    for (int i = 0; i < fields.size(); i++) {
      if (types.get(i) == FieldType.MOMENT || types.get(i) == FieldType.NUMBER) {
        dateColumns.put(i, new DateColumn());
      }
    }
    rows.read(cells ->
        dateColumns.forEach((i, column) -> column.add(Objects.toString(cells.get(i), ""))));
    dateColumns.values().removeIf(column -> !column.hasDates());
    for (int i : dateColumns.keySet()) {
      if (types.get(i) == FieldType.NUMBER) {
        types.set(i, FieldType.MOMENT);
        units.put(
            i,
            EpochUnit.of(
                undisputed.stream()
                    .map(key -> fieldsOf.apply(key).byName().get(fields.get(i)))
                    .filter(Objects::nonNull)));
      }
    }
    return !dateColumns.isEmpty();
  }

  private void count(List<KnownKey> undisputed) throws IOException {
    found = 0;
    Map<List<String>, Integer> wanted = new HashMap<>();
    Digests known = new Digests();
    for (KnownKey key : undisputed) {
      valuesOf(key).ifPresent(values -> wanted.merge(values, 1, Integer::sum));
    }
    for (List<String> values : wanted.keySet()) {
      for (int i = 0; i < values.size(); i++) {
        known.add(i + " " + values.get(i));
      }
    }
    rows.read(cells -> {
      List<String> values = valuesIn(cells);
      found += Objects.requireNonNullElse(wanted.remove(values), 0);
      for (int i = 0; i < values.size(); i++) {
        if (!fieldsWithKnownValue.get(i) && known.indexOf(i + " " + values.get(i)) >= 0) {
          fieldsWithKnownValue.set(i);
        }
      }
    });
  }

  long found() {
    return found;
  }

  FieldRows rows() {
    return rows;
  }

  List<FieldType> types() {
    return types;
  }

  /** Empty for a key with other fields, or with a value that the list could not have. */
  Optional<List<String>> valuesOf(KnownKey key) {
    KeyFields own = fieldsOf.apply(key);
    List<String> values = new ArrayList<>();
    for (int i = 0; i < fields.size(); i++) {
      types.get(i).read(textOf(own, i)).filter(ListColumn::canHold).ifPresent(values::add);
    }
    return Optional.of(values)
        .filter(any -> values.size() == fields.size() && own.byName().size() == fields.size());
  }

  private String textOf(KeyFields key, int field) {
    String text = key.text(fields.get(field));
    return units.containsKey(field) ? units.get(field).inIsoForm(text) : text;
  }

  /** Has null for a cell that is empty, or not of its field's type. */
  List<String> valuesIn(List<String> cells) {
    return IntStream.range(0, cells.size())
        .mapToObj(i -> valueIn(cells.get(i), i).orElse(null))
        .toList();
  }

  private Optional<String> valueIn(String cell, int field) {
    if (cell == null || cell.isEmpty()) {
      return Optional.empty();
    }
    String text = dateColumns.containsKey(field) ? dateColumns.get(field).inIsoForm(cell) : cell;
    FieldType type = types.get(field);
    return rows.layout()
        .file()
        .dayZero()
        .map(zero -> type.readInWorkbook(text, zero))
        .orElseGet(() -> type.read(text));
  }

  /** Names the fields because of which no key was found; empty if no field is to blame. */
  Optional<String> obstacle() {
    List<String> lacking = rows.fieldsWithoutColumn();
    if (example.byName().containsKey("")) {
      return Optional.empty();
    }
    if (!lacking.isEmpty()) {
      return Optional.of(
          "No column, or more than one, is named after the key's %s %s. Export CSV with a header row, or one JSON object on each line, with these fields: %s."
              .formatted(
                  lacking.size() == 1 ? "field" : "fields",
                  Words.and(lacking),
                  String.join(", ", example.byName().keySet())));
    }
    return IntStream.range(0, fields.size())
        .filter(i -> !fieldsWithKnownValue.get(i))
        .mapToObj(fields::get)
        .map(name ->
            "The key's field %s cannot be matched, because the list has none of its values. Export them in this form: %s."
                .formatted(name, example.text(name)))
        .reduce((one, other) -> one + " " + other);
  }
}
