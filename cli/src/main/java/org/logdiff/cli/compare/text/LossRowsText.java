package org.logdiff.cli.compare.text;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.cli.compare.summary.LossRows;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.Wrapping;

/** Prints the rows of the losses, with cells that wrap so that the table fits a usual terminal. */
final class LossRowsText {
  private static final int INDENT = 2;
  private static final int GAP = 2;

  private final Page page;

  LossRowsText(Page page) {
    this.page = page;
  }

  void render(LossRows losses) throws IOException {
    for (LossRows.Table table : losses.tables()) {
      page.blank();
      if (table.title().isPresent()) {
        page.heading(INDENT, Style.STRONG, table.title().get());
      }
      render(table);
    }
    if (losses.rest().isPresent()) {
      page.paragraph(INDENT, losses.rest().get());
    }
  }

  private void render(LossRows.Table table) throws IOException {
    Optional<int[]> widths =
        widths(
            Stream.concat(
                    Stream.of(table.headings()), table.rows().stream().map(LossRows.Row::cells))
                .toList());
    if (widths.isPresent()) {
      line(table.headings(), widths.get(), Style.FAINT);
    }
    for (LossRows.Row row : table.rows()) {
      if (widths.isPresent()) {
        line(row.cells(), widths.get(), Style.STRONG);
      } else {
        stacked(table.headings(), row.cells());
      }
      for (String note : row.notes()) {
        page.spaced(2 * INDENT, "", note);
      }
    }
  }

  /** On a terminal that is too narrow for the table, each cell gets a line. */
  private void stacked(List<String> headings, List<String> cells) throws IOException {
    for (int i = 0; i < cells.size(); i++) {
      page.spaced(i == 0 ? INDENT : 2 * INDENT, "", headings.get(i) + ": " + cells.get(i));
    }
  }

  /** The widths that fit with the fewest lines; empty if a word would have to be broken. */
  private Optional<int[]> widths(List<List<String>> rows) {
    int count = rows.get(0).size();
    int room = Math.min(page.width(), Printable.USUAL_LINE_COLUMNS) - INDENT - GAP * (count - 1);
    Stream<int[]> layouts = Stream.of(new int[0]);
    for (int column = 0; column < count; column++) {
      List<Integer> choices = usefulWidths(rows, column);
      layouts =
          layouts.flatMap(
              left ->
                  choices.stream()
                      .map(
                          width ->
                              IntStream.concat(IntStream.of(left), IntStream.of(width)).toArray()));
    }
    return layouts
        .filter(widths -> IntStream.of(widths).sum() <= room)
        .min(
            Comparator.comparingInt(
                (int[] widths) ->
                    rows.stream().mapToInt(row -> height(wrapped(row, widths))).sum()));
  }

  /** For each number of lines that a column can take, its least width; the widest comes first. */
  private List<Integer> usefulWidths(List<List<String>> rows, int column) {
    List<String> cells = rows.stream().map(row -> row.get(column)).toList();
    int least =
        cells.stream()
            .flatMap(cell -> Stream.of(cell.split(" ")))
            .mapToInt(this::columns)
            .max()
            .orElseThrow();
    Map<Integer, Integer> byLines = new TreeMap<>();
    IntStream.rangeClosed(least, cells.stream().mapToInt(this::columns).max().orElseThrow())
        .forEach(
            width ->
                byLines.putIfAbsent(
                    cells.stream().mapToInt(cell -> wrapped(cell, width).size()).sum(), width));
    return List.copyOf(byLines.values());
  }

  private void line(List<String> cells, int[] widths, Style style) throws IOException {
    List<List<String>> wrapped = wrapped(cells, widths);
    for (int n = 0; n < height(wrapped); n++) {
      StringBuilder line = new StringBuilder(" ".repeat(INDENT));
      for (int i = 0; i < widths.length; i++) {
        String part = n < wrapped.get(i).size() ? wrapped.get(i).get(n) : "";
        line.append(part).append(" ".repeat(widths[i] + GAP - Printable.columns(part)));
      }
      page.row(List.of(new Page.Piece(style, line.toString().stripTrailing())));
    }
  }

  private List<List<String>> wrapped(List<String> cells, int[] widths) {
    return IntStream.range(0, widths.length)
        .mapToObj(i -> wrapped(cells.get(i), widths[i]))
        .toList();
  }

  /** The space after a line's last word may reach into the gap. */
  private List<String> wrapped(String cell, int width) {
    return Wrapping.keepingSpaces(page.shown(cell) + " ", width + 1);
  }

  private static int height(List<List<String>> cells) {
    return cells.stream().mapToInt(List::size).max().orElseThrow();
  }

  private int columns(String text) {
    return Printable.columns(page.shown(text));
  }
}
