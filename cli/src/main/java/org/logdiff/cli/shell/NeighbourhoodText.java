package org.logdiff.cli.shell;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.inspect.LogEntry;
import org.logdiff.analysis.inspect.Neighbourhood;
import org.logdiff.analysis.inspect.Neighbourhood.Cell;
import org.logdiff.analysis.inspect.Neighbourhood.Row;
import org.logdiff.analysis.inspect.RecordKind;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.Page.Piece;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.output.text.Wrapping;
import org.logdiff.format.batch.ControlRecord;
import org.logdiff.format.batch.RecordBatchHeader;

/**
 * All replicas side by side, a line for each offset. The rest of the width is for the record's
 * time, producer, key and value.
 */
final class NeighbourhoodText {
  private static final String GAP = "  ";
  private static final int CLOCK_COLUMNS = "21:41:21.425".length();
  private static final int DAY_COLUMNS = "2026-11-30".length();

  /** From this width on, each time has its date. */
  private static final int WIDE_COLUMNS = 120;

  static final int SECOND_LINE_INDENT = 6;
  private static final int LINES_OF_A_RECORD = 2;
  private static final int LINES_OF_CURRENT_RECORD = 6;

  private final Page page;
  private final Function<Item.LogRecord, Content> contents;
  private final int width;
  private final List<MissingMarker> missing;
  private int offsetColumns;

  /** Empty if the replicas are too many for words, so that each has only a mark. */
  private final List<Integer> cellColumns = new ArrayList<>();

  private boolean showsDays;
  private boolean hasCut;
  private boolean hasShownTime;

  /**
   * A record's key and value in words.
   *
   * @param isKeyWanted whether it is the key itself. A hash is shown only where there is room.
   * @param isValueWanted the same for the value and its size
   */
  record Content(String key, String value, boolean isKeyWanted, boolean isValueWanted) {}

  NeighbourhoodText(
      Page page,
      Function<Item.LogRecord, Content> contents,
      int columns,
      List<MissingMarker> missing) {
    this.missing = missing;
    this.page = page;
    this.contents = contents;
    this.width = columns;
  }

  void render(Neighbourhood found) throws IOException {
    if (found.replicas().isEmpty()) {
      return;
    }
    List<String> days =
        found.rows().stream()
            .flatMap(row -> records(row).stream())
            .map(record -> Times.of(record.record().timestamp()))
            .filter(time -> time.length() == Times.COLUMNS)
            .map(time -> time.substring(0, DAY_COLUMNS))
            .distinct()
            .toList();
    showsDays = days.size() > 1 || width >= WIDE_COLUMNS;
    measure(found);
    heading(found.replicas());
    for (Row row : found.rows()) {
      row(row, found.replicas(), row.contains(found.offset()));
    }
    List<String> legend = new ArrayList<>();
    if (cellColumns.isEmpty()) {
      legend.add("| present, _ absent, X differs, ? unreadable, . outside the log.");
    } else {
      Set<Character> marks = new HashSet<>();
      found.rows().forEach(row -> row.cells().forEach(cell -> marks.add(mark(cell, row.isSame()))));
      legend(marks).ifPresent(legend::add);
    }
    if (!showsDays && !days.isEmpty() && hasShownTime) {
      legend.add("Times are on " + days.get(0) + ", UTC.");
    }
    if (hasCut) {
      legend.add("'show record' prints what ~ cuts off.");
    }
    if (!legend.isEmpty()) {
      page.heading(0, Style.FAINT, String.join(" ", legend));
    }
    for (Neighbourhood.Unread unread : found.damage()) {
      page.item(0, "! ", unread.replica() + ": " + damage(unread.item()));
    }
  }

  /** Explains those of the marks that stand for no word. */
  static Optional<String> legend(Set<Character> marks) {
    return Stream.of(
            "_ is absent",
            "X differs",
            "? is unreadable",
            ". is outside the log",
            "* begins below the log start offset")
        .filter(entry -> marks.contains(entry.charAt(0)))
        .reduce((one, other) -> one + ", " + other)
        .map(all -> "Legend: " + all + ".");
  }

  private void measure(Neighbourhood found) {
    offsetColumns = found.rows().stream().mapToInt(row -> offsets(row).length()).max().orElse(0);
    for (int i = 0; i < found.replicas().size(); i++) {
      int columns = Printable.columns(page.shown(found.replicas().get(i)));
      for (Row row : found.rows()) {
        columns =
            Math.max(columns, word(row, row.cells().get(i), found.replicas().get(i)).length());
      }
      cellColumns.add(columns);
    }
    if (2 + offsetColumns + cellColumns.stream().mapToInt(c -> GAP.length() + c).sum() > width) {
      cellColumns.clear();
    }
  }

  private void heading(List<String> replicas) throws IOException {
    if (cellColumns.isEmpty()) {
      page.item(0, "from left to right: ", String.join(", ", replicas));
      return;
    }
    StringBuilder line = new StringBuilder(" ".repeat(2 + offsetColumns));
    for (int i = 0; i < replicas.size(); i++) {
      line.append(GAP).append(padded(page.shown(replicas.get(i)), cellColumns.get(i)));
    }
    add(line, padded("time", showsDays ? Times.COLUMNS : CLOCK_COLUMNS));
    add(line, "record");
    page.row(List.of(new Piece(Style.STRONG, line.toString())));
  }

  private void row(Row row, List<String> replicas, boolean isMiddle) throws IOException {
    String offsets = offsets(row);
    String lead = (isMiddle ? "> " : "  ") + " ".repeat(offsetColumns - offsets.length()) + offsets;
    StringBuilder line = new StringBuilder(lead + (cellColumns.isEmpty() ? GAP : ""));
    for (int i = 0; i < replicas.size(); i++) {
      Cell cell = row.cells().get(i);
      line.append(
          cellColumns.isEmpty()
              ? mark(cell, row.isSame())
              : GAP + padded(word(row, cell, replicas.get(i)), cellColumns.get(i)));
    }
    int cellsEnd = line.length();
    List<String> below = new ArrayList<>();
    if (!row.isSame()) {
      for (int i = 0; i < replicas.size(); i++) {
        String name = page.shown(replicas.get(i));
        recordIn(row.cells().get(i)).ifPresent(record -> below.add(name + ": " + whole(record)));
      }
    } else if (!records(row).isEmpty()) {
      describe(records(row).get(0), line, below);
    } else {
      row.cells().stream()
          .flatMap(cell -> cell.entry().stream())
          .filter(entry -> entry.kind() == RecordKind.EMPTY)
          .findFirst()
          .ifPresent(entry -> describeEmpty(entry.header(), line));
    }
    page.row(
        List.of(
            Piece.plain(lead),
            new Piece(style(row), line.substring(lead.length(), cellsEnd)),
            Piece.plain(line.substring(cellsEnd))));
    for (String text : below) {
      below(text, isMiddle ? LINES_OF_CURRENT_RECORD : LINES_OF_A_RECORD);
    }
    for (MissingMarker marker : missingAt(row)) {
      page.paragraph(SECOND_LINE_INDENT, marker.sentence());
    }
  }

  /** What the user has asked for goes on a second line if it does not fit beside the replicas. */
  private void describe(Item.LogRecord record, StringBuilder line, List<String> below) {
    hasShownTime |= add(line, time(record));
    add(line, producer(record.batch()));
    if (record.batch().isControl()) {
      add(line, "epoch " + record.batch().producerEpoch());
      return;
    }
    Content content = contents.apply(record);
    String both = joined(content.key(), content.value());
    if (add(line, both)) {
      return;
    }
    boolean hasKey = add(line, content.key());
    if (content.isKeyWanted() && !hasKey) {
      below.add(both);
    } else if (content.isValueWanted() && !content.value().isEmpty()) {
      below.add(content.value());
    }
  }

  private void describeEmpty(RecordBatchHeader batch, StringBuilder line) {
    add(line, joined(batch.isControl() ? "empty control batch" : "empty batch", producer(batch)));
  }

  private String whole(Item.LogRecord record) {
    hasShownTime = true;
    String origin = joined(time(record), producer(record.batch()));
    if (record.batch().isControl()) {
      return origin;
    }
    Content content = contents.apply(record);
    return joined(origin, joined(content.key(), content.value()));
  }

  private String time(Item.LogRecord record) {
    String time = Times.of(record.record().timestamp());
    if (time.length() != Times.COLUMNS) {
      return padded("no time", showsDays ? Times.COLUMNS : CLOCK_COLUMNS);
    }
    return showsDays ? time : time.substring(DAY_COLUMNS + 1, DAY_COLUMNS + 1 + CLOCK_COLUMNS);
  }

  private static String producer(RecordBatchHeader batch) {
    return batch.isTransactional() ? "p" + batch.producerId() : "";
  }

  private static String joined(String one, String other) {
    return one.isEmpty() || other.isEmpty() ? one + other : one + GAP + other;
  }

  /** Appends a text if the line has room for it. */
  private boolean add(StringBuilder line, String text) {
    String shown = page.shown(text);
    boolean fits = Printable.columns(line) + GAP.length() + Printable.columns(shown) <= width;
    if (fits && !shown.isEmpty()) {
      line.append(GAP).append(shown);
    }
    return fits;
  }

  private static List<Item.LogRecord> records(Row row) {
    return row.cells().stream().flatMap(cell -> recordIn(cell).stream()).toList();
  }

  private static Optional<Item.LogRecord> recordIn(Cell cell) {
    return cell.entry()
        .filter(entry -> cell.state() == Neighbourhood.State.PRESENT && entry.isRecord())
        .map(entry -> (Item.LogRecord) entry.item());
  }

  /** What some replicas have and others have not is what one looks for. */
  private Style style(Row row) {
    boolean isPresent =
        row.cells().stream().anyMatch(cell -> cell.state() == Neighbourhood.State.PRESENT);
    boolean isAbsent =
        row.cells().stream().anyMatch(cell -> cell.state() == Neighbourhood.State.ABSENT);
    if (!row.isSame() || !missingAt(row).isEmpty()) {
      return Style.BAD;
    }
    return isPresent && isAbsent ? Style.WARNING : Style.PLAIN;
  }

  private static String offsets(Row row) {
    return row.first() == row.last() ? Long.toString(row.first()) : row.first() + "-" + row.last();
  }

  static char mark(Cell cell, boolean isSame) {
    return switch (cell.state()) {
      case PRESENT -> isSame ? '|' : 'X';
      case ABSENT -> '_';
      case UNREADABLE -> '?';
      case BELOW_START, PAST_END -> '.';
    };
  }

  private List<MissingMarker> missingAt(Row row) {
    return missing.stream().filter(marker -> marker.isAt(row)).toList();
  }

  private String word(Row row, Cell cell, String replica) {
    if (missingAt(row).stream().anyMatch(marker -> replica.equals(marker.replica()))) {
      return "MISSING";
    }
    boolean isSame = row.isSame();
    return cell.state() == Neighbourhood.State.PRESENT
        ? (isSame ? "" : "X ") + word(cell.entry().orElseThrow())
        : String.valueOf(mark(cell, isSame));
  }

  /** As in {@code data}, {@code tombstone} or {@code ABORT}. */
  static String word(LogEntry entry) {
    if (!(entry.item() instanceof Item.LogRecord record)) {
      return "empty";
    }
    return record.control().map(NeighbourhoodText::word).orElse(Phrases.name(record.kind()));
  }

  private static String word(ControlRecord control) {
    return control.type() == ControlRecord.Type.UNKNOWN
        ? "control " + control.typeId()
        : control.type().name().toUpperCase(Locale.ROOT);
  }

  static String damage(Item item) {
    if (item instanceof Item.Damaged damaged) {
      return Figures.count(damaged.damage().length(), "byte")
          + " at position "
          + damaged.damage().position()
          + " of "
          + item.file().getFileName()
          + " cannot be read";
    }
    Item.UnrecognisedBatch batch = (Item.UnrecognisedBatch) item;
    return "a batch of unknown magic "
        + batch.magic()
        + " at position "
        + batch.position()
        + " of "
        + item.file().getFileName();
  }

  private void below(String text, int mostLines) throws IOException {
    List<String> lines =
        Wrapping.keepingSpaces(page.shown(text), Math.max(2, width - SECOND_LINE_INDENT - 1));
    for (int i = 0; i < Math.min(lines.size(), mostLines); i++) {
      boolean isCut = i == mostLines - 1 && lines.size() > mostLines;
      hasCut |= isCut;
      page.row(
          List.of(Piece.plain(" ".repeat(SECOND_LINE_INDENT) + lines.get(i) + (isCut ? "~" : ""))));
    }
  }

  private static String padded(String text, int columns) {
    return text + " ".repeat(Math.max(0, columns - Printable.columns(text)));
  }
}
