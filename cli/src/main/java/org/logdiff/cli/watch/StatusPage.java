package org.logdiff.cli.watch;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import org.logdiff.analysis.plan.words.Shell;
import org.logdiff.analysis.replica.request.BrokerNames;
import org.logdiff.cli.output.html.HtmlWriter;
import org.logdiff.cli.output.html.PageHead;
import org.logdiff.cli.output.json.Names;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.output.text.RememberedText;
import org.logdiff.cli.output.text.Times;
import org.logdiff.cli.watch.Observer.Observed;
import org.logdiff.cli.watch.WatchStatus.Comparisons;
import org.logdiff.live.state.Standing;
import org.logdiff.live.state.StateSummary;

/** The page {@code /}: what the state file says now, and what the last runs have printed. */
final class StatusPage {
  private static final int MOST_FINDINGS = 50;
  private static final int MOST_NAMED = 10;

  private final WatchStatus status;
  private final HtmlWriter html;

  private StatusPage(WatchStatus status, HtmlWriter html) {
    this.status = status;
    this.html = html;
  }

  /**
   * @param options with which a comparison reaches the same cluster and state file
   */
  static String of(WatchStatus status, List<String> options) throws IOException {
    StringBuilder text = new StringBuilder();
    new StatusPage(status, new HtmlWriter(text, BrokerNames.BY_DIRECTORY)).write(options);
    return text.toString();
  }

  private void write(List<String> options) throws IOException {
    String title = "logdiff watch: " + status.runName();
    html.doctype();
    PageHead.write(html.begin("html", "lang", "en"), title);
    html.begin("body").begin("header").element("h1", title).endLine().begin("main");
    state(options);
    observation();
    for (Comparisons each : status.comparisons()) {
      comparisons(each);
    }
    // Relative links work behind a proxy too.
    html.begin("p").element("a", "Metrics", "href", "." + WatchServer.METRICS).endLine();
    html.endLine().endLine().endLine();
  }

  private void state(List<String> options) throws IOException {
    html.element("h2", "All partitions");
    if (!status.stateProblem().isEmpty()) {
      html.element("p", "This list is out of date, because " + status.stateProblem() + ".");
    }
    if (status.state().isEmpty()) {
      html.element("p", "No partition has been observed yet.");
      return;
    }
    StateSummary state = status.state().get();
    html.begin("ul");
    for (Standing standing : Standing.values()) {
      List<String> names = state.partitions().get(standing).stream().map(Object::toString).toList();
      if (!names.isEmpty()) {
        html.element(
            "li",
            Names.hyphenated(standing)
                + ": "
                + (standing == Standing.CONSISTENT
                    ? Phrases.count(names.size(), "partition", "partitions")
                    : Phrases.partitions(names)));
      }
    }
    html.endLine();
    if (!state.findings().isEmpty()) {
      findings(state.findings(), options);
    }
  }

  private void findings(List<StateSummary.Remembered> all, List<String> options)
      throws IOException {
    html.element("h3", "Findings").begin("ul");
    for (StateSummary.Remembered each : all.subList(0, Math.min(MOST_FINDINGS, all.size()))) {
      html.element("li", RememberedText.line(each, true));
    }
    html.endLine();
    if (all.size() > MOST_FINDINGS) {
      html.note((all.size() - MOST_FINDINGS) + " more are not listed.");
    }
    List<String> partitions =
        all.stream().map(each -> "--partition=" + each.partition()).distinct().toList();
    html.element(
        "p",
        "For the proof and a script that repairs "
            + (partitions.size() > MOST_NAMED ? "the first " + MOST_NAMED + " partitions" : "them")
            + ", run:");
    html.element(
        "pre",
        "logdiff %s %s --plan-script=plan.sh"
            .formatted(
                words(options),
                words(partitions.subList(0, Math.min(MOST_NAMED, partitions.size())))));
  }

  private static String words(List<String> words) {
    return words.stream().map(Shell::word).collect(Collectors.joining(" "));
  }

  private void observation() throws IOException {
    html.element("h2", "The last observation");
    if (status.observed().isEmpty()) {
      html.element("p", "The first one has not ended yet.");
      return;
    }
    Observed last = status.observed().get();
    if (!last.hasResult()) {
      html.element("p", "It failed at " + Times.readable(last.endedAtMs()) + ":");
      html.lines("pre", last.complaints());
    }
    if (status.lastWithResult().isPresent()) {
      Observed good = status.lastWithResult().get();
      html.element("p", "The result of " + Times.readable(good.endedAtMs()) + ":");
      html.lines("pre", good.text().lines().toList());
    }
  }

  private void comparisons(Comparisons of) throws IOException {
    ComparisonRecord record = of.record();
    html.element("h2", "The last " + of.kind().id() + " comparison");
    if (of.isRunning()) {
      html.element("p", "One has been running since " + Times.readable(record.startedAtMs()) + ".");
    } else if (of.kind() == ComparisonKind.SCHEDULED) {
      html.element("p", "The next one is due at " + Times.readable(status.nextScheduledMs()) + ".");
    } else if (record.startedAtMs() == ComparisonRecord.NEVER) {
      html.element("p", "None has been needed yet.");
    }
    if (record.failuresInARow() > 0) {
      html.element(
          "p",
          "The attempt of %s failed: %s."
              .formatted(Times.readable(record.endedAtMs()), record.problem()));
    }
    if (of.hasResult()) {
      html.begin("p").text("The result of " + Times.readable(record.result().atMs()) + " (");
      html.element("a", "the whole report", "href", "." + WatchServer.addressOfReport(of.kind()));
      html.text("):").endLine();
      html.lines("pre", record.result().text().lines().toList());
    }
  }
}
