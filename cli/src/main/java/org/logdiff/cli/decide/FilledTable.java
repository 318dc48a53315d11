package org.logdiff.cli.decide;

import java.io.IOException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.repair.BadInput;
import org.logdiff.analysis.advice.repair.ControlId;
import org.logdiff.analysis.advice.repair.Copies;
import org.logdiff.analysis.advice.repair.Decision;
import org.logdiff.analysis.advice.repair.Decisions;
import org.logdiff.analysis.advice.repair.Digests;
import org.logdiff.analysis.advice.repair.SavedIndex;
import org.logdiff.analysis.advice.repair.SavedKey;
import org.logdiff.analysis.advice.repair.TableCheck;
import org.logdiff.cli.output.csv.Cells;
import org.logdiff.cli.output.decode.ConnectJson;
import org.logdiff.cli.output.decode.ReadableKeys;

/**
 * Reads the owners' table. A row is found by its id, and counts only if its key fits that id. Rows
 * may be sorted or removed, and columns moved.
 */
public final class FilledTable {
  /**
   * @param unfit how many rows have a key that does not fit their id
   * @param unused how many are about a key that is not to be decided now
   */
  public record Read(
      Path file, TableCheck.Result checked, long unfit, long unused, long hiddenRows) {}

  public static final String ID = "id";
  public static final String DECISION = "decision";
  public static final String PROPOSAL = "proposal";
  public static final String KEY = "key";

  /** The head of a table or a list may stand below a title. */
  static final int MOST_LINES_TO_HEAD = 100;

  /** In {@link #ofThisRun}, for a key that is kept with any of its values. */
  private static final Decision ANY_VALUE = new Decision(Integer.MAX_VALUE);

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
  private final TableCheck check;
  private final int[] groups;

  /** Earlier releases show a key with Connect's schema, and have no columns for its fields. */
  private final long[] releasedKeyCells;

  private final int[] releasedGroups;
  private final Decision[] ofThisRun;
  private List<String> head;

  private long unfit;
  private long unused;

  private FilledTable(
      TextFile file,
      Decisions decisions,
      Decision[] ofThisRun,
      Predicate<SavedKey> isWrittenSince) {
    this.file = file;
    this.decisions = decisions;
    this.ofThisRun = ofThisRun;
    wordsByKey = new String[decisions.saved().size()];
    lineByKey = new long[wordsByKey.length];
    groups = new int[wordsByKey.length];
    check = new TableCheck(decisions, isWrittenSince, file.hiddenRows() > 0);
    releasedGroups = new int[wordsByKey.length];
    releasedKeyCells = new long[wordsByKey.length];
    exactKeyCells = new long[wordsByKey.length];
    roughKeyCells = new long[wordsByKey.length];
  }

  /** See {@link ControlId#group}. */
  public static int groupOf(String topic, String key) {
    return ControlId.groupOf(topic, Cells.formOf(key).name() + KeyFields.of(key).unusualCells());
  }

  /** Empty unless the file has the table's head, which may stand below a title. */
  static Optional<Character> delimiterOf(TextFile file) throws IOException {
    for (String line : file.start().lines().limit(MOST_LINES_TO_HEAD).toList()) {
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
   * @param ofThisRun by key, what the other tables say that were given together with this one
   */
  static Read read(
      TextFile file,
      char delimiter,
      Decisions decisions,
      Decision[] ofThisRun,
      Optional<Copies> copies,
      Predicate<SavedKey> isWrittenSince)
      throws IOException {
    FilledTable table = new FilledTable(file, decisions, ofThisRun, isWrittenSince);
    try (SavedIndex ids = new SavedIndex(decisions.saved(), table::index)) {
      file.readRows(delimiter, (cells, line) -> table.take(cells, line, ids));
    }
    if (table.check.hasWrongControls()) {
      table.check.check(file.path(), copies);
    }
    decisions.saved().forEach(table::answer);
    return table.result();
  }

  private String index(SavedKey key) {
    shownKeys.add(shown(key));
    groups[key.number()] = groupOf(key.topic(), key.readable());
    String whole =
        ReadableKeys.text(key.key()).filter(text -> text.startsWith("{")).orElse(key.readable());
    String released = Cells.bare(Cells.of(whole));
    shownKeys.add(released);
    releasedKeyCells[key.number()] = hash(released);
    releasedGroups[key.number()] = ControlId.groupOf(key.topic(), Cells.formOf(whole).name());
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

  private Read result() throws BadInput {
    if (check.result().rows() == 0 && unfit == 0 && unused > 0) {
      throw new BadInput(
          "No row of %s is about a key that is to be decided now, so the table is of other partitions or of another repair. To correct a repair that is done, give its saved file with --write-keys."
              .formatted(file.path()));
    }
    return new Read(file.path(), check.result(), unfit, unused, file.hiddenRows());
  }

  private static boolean isHead(List<String> cells) {
    return cells.contains(ID) && cells.contains(DECISION);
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
    return Optional.of(head.indexOf(KEY))
        .filter(index -> index >= 0)
        .map(index -> index < cells.size() ? Cells.bare(cells.get(index)) : "");
  }

  private void take(List<String> cells, long line, SavedIndex ids) throws BadInput {
    if (head != null && !cell(cells, DECISION).isEmpty()) {
      for (String column : List.of(ID, DECISION, KEY)) {
        file.requireUnicode(cell(cells, column), line);
      }
    }
    int number = head == null ? -1 : ids.numberOf(cell(cells, ID));
    if (number < 0) {
      takeOther(cells, line);
      return;
    }
    if (head.stream().noneMatch(name -> name.startsWith(KeyFields.COLUMN_PREFIX))
        && keyCell(cells).filter(key -> hash(key) == releasedKeyCells[number]).isPresent()) {
      groups[number] = releasedGroups[number];
    }
    String words = cell(cells, DECISION);
    if (words.startsWith(Decision.KEEP_WORD)) {
      check.noteKeep(groups[number]);
    } else if (words.equals(ACCEPT)) {
      accepted.set(number);
      words = cell(cells, PROPOSAL);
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
        .ifPresent(key -> {
          exactKeyCells[number] = hash(key);
          roughKeyCells[number] = hash(roughly(ConnectJson.withoutSchema(key)));
          showsSavedKey.set(number, shownKeys.indexOf(key) >= 0);
          converted.set(number, RoughKeys.CONVERTED.matcher(key).matches());
          if (!key.isEmpty() && Cells.hasNeedlessApostrophe(cells.get(head.indexOf(KEY)))) {
            check.noteOldForm();
          }
        });
  }

  /** A title, a head, a remark, a control row, or a row of an earlier comparison. */
  private void takeOther(List<String> given, long line) throws BadInput {
    List<String> cells = given.stream().map(FilledTable::plain).toList();
    if (isHead(cells)) {
      if (Collections.frequency(cells, DECISION) > 1) {
        throw new BadInput(
            file.path(), line, "two columns have the name decision. Remove one of them.");
      }
      head = cells;
    } else if (head != null && cell(cells, DECISION).isEmpty()) {
      ControlId.parse(cell(cells, ID)).ifPresent(check::skipControl);
    } else if (head != null) {
      String id = cell(cells, ID);
      if (!ControlId.ANY_ID.matcher(id).matches()) {
        throw new BadInput(
            file.path(),
            line,
            "no key has the id \"%s\". Leave the ids as they are.".formatted(id));
      }
      Optional<ControlId> control = ControlId.parse(id);
      String words = cell(cells, DECISION);
      if (control.isEmpty()) {
        unused++;
      } else if (words.equals(Decision.DELETE_WORD) || words.startsWith(Decision.KEEP_WORD)) {
        check.addControl(
            control.get(),
            !words.equals(Decision.DELETE_WORD),
            keyCell(given).map(ConnectJson::withoutSchema).orElse(id));
      } else {
        check.skipControl(control.get());
      }
    }
  }

  private boolean fits(SavedKey key) throws BadInput {
    int number = key.number();
    if (keyCellOf(key) != TableCheck.KeyCell.CHANGED) {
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
    }
    Optional<Decision> decision = Decision.named(words, key);
    if (!fits(key)) {
      if (decision.isPresent()) {
        check.passOver(key, decision.get(), file.path(), lineByKey[key.number()]);
      }
      unfit++;
      return;
    }
    if (words.equals(Decision.KEEP_WORD) && key.values().size() > 1) {
      noteForThisRun(key, ANY_VALUE);
      check.takeExisting(key);
      return;
    }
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
    noteForThisRun(key, decision.get());
    check.take(
        new TableCheck.Row(
            key,
            groups[number],
            decision.get(),
            !accepted.get(number) && !words.equals(Decision.KEEP_WORD),
            accepted.get(number),
            keyCellOf(key)));
  }

  private void noteForThisRun(SavedKey key, Decision decision) throws BadInput {
    Decision other = Objects.requireNonNullElse(ofThisRun[key.number()], decision);
    boolean agrees =
        other.equals(ANY_VALUE) || decision.equals(ANY_VALUE)
            ? other.deletes() == decision.deletes()
            : other.equals(decision);
    if (!agrees) {
      throw new BadInput(
          file.path(),
          lineByKey[key.number()],
          "another table or sheet has another decision for key %s.".formatted(key.readable()));
    }
    ofThisRun[key.number()] = decision.equals(ANY_VALUE) ? other : decision;
  }

  private TableCheck.KeyCell keyCellOf(SavedKey key) {
    long cell = exactKeyCells[key.number()];
    if (cell == 0) {
      return TableCheck.KeyCell.ABSENT;
    }
    return cell == hash(shown(key)) || cell == releasedKeyCells[key.number()]
        ? TableCheck.KeyCell.INTACT
        : TableCheck.KeyCell.CHANGED;
  }
}
