package org.logdiff.cli.compare.text;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.cli.console.TextLength;
import org.logdiff.cli.output.monitoring.ShownState;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.output.text.RememberedText;
import org.logdiff.cli.output.text.WithoutVerdict;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.state.Standing;
import org.logdiff.live.state.StateSummary;

/** What the state file adds to a comparison: earlier findings, and the age of the verdicts. */
public final class StateText {
  private final Page page;
  private final TextLength detail;
  private final boolean showsNames;

  /**
   * @param showsNames false for a redacted report, which gets only the numbers
   */
  public StateText(Page page, TextLength detail, boolean showsNames) {
    this.page = page;
    this.detail = detail;
    this.showsNames = showsNames;
  }

  public void render(ShownState shown) throws IOException {
    StateSummary state = shown.summary();
    if (detail == TextLength.QUIET) {
      return;
    }
    page.paragraph(2, overview(state));
    for (WithoutVerdict each : WithoutVerdict.of(state)) {
      page.item(
          2,
          "- ",
          each.why()
              + ": "
              + names(each.partitions())
              + (each.standing() == Standing.HIDDEN ? "; " + StateSummary.IF_HIDDEN : "")
              + ".");
    }
    if (!state.run().overBudget().isEmpty()) {
      page.item(
          2,
          "- ",
          "Larger than the whole --budget: "
              + names(state.run().overBudget())
              + ". Raise the budget, or add a run without one.");
    }
    if (!state.gaps().isEmpty()) {
      page.item(
          2,
          "- ",
          "No run observed "
              + names(List.copyOf(state.gaps().keySet()))
              + " "
              + RememberedText.unobserved(state.gaps())
              + ".");
    }
    if (!state.run().postponed().isEmpty()) {
      page.item(
          2,
          "- ",
          "Left for a later run, because the broker of a replica is down: "
              + names(state.run().postponed())
              + ". Start "
              + (state.awaited().size() == 1
                  ? "broker " + state.awaited().keySet().iterator().next()
                  : "that broker")
              + "; a larger budget does not help. To compare the other replicas now, use --partition.");
    }
    if (!shown.inconsistentElsewhere().isEmpty()) {
      page.item(
          2,
          "- ",
          "Not selected, and still with errors that count in the metrics: "
              + names(shown.inconsistentElsewhere())
              + ".");
    }
    findings(state.findings());
  }

  private static String overview(StateSummary state) {
    int muted = state.muted().size();
    List<String> sentences = new ArrayList<>();
    sentences.add(
        "State file: %s of %s compared in this run; %s consistent in all%s."
            .formatted(
                Figures.number(state.comparedNow()),
                Figures.count(state.total(), "partition"),
                Figures.number(state.count(Standing.CONSISTENT) - muted),
                muted == 0 ? "" : ", and " + muted + " with errors that --known mutes"));
    state
        .run()
        .resumedRunMs()
        .ifPresent(
            ms -> sentences.add("It continued the unfinished run of " + Times.readable(ms) + "."));
    state
        .oldestVerdictAgeMs()
        .ifPresent(ms -> sentences.add("The oldest verdict is " + Figures.duration(ms) + " old."));
    if (state.withOneReplica() > 0) {
      sentences.add(
          Figures.count(state.withOneReplica(), "further partition has", "further partitions have")
              + " only one replica.");
    }
    return String.join(" ", sentences);
  }

  private String names(List<TopicPartition> partitions) {
    List<String> names = partitions.stream().map(Object::toString).toList();
    if (!showsNames) {
      return Figures.count(names.size(), "partition");
    }
    return detail == TextLength.VERBOSE ? String.join(", ", names) : Phrases.partitions(names);
  }

  private void findings(List<StateSummary.Remembered> all) throws IOException {
    new RememberedText(page, detail, showsNames).findings(all);
    Optional<StateSummary.Remembered> first =
        all.stream().filter(StateSummary.Remembered::canBeShown).findFirst();
    if (first.isPresent()) {
      page.paragraph(
          2,
          "For the proof and the plan, or after a repair, run this command again with --partition "
              + (showsNames ? first.get().partition() : "T-P")
              + ".");
    }
  }
}
