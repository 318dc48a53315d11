package org.logdiff.cli.compare.text;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.diagnosis.assess.FindingGroup;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.TopicSummary;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.cli.compare.summary.ComparisonSummary;
import org.logdiff.cli.compare.summary.CoverageLines;
import org.logdiff.cli.compare.summary.NotCompared;
import org.logdiff.cli.compare.summary.PartitionSummary;
import org.logdiff.cli.compare.summary.Tallies;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.console.TextLength;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.cli.output.monitoring.ShownState;
import org.logdiff.cli.output.text.AskedKeyLines;
import org.logdiff.cli.output.text.KeyLine;
import org.logdiff.cli.output.text.NotExaminedSection;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.output.text.PlanSection;
import org.logdiff.cli.output.text.Summary;
import org.logdiff.cli.output.text.SummaryText;

/** A comparison for people: one screen, or that and the proof. */
public final class TextRenderer {
  /** Of partitions in full, of healthy ones by name, and of lines in a list. */
  private static final int MOST_SHOWN = 10;

  private final Paint paint;
  private final Printable printable;
  private final KeyDisclosure keys;
  private final TextLength detail;
  private final boolean showsAll;
  private boolean isByPartition;

  /**
   * @param showsAll whether the proof has every finding, and a line for every healthy partition
   */
  public TextRenderer(
      Paint paint, Printable printable, KeyDisclosure keys, TextLength detail, boolean showsAll) {
    this.paint = paint;
    this.printable = printable;
    this.keys = keys;
    this.detail = showsAll && detail != TextLength.QUIET ? TextLength.VERBOSE : detail;
    this.showsAll = showsAll;
  }

  /** Prints the verdict and a line for each broken partition, in place of the screen. */
  public TextRenderer byPartition(boolean isAsked) {
    isByPartition = isAsked;
    return this;
  }

  /** With what a state file adds. */
  public void render(Result<ComparisonReport> result, Optional<ShownState> state, Appendable out)
      throws IOException {
    render(result, out);
    if (state.isPresent()) {
      new StateText(new Page(out, paint, printable), detail, state.get().showsNames())
          .render(state.get());
    }
  }

  public void render(Result<ComparisonReport> result, Appendable out) throws IOException {
    ComparisonReport report = result.report();
    Page page = new Page(out, paint, printable);
    KeyLine keyLine = new KeyLine(printable, keys);
    ComparisonSummary summary = new ComparisonSummary(result);
    if (isByPartition) {
      Summary words = summary.screen(keyLine, TextLength.SUMMARY);
      SummaryText brief = new SummaryText(page, TextLength.QUIET);
      brief.verdict(words);
      FittedScreen.table(summary.table(), page);
      brief.foot(words, 0);
      return;
    }
    new FittedScreen(summary, result.plan(), keyLine, detail).render(page);
    if (detail != TextLength.VERBOSE) {
      return;
    }
    SummaryText screen = new SummaryText(page, detail);
    PartitionText sections = new PartitionText(page, keyLine, showsAll);
    if (report.partitions().size() == 1) {
      sections.renderInFull(summary.partitions().get(0));
    } else {
      List<PartitionSummary> unwell = summary.gravestFirst();
      for (int i = 0; i < unwell.size(); i++) {
        if (i == MOST_SHOWN && !showsAll) {
          page.paragraph(
              0,
              "The other partitions follow in brief. For their proof, add --partition T-P or --all.");
        }
        if (showsAll || i < MOST_SHOWN) {
          sections.renderInFull(unwell.get(i));
        } else {
          sections.renderBriefly(unwell.get(i));
        }
      }
      healthy(summary.healthy(), sections, page);
    }
    new NotExaminedSection(page).render(report.notExamined());
    new PlanSection(page, new AskedKeyLines(keyLine)).render(result.plan(), detail);
    screen.tips(summary.causes());
    conclude(report, summary, page);
    screen.failures(report.failures());
  }

  private void healthy(List<PartitionSummary> partitions, PartitionText sections, Page page)
      throws IOException {
    page.blank();
    if (showsAll || partitions.size() <= MOST_SHOWN) {
      for (PartitionSummary partition : partitions) {
        sections.renderInShort(partition);
      }
      return;
    }
    page.paragraph(
        0,
        partitions.size()
            + (partitions.stream().allMatch(partition -> partition.report().findingsKnown() == 0)
                ? " partitions are consistent and have no findings"
                : " partitions have no new findings")
            + "; --all lists them.");
    Map<String, List<String>> byRemark = new LinkedHashMap<>();
    for (PartitionSummary partition : partitions) {
      Stream.concat(
              partition.behind().stream().map(replica -> replica.name() + " is behind"),
              partition.report().notExamined().stream()
                  .map(gap -> NotExaminedSection.lead(gap) + NotExaminedSection.line(gap)))
          .forEach(remark ->
              byRemark.computeIfAbsent(remark, key -> new ArrayList<>()).add(partition.name()));
    }
    for (Map.Entry<String, List<String>> remark : byRemark.entrySet()) {
      page.item(2, "- ", Words.some(remark.getValue(), FindingGroup.FEW) + ": " + remark.getKey());
    }
  }

  private static void verdict(ComparisonReport report, Page page) throws IOException {
    page.heading(
        0,
        Phrases.style(report.verdict()),
        "Verdict: "
            + CoverageLines.verdict(report.verdict(), report.partitions())
            + NotCompared.in(report).after(report.verdict())
            + ". "
            + Tallies.of(report.partitions()));
  }

  /** What a reader of the last lines must know; one partition has said it all at its top. */
  private void conclude(ComparisonReport report, ComparisonSummary summary, Page page)
      throws IOException {
    List<PartitionReport> partitions = report.partitions();
    Verdict only = partitions.size() == 1 ? partitions.get(0).verdict() : null;
    boolean saidAll = only == report.verdict() && report.failures().isEmpty();
    if (saidAll || partitions.isEmpty()) {
      return;
    }
    page.blank();
    List<TopicSummary> topics = TopicSummary.of(partitions);
    if (partitions.size() > 1 && (showsAll || topics.size() <= MOST_SHOWN)) {
      page.heading(0, Paint.Style.STRONG, "Topics");
      for (TopicSummary topic : topics) {
        page.item(2, "- ", topic.topic() + ": " + Tallies.of(topic));
      }
      page.blank();
    }
    verdict(report, page);
    if (partitions.size() > 1) {
      named(Verdict.INCONSISTENT, summary, page);
      named(Verdict.UNDETERMINED, summary, page);
      notAllExamined(partitions, page);
    }
  }

  private static void named(Verdict verdict, ComparisonSummary summary, Page page)
      throws IOException {
    List<String> names =
        summary.partitions().stream()
            .filter(partition -> partition.report().verdict() == verdict)
            .map(TextRenderer::withReplicas)
            .toList();
    if (!names.isEmpty()) {
      page.item(
          2,
          Phrases.name(verdict) + ": ",
          names.size() > MOST_SHOWN ? Words.some(names, MOST_SHOWN) : String.join(", ", names));
    }
  }

  /** Else "consistent" would be taken for more than it is, as where a replica was not given. */
  private static void notAllExamined(List<PartitionReport> partitions, Page page)
      throws IOException {
    long open = partitions.stream().filter(p -> !p.notExamined().isEmpty()).count();
    if (open > 0) {
      page.item(
          2,
          "not fully examined: ",
          Figures.count((int) open, "partition") + "; what was left out may hide a fault");
    }
  }

  /** As in {@code foo-0 (kafka2)}: those that its errors are laid to. */
  private static String withReplicas(PartitionSummary partition) {
    List<String> wrong = partition.wrong();
    return partition.name() + (wrong.isEmpty() ? "" : " (" + Words.and(wrong) + ")");
  }
}
