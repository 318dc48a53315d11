package org.logdiff.cli.output.text;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.logdiff.cli.console.Paint.Style;

/** A table whose columns are as wide as their cells. */
public final class Columns {
  private final String alignments;
  private final List<String[]> rows = new ArrayList<>();

  /**
   * @param alignments {@code l} or {@code r} for each column
   */
  public Columns(String alignments, String... headings) {
    this.alignments = alignments;
    add(headings);
  }

  public void add(String... cells) {
    rows.add(cells);
  }

  /** Of the longest line. */
  public int width(Page page) {
    return Arrays.stream(widths(page)).sum() + 2 * (alignments.length() - 1);
  }

  private int[] widths(Page page) {
    int[] widths = new int[alignments.length()];
    for (String[] row : rows) {
      for (int i = 0; i < widths.length; i++) {
        widths[i] = Math.max(widths[i], page.columns(row[i]));
      }
    }
    return widths;
  }

  /** Each row is one line, even if the terminal has to break it. */
  public void render(Page page, int indent) throws IOException {
    render(page, indent, widths(page), IntStream.range(0, alignments.length()).boxed().toList());
  }

  /** The columns that do not fit go into a further table, which repeats the first column. */
  public void renderInParts(Page page, int indent) throws IOException {
    int[] widths = widths(page);
    List<Integer> columns = new ArrayList<>(List.of(0));
    for (int i = 1; i < widths.length; i++) {
      int used = indent + columns.stream().mapToInt(each -> widths[each] + 2).sum();
      if (columns.size() > 1 && used + widths[i] > page.tableWidth()) {
        render(page, indent, widths, columns);
        page.blank();
        columns = new ArrayList<>(List.of(0));
      }
      columns.add(i);
    }
    render(page, indent, widths, columns);
  }

  private void render(Page page, int indent, int[] widths, List<Integer> columns)
      throws IOException {
    StringBuilder line = new StringBuilder();
    for (int r = 0; r < rows.size(); r++) {
      line.setLength(0);
      line.repeat(' ', indent);
      for (int i : columns) {
        String cell = rows.get(r)[i];
        int fill = widths[i] - page.columns(cell);
        int before = alignments.charAt(i) == 'r' ? fill : 0;
        line.repeat(' ', before).append(cell).repeat(' ', fill - before + 2);
      }
      page.row(r == 0 ? Style.FAINT : Style.PLAIN, line.toString().stripTrailing());
    }
  }
}
