package org.logdiff.cli.decide;

import java.io.IOException;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.repair.Digests;

/**
 * Finds each key field by field. A cell that cannot be read may stand for any value of its field.
 */
final class FieldReading implements ListReading {
  private static final String BETWEEN = "\t";
  private static final Pattern WORDS = Pattern.compile("[^#\\d]*|.*\\p{L}{4}.* .*");

  /** The fields that a row leaves open: for any value, and for one that a spreadsheet converts. */
  private record Gaps(BitSet unreadable, BitSet converted) {
    boolean has(int field) {
      return unreadable.get(field) || converted.get(field);
    }
  }

  private static final Gaps NO_GAPS = new Gaps(new BitSet(), new BitSet());

  private final FieldMatch match;
  private final List<FieldType> types;
  private final int[] testedPrecision;
  private final Digests disputedKeys = new Digests();
  private final Set<Gaps> gaps = new HashSet<>();
  private final Digests doubtfulRows = new Digests();
  private final Digests piecesOfBrokenRows = new Digests();

  FieldReading(FieldMatch match, List<KnownKey> undisputed) {
    this.match = match;
    types = match.types();
    List<List<String>> tested =
        undisputed.stream().map(match::valuesOf).flatMap(Optional::stream).toList();
    testedPrecision =
        fields()
            .map(i ->
                tested.stream()
                    .mapToInt(values -> types.get(i).precisionOf(values.get(i)))
                    .max()
                    .orElse(0))
            .toArray();
  }

  private IntStream fields() {
    return IntStream.range(0, types.size());
  }

  @Override
  public Optional<String> entryFor(KnownKey key) {
    return match.valuesOf(key).map(values -> String.join(BETWEEN, values));
  }

  @Override
  public void expect(KnownKey disputed) {
    match.valuesOf(disputed).ifPresent(values -> disputedKeys.add(roughly(values, NO_GAPS)));
  }

  @Override
  public void read(Predicate<String> take) throws IOException {
    match
        .rows()
        .read(cells -> {
          List<String> values = match.valuesIn(cells);
          boolean isRemark =
              cells.stream().anyMatch(Objects::nonNull)
                  && fields()
                      .allMatch(i ->
                          values.get(i) == null
                              && (cells.get(i) == null || WORDS.matcher(cells.get(i)).matches()));
          if (!isRemark && (values.contains(null) || !take.test(String.join(BETWEEN, values)))) {
            doubt(values);
          }
        });
    match
        .rows()
        .layout()
        .readUneven((pieces, line) -> {
          for (String piece : pieces) {
            fields()
                .forEach(i ->
                    types
                        .get(i)
                        .read(piece.strip())
                        .ifPresent(value -> piecesOfBrokenRows.add(roughly(i, value))));
          }
        });
  }

  private void doubt(List<String> values) {
    Gaps open = new Gaps(new BitSet(), new BitSet());
    for (int i = 0; i < values.size(); i++) {
      open.unreadable().set(i, values.get(i) == null);
      open.converted()
          .set(i, values.get(i) != null && RoughKeys.CONVERTED.matcher(values.get(i)).matches());
    }
    String row = roughly(values, open);
    if (!open.equals(NO_GAPS) || disputedKeys.indexOf(row) >= 0) {
      gaps.add(open);
      doubtfulRows.add(row);
    }
  }

  private String roughly(List<String> values, Gaps open) {
    return fields()
        .mapToObj(i -> open.has(i) ? "" : roughly(i, values.get(i)))
        .collect(Collectors.joining(BETWEEN));
  }

  private String roughly(int field, String value) {
    return field + " " + (types.get(field) == FieldType.TEXT ? RoughKeys.of(value) : value);
  }

  /** A key with other fields has no entry at all. */
  @Override
  public boolean isTestedFor(KnownKey disputed) {
    return true;
  }

  @Override
  public boolean mayHaveChanged(KnownKey disputed) {
    List<String> values = match.valuesOf(disputed).orElseThrow();
    boolean mayBeRounded =
        fields().anyMatch(i -> types.get(i).precisionOf(values.get(i)) > testedPrecision[i]);
    boolean mayBeInBrokenRow = fields().allMatch(i -> mayBeInBrokenRow(i, values.get(i)));
    return mayBeRounded
        || match.rows().wouldSkip(values)
        || mayBeInBrokenRow
        || gaps.stream()
            .filter(open ->
                open.converted().stream()
                    .mapToObj(values::get)
                    .allMatch(RoughKeys.CONVERTIBLE.asMatchPredicate()))
            .anyMatch(open -> doubtfulRows.indexOf(roughly(values, open)) >= 0);
  }

  /** A decimal comma splits a number, as a delimiter or a quotation mark splits a text. */
  private boolean mayBeInBrokenRow(int field, String value) {
    String whole = types.get(field) == FieldType.NUMBER ? value.split("\\.", -1)[0] : value;
    return match.rows().layout().maySplit(value)
        || value.contains("\"")
        || Stream.of(value, whole)
            .anyMatch(piece -> piecesOfBrokenRows.indexOf(roughly(field, piece)) >= 0);
  }

  /** The fields that could not be read in some row. */
  List<String> unreadableFields() {
    return fields()
        .filter(i -> gaps.stream().anyMatch(open -> open.has(i)))
        .mapToObj(match.rows().fields()::get)
        .filter(name -> !name.isEmpty())
        .toList();
  }
}
