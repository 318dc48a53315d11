package org.logdiff.cli.text;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.FindingGroup;
import org.logdiff.analysis.report.Overview;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.TopicSummary;
import org.logdiff.analysis.report.Trust;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.analysis.report.Words;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.key.KeyDisclosure;

/** A comparison for people, at 80 columns. */
public final class TextRenderer {
  /** Of partitions in full, of healthy ones by name, and of lines in a list. */
  private static final int MOST_SHOWN = 10;

  private static final int MOST_IN_OVERVIEW = 4;

  private final Paint paint;
  private final Printable printable;
  private final KeyDisclosure keys;
  private final boolean showsAll;

  public TextRenderer(Paint paint, Printable printable, KeyDisclosure keys) {
    this(paint, printable, keys, false);
  }

  /**
   * @param showsAll whether every finding is told in full, and every healthy partition has a line
   */
  public TextRenderer(Paint paint, Printable printable, KeyDisclosure keys, boolean showsAll) {
    this.paint = paint;
    this.printable = printable;
    this.keys = keys;
    this.showsAll = showsAll;
  }

  public void render(ComparisonReport report, Appendable out) throws IOException {
    Page page = new Page(out, paint, printable);
    PartitionSection sections = new PartitionSection(page, new KeyLine(printable, keys), showsAll);
    if (report.partitions().size() == 1) {
      if (report.partitions().get(0).verdict() == Verdict.CONSISTENT
          && (report.verdict() != Verdict.CONSISTENT || report.otherReplicasNotCompared() > 0)) {
        verdict(report, page);
      }
      sections.renderInFull(report.partitions().get(0));
    } else if (!report.partitions().isEmpty()) {
      Overview overview = Overview.of(report.partitions());
      begin(report, overview, page);
      for (int i = 0; i < overview.gravestFirst().size(); i++) {
        if (i == MOST_SHOWN && !showsAll) {
          page.paragraph(
              0, "The others in short. For all about one: --partition T-P; about all: --all.");
        }
        if (showsAll || i < MOST_SHOWN) {
          sections.renderInFull(overview.gravestFirst().get(i));
        } else {
          sections.renderBriefly(overview.gravestFirst().get(i));
        }
      }
      healthy(
          report.partitions().stream().filter(PartitionSection::isWell).toList(), sections, page);
    }
    new NotExaminedSection(page).render(report.notExamined());
    conclude(report, page);
  }

  /** The first screen. */
  private static void begin(ComparisonReport report, Overview overview, Page page)
      throws IOException {
    verdict(report, page);
    for (String caveat : CoverageLines.caveats(report.verdict(), report.partitions())) {
      page.paragraph(2, caveat);
    }
    if (overview.consequence().isPresent()) {
      page.paragraph(2, overview.consequence().get());
    }
    list(
        "Coordinators",
        ImpactSection.failingCoordinators(overview.gravestFirst()),
        MOST_IN_OVERVIEW,
        page);
    list(
        "Brokers",
        overview.brokers().stream().map(OverviewLines::of).toList(),
        MOST_IN_OVERVIEW,
        page);
    list(
        "Topics with findings",
        TopicSummary.of(report.partitions()).stream()
            .filter(topic -> !topic.findings().isEmpty())
            .sorted(Comparator.comparingLong(topic -> -Overview.errors(topic.findings())))
            .map(topic -> topic.topic() + ": " + TopicTable.line(topic))
            .toList(),
        MOST_IN_OVERVIEW,
        page);
    list("Now", overview.now(), Integer.MAX_VALUE, page);
  }

  private static void list(String title, List<String> lines, int most, Page page)
      throws IOException {
    if (!lines.isEmpty()) {
      page.blank();
      page.heading(0, Style.STRONG, title);
    }
    for (String line : lines.stream().limit(most).toList()) {
      page.item(2, "- ", line);
    }
    if (lines.size() > most) {
      page.item(2, "- ", "and " + (lines.size() - most) + " more");
    }
  }

  private void healthy(List<PartitionReport> partitions, PartitionSection sections, Page page)
      throws IOException {
    page.blank();
    if (showsAll || partitions.size() <= MOST_SHOWN) {
      for (PartitionReport partition : partitions) {
        sections.renderInShort(partition);
      }
      return;
    }
    page.paragraph(
        0,
        partitions.size()
            + (partitions.stream().allMatch(partition -> partition.findingsKnown() == 0)
                ? " partitions are consistent and have no findings"
                : " partitions have no new findings")
            + "; --all lists them.");
    Map<String, List<String>> byRemark = new LinkedHashMap<>();
    for (PartitionReport partition : partitions) {
      Stream.concat(
              PartitionSection.behind(partition).stream()
                  .map(replica -> replica.name() + " is behind"),
              partition.notExamined().stream()
                  .map(gap -> NotExaminedSection.lead(gap) + NotExaminedSection.line(gap)))
          .forEach(
              remark ->
                  byRemark
                      .computeIfAbsent(remark, key -> new ArrayList<>())
                      .add(partition.partition()));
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
            + CoverageLines.replicas(report.partitions(), report.otherReplicasNotCompared())
                .map(words -> "; " + words)
                .orElse("")
            + ". "
            + OverviewLines.counts(report.partitions()));
  }

  /** What a reader of the last lines must know; one partition has said it all at its top. */
  private void conclude(ComparisonReport report, Page page) throws IOException {
    List<PartitionReport> partitions = report.partitions();
    Verdict only = partitions.size() == 1 ? partitions.get(0).verdict() : null;
    boolean saidAll = only == report.verdict() && report.failures().isEmpty();
    if (saidAll) {
      return;
    }
    page.blank();
    List<TopicSummary> topics = TopicSummary.of(partitions);
    if (partitions.size() > 1 && (showsAll || topics.size() <= MOST_SHOWN)) {
      new TopicTable(page).render(topics);
      page.blank();
    }
    verdict(report, page);
    if (partitions.size() > 1) {
      named(Verdict.INCONSISTENT, partitions, page);
      named(Verdict.UNDETERMINED, partitions, page);
      notAllExamined(partitions, page);
    }
    if (!report.failures().isEmpty()) {
      page.heading(
          0,
          Style.BAD,
          "Not done: "
              + Phrases.count(report.failures().size(), "thing that was", "things that were")
              + " asked for; the messages say why.");
    }
  }

  private static void named(Verdict verdict, List<PartitionReport> partitions, Page page)
      throws IOException {
    List<String> names =
        partitions.stream()
            .filter(partition -> partition.verdict() == verdict)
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
          "not all examined: ",
          Phrases.count((int) open, "partition", "partitions")
              + (open == 1
                  ? "; a fault may hide in what was left out"
                  : "; a fault may hide in what was left out"));
    }
  }

  /** As in {@code foo-0 (kafka2)}: those that its errors are laid to. */
  private static String withReplicas(PartitionReport partition) {
    List<String> wrong = Trust.of(partition).wrong();
    return partition.partition() + (wrong.isEmpty() ? "" : " (" + Phrases.joined(wrong) + ")");
  }
}
