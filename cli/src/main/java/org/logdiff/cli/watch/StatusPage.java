package org.logdiff.cli.watch;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.logdiff.analysis.advice.plan.words.Command;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.cli.output.html.HtmlWriter;
import org.logdiff.cli.output.html.PageHead;
import org.logdiff.cli.output.json.Names;
import org.logdiff.cli.risk.ShownStep;
import org.logdiff.cli.watch.WatchStatus.Comparisons;

/** The page {@code /}: one verdict and what to do about it, and then the tables behind it. */
final class StatusPage {
  private final WatchStatus status;
  private final long nowMs;
  private final HtmlWriter html;

  private StatusPage(WatchStatus status, long nowMs, HtmlWriter html) {
    this.status = status;
    this.nowMs = nowMs;
    this.html = html;
  }

  static String of(WatchStatus status, long nowMs) throws IOException {
    StringBuilder text = new StringBuilder();
    new StatusPage(status, nowMs, new HtmlWriter(text, BrokerNames.STORED)).write();
    return text.toString();
  }

  private void write() throws IOException {
    List<Concern> concerns = new ArrayList<>(Concerns.of(status, nowMs));
    Concern gravest = concerns.get(0);
    // The reader must learn first that the rest of the page may be out of date.
    concerns.sort(Comparator.comparing(each -> each.level() != Concern.Level.BLIND));
    Concern verdict = concerns.get(0);
    html.doctype();
    PageHead.writeOfStatus(
        html.begin("html", "lang", "en"), status.setup().runName() + ": " + verdict.sentence());
    html.begin("body").begin("header", "id", "verdict", "class", Names.hyphenated(verdict.level()));
    html.element("h1", verdict.sentence());
    if (!gravest.equals(verdict)) {
      html.element("p", "Still " + gravest.sentence());
    }
    html.element("p", subtitle(), "class", "kind").endLine();
    html.begin("main");
    for (int i = 0; i < concerns.size(); i++) {
      concern(concerns.get(i), i == 0);
    }
    StatusTables tables = new StatusTables(html, nowMs, verdict.level() == Concern.Level.BLIND);
    if (status.state().isPresent()) {
      tables.topics(status.state().get());
    }
    if (status.forecast().isPresent()) {
      tables.outages(status.forecast().get());
    }
    if (status.state().isPresent()) {
      tables.history(status.state().get());
    }
    runs();
    html.endLine().endLine().endLine();
  }

  private String subtitle() {
    return "logdiff watch on "
        + status.setup().runName()
        + (status.clusterId().isEmpty() ? "" : " (cluster id " + status.clusterId() + ")")
        + " at "
        + Times.readable(nowMs)
        + "."
        + status
            .forecast()
            .map(each ->
                " Last observed "
                    + Figures.duration(Math.max(0, nowMs - each.observation().atMs()))
                    + " ago.")
            .orElse("");
  }

  /** The headline of the first concern is the page's verdict. */
  private void concern(Concern concern, boolean isFirst) throws IOException {
    html.begin("div", "class", "concern " + Names.hyphenated(concern.level()));
    if (!isFirst) {
      html.element("h2", concern.sentence());
    }
    for (String fact : concern.facts()) {
      html.element("p", fact);
    }
    if (!concern.actions().isEmpty()) {
      actions(concern.actions());
    }
    html.endLine();
  }

  private void actions(List<ShownStep> steps) throws IOException {
    html.begin("div", "class", "plan").element("h3", "What to do");
    for (ShownStep each : steps) {
      html.element("p", each.text());
      for (Command command : each.commands()) {
        html.element("pre", command.text(), "class", "command");
      }
    }
    html.end();
  }

  /** Relative links work behind a proxy too. */
  private void runs() throws IOException {
    html.begin("section", "id", "runs").element("h2", "Comparisons").begin("ul");
    for (Comparisons each : status.comparisons()) {
      html.begin("li");
      comparisons(each);
      html.endLine();
    }
    html.end().begin("p", "class", "note");
    html.text(
        "A report shows the replicas as they were when they were compared. The commands on this page are for the directory ");
    html.element("code", System.getProperty("user.dir")).text(". ");
    html.element("a", "Metrics", "href", "." + WatchServer.METRICS).end().endLine();
  }

  private void comparisons(Comparisons of) throws IOException {
    ComparisonRecord record = of.record();
    String kind = of.kind().id() + " comparison";
    if (record.hasResult()) {
      html.text("The last " + kind + " ended at " + Times.readable(record.result().atMs()) + " (");
      html.element("a", "its report", "href", "." + WatchServer.addressOfReport(of.kind()))
          .text(").");
    } else {
      html.text("No " + kind + " has ended with a result yet.");
    }
    if (record.failuresInARow() > 0) {
      html.text(
          " The attempt of %s failed: %s."
              .formatted(Times.readable(record.endedAtMs()), record.problem()));
    }
    if (of.isRunning()) {
      html.text(" One has been running since " + Times.readable(record.startedAtMs()) + ".");
    } else if (of.kind() == ComparisonKind.SCHEDULED) {
      html.text(" The next one is due at " + Times.readable(status.nextScheduledMs()) + ".");
    }
  }
}
