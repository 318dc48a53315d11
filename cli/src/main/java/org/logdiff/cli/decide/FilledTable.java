package org.logdiff.cli.decide;

import java.io.IOException;
import java.text.Normalizer;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the owners' table. Only the id, the decision and the proposal are read, because a
 * spreadsheet may have changed the other cells. Rows may be sorted or removed, and columns moved.
 */
final class FilledTable {
  private static final String ACCEPT = "accept";
  private static final Pattern PADDING =
      Pattern.compile("[\\s\\p{Z}\\p{Cf}\\p{Cc}\\p{Pi}\\p{Pf}'\">]+");

  private final TextFile file;
  private final Decisions decisions;
  private final String[] wordsByKey;
  private final long[] lineByKey;
  private List<String> head;
  private long count;

  private FilledTable(TextFile file, Decisions decisions) {
    this.file = file;
    this.decisions = decisions;
    wordsByKey = new String[decisions.saved().size()];
    lineByKey = new long[wordsByKey.length];
  }

  /** Empty unless the file has the table's head, which may stand below a title. */
  static Optional<Character> delimiterOf(TextFile file) throws IOException {
    for (String line : file.start().lines().limit(100).toList()) {
      for (char delimiter : ",;\t|".toCharArray()) {
        if (isHead(
            Stream.of(line.split("[" + delimiter + "]", -1)).map(FilledTable::plain).toList())) {
          return Optional.of(delimiter);
        }
      }
    }
    if (Pattern.compile("(?m)^\"?k[0-9a-f]{20}\"?[,;\t|]").matcher(file.start()).find()) {
      throw new BadInput(
          file.path(), 1, "the table needs its head, with the columns id and decision.");
    }
    return Optional.empty();
  }

  /** Returns how many keys the table decides. */
  static long read(TextFile file, char delimiter, Decisions decisions) throws IOException {
    FilledTable table = new FilledTable(file, decisions);
    try (SavedIndex ids = new SavedIndex(decisions.saved(), SavedKey::id)) {
      file.readRows(delimiter, (cells, line) -> table.take(cells, line, ids));
    }
    decisions.forEach(table::answer);
    return table.count;
  }

  private static boolean isHead(List<String> cells) {
    return cells.contains(BlankTable.ID) && cells.contains(BlankTable.DECISION);
  }

  private static String plain(String cell) {
    return PADDING
        .matcher(Normalizer.normalize(cell, Normalizer.Form.NFKC))
        .replaceAll(" ")
        .strip()
        .toLowerCase(Locale.ROOT);
  }

  private String cell(List<String> cells, String column) {
    int index = head.indexOf(column);
    return index < 0 || index >= cells.size() ? "" : plain(cells.get(index));
  }

  private void take(List<String> cells, long line, SavedIndex ids) throws BadInput {
    int number = head == null ? -1 : ids.numberOf(cell(cells, BlankTable.ID));
    if (number < 0) {
      takeOther(cells.stream().map(FilledTable::plain).toList(), line);
      return;
    }
    String words = cell(cells, BlankTable.DECISION);
    if (words.equals(ACCEPT)) {
      words = cell(cells, BlankTable.PROPOSAL);
      if (words.isEmpty()) {
        throw new BadInput(
            file.path(), line, "this row has no proposal to accept. Write keep or delete.");
      }
    }
    if (words.isEmpty()) {
      return;
    }
    if (wordsByKey[number] != null && !wordsByKey[number].equals(words)) {
      throw new BadInput(
          file.path(),
          line,
          "line " + lineByKey[number] + " has another decision for the same id.");
    }
    wordsByKey[number] = words.intern();
    lineByKey[number] = line;
  }

  /** A title, a head or a remark. */
  private void takeOther(List<String> cells, long line) throws BadInput {
    if (isHead(cells)) {
      if (Collections.frequency(cells, BlankTable.DECISION) > 1) {
        throw new BadInput(
            file.path(), line, "two columns have the name decision. Remove one of them.");
      }
      head = cells;
    } else if (head != null && !cell(cells, BlankTable.DECISION).isEmpty()) {
      throw new BadInput(
          file.path(),
          line,
          "no key in %s has the id \"%s\". Leave the ids as they are, and use the table that was made from that file."
              .formatted(decisions.saved().path(), cell(cells, BlankTable.ID)));
    }
  }

  private void answer(SavedKey key) throws BadInput {
    String words = wordsByKey[key.number()];
    if (words == null) {
      return;
    }
    Optional<Decision> decision = Decision.named(words, key);
    if (decision.isEmpty()) {
      throw new BadInput(
          file.path(),
          lineByKey[key.number()],
          "\"%s\" does not decide this key. Write one of these: %s%s."
              .formatted(
                  words,
                  Decision.allFor(key).stream()
                      .map(each -> each.words(key))
                      .collect(Collectors.joining(", ")),
                  key.proposal().isPresent() ? ", " + ACCEPT : ""));
    }
    decisions.answer(key, decision.get());
    count++;
  }
}
