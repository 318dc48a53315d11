package org.logdiff.cli.compare.html;

import java.io.IOException;
import java.util.EnumSet;
import java.util.Set;
import org.logdiff.analysis.report.PartitionOutline;
import org.logdiff.cli.output.html.HtmlWriter;

/** The legend of a figure. It has exactly the marks that were drawn. */
final class Legend {
  private final Set<Mark> drawn = EnumSet.noneOf(Mark.class);

  /** Enters a mark that is being drawn, and returns its classes. */
  String use(Mark mark) {
    drawn.add(mark);
    return mark.classes();
  }

  void write(HtmlWriter html, PartitionOutline outline) throws IOException {
    html.begin("ul", "class", "legend");
    for (Mark mark : drawn) {
      html.begin("li").begin("svg", "width", 16, "height", 14, "aria-hidden", "true");
      symbol(html, mark);
      html.end().text(" " + meaning(mark, outline)).end();
    }
    html.end();
  }

  private static String meaning(Mark mark, PartitionOutline outline) {
    if (mark == Mark.DATA && outline.offsetsPerCell() > 1) {
      return "records";
    }
    return mark == Mark.DATA && !outline.tellsTombstones() ? "record or tombstone" : mark.meaning();
  }

  private static void symbol(HtmlWriter html, Mark mark) throws IOException {
    switch (mark) {
      case STABLE, GUIDE -> line(html, mark.classes(), 8, 0, 8, 14);
      case END -> {
        line(html, "reach", 0, 7, 13, 7);
        line(html, mark.classes(), 13, 2, 13, 12);
      }
      case EMPTIED, COMMITTED, ABORTED, UNPROVEN, OPEN -> rect(html, mark, 6);
      case CLEANED, CANDIDATE, UNLIKELY -> rect(html, mark, 4);
      case TOMBSTONE -> {
        rect(html, mark, 12);
        line(html, "cross", 1, 1, 15, 13);
        line(html, "cross", 1, 13, 15, 1);
      }
      case COMMIT, ABORT -> {
        rect(html, mark, 12);
        String letter = mark == Mark.COMMIT ? "C" : "A";
        html.element("text", letter, "class", "letter " + mark.classes(), "x", 8, "y", 11);
      }
      case SEGMENT, ACTIVE_SEGMENT, DATA, CONTROL, HIDDEN, ACCUSED -> rect(html, mark, 12);
    }
  }

  private static void rect(HtmlWriter html, Mark mark, int height) throws IOException {
    html.empty(
        "rect", "class", mark.classes(), "x", 1, "y", 13 - height, "width", 14, "height", height);
  }

  private static void line(HtmlWriter html, String classes, int x1, int y1, int x2, int y2)
      throws IOException {
    html.empty("line", "class", classes, "x1", x1, "x2", x2, "y1", y1, "y2", y2);
  }
}
