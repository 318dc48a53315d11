package org.logdiff.cli.export;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.report.Brief;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingGroup;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.Overview;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.text.CoverageLines;
import org.logdiff.cli.text.OverviewLines;
import org.logdiff.cli.text.Phrases;

/** A comparison short enough for a chat or a ticket. It has no keys. */
public final class MarkdownSummary {
  private static final int MOST_LINES = 10;

  private MarkdownSummary() {}

  public static void write(ComparisonReport report, Appendable out) throws IOException {
    Overview overview = Overview.of(report.partitions());
    out.append(
        "**logdiff: "
            + CoverageLines.verdict(report.verdict(), report.partitions())
            + ".** "
            + OverviewLines.counts(report.partitions())
            + "\n");
    for (String line : CoverageLines.of(report)) {
      out.append(text(line) + "\n");
    }
    out.append(overview.consequence().map(sentence -> "\n" + text(sentence) + "\n").orElse(""));
    list("Now", overview.now(), out);
    list("Brokers", overview.brokers().stream().map(OverviewLines::of).toList(), out);
    list("Partitions", overview.gravestFirst().stream().map(MarkdownSummary::line).toList(), out);
    list(
        "Evidence",
        report.notExamined().stream()
            .filter(NotExamined::isRemark)
            .map(note -> note.what() + ": " + note.why())
            .toList(),
        out);
    list("Not done", report.failures(), out);
    list(
        "Not examined",
        Stream.concat(
                report.notExamined().stream(),
                report.partitions().stream().flatMap(partition -> partition.notExamined().stream()))
            .filter(gap -> !gap.isRemark())
            .map(gap -> gap.what() + ": " + gap.why())
            .distinct()
            .toList(),
        out);
  }

  private static String line(PartitionReport partition) {
    return partition.partition()
        + ": "
        + FindingGroup.of(partition.findings()).stream()
            .findFirst()
            .map(group -> Phrases.tally(partition.findings()) + ". " + group.summary())
            .orElse(Phrases.name(partition.verdict()))
        + Brief.of(partition).map(brief -> ". Wrong: " + brief.who()).orElse("")
        + fingerprints(partition.findings());
  }

  /** So that the summary can be given to {@code --known}. */
  static String fingerprints(List<Finding> findings) {
    List<FindingGroup> groups = FindingGroup.of(findings);
    return groups.isEmpty()
        ? ""
        : groups.stream()
            .map(FindingGroup::fingerprint)
            .collect(Collectors.joining(", ", " (fingerprint ", ")"));
  }

  private static void list(String title, List<String> lines, Appendable out) throws IOException {
    if (!lines.isEmpty()) {
      out.append("\n**" + title + "**\n\n");
    }
    for (String line : lines.stream().limit(MOST_LINES).toList()) {
      out.append("- " + text(line) + "\n");
    }
    if (lines.size() > MOST_LINES) {
      out.append("- and " + (lines.size() - MOST_LINES) + " more\n");
    }
  }

  private static String text(String raw) {
    return new Printable(true).text(raw).replaceAll("[\\\\`*_\\[\\]<>#|~&@!$]", "\\\\$0");
  }
}
