package org.logdiff.cli.compare.html;

import java.io.IOException;
import java.util.List;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.cli.output.html.HtmlWriter;

/** What was not examined and why: silence never reads as health. */
final class NotExaminedList {
  private static final int MOST = 200;

  private final HtmlWriter html;

  NotExaminedList(HtmlWriter html) {
    this.html = html;
  }

  /**
   * Writes it.
   *
   * @param heading the element of its title
   */
  void write(String heading, List<NotExamined> all) throws IOException {
    List<NotExamined> remarks = all.stream().filter(NotExamined::isRemark).toList();
    if (!remarks.isEmpty()) {
      html.element(heading, "Notes on how the input was read");
      list(remarks);
    }
    List<NotExamined> gaps = all.stream().filter(gap -> !gap.isRemark()).toList();
    html.element(heading, "Not examined");
    if (gaps.isEmpty()) {
      html.element("p", "Everything that was asked for was examined.");
    } else {
      list(gaps);
    }
  }

  private void list(List<NotExamined> gaps) throws IOException {
    html.begin("ul", "class", "gaps");
    for (NotExamined gap : gaps.subList(0, Math.min(gaps.size(), MOST))) {
      html.begin("li");
      html.text(
          (gap.replica() == null ? "" : gap.replica() + ": ") + gap.what() + ": " + gap.why());
      if (gap.leavesVerdictOpen()) {
        html.text(" ").element("span", "leaves the verdict open", "class", "badge open");
      }
      html.end();
    }
    html.endLine();
    if (gaps.size() > MOST) {
      html.element(
          "p",
          Figures.count(gaps.size() - MOST, "more is", "more are")
              + " not listed; the JSON has all.",
          "class",
          "note");
    }
  }
}
