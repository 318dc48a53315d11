package org.logdiff.cli.output.cleaner;

import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.Wrapping;

/** Lays the cleaners' table out for a terminal. Each cell is wrapped within its column. */
public final class CleanerGridText {
  private static final int INDENT = 2;
  private static final int GAP_COLUMNS = 2;
  private static final int LEAST_COLUMNS = 10;
  private static final int MOST_CELL_COLUMNS = 36;

  private final Page page;
  private final CleanerGrid grid;
  private final int labelColumns;
  private final int cellColumns;

  public CleanerGridText(Page page, CleanerGrid grid) {
    this.page = page;
    this.grid = grid;
    labelColumns =
        grid.blocks().stream()
            .flatMap(block -> block.rows().stream())
            .flatMap(row -> Stream.of(row.get(0).split(" ", -1)))
            .mapToInt(String::length)
            .reduce(LEAST_COLUMNS, Math::max);
    int share =
        (page.tableWidth() - INDENT - labelColumns) / (grid.headings().size() - 1) - GAP_COLUMNS;
    cellColumns = Math.max(LEAST_COLUMNS, Math.min(MOST_CELL_COLUMNS, share));
  }

  public void render() throws IOException {
    page.heading(0, Style.STRONG, grid.title());
    boolean isFirst = true;
    for (CleanerGrid.Block block : grid.blocks()) {
      page.blank();
      if (!block.caption().isEmpty()) {
        page.paragraph(INDENT, block.caption());
        page.blank();
      }
      if (isFirst || !block.caption().isEmpty()) {
        row(Style.STRONG, grid.headings());
      }
      isFirst = false;
      for (List<String> row : block.rows()) {
        row(Style.PLAIN, row);
        page.blank();
      }
    }
    for (String note : grid.notes()) {
      page.heading(INDENT, Style.FAINT, note);
    }
  }

  private void row(Style style, List<String> cells) throws IOException {
    List<List<String>> wrapped =
        IntStream.range(0, cells.size())
            .mapToObj(i -> Wrapping.of(page.shown(cells.get(i)), columns(i)))
            .toList();
    int height = wrapped.stream().mapToInt(List::size).max().orElse(0);
    for (int line = 0; line < height; line++) {
      StringBuilder text = new StringBuilder(" ".repeat(INDENT));
      for (int i = 0; i < wrapped.size(); i++) {
        String part = line < wrapped.get(i).size() ? wrapped.get(i).get(line) : "";
        text.append(part)
            .append(" ".repeat(Math.max(1, columns(i) + GAP_COLUMNS - Printable.columns(part))));
      }
      page.row(List.of(new Page.Piece(style, text.toString().stripTrailing())));
    }
  }

  private int columns(int cell) {
    return cell == 0 ? labelColumns : cellColumns;
  }
}
