package org.logdiff.cli.compare.text;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.words.PlanOutline;
import org.logdiff.cli.compare.summary.ComparisonSummary;
import org.logdiff.cli.compare.summary.LossRows;
import org.logdiff.cli.compare.summary.PartitionSummary;
import org.logdiff.cli.compare.summary.PartitionTable;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.console.TextLength;
import org.logdiff.cli.output.text.AskedKeyLines;
import org.logdiff.cli.output.text.Columns;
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
  private static final int PARTITIONS_NAMED = 2;

  private final ComparisonSummary summary;
  private final Plan plan;
  private final KeyLine keys;
  private final TextLength detail;
  private final long broken;

  /** These take long to make after a large loss, so all drafts share them. */
  private final LossRows rows;

  private final List<PlanOutline.Line> steps;

  FittedScreen(ComparisonSummary summary, Plan plan, KeyLine keys, TextLength detail) {
    this.summary = summary;
    this.plan = plan;
    this.keys = keys;
    this.detail = detail;
    broken = summary.gravestFirst().stream().filter(PartitionSummary::isBroken).count();

    rows = summary.rows(keys);
    steps = detail == TextLength.VERBOSE ? List.of() : PlanSection.lines(plan, detail);
  }

  void render(Page page) throws IOException {
    for (Room room : Room.values()) {
      Summary words = summary.in(room).screen(keys, detail);
      if (detail != TextLength.SUMMARY
          || room == Room.LEAST
          || render(words, false, page.draft())
              <= (room == Room.TIGHT ? TALL_TERMINAL_LINES : TERMINAL_LINES)) {
        Optional<Summary> withTable =
            detail == TextLength.SUMMARY ? besideTable(words, page) : Optional.empty();
        render(
            withTable.orElse(words),
            withTable.isPresent() || (detail == TextLength.VERBOSE && needsTable(words)),
            page);
        return;
      }
    }
  }

  /** Whether the sentences do not name each broken partition. */
  private boolean needsTable(Summary words) {
    return broken > PARTITIONS_NAMED || words.causes().sumsUpPartitions();
  }

  /**
   * The words with which the table fits a terminal. It may cost the story of the cause, but no
   * fact.
   */
  private Optional<Summary> besideTable(Summary words, Page page) throws IOException {
    if (!needsTable(words)
        || broken > TERMINAL_LINES
        || columns(summary.table()).width(page) + 2 > Printable.USUAL_LINE_COLUMNS) {
      return Optional.empty();
    }
    if (render(words, true, page.draft()) <= TERMINAL_LINES) {
      return Optional.of(words);
    }
    return words.causes().room() == Room.AMPLE
        ? besideTable(summary.in(Room.SHORT).screen(keys, detail), page)
        : Optional.empty();
  }

  /** Returns the number of lines. */
  private int render(Summary words, boolean showsTable, Page page) throws IOException {
    SummaryText screen = new SummaryText(page, detail, new AskedKeyLines(keys));
    LossRows shown = rows.beside(words.causes());
    screen.verdict(words);
    if (showsTable) {
      table(summary.table(), page);
    }
    if (detail != TextLength.QUIET) {
      losses(shown, words.causes().room(), page);
    }
    screen.belowRows(
        words,
        plan,
        words.causes().room() == Room.LEAST ? PlanOutline.withLaterStepsFolded(steps) : steps,
        (needsTable(words) && !showsTable ? "Each partition: --by-partition. " : "")
            + (shown.hidesKeys() ? "Keys: -k. " : ""));
    return page.heightOnTerminal();
  }

  /** Prints nothing for a table without lines. */
  static void table(PartitionTable table, Page page) throws IOException {
    if (table.lines().isEmpty()) {
      return;
    }
    page.blank();
    columns(table).render(page, 2);

    page.blank();
  }

  private static Columns columns(PartitionTable table) {
    Columns columns = new Columns("llll", table.headings().toArray(String[]::new));
    table.lines().forEach(line -> columns.add(line.cells().toArray(String[]::new)));
    return columns;
  }

  private static void losses(LossRows losses, Room room, Page page) throws IOException {
    for (LossRows.OfReplica list : losses.lists()) {
      if (!room.isTight() || list.equals(losses.lists().get(0))) {
        page.blank();
      }
      page.heading(2, Paint.Style.STRONG, list.heading());
      for (LossRows.Row row : list.rows()) {
        page.spaced(2, "- ", row.missing());
        page.spaced(4, "", page.spelled(row.effect()));
      }
    }
    if (losses.rest().isPresent()) {
      page.paragraph(2, losses.rest().get());
    }
  }
}
