package org.logdiff.cli.output.text;

import java.io.IOException;
import java.util.List;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.console.TextLength;

/** What was not examined: silence never reads as health. */
public final class NotExaminedSection {
  /** Reasons that leave the verdict open; any more are counted. */
  private static final int MOST_OPEN = 8;

  static final int MOST_OPEN_IF_TIGHT = 3;

  /** Reasons with more characters than this in all would push the plan off the screen. */
  private static final int MOST_OPEN_CHARACTERS = 2400;

  private static final String MAY_HIDE = "a fault may hide there";

  private static final int USUAL_LINES = 5;

  private final Page page;
  private final String consequence;
  private final int mostOpen;

  public NotExaminedSection(Page page) {
    this(page, MAY_HIDE);
  }

  NotExaminedSection(Page page, Room room) {
    this(page, MAY_HIDE, room.isTight() ? MOST_OPEN_IF_TIGHT : MOST_OPEN);
  }

  /**
   * @param consequence of what a fault could hide behind
   */
  public NotExaminedSection(Page page, String consequence) {
    this(page, consequence, MOST_OPEN);
  }

  private NotExaminedSection(Page page, String consequence, int mostOpen) {
    this.page = page;
    this.mostOpen = mostOpen;
    this.consequence = consequence;
  }

  /** As much as was asked for. */
  public void render(List<NotExamined> gaps, TextLength detail) throws IOException {
    if (detail == TextLength.VERBOSE) {
      render(gaps);
    } else {
      page.blank();
      render(new NotExaminedLines().add(gaps), detail, USUAL_LINES);
    }
  }

  /**
   * For one screen.
   *
   * @param room lines for what does not affect the verdict
   */
  public void render(NotExaminedLines gaps, TextLength detail, int room) throws IOException {
    if (!renderWhatFits(gaps, detail, room)) {
      page.paragraph(2, gaps.othersInShort());
    }
  }

  /** The same without a word of what has no room. Returns whether all had room. */
  boolean renderWhatFits(NotExaminedLines gaps, TextLength detail, int room) throws IOException {
    List<String> open = gaps.open();
    if (!open.isEmpty()) {
      page.heading(2, Style.WARNING, "Not examined, so " + consequence + ":");
    }
    boolean areLong =
        open.stream().limit(mostOpen).mapToInt(String::length).sum() > MOST_OPEN_CHARACTERS;
    int shown = Math.min(open.size(), areLong ? MOST_OPEN_IF_TIGHT : mostOpen);
    for (String line : open.subList(0, shown)) {
      page.item(2, "- ", line);
    }
    if (open.size() > shown) {
      page.item(2, "- ", "and " + (open.size() - shown) + " more: see --verbose");
    }
    for (String line : detail == TextLength.QUIET ? List.<String>of() : gaps.leftOut()) {
      page.paragraph(2, line);
    }
    if (detail == TextLength.QUIET || gaps.others().isEmpty()) {
      return true;
    }
    boolean fits = gaps.others().stream().mapToInt(line -> page.lines(2, line)).sum() <= room;
    for (String line : fits ? gaps.others() : List.<String>of()) {
      page.paragraph(2, line);
    }
    return fits;
  }

  /** As a section of its own; nothing if everything was examined as it was given. */
  public void render(List<NotExamined> gaps) throws IOException {
    section(
        "Notes on how the input was read", gaps.stream().filter(NotExamined::isRemark).toList());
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
  public void renderBelow(List<NotExamined> gaps) throws IOException {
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

  public static String lead(NotExamined gap) {
    return gap.isRemark() ? "note: " : "not examined: ";
  }

  public static String line(NotExamined gap) {
    return (gap.replica() == null ? "" : gap.replica() + ": ") + gap.what() + ": " + gap.why();
  }
}
