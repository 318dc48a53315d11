package org.logdiff.cli.decide;

import java.io.IOException;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The rows of a list, reduced to the columns that have the names of a key's fields. */
final class FieldRows {

  private static final Pattern BESIDE_LETTERS = Pattern.compile("[^\\p{L}\\p{N}]");

  private final ListLayout layout;
  private final List<String> fields;
  private List<String> head = List.of();
  private Map<String, Integer> columns = Map.of();
  private long headLine;
  private boolean hasObjects;

  FieldRows(ListLayout layout, List<String> fields) throws IOException {
    this.layout = layout;
    this.fields = fields;
    new ListLayout(layout.file(), layout.delimiter(), Optional.empty())
        .read((cells, line) -> {
          if (line <= FilledTable.MOST_LINES_TO_HEAD) {
            tryAsHead(cells, line);
          }
        });
    if (columns.isEmpty() && fields.size() == 1 && layout.delimiter().isEmpty()) {
      columns = Map.of(fields.get(0), 0);
    }
  }

  private void tryAsHead(List<String> cells, long line) {
    Set<String> ofObject =
        layout.delimiter().isEmpty() ? objectIn(cells).byName().keySet() : Set.of();
    List<String> names = ofObject.isEmpty() ? cells : List.copyOf(ofObject);
    Map<String, Integer> found = new HashMap<>();
    fields.forEach(field -> columnOf(field, names).ifPresent(column -> found.put(field, column)));
    List<Integer> taken = List.copyOf(found.values());
    found.values().removeIf(column -> Collections.frequency(taken, column) > 1);
    if (found.size() > columns.size()) {
      columns = found;
      head = names;
      hasObjects = !ofObject.isEmpty();
      headLine = line;
    }
  }

  /** Empty if no column has the name, or several do. */
  private static Optional<Integer> columnOf(String field, List<String> names) {
    return Stream.<UnaryOperator<String>>of(
            String::strip,
            FieldRows::letters,
            name -> letters(name.substring(name.lastIndexOf('.') + 1)))
        .map(form ->
            IntStream.range(0, names.size())
                .filter(i -> !field.isEmpty() && form.apply(names.get(i)).equals(form.apply(field)))
                .boxed()
                .toList())
        .filter(same -> same.size() == 1)
        .map(same -> same.get(0))
        .findFirst();
  }

  private static String letters(String name) {
    return BESIDE_LETTERS.matcher(name).replaceAll("").toLowerCase(Locale.ROOT);
  }

  /** The line may be an element of an array. */
  private static KeyFields objectIn(List<String> line) {
    String text = line.get(0);
    int start = text.indexOf('{');
    int end = text.lastIndexOf('}');
    return start < 0 || end < start ? KeyFields.NONE : KeyFields.of(text.substring(start, end + 1));
  }

  ListLayout layout() {
    return layout;
  }

  List<String> fieldsWithoutColumn() {
    return fields.stream().filter(field -> !columns.containsKey(field)).toList();
  }

  /** Whether a row with these values would pass for the head or for the last line. */
  boolean wouldSkip(List<String> values) {
    return head.stream().map(String::strip).toList().containsAll(values)
        || ListOrder.isEnd(String.join(",", values));
  }

  /** The fields that have a column, in the order of those columns. */
  List<String> fields() {
    return columns.keySet().stream().sorted(Comparator.comparing(columns::get)).toList();
  }

  /**
   * Gives a cell for each of {@link #fields}, which is null if the row should have one and does
   * not.
   */
  void read(Consumer<List<String>> into) throws IOException {
    List<Integer> wanted = fields().stream().map(columns::get).toList();
    layout.read((cells, line) -> {
      if (hasObjects) {
        if (cells.get(0).contains("{") || cells.get(0).contains("\":")) {
          KeyFields object = objectIn(cells);
          into.accept(
              wanted.stream()
                  .map(head::get)
                  .map(name -> object.byName().containsKey(name) ? object.text(name) : null)
                  .toList());
        }
      } else if ((line > headLine || cells.size() == head.size())
          && !cells.equals(head)
          && cells.size() > wanted.get(0)
          && !ListOrder.isEnd(String.join(",", cells))) {
        into.accept(
            wanted.stream()
                .map(column -> column < cells.size() ? cells.get(column).strip() : null)
                .toList());
      }
    });
  }
}
