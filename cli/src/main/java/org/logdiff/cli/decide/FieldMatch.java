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
import org.logdiff.analysis.repair.BadInput;
import org.logdiff.analysis.repair.Digests;
import org.logdiff.analysis.report.Words;

/**
 * One way to read a list by the fields of a structured key, and how many undisputed keys it finds.
 */
final class FieldMatch {
  private final FieldRows rows;
  private final List<String> fields;
  private final Function<KnownKey, KeyFields> fieldsOf;
  private final List<FieldType> types = new ArrayList<>();
  private final BitSet fieldsWithKnownValue = new BitSet();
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
          .forEach(
              (name, value) -> {
                if (!value.isNull()) {
                  byField.merge(
                      name,
                      FieldType.of(value),
                      (one, other) -> one == other ? one : FieldType.TEXT);
                }
              });
    }
    fields.forEach(name -> types.add(byField.getOrDefault(name, FieldType.TEXT)));
  }

  private void count(List<KnownKey> undisputed) throws IOException {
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
    rows.read(
        cells -> {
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
      types
          .get(i)
          .read(own.text(fields.get(i)))
          .filter(value -> ListColumn.canHold(rows.layout().file(), value))
          .ifPresent(values::add);
    }
    return Optional.of(values)
        .filter(any -> values.size() == fields.size() && own.byName().size() == fields.size());
  }

  /** Has null for a cell that is empty, or not of its field's type. */
  List<String> valuesIn(List<String> cells) {
    boolean isWorkbook = rows.layout().file().isWorkbook();
    return IntStream.range(0, cells.size())
        .mapToObj(
            i ->
                Optional.ofNullable(cells.get(i))
                    .filter(cell -> !cell.isEmpty())
                    .flatMap(isWorkbook ? types.get(i)::readInWorkbook : types.get(i)::read)
                    .orElse(null))
        .toList();
  }

  /** Names the fields because of which no key was found; empty if no field is to blame. */
  Optional<String> obstacle() {
    List<String> lacking = rows.fieldsWithoutColumn();
    if (example.byName().containsKey("")) {
      return Optional.empty();
    }
    if (!lacking.isEmpty()) {
      return Optional.of(
          "No single column has the name of the key's %s %s. The list needs a head, and a column for each of these fields: %s."
              .formatted(
                  lacking.size() == 1 ? "field" : "fields",
                  Words.and(lacking),
                  String.join(", ", example.byName().keySet())));
    }
    return IntStream.range(0, fields.size())
        .filter(i -> !fieldsWithKnownValue.get(i))
        .mapToObj(fields::get)
        .map(
            name ->
                "The key's field %s cannot be matched, because the list has none of its values, such as %s."
                    .formatted(name, example.text(name)))
        .reduce((one, other) -> one + " " + other);
  }
}
