package org.logdiff.cli.output.monitoring;

import java.io.IOException;
import java.util.List;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.cli.compare.summary.ComparisonSummary;
import org.logdiff.cli.compare.summary.LossRows;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.output.text.AskedKeyLines;
import org.logdiff.cli.output.text.BrokerMentions;
import org.logdiff.cli.output.text.KeyLine;
import org.logdiff.cli.output.text.Summary;
import org.logdiff.cli.output.text.SummaryText;

/** A comparison short enough for a chat or a ticket. */
public final class MarkdownSummary {
  private static final int MOST_LINES = 10;
  private static final int MOST_FINGERPRINTS = 3;

  private MarkdownSummary() {}

  /**
   * @param keys null for a summary that has neither keys nor their hashes
   */
  public static void write(
      Result<ComparisonReport> result, KeyLine keys, BrokerNames names, Appendable out)
      throws IOException {
    ComparisonSummary comparison = new ComparisonSummary(result);
    Summary summary = comparison.screen(null);
    BrokerMentions brokers = new BrokerMentions(names);
    String verdict = brokers.inProse(summary.verdict().replaceFirst("^Verdict: ", ""));
    out.append("**logdiff: " + text(verdict) + "**\n");
    for (String line : summary.coverage()) {
      out.append(text(line) + "\n");
    }
    for (Summary.Paragraph paragraph : summary.paragraphs()) {
      out.append(
          "\n"
              + text(brokers.inProse(paragraph.text()))
              + (paragraph.points().isEmpty() ? "\n" : "\n\n"));
      items(paragraph.points().stream().map(brokers::inProse).toList(), out);
    }
    out.append(summary.causes().rest().map(words -> "\n" + text(words) + "\n").orElse(""));
    losses(comparison.gravestRows(keys), out);
    List<Plan.Step> steps = result.plan().steps();
    if (!steps.isEmpty()) {
      out.append("\n**What to do** (logdiff --plan prints the checks and commands)\n\n");
    }
    for (int i = 0; i < steps.size(); i++) {
      out.append(
          (i + 1)
              + ". "
              + text(
                  PlanWords.title(steps.get(i))
                      + AskedKeyLines.NONE
                          .of(steps.get(i).actions().get(0))
                          .map(": "::concat)
                          .orElse("."))
              + "\n");
    }
    list("Not done", summary.failures(), out);
    list("Not examined, which leaves the verdict open", summary.notExamined().open(), out);
    list("Notes", summary.notExamined().others(), out);
    out.append(
        summary.causes().certainty().map(words -> "\nHow sure: " + words + ".\n").orElse(""));
    List<String> fingerprints = summary.causes().fingerprints();
    if (!fingerprints.isEmpty()) {
      out.append("\nFindings: " + String.join(", ", summary.causes().ids()) + ". ");
      out.append(
          fingerprints.size() > MOST_FINGERPRINTS
              ? SummaryText.HOW_TO_MUTE
              : "Fingerprints, for --known: " + Words.and(fingerprints));
      out.append("\n");
    }
  }

  private static void losses(LossRows losses, Appendable out) throws IOException {
    for (LossRows.OfReplica own : losses.lists()) {
      list(
          text(own.heading()),
          own.rows().stream()
              .map(row -> Words.capital(row.missing()) + ". " + row.effect() + " " + row.present())
              .toList(),
          out);
    }
    out.append(losses.rest().map(words -> "\n" + text(words) + "\n").orElse(""));
  }

  public static void write(RunSummary summary, Appendable out) throws IOException {
    out.append("**logdiff %s: %s.**\n".formatted(summary.command(), summary.verdict()));
    list("Errors", lines(summary, RunSummary.Result.FAILED), out);
    list("Undetermined", lines(summary, RunSummary.Result.UNDETERMINED), out);
    list("Warnings", lines(summary, RunSummary.Result.OK), out);
    list("Not done", summary.undone(), out);
  }

  private static List<String> lines(RunSummary summary, RunSummary.Result result) {
    return summary.subjects().stream()
        .filter(subject -> subject.result() == result)
        .flatMap(subject ->
            subject.lines().stream()
                .map(line -> subject.group() + ", " + subject.name() + ": " + line))
        .toList();
  }

  private static void list(String title, List<String> lines, Appendable out) throws IOException {
    if (!lines.isEmpty()) {
      out.append("\n**" + title + "**\n\n");
    }
    items(lines, out);
  }

  private static void items(List<String> lines, Appendable out) throws IOException {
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
