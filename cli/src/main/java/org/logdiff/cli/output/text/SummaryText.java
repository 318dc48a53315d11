package org.logdiff.cli.output.text;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.plan.Plan;
import org.logdiff.cli.console.Detail;
import org.logdiff.cli.console.Paint.Style;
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

  /** From so many lines of text on, a table's screen does without the tip on muting findings. */
  private static final int SCREEN_LINES = 20;

  private static final int MOST_FAILURES = 3;

  private final Page page;
  private final Detail detail;

  public SummaryText(Page page, Detail detail) {
    this.page = page;
    this.detail = detail;
  }

  /** All of it, unless it is verbose: then the proof and {@link #failures} are still to come. */
  public void render(Summary summary, Plan plan, boolean isComparison) throws IOException {
    head(summary);
    Optional<PlacedFinding> gravest = summary.causes().gravest();
    if (isComparison
        && (detail == Detail.SUMMARY || detail == Detail.PLAN)
        && gravest.isPresent()) {
      new PictureDrawing(page).renderSmall(gravest.get(), summary.causes().isInOnePartition());
    }
    new PlanSection(page).render(plan, detail);
    if (detail != Detail.VERBOSE) {
      foot(
          summary,
          summary.style() == Style.GOOD && !summary.causes().hasErrorsOrWarnings()
              ? HEALTHY_LINES
                  - page.linesOnTerminal()
                  - (summary.causes().rest().isPresent() ? 1 : 0)
              : page.linesOnTerminal() < CROWDED_LINES ? NOT_EXAMINED_LINES : 0,
          isComparison ? gravest.flatMap(NextCommand::after) : Optional.empty());
    }
  }

  /**
   * A table in place of the picture and of the paragraphs on lost tombstones and markers.
   *
   * @param summary without those paragraphs
   */
  public void render(Summary summary, LossTable table, Plan plan) throws IOException {
    verdict(summary);
    page.blank();
    table.render(page);
    paragraphs(summary, false);
    new PlanSection(page).render(plan, detail);
    page.blank();
    unfinished(summary, 0);
    Optional<String> certainty = summary.causes().certainty();
    if (certainty.isPresent()) {
      page.paragraph(2, "How sure: " + certainty.get() + ".");
    }
    if (page.linesOnTerminal() < CROWDED_LINES) {
      page.heading(2, Style.FAINT, "All causes, and the proof: --verbose.");
    }
    if (page.linesOnTerminal() < SCREEN_LINES) {
      fingerprints(summary.causes().fingerprints());
    }
  }

  /** What comes before the plan. */
  public void head(Summary summary) throws IOException {
    verdict(summary);
    if (detail != Detail.QUIET) {
      paragraphs(summary, true);
    }
  }

  private void verdict(Summary summary) throws IOException {
    page.heading(0, summary.style(), summary.verdict());
    if (detail != Detail.QUIET && !summary.coverage().isEmpty()) {
      page.paragraph(2, String.join(" ", summary.coverage()));
    }
  }

  private void paragraphs(Summary summary, boolean isFirstApart) throws IOException {
    boolean isLong =
        summary.paragraphs().stream().anyMatch(each -> !each.points().isEmpty())
            || summary.causes().hasErrorsOrWarnings();
    boolean isApart = isFirstApart;
    for (Paragraph paragraph : summary.paragraphs()) {
      if (isLong && (isApart || !paragraph.points().isEmpty())) {
        page.blank();
      }
      isApart = !paragraph.points().isEmpty();
      page.heading(2, paragraph.style(), paragraph.text());
      for (String point : paragraph.points()) {
        page.item(2, "- ", point);
      }
    }
  }

  /**
   * What comes after the plan.
   *
   * @param room lines for what was not examined and does not affect the verdict
   * @param next a sentence that names the command to run next
   */
  public void foot(Summary summary, int room, Optional<String> next) throws IOException {
    Causes causes = summary.causes();
    boolean isShort = !causes.hasErrorsOrWarnings();
    if (!isShort && detail != Detail.QUIET) {
      page.blank();
    }
    unfinished(summary, room);
    if (!causes.hasErrorsOrWarnings() || detail == Detail.QUIET) {
      return;
    }
    Optional<String> certainty = causes.certainty();
    if (certainty.isPresent()) {
      page.paragraph(2, "How sure: " + certainty.get() + ".");
    }
    if (next.isPresent()) {
      page.heading(2, Style.FAINT, next.get());
    }
    List<String> ids = causes.ids();
    page.heading(
        2,
        Style.FAINT,
        "Proof: --verbose. Background: logdiff explain "
            + ids.get(0)
            + (ids.size() == 1
                ? ""
                : " (also " + String.join(", ", ids.subList(1, ids.size())) + ")"));
    fingerprints(causes.fingerprints());
  }

  /** The findings without a paragraph, and what was not done or not examined. */
  private void unfinished(Summary summary, int room) throws IOException {
    Optional<String> rest = summary.causes().rest();
    if (rest.isPresent() && detail != Detail.QUIET) {
      page.paragraph(2, rest.get());
    }
    failures(summary.failures());
    new NotExaminedSection(page).render(summary.notExamined(), detail, room);
  }

  /** They have gone to standard error too, but a stored report must not lack them. */
  public void failures(List<String> failures) throws IOException {
    int most = detail == Detail.VERBOSE ? failures.size() : MOST_FAILURES;
    for (String failure : failures.stream().limit(most).toList()) {
      page.heading(2, Style.BAD, "Not done: " + failure);
    }
    if (failures.size() > most) {
      page.heading(2, Style.BAD, "Not done: " + (failures.size() - most) + " more; see --verbose.");
    }
  }

  private void fingerprints(List<String> all) throws IOException {
    if (!all.isEmpty()) {
      page.heading(
          2,
          Style.FAINT,
          all.size() == 1 ? "Fingerprint (to mute it with --known): " + all.get(0) : HOW_TO_MUTE);
    }
  }
}
