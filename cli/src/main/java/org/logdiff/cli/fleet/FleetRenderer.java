package org.logdiff.cli.fleet;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.assess.FindingGroup;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.Phrases;

/** The summary of a fleet, for people. */
public final class FleetRenderer {
  private static final int MOST_ON_SCREEN = 5;

  private final Page page;
  private final int most;

  private FleetRenderer(Appendable out, Printable printable, int most) {
    page = new Page(out, new Paint(false), printable);
    this.most = most;
  }

  /** Stores all of it with the results, and shows the first lines of each list. */
  public static void publish(FleetSummary summary, ResultFiles files, Console console)
      throws IOException {
    store(summary, files);
    new FleetRenderer(console.out(), console.printable(), MOST_ON_SCREEN).render(summary);
  }

  /** Only stores it. */
  public static void store(FleetSummary summary, ResultFiles files) throws IOException {
    StringBuilder whole = new StringBuilder();
    new FleetRenderer(whole, new Printable(true), Integer.MAX_VALUE).render(summary);
    files.write(FleetResults.SUMMARY, whole.toString().getBytes(StandardCharsets.UTF_8));
  }

  private void render(FleetSummary summary) throws IOException {
    page.paragraph(
        0,
        "Verdict: "
            + (summary.verdict() == Verdict.CONSISTENT && summary.restsOnKnownFindings()
                ? "no new errors"
                : Phrases.name(summary.verdict()))
            + ". "
            + Figures.count(summary.clusters(), "cluster")
            + "; partitions: "
            + counts(summary.verdicts())
            + ".");
    page.item(0, "Findings: ", counts(summary.findings()) + ".");
    list(
        "Most urgent",
        summary.gravestFirst().stream()
            .map(each ->
                each.name()
                    + ": "
                    + each.consequence()
                    + (each.now() == null ? "" : " To do first: " + each.now() + "."))
            .toList());
    list(
        "Brokers",
        summary.brokers().stream()
            .map(broker ->
                broker.name()
                    + ": "
                    + (broker.probableErrors() == broker.errors() ? "probably " : "")
                    + Figures.count(broker.errors(), "error")
                    + (broker.probableErrors() == 0 || broker.probableErrors() == broker.errors()
                        ? ""
                        : " (" + broker.probableErrors() + " not proven)")
                    + " in "
                    + Figures.count(broker.partitions(), "partition")
                    + (broker.sinceMs() == Long.MAX_VALUE
                        ? ""
                        : ", since " + Times.readable(broker.sinceMs())))
            .toList());
    list("Not done", lines(summary.failures()));
    list("Not examined, and notes on the input", lines(summary.notes()));
    page.blank();
    page.paragraph(0, "For details and what to do: logdiff EVIDENCE/CLUSTER --partition T-P");
  }

  private static String counts(Map<String, Long> counts) {
    return counts.isEmpty()
        ? "none"
        : counts.entrySet().stream()
            .map(count -> count.getValue() + " " + count.getKey())
            .collect(Collectors.joining(", "));
  }

  private static List<String> lines(Map<String, List<String>> namesByLine) {
    return namesByLine.entrySet().stream()
        .map(line -> Words.some(line.getValue(), FindingGroup.FEW) + ": " + line.getKey())
        .toList();
  }

  private void list(String title, List<String> lines) throws IOException {
    if (!lines.isEmpty()) {
      page.blank();
      page.paragraph(0, title);
    }
    for (String line : lines.subList(0, Math.min(most, lines.size()))) {
      page.item(2, "- ", line);
    }
    if (lines.size() > most) {
      page.item(2, "- ", "and " + (lines.size() - most) + " more in " + FleetResults.SUMMARY);
    }
  }
}
