package org.logdiff.cli.decide;

import java.io.IOException;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.repair.AnswerCheck;
import org.logdiff.analysis.repair.BadInput;
import org.logdiff.analysis.repair.Decision;
import org.logdiff.analysis.repair.Decisions;
import org.logdiff.analysis.repair.Digests;
import org.logdiff.analysis.repair.SavedIndex;
import org.logdiff.analysis.repair.SavedKey;
import org.logdiff.cli.output.text.Phrases;

/**
 * Reads the owners' table. A row is found by its id, and counts only if its key fits that id. Rows
 * may be sorted or removed, and columns moved.
 */
final class FilledTable {
  private static final String ACCEPT = "accept";
  private static final Pattern PADDING =
      Pattern.compile("[\\s\\p{Z}\\p{Cf}\\p{Cc}\\p{Pi}\\p{Pf}'\">]+");

  private static final Pattern FRAGILE = Pattern.compile("^[-+]?0+|\\.0+$|[^\\p{Alnum}]");

  private final TextFile file;
  private final Decisions decisions;
  private final String[] wordsByKey;
  private final long[] lineByKey;
  private final long[] exactKeyCells;
  private final long[] roughKeyCells;
  private final BitSet accepted = new BitSet();
  private final BitSet converted = new BitSet();
  private final Digests shownKeys = new Digests();
  private final BitSet showsSavedKey = new BitSet();
  private final ControlRows controls = new ControlRows();
  private final Decision[] ofThisRun;
  private List<String> head;
  private long count;
  private long unchecked;
  private long unfit;
  private long unused;

  private FilledTable(TextFile file, Decisions decisions, Decision[] ofThisRun) {
    this.file = file;
    this.decisions = decisions;
    this.ofThisRun = ofThisRun;
    wordsByKey = new String[decisions.saved().size()];
    lineByKey = new long[wordsByKey.length];
    exactKeyCells = new long[wordsByKey.length];
    roughKeyCells = new long[wordsByKey.length];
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

  /**
   * Returns the sentences that say what the table has decided.
   *
   * @param ofThisRun by key, what the other tables say that were given together with this one
   */
  static List<String> read(
      TextFile file, char delimiter, Decisions decisions, Decision[] ofThisRun, FreshCopies copies)
      throws IOException {
    FilledTable table = new FilledTable(file, decisions, ofThisRun);
    try (SavedIndex ids = new SavedIndex(decisions.saved(), table::index)) {
      file.readRows(delimiter, (cells, line) -> table.take(cells, line, ids));
    }
    table.controls.check(file.path(), decisions, copies);
    decisions.saved().forEach(table::answer);
    return table.sentences();
  }

  private String index(SavedKey key) {
    shownKeys.add(shown(key));
    return key.id();
  }

  private static String shown(SavedKey key) {
    return Cells.bare(Cells.of(key.readable()));
  }

  /** Never 0, which stands for a table without the column key. */
  private static long hash(String text) {
    return SavedIndex.hash(text).low() | 1;
  }

  /** Without what a code page or the format of a number changes. */
  private static String roughly(String key) {
    return FRAGILE.matcher(key).replaceAll("").toLowerCase(Locale.ROOT);
  }

  private List<String> sentences() throws BadInput {
    if (count == 0 && unfit == 0 && unused > 0) {
      throw new BadInput(
          "No row of %s is about a key that is to be decided now, so the table is of other partitions or of another repair. To correct a repair that is done, give its saved file with --write-keys."
              .formatted(file.path()));
    }
    List<String> sentences = new ArrayList<>();
    sentences.add(
        file.path() + " answers for " + ChangeText.keys(count) + "." + controls.sentence());
    if (unchecked > 0) {
      sentences.add(
          "  The answer could not be checked for %s, because the rows say accept, or too few control rows with such keys are filled in."
              .formatted(ChangeText.keys(unchecked)));
    }
    if (unfit > 0) {
      sentences.add(
          "  %s not used, because the column key was changed there."
              .formatted(Phrases.count(unfit, "row is", "rows are")));
    }
    if (unused > 0) {
      sentences.add(
          "  %s no longer disputed, or not part of this run."
              .formatted(Phrases.count(unused, "key of the table is", "keys of the table are")));
    }
    return sentences;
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

  /** As it stands there; empty if the table has no such column. */
  private Optional<String> keyCell(List<String> cells) {
    return Optional.of(head.indexOf(BlankTable.KEY))
        .filter(index -> index >= 0)
        .map(index -> index < cells.size() ? Cells.bare(cells.get(index)) : "");
  }

  private void take(List<String> cells, long line, SavedIndex ids) throws BadInput {
    int number = head == null ? -1 : ids.numberOf(cell(cells, BlankTable.ID));
    if (number < 0) {
      takeOther(cells, line);
      return;
    }
    String words = cell(cells, BlankTable.DECISION);
    if (words.equals(ACCEPT)) {
      accepted.set(number);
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
    keyCell(cells)
        .ifPresent(
            key -> {
              exactKeyCells[number] = hash(key);
              roughKeyCells[number] = hash(roughly(key));
              showsSavedKey.set(number, shownKeys.indexOf(key) >= 0);
              converted.set(number, ListEntries.CONVERTED.matcher(key).matches());
            });
  }

  /** A title, a head, a remark, a control row, or a row of an earlier comparison. */
  private void takeOther(List<String> given, long line) throws BadInput {
    List<String> cells = given.stream().map(FilledTable::plain).toList();
    if (isHead(cells)) {
      if (Collections.frequency(cells, BlankTable.DECISION) > 1) {
        throw new BadInput(
            file.path(), line, "two columns have the name decision. Remove one of them.");
      }
      head = cells;
    } else if (head != null && !cell(cells, BlankTable.DECISION).isEmpty()) {
      String id = cell(cells, BlankTable.ID);
      if (!ControlId.ANY_ID.matcher(id).matches()) {
        throw new BadInput(
            file.path(),
            line,
            "no key has the id \"%s\". Leave the ids as they are.".formatted(id));
      }
      Optional<ControlId> control = ControlId.parse(id);
      String words = cell(cells, BlankTable.DECISION);
      if (control.isEmpty()) {
        unused++;
      } else if (words.equals(Decision.DELETE_WORD) || words.startsWith(Decision.KEEP_WORD)) {
        controls.add(control.get(), !words.equals(Decision.DELETE_WORD), keyCell(given).orElse(id));
      }
    }
  }

  private boolean fits(SavedKey key) throws BadInput {
    int number = key.number();
    if (exactKeyCells[number] == 0 || exactKeyCells[number] == hash(shown(key))) {
      return true;
    }
    if (showsSavedKey.get(number)) {
      throw new BadInput(
          file.path(),
          lineByKey[number],
          "the id is that of key %s, but the row shows another key. Some columns were probably sorted without the others. Fill in a fresh table."
              .formatted(key.readable()));
    }
    return roughKeyCells[number] == hash(roughly(shown(key)))
        || (converted.get(number) && Cells.formOf(key.readable()) != Cells.Form.TEXT);
  }

  private void answer(SavedKey key) throws BadInput {
    String words = wordsByKey[key.number()];
    if (words == null) {
      return;
    }
    if (decisions.partitionOf(key) == null) {
      unused++;
      return;
    } else if (!fits(key)) {
      unfit++;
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
                  decisions.proposal(key).isPresent() ? ", " + ACCEPT : ""));
    }
    int number = key.number();
    if (ofThisRun[number] != null && !ofThisRun[number].equals(decision.get())) {
      throw new BadInput(
          file.path(),
          lineByKey[number],
          "another table or sheet has another decision for key %s.".formatted(key.readable()));
    }
    ofThisRun[number] = decision.get();
    // A lookup of a key that the spreadsheet has changed fails, even if those of the controls work.
    boolean isIntact = exactKeyCells[number] == 0 || exactKeyCells[number] == hash(shown(key));
    AnswerCheck check = isIntact && !accepted.get(number) ? controls.of(key) : new AnswerCheck();
    decisions.takeRow(
        key, decision.get(), !accepted.get(number) && !words.equals(Decision.KEEP_WORD), check);
    unchecked += check.isEnough() ? 0 : 1;
    count++;
  }
}
