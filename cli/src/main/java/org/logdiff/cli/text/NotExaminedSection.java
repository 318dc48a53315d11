package org.logdiff.cli.text;

import java.io.IOException;
import java.util.List;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.cli.console.Paint.Style;

/** What was not examined: silence never reads as health. */
final class NotExaminedSection {
  private final Page page;
  private final String consequence;

  NotExaminedSection(Page page) {
    this(page, "leaves the verdict open");
  }

  /**
   * @param consequence of what a fault could hide behind
   */
  NotExaminedSection(Page page, String consequence) {
    this.page = page;
    this.consequence = consequence;
  }

  /** As a section of its own; nothing if everything was examined as it was given. */
  void render(List<NotExamined> gaps) throws IOException {
    section(
        "Read in another form than given", gaps.stream().filter(NotExamined::isRemark).toList());
    section("Not examined", gaps.stream().filter(gap -> !gap.isRemark()).toList());
  }

  private void section(String heading, List<NotExamined> gaps) throws IOException {
    if (!gaps.isEmpty()) {
      page.blank();
      page.heading(0, Style.STRONG, heading);
      items(2, "- ", gaps);
    }
  }

  /** Under a line about something that is otherwise well. */
  void renderBelow(List<NotExamined> gaps) throws IOException {
    for (NotExamined gap : gaps) {
      items(2, lead(gap), List.of(gap));
    }
  }

  private void items(int indent, String lead, List<NotExamined> gaps) throws IOException {
    for (NotExamined gap : gaps) {
      page.item(
          indent, lead, line(gap) + (gap.leavesVerdictOpen() ? " [" + consequence + "]" : ""));
    }
  }

  static String lead(NotExamined gap) {
    return gap.isRemark() ? "read: " : "not examined: ";
  }

  static String line(NotExamined gap) {
    return (gap.replica() == null ? "" : gap.replica() + ": ") + gap.what() + ": " + gap.why();
  }
}
