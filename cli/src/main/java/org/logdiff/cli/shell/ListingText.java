package org.logdiff.cli.shell;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.output.text.Page;

/** Lists for people: columns as wide as they must be, the last one wrapped. */
public final class ListingText {
  private static final String BETWEEN = "  ";
  private static final int NARROWEST_LAST = 20;

  private final Page page;

  public ListingText(Appendable out, Paint paint, Printable printable) {
    this.page = new Page(out, paint, printable);
  }

  /** A blank line between what came before and what follows. */
  public void blank() {
    page.blank();
  }

  /** Rows of equally many columns. */
  public void table(List<List<String>> rows) throws IOException {
    List<Integer> widths = new ArrayList<>();
    for (List<String> row : rows) {
      for (int i = 0; i + 1 < row.size(); i++) {
        int columns = Printable.columns(page.shown(row.get(i)));
        if (i == widths.size()) {
          widths.add(columns);
        }
        widths.set(i, Math.max(widths.get(i), columns));
      }
    }
    for (List<String> row : rows) {
      row(row, widths);
    }
  }

  private void row(List<String> row, List<Integer> widths) throws IOException {
    StringBuilder lead = new StringBuilder();
    for (int i = 0; i + 1 < row.size(); i++) {
      String shown = page.shown(row.get(i));
      lead.append(shown)
          .append(" ".repeat(widths.get(i) - Printable.columns(shown)))
          .append(BETWEEN);
    }
    String last = row.get(row.size() - 1);
    if (page.width() - Printable.columns(lead) >= NARROWEST_LAST) {
      page.item(0, lead.toString(), last);
    } else {
      page.path(0, "", lead.toString().stripTrailing());
      page.paragraph(BETWEEN.length(), last);
    }
  }
}
