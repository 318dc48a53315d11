package org.logdiff.cli.output.cleaner;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.Wrapping;

/**
 * Lays the cleaners' table out for a terminal. Each cell is wrapped within its column. Where the
 * columns would be too narrow to read, each row becomes a list.
 */
public final class CleanerGridText {
  private static final int INDENT = 2;
  private static final int GAP_COLUMNS = 2;
  private static final int LEAST_COLUMNS = 10;
  private static final int LEAST_CELL_COLUMNS = 18;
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
    cellColumns = Math.min(MOST_CELL_COLUMNS, share);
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
      boolean fits = cellColumns >= LEAST_CELL_COLUMNS;
      if (fits && (isFirst || !block.caption().isEmpty())) {
        row(Style.STRONG, grid.headings());
      }
      isFirst = false;
      for (List<String> row : block.rows()) {
        if (fits) {
          row(Style.PLAIN, row);
        } else {
          list(row);
        }
        page.blank();
      }
    }
    for (String note : grid.notes()) {
      page.heading(INDENT, Style.FAINT, note);
    }
  }

  /** The brokers that have the same cell share a line. */
  private void list(List<String> cells) throws IOException {
    page.heading(INDENT, Style.STRONG, cells.getFirst());
    Map<String, List<String>> brokers = new LinkedHashMap<>();
    for (int i = 1; i < cells.size(); i++) {
      brokers.computeIfAbsent(cells.get(i), _ -> new ArrayList<>()).add(grid.headings().get(i));
    }
    for (Map.Entry<String, List<String>> each : brokers.entrySet()) {
      page.item(INDENT, "- ", Words.and(each.getValue()) + ": " + each.getKey());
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
