package org.logdiff.cli.compare.text;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.report.Severity;
import org.logdiff.cli.console.Detail;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.output.text.Times;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.state.Standing;
import org.logdiff.live.state.StateSummary;
import org.logdiff.live.state.StoredVerdict.StoredFindings;

/** What the state file adds to a comparison: earlier findings, and the age of the verdicts. */
public final class StateText {
  private static final int MOST_FINDINGS = 3;

  private final Page page;
  private final Detail detail;
  private final boolean showsNames;

  /**
   * @param showsNames false for a redacted report, which gets only the numbers
   */
  public StateText(Page page, Detail detail, boolean showsNames) {
    this.page = page;
    this.detail = detail;
    this.showsNames = showsNames;
  }

  public void render(StateSummary state) throws IOException {
    if (detail == Detail.QUIET) {
      return;
    }
    page.paragraph(2, overview(state));
    for (Standing standing : Standing.values()) {
      if (standing != Standing.CONSISTENT
          && standing != Standing.INCONSISTENT
          && state.count(standing) > 0) {
        page.item(
            2,
            "- ",
            meaning(standing, state) + ": " + names(state.partitions().get(standing)) + ".");
      }
    }
    if (!state.overBudget().isEmpty()) {
      page.item(
          2,
          "- ",
          "Larger than the whole --budget: "
              + names(state.overBudget())
              + ". Raise the budget, or add a run without one.");
    }
    if (!state.vanished().isEmpty()) {
      page.item(
          2,
          "- ",
          "Had findings, and is deleted, no longer compacted, or hidden from this client: "
              + names(state.vanished())
              + ".");
    }
    findings(state.findings());
  }

  private static String overview(StateSummary state) {
    List<String> sentences = new ArrayList<>();
    sentences.add(
        "State file: %d of %s compared in this run; %d consistent in all."
            .formatted(
                state.comparedNow(),
                Phrases.count(state.total(), "partition", "partitions"),
                state.count(Standing.CONSISTENT)));
    state
        .resumedRunMs()
        .ifPresent(
            ms -> sentences.add("It continued the unfinished run of " + Times.readable(ms) + "."));
    state
        .oldestVerdictAgeMs()
        .ifPresent(ms -> sentences.add("The oldest verdict is " + Times.span(ms) + " old."));
    if (state.withOneReplica() > 0) {
      sentences.add(
          Phrases.count(state.withOneReplica(), "further partition has", "further partitions have")
              + " only one replica.");
    }
    return String.join(" ", sentences);
  }

  private static String meaning(Standing standing, StateSummary state) {
    return switch (standing) {
      case NEVER_COMPARED -> "Never compared";
      case UNDETERMINED -> "Undetermined at the last attempt";
      case OUTDATED -> "Not compared since a long outage, a new replica or an unexplained election";
      case TOO_OLD ->
          "Last compared more than " + Times.span(state.maxAgeMs()) + " ago (--max-age)";
      case INCONSISTENT, CONSISTENT -> throw new IllegalArgumentException(standing.name());
    };
  }

  private String names(List<TopicPartition> partitions) {
    List<String> names = partitions.stream().map(Object::toString).toList();
    if (!showsNames) {
      return Phrases.count(names.size(), "partition", "partitions");
    }
    return detail == Detail.VERBOSE ? String.join(", ", names) : Phrases.partitions(names);
  }

  private void findings(List<StateSummary.Remembered> all) throws IOException {
    if (all.isEmpty()) {
      return;
    }
    page.blank();
    page.heading(
        2,
        all.get(0).stored().severity() == Severity.ERROR ? Style.BAD : Style.WARNING,
        "Found by earlier runs, and not compared clean since:");
    int most = detail == Detail.VERBOSE ? all.size() : Math.min(MOST_FINDINGS, all.size());
    for (StateSummary.Remembered each : all.subList(0, most)) {
      StoredFindings stored = each.stored();
      page.item(
          2,
          "- ",
          (showsNames ? each.partition() + ": " : "")
              + stored.id()
              + (showsNames && stored.replica() != null ? " on " + stored.replica() : "")
              + " ("
              + Phrases.count(
                  each.count(),
                  Phrases.name(stored.severity()),
                  Phrases.name(stored.severity()) + "s")
              + ", found "
              + Times.readable(stored.foundAtMs())
              + ")");
    }
    if (all.size() > most) {
      page.item(2, "- ", (all.size() - most) + " more: see --verbose.");
    }
    page.paragraph(
        2,
        "For the proof and the plan, or after a repair, run this command again with --partition "
            + (showsNames ? all.get(0).partition() : "T-P")
            + ".");
  }
}
