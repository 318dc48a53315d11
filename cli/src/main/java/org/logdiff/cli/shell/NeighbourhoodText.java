package org.logdiff.cli.shell;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.inspect.LogEntry;
import org.logdiff.analysis.inspect.Neighbourhood;
import org.logdiff.analysis.inspect.Neighbourhood.Cell;
import org.logdiff.analysis.inspect.Neighbourhood.Row;
import org.logdiff.analysis.replica.key.DecodedKey;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.Page.Piece;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.output.text.ShownBytes;
import org.logdiff.format.batch.ControlRecord;

/** All replicas side by side, a line for each offset; marks alone where columns get too narrow. */
public final class NeighbourhoodText {
  private static final int NARROWEST_COLUMN = 9;
  private static final int LONGEST_KEY = 40;
  private static final String GAP = "  ";

  private final Page page;
  private final Printable printable;
  private final ShownBytes bytes;
  private final boolean showsKeys;
  private final int width;

  /**
   * @param columns of the terminal; more than 80 are not used
   */
  public NeighbourhoodText(
      Appendable out, Paint paint, Printable printable, boolean showsKeys, int columns) {
    this.page = new Page(out, paint, printable);
    this.printable = printable;
    this.bytes = new ShownBytes(printable, LONGEST_KEY);
    this.showsKeys = showsKeys;
    this.width = Math.min(page.width(), columns);
  }

  public void render(Neighbourhood found) throws IOException {
    if (found.replicas().isEmpty()) {
      return;
    }
    int offsets = found.rows().stream().mapToInt(row -> offsets(row).length()).max().orElse(0);
    int left = width - 2 - offsets;
    int column = left / found.replicas().size() - GAP.length();
    boolean isNarrow = column < NARROWEST_COLUMN;
    if (isNarrow) {
      page.item(0, "from left to right: ", String.join(", ", found.replicas()));
    } else {
      heading(found.replicas(), offsets, column);
    }
    for (Row row : found.rows()) {
      row(row, row.contains(found.offset()), offsets, isNarrow ? 0 : column);
    }
    if (isNarrow) {
      page.heading(
          0, Style.FAINT, "| present, _ absent, X differs, ? unreadable, . outside the log");
    }
    for (Neighbourhood.Unread unread : found.damage()) {
      page.item(0, "! ", unread.replica() + ": " + damage(unread.item()));
    }
  }

  private void heading(List<String> replicas, int offsets, int column) throws IOException {
    StringBuilder line = new StringBuilder(" ".repeat(2 + offsets));
    replicas.forEach(name -> line.append(GAP).append(padded(page.shown(name), column)));
    page.row(List.of(new Piece(Style.STRONG, line.toString())));
  }

  private void row(Row row, boolean isMiddle, int offsets, int column) throws IOException {
    List<Piece> pieces = new ArrayList<>();
    String before = offsets(row);
    pieces.add(
        Piece.plain((isMiddle ? "> " : "  ") + " ".repeat(offsets - before.length()) + before));
    if (column == 0) {
      StringBuilder marks = new StringBuilder(GAP);
      row.cells().forEach(cell -> marks.append(mark(cell, row.isSame())));
      pieces.add(new Piece(style(row), marks.toString()));
    } else {
      for (Cell cell : row.cells()) {
        pieces.add(Piece.plain(GAP));
        pieces.add(new Piece(style(row), padded(text(cell, row.isSame(), column), column)));
      }
    }
    page.row(pieces);
  }

  /** What some replicas have and others have not is what one looks for. */
  private static Style style(Row row) {
    boolean isPresent =
        row.cells().stream().anyMatch(cell -> cell.state() == Neighbourhood.State.PRESENT);
    boolean isAbsent =
        row.cells().stream().anyMatch(cell -> cell.state() == Neighbourhood.State.ABSENT);
    if (!row.isSame()) {
      return Style.BAD;
    }
    return isPresent && isAbsent ? Style.WARNING : Style.PLAIN;
  }

  private static String offsets(Row row) {
    return row.first() == row.last() ? Long.toString(row.first()) : row.first() + "-" + row.last();
  }

  private static char mark(Cell cell, boolean isSame) {
    return switch (cell.state()) {
      case PRESENT -> isSame ? '|' : 'X';
      case ABSENT -> '_';
      case UNREADABLE -> '?';
      case BELOW_START, PAST_END -> '.';
    };
  }

  private String text(Cell cell, boolean isSame, int column) {
    return switch (cell.state()) {
      case PRESENT -> cut((isSame ? "" : "X ") + entry(cell.entry().orElseThrow()), column);
      case ABSENT -> "_";
      case UNREADABLE -> "?";
      case BELOW_START, PAST_END -> ".";
    };
  }

  private String entry(LogEntry entry) {
    if (!(entry.item() instanceof Item.LogRecord record)) {
      return entry.header().isControl() ? "empty control batch" : "empty batch";
    }
    if (record.control().isPresent()) {
      return control(record.control().get()) + " p" + record.batch().producerId();
    }
    String producer = record.batch().isTransactional() ? " p" + record.batch().producerId() : "";
    return Phrases.name(record.kind()) + producer + key(record);
  }

  private static String control(ControlRecord control) {
    return control.type() == ControlRecord.Type.UNKNOWN
        ? "control " + control.typeId()
        : control.type().name().toUpperCase(Locale.ROOT);
  }

  private String key(Item.LogRecord record) {
    if (!showsKeys) {
      return "";
    }
    return record
        .reading()
        .flatMap(DecodedKey::of)
        .map(DecodedKey::text)
        .or(() -> record.record().key().map(bytes::shown))
        .map(key -> " " + key)
        .orElse("");
  }

  private static String damage(Item item) {
    if (item instanceof Item.Damaged damaged) {
      return Phrases.count(damaged.damage().length(), "byte", "bytes")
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

  private String cut(String text, int column) {
    String shown = printable.text(text);
    if (Printable.columns(shown) <= column) {
      return shown;
    }
    StringBuilder cut = new StringBuilder();
    shown
        .codePoints()
        .takeWhile(c -> Printable.columns(cut) + Printable.columns(Character.toString(c)) < column)
        .forEach(cut::appendCodePoint);
    return cut + "~";
  }

  private static String padded(String text, int columns) {
    String fitting = Printable.columns(text) <= columns ? text : text.substring(0, columns);
    return fitting + " ".repeat(Math.max(0, columns - Printable.columns(fitting)));
  }
}
