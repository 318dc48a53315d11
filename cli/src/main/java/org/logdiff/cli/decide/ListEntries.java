package org.logdiff.cli.decide;

import java.io.IOException;
import java.text.Normalizer;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.logdiff.analysis.repair.Digests;

/**
 * What one column of a list says about the disputed keys. An absence counts only if it is certain.
 */
final class ListEntries {
  /** What a list says about a key. */
  enum Answer {
    LISTED,
    ABSENT,
    /** The list may have the key in a changed form, or could not have it at all. */
    UNCLEAR,
    BEHIND_THE_END
  }

  /** What a spreadsheet, a collation or quoting changes in a key. */
  private static final Pattern FRAGILE =
      Pattern.compile("\\.0+$|(?<!\\d)0+|[^\\p{L}\\p{N}](?!\\d)|(?<!\\d)[^\\p{L}\\p{N}]|,");

  /** The colour codes of a terminal, and the tags of a web page. */
  private static final Pattern MARKUP = Pattern.compile("\\e\\[[\\d;]*[mK]|</?[a-z]+>");

  private static final Pattern NOT_ASCII = Pattern.compile("\\P{ASCII}");
  private static final Pattern ENDS = Pattern.compile("^[0'\"]+|[='\",]+$");

  /**
   * What a spreadsheet makes of a long number, and of a key that looks like a date or a formula.
   */
  static final Pattern CONVERTED =
      Pattern.compile(
          "-?\\d([.,]\\d+)?E[+-]\\d+|\\d{15}0+|\\d\\d?-[A-Z][a-z]{2}|[A-Z][a-z]{2}-\\d\\d|\\d\\d?[/.]\\d\\d?[/.]\\d{2,4}|#[A-Z/0]+[?!]");

  private static final Pattern CONVERTIBLE =
      Pattern.compile(
          "(?i)\\d{12,}|\\d+([-/.e]\\d+)+|[-=+@].*|(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*[- ]?\\d+");

  private final ListColumn column;
  private final Digests exact = new Digests();
  private final Digests undisputedKeys = new Digests();
  private final Digests rough = new Digests();
  private final BitSet listed = new BitSet();
  private final BitSet repeated = new BitSet();
  private final BitSet roughlyListed = new BitSet();
  private final Set<String> shapes = new HashSet<>();
  private final ListOrder order;
  private final Digests disputedKeys = new Digests();
  private long entryCount;
  private boolean isEncodingChecked;
  private boolean hasConvertedEntries;

  ListEntries(ListColumn column, List<KnownKey> undisputed, List<KnownKey> deleted)
      throws IOException {
    this.column = column;
    deleted.forEach(key -> column.spelling().of(key).ifPresent(exact::add));
    order = new ListOrder(column.layout().file());
    for (KnownKey key : undisputed) {
      column
          .spelling()
          .of(key)
          .ifPresent(
              text -> {
                exact.add(text);
                undisputedKeys.add(text);
              });
      shapes.add(column.spelling().shapeOf(key));
      isEncodingChecked |= column.spelling().of(key).filter(NOT_ASCII.asPredicate()).isPresent();
    }
  }

  /** All disputed keys are added before {@link #read}. */
  void add(KnownKey disputed) {
    column
        .spelling()
        .of(disputed)
        .ifPresent(
            text -> {
              exact.add(text);
              rough.add(roughly(text));
              disputedKeys.add(text);
            });
  }

  void read() throws IOException {
    column.forEachEntry(
        entry -> {
          entryCount++;
          int index = exact.indexOf(entry);
          if (index >= 0) {
            repeated.set(index, listed.get(index));
            listed.set(index);
            order.add(entry, undisputedKeys.indexOf(entry) < 0);
            return;
          }
          hasConvertedEntries |= CONVERTED.matcher(entry).matches();
          doubt(entry);
        });
    column
        .layout()
        .readUneven(
            (pieces, line) ->
                pieces.forEach(piece -> doubt(column.spelling().ofEntry(piece.strip()))));
  }

  private void doubt(String entry) {
    int index = rough.indexOf(roughly(entry));
    if (index >= 0) {
      roughlyListed.set(index);
    }
  }

  long entryCount() {
    return entryCount;
  }

  /** Two keys can have one spelling, as after a change of their schema. */
  boolean hasDeleted(KnownKey deleted) {
    return column
        .spelling()
        .of(deleted)
        .filter(
            text ->
                undisputedKeys.indexOf(text) < 0
                    && disputedKeys.indexOf(text) < 0
                    && listed.get(exact.indexOf(text)))
        .isPresent();
  }

  /** Empty if the file could not have this undisputed key. */
  Optional<String> entryFor(KnownKey undisputed) {
    return column
        .spelling()
        .of(undisputed)
        .filter(text -> ListColumn.canHold(column.layout().file(), text));
  }

  boolean has(String entry) {
    return listed.get(exact.indexOf(entry));
  }

  boolean repeats(String entry) {
    return repeated.get(exact.indexOf(entry));
  }

  private String roughly(String entry) {
    String text = MARKUP.matcher(entry).replaceAll("");
    if (column.spelling().isOfBytes()) {
      return ENDS.matcher(text).replaceAll("");
    }
    String composed = Normalizer.normalize(text, Normalizer.Form.NFKC);
    String certain = isEncodingChecked ? composed : NOT_ASCII.matcher(composed).replaceAll("");
    return FRAGILE.matcher(certain.toLowerCase(Locale.ROOT)).replaceAll("");
  }

  Answer about(KnownKey disputed) {
    String text = column.spelling().of(disputed).orElse("");
    if (!ListColumn.canHold(column.layout().file(), text)
        || !shapes.contains(column.spelling().shapeOf(disputed))) {
      return Answer.UNCLEAR;
    }
    if (listed.get(exact.indexOf(text))) {
      return Answer.LISTED;
    }
    boolean mayBeSplit =
        column.spelling() != Spelling.JSON
            && column.layout().delimiter().filter(each -> text.indexOf(each) >= 0).isPresent();
    if (mayBeSplit
        || roughlyListed.get(rough.indexOf(roughly(text)))
        || (hasConvertedEntries && CONVERTIBLE.matcher(text).matches())) {
      return Answer.UNCLEAR;
    }
    return order.mayBeCutBefore(text) ? Answer.BEHIND_THE_END : Answer.ABSENT;
  }
}
