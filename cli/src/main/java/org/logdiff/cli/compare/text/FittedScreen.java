package org.logdiff.cli.compare.text;

import java.io.IOException;
import java.util.List;
import org.logdiff.analysis.plan.Plan;
import org.logdiff.analysis.plan.words.PlanOutline;
import org.logdiff.cli.compare.summary.ComparisonSummary;
import org.logdiff.cli.compare.summary.LossRows;
import org.logdiff.cli.console.Detail;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.output.text.AskedKeyLines;
import org.logdiff.cli.output.text.KeyLine;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.PlanSection;
import org.logdiff.cli.output.text.Room;
import org.logdiff.cli.output.text.Summary;
import org.logdiff.cli.output.text.SummaryText;

/** Prints a comparison's first screen with as much as a terminal holds. A pipe gets the same. */
final class FittedScreen {
  private static final int TERMINAL_LINES = 24;
  private static final int TALL_TERMINAL_LINES = 40;

  private final ComparisonSummary summary;
  private final Plan plan;
  private final KeyLine keys;
  private final Detail detail;

  /** These take long to make after a large loss, so all drafts share them. */
  private final LossRows rows;

  private final List<PlanOutline.Line> steps;

  FittedScreen(ComparisonSummary summary, Plan plan, KeyLine keys, Detail detail) {
    this.summary = summary;
    this.plan = plan;
    this.keys = keys;
    this.detail = detail;
    rows = summary.rows(keys);
    steps = detail == Detail.VERBOSE ? List.of() : PlanSection.lines(plan, detail);
  }

  void render(Page page) throws IOException {
    for (Room room : Room.values()) {
      Summary words = summary.in(room).screen(keys, detail);
      if (detail != Detail.SUMMARY
          || room == Room.LEAST
          || render(words, page.draft())
              <= (room == Room.TIGHT ? TALL_TERMINAL_LINES : TERMINAL_LINES)) {
        render(words, page);
        return;
      }
    }
  }

  /** Returns the number of lines. */
  private int render(Summary words, Page page) throws IOException {
    SummaryText screen = new SummaryText(page, detail, new AskedKeyLines(keys));
    LossRows shown = rows.beside(words.causes());
    screen.verdict(words);
    if (detail != Detail.QUIET) {
      losses(shown, words.causes().room(), page);
    }
    screen.belowRows(
        words,
        plan,
        words.causes().room() == Room.LEAST ? PlanOutline.withLaterStepsFolded(steps) : steps,
        shown.hidesKeys() ? "Keys: -k. " : "");
    return page.heightOnTerminal();
  }

  private static void losses(LossRows losses, Room room, Page page) throws IOException {
    for (LossRows.OfReplica list : losses.lists()) {
      if (!room.isTight() || list.equals(losses.lists().get(0))) {
        page.blank();
      }
      page.heading(2, Paint.Style.STRONG, list.heading());
      for (LossRows.Row row : list.rows()) {
        page.spaced(2, "- ", row.missing());
        page.spaced(4, "", row.effect());
      }
    }
    if (losses.rest().isPresent()) {
      page.paragraph(2, losses.rest().get());
    }
  }
}
