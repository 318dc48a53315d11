package org.logdiff.cli.output.text;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.words.PlanOutline;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.console.TextLength;
import org.logdiff.cli.output.text.Summary.Paragraph;

/** Prints a summary: what is wrong, a picture, the plan, what was left out, and how sure. */
public final class SummaryText {
  /** Takes the place of a long list of fingerprints. */
  public static final String HOW_TO_MUTE =
      "To mute these findings, save them with --json FILE, then pass --known FILE.";

  /** Of a run that has nothing to tell. */
  private static final int HEALTHY_LINES = 5;

  private static final int NOT_EXAMINED_LINES = 3;

  /** From so many lines on, what does not affect the verdict is only counted. */
  private static final int CROWDED_LINES = 40;

  /** A usual terminal, less the line of the next prompt. */
  private static final int SCREEN_LINES = 23;

  /** What was not examined, how sure the answer is, and the tips. */
  private static final int FOOT_LINES = 3;

  private static final int MOST_FAILURES = 3;

  private final Page page;
  private final TextLength detail;
  private final AskedKeyLines askedKeys;

  public SummaryText(Page page, TextLength detail) {
    this(page, detail, AskedKeyLines.NONE);
  }

  public SummaryText(Page page, TextLength detail, AskedKeyLines askedKeys) {
    this.askedKeys = askedKeys;
    this.page = page;
    this.detail = detail;
  }

  /** All of it, unless it is verbose: then the proof and {@link #failures} are still to come. */
  public void render(Summary summary, Plan plan) throws IOException {
    head(summary);
    new PlanSection(page, askedKeys).render(plan, detail);
    if (detail != TextLength.VERBOSE) {
      foot(summary, room(summary));
    }
  }

  /** How many lines are left for what was not examined and does not affect the verdict. */
  private int room(Summary summary) {
    return summary.style() == Style.GOOD && !summary.causes().hasErrorsOrWarnings()
        ? HEALTHY_LINES - page.linesOnTerminal() - (summary.causes().rest().isPresent() ? 1 : 0)
        : page.linesOnTerminal() < CROWDED_LINES ? NOT_EXAMINED_LINES : 0;
  }

  /**
   * The screen of a comparison below its verdict and its rows. A verbose one ends before the plan,
   * because the proof comes first.
   *
   * @param tip short sentences for the last line, each followed by a space
   */
  public void belowRows(Summary summary, Plan plan, List<PlanOutline.Line> steps, String tip)
      throws IOException {
    if (detail != TextLength.QUIET) {
      paragraphs(summary, !summary.causes().room().isTight());
    }
    if (detail == TextLength.VERBOSE) {
      return;
    }
    Causes causes = summary.causes();
    if ((causes.account().isPresent() || (causes.room() != Room.AMPLE && causes.errors() > 0))
        && detail != TextLength.QUIET) {
      new PlanSection(page, askedKeys).render(plan, steps, detail, causes);
      shortFoot(summary, tip);
      return;
    }
    Optional<PlacedFinding> pictured =
        causes.gravest().filter(gravest -> !gravest.isLoss() && !gravest.isAskedAbout());
    if (detail != TextLength.QUIET && causes.room() == Room.AMPLE && pictured.isPresent()) {
      new PictureDrawing(page).renderSmall(pictured.get(), causes.isInOnePartition());
    }
    new PlanSection(page, askedKeys).render(plan, steps, detail, causes);
    int free = SCREEN_LINES - page.heightOnTerminal() - 1;
    boolean hasErrors = causes.errors() > 0;
    // Beside an error nobody takes silence for health, and the last line points to --verbose.
    boolean isTerse = hasErrors && free < FOOT_LINES + (causes.rest().isPresent() ? 1 : 0);
    if (limits(summary, hasErrors ? Math.max(1, free - 1) : room(summary), isTerse)) {
      if (!causes.isCertain() || page.heightOnTerminal() + 2 <= SCREEN_LINES) {
        howSure(causes.certainty());
      }
      lastLine(causes, tip);
    }
  }

  /** The end of a verbose comparison: the commands that a reader may want next. */
  public void tips(Causes causes) throws IOException {
    if (causes.hasErrorsOrWarnings()) {
      page.blank();
      Optional<NextCommand> next = causes.gravest().flatMap(NextCommand::after);
      if (next.isPresent()) {
        page.heading(2, Style.FAINT, next.get().tip());
        page.command(4, next.get().command());
      }
      page.heading(2, Style.FAINT, background(causes));
      fingerprints(causes.fingerprints());
    }
  }

  /** The end of a crowded screen. Only --plan has the notes on the input. */
  private void shortFoot(Summary summary, String tip) throws IOException {
    Causes causes = summary.causes();
    page.blank();
    Optional<String> open = summary.notExamined().openInShort();
    if (causes.room().isTight()
        && causes.errors() > 0
        && open.isPresent()
        && (causes.room() == Room.LEAST || !summary.notExamined().hasOneGapInTheInput())
        && summary.notExamined().leftOut().isEmpty()) {
      failures(summary.failures());
      page.heading(2, Style.WARNING, open.get());
    } else {
      failures(unlistedFailures(summary));
      new NotExaminedSection(page, causes.room())
          .renderWhatFits(
              summary.notExamined(), detail, detail == TextLength.PLAN ? Integer.MAX_VALUE : 0);
    }
    String rest = causes.rest().map(words -> words + " ").orElse("");
    if (causes.room() != Room.AMPLE) {
      page.paragraph(
          2,
          causes.certaintyBesideAccount().map(words -> "How sure: " + words + ". ").orElse("")
              + rest
              + tip
              + "More: --verbose.");
      return;
    }
    howSure(causes.certaintyBesideAccount());
    if (rest.isEmpty()) {
      lastLine(causes, tip);
    } else {
      page.paragraph(2, rest + tip + "Proof: --verbose.");
    }
  }

  private void lastLine(Causes causes, String tip) throws IOException {
    page.heading(
        2, Style.FAINT, tip + "Proof: --verbose. See logdiff explain " + causes.ids().get(0));
  }

  /** What comes before the plan. */
  public void head(Summary summary) throws IOException {
    verdict(summary);
    if (detail != TextLength.QUIET) {
      paragraphs(summary, true);
    }
  }

  /** The first lines. */
  public void verdict(Summary summary) throws IOException {
    page.heading(0, summary.style(), summary.verdict());
    if (detail != TextLength.QUIET && !summary.coverage().isEmpty()) {
      page.paragraph(2, String.join(" ", summary.coverage()));
    }
  }

  private void paragraphs(Summary summary, boolean isFirstApart) throws IOException {
    boolean isLong =
        summary.paragraphs().stream().anyMatch(each -> !each.points().isEmpty())
            || summary.causes().hasErrorsOrWarnings();
    boolean isApart = isFirstApart;
    for (Paragraph paragraph : summary.paragraphs()) {
      // On a crowded screen, the sentence above a list sets it apart.
      boolean isList =
          !paragraph.points().isEmpty()
              && (paragraph.text().isEmpty()
                  || !summary.causes().sumsUpPartitions()
                  || summary.causes().room() == Room.AMPLE);
      if (isLong && (isApart || isList)) {
        page.blank();
      }
      isApart = !paragraph.points().isEmpty() && summary.causes().room() == Room.AMPLE;
      if (!paragraph.text().isEmpty()) {
        page.heading(2, paragraph.style(), paragraph.text());
      }
      for (String point : paragraph.points()) {
        page.item(2, "- ", point);
      }
    }
  }

  /**
   * What comes after the plan.
   *
   * @param room lines for what was not examined and does not affect the verdict
   */
  public void foot(Summary summary, int room) throws IOException {
    if (limits(summary, room, false)) {
      howSure(summary.causes().certainty());
      page.heading(2, Style.FAINT, "Proof: --verbose. " + background(summary.causes()));
      fingerprints(summary.causes().fingerprints());
    }
  }

  /** Prints what was left out. Returns whether tips should follow. */
  private boolean limits(Summary summary, int room, boolean isTerse) throws IOException {
    boolean hasTips = summary.causes().hasErrorsOrWarnings() && detail != TextLength.QUIET;
    if (hasTips) {
      page.blank();
    }
    unfinished(summary, room, isTerse);
    return hasTips;
  }

  private void howSure(Optional<String> certainty) throws IOException {
    if (certainty.isPresent()) {
      page.paragraph(2, "How sure: " + certainty.get() + ".");
    }
  }

  private String background(Causes causes) {
    List<String> ids = causes.ids();
    return "Background: logdiff explain "
        + ids.get(0)
        + (ids.size() == 1 ? "" : " (also " + String.join(", ", ids.subList(1, ids.size())) + ")");
  }

  /** The findings without a paragraph, and what was not done or not examined. */
  private void unfinished(Summary summary, int room, boolean isTerse) throws IOException {
    Optional<String> rest = summary.causes().rest();
    if (rest.isPresent() && detail != TextLength.QUIET) {
      page.paragraph(2, rest.get());
    }
    failures(unlistedFailures(summary));
    NotExaminedSection gaps = new NotExaminedSection(page, summary.causes().room());
    if (isTerse) {
      gaps.renderWhatFits(summary.notExamined(), detail, room);
    } else {
      gaps.render(summary.notExamined(), detail, room);
    }
  }

  /** Those that the list of what was not examined does not repeat. */
  private static List<String> unlistedFailures(Summary summary) {
    List<String> listed =
        summary.notExamined().open().stream().limit(NotExaminedSection.MOST_OPEN_IF_TIGHT).toList();
    return summary.failures().stream().filter(each -> !listed.contains(each)).toList();
  }

  /** They have gone to standard error too, but a stored report must not lack them. */
  public void failures(List<String> failures) throws IOException {
    int most = detail == TextLength.VERBOSE ? failures.size() : MOST_FAILURES;
    for (String failure : failures.stream().limit(most).toList()) {
      page.heading(2, Style.BAD, "Not done: " + failure);
    }
    if (failures.size() > most) {
      page.heading(2, Style.BAD, "Not done: " + (failures.size() - most) + " more; see --verbose.");
    }
  }

  /** Muting is for scheduled runs, so the shell does not offer it. */
  private void fingerprints(List<String> all) throws IOException {
    if (!all.isEmpty() && !page.isAtPrompt()) {
      page.heading(
          2,
          Style.FAINT,
          all.size() == 1 ? "Fingerprint (to mute it with --known): " + all.get(0) : HOW_TO_MUTE);
    }
  }
}
