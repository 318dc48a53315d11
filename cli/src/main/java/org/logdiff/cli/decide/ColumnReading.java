package org.logdiff.cli.decide;

import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.logdiff.analysis.advice.repair.Digests;

/** Finds each key as the text of one column. */
final class ColumnReading implements ListReading {
  private final ListColumn column;
  private final Spelling spelling;
  private final Set<String> shapes;
  private final Digests rough = new Digests();
  private final BitSet roughlyListed = new BitSet();
  private boolean hasConvertedEntries;

  /** Whether some key has an escape as its own text, so that an entry could mean two keys. */
  private boolean areEscapesAmbiguous;

  ColumnReading(ListColumn column, List<KnownKey> undisputed) {
    this.column = column;
    spelling = column.spelling();
    shapes =
        undisputed.stream()
            .filter(key -> spelling.of(key).isPresent())
            .map(spelling::shapeOf)
            .collect(Collectors.toSet());
    areEscapesAmbiguous = undisputed.stream().anyMatch(this::imitatesEscape);
  }

  @Override
  public Optional<String> entryFor(KnownKey key) {
    return spelling.of(key).filter(ListColumn::canHold);
  }

  @Override
  public Optional<String> textIn(String entry) {
    return spelling.textIn(entry);
  }

  @Override
  public void expect(KnownKey disputed) {
    entryFor(disputed).map(this::roughly).ifPresent(rough::add);
    areEscapesAmbiguous |= imitatesEscape(disputed);
  }

  private boolean imitatesEscape(KnownKey key) {
    return hasEscape(key) && !key.isShownEscaped();
  }

  private boolean hasEscape(KnownKey key) {
    return spelling == Spelling.ESCAPED && spelling.of(key).orElseThrow().contains("\\x");
  }

  @Override
  public void read(Predicate<String> take) throws IOException {
    column.forEachEntry(entry -> {
      if (!take.test(entry)) {
        hasConvertedEntries |= RoughKeys.CONVERTED.matcher(entry).matches();
        doubt(entry);
      }
    });
    column
        .layout()
        .readUneven(
            (pieces, line) -> pieces.forEach(piece -> doubt(spelling.ofEntry(piece.strip()))));
  }

  private void doubt(String entry) {
    int index = rough.indexOf(roughly(entry));
    if (index >= 0) {
      roughlyListed.set(index);
    }
  }

  private String roughly(String entry) {
    return spelling.isOfBytes() ? RoughKeys.ofBytes(entry) : RoughKeys.of(entry);
  }

  @Override
  public boolean isTestedFor(KnownKey disputed) {
    return shapes.contains(spelling.shapeOf(disputed))
        && !(areEscapesAmbiguous && hasEscape(disputed));
  }

  @Override
  public boolean mayHaveChanged(KnownKey disputed) {
    String text = entryFor(disputed).orElseThrow();
    return (spelling != Spelling.JSON && column.layout().maySplit(text))
        || roughlyListed.get(rough.indexOf(roughly(text)))
        || (hasConvertedEntries && RoughKeys.CONVERTIBLE.matcher(text).matches());
  }
}
