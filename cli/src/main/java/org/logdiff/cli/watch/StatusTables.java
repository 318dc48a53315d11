package org.logdiff.cli.watch;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.report.PartitionRisk.Answer;
import org.logdiff.analysis.report.Severity;
import org.logdiff.cli.output.html.HtmlWriter;
import org.logdiff.cli.output.json.Names;
import org.logdiff.cli.risk.OutageWords;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.state.ErrorHistory;
import org.logdiff.live.state.OutageForecast;
import org.logdiff.live.state.ReplicaCounts.Cell;
import org.logdiff.live.state.ReplicaCounts.Row;
import org.logdiff.live.state.Standing;
import org.logdiff.live.state.StateSummary.Remembered;

/** The tables of the status page. None of them grows with the cluster beyond a few screens. */
record StatusTables(HtmlWriter html, long nowMs, boolean isBlind) {
  private static final int MOST_TOPICS = 25;
  private static final int MOST_BROKERS = 12;
  private static final int MOST_OUTAGES = 25;
  private static final int MOST_FINDINGS = 50;

  void topics(StateView state) throws IOException {
    List<Row> all = state.replicas().rows();
    if (all.isEmpty()) {
      return;
    }
    List<Row> rows = all.stream().limit(MOST_TOPICS).toList();
    Map<Integer, Boolean> needAttention = new TreeMap<>();
    rows.forEach(row ->
        row.cells()
            .forEach((node, cell) ->
                needAttention.merge(node, cell.needsAttention(), Boolean::logicalOr)));
    List<Integer> brokers =
        needAttention.keySet().stream()
            .sorted(Comparator.comparing(node -> !needAttention.get(node)))
            .limit(MOST_BROKERS)
            .sorted()
            .toList();
    beginSection("topics", isBlind ? "Topics and brokers, as last seen" : "Topics and brokers");
    beginTable(
        Stream.concat(
                Stream.of("topic", "partitions"), brokers.stream().map(node -> "broker " + node))
            .toList());
    for (Row row : rows) {
      html.begin("tr").element("th", row.topic(), "scope", "row");
      standings(row);
      for (int node : brokers) {
        cell(row.cells().get(node));
      }
      html.endLine();
    }
    endTable();
    if (all.size() > rows.size()) {
      long troubled = all.stream().skip(rows.size()).filter(Row::needsAttention).count();
      html.note(
          Figures.count(all.size() - rows.size(), "further topic is", "further topics are")
              + " not listed"
              + (troubled == 0
                  ? ". All their partitions are consistent, with all replicas in the ISR."
                  : ", of which " + troubled + " need attention too."));
    }
    if (needAttention.size() > brokers.size()) {
      html.note(
          "The table has "
              + MOST_BROKERS
              + " of "
              + needAttention.size()
              + " brokers: first of all those with an error or an outage.");
    }
    if (state.summary().withOneReplica() > 0) {
      html.note(
          Figures.count(
                  state.summary().withOneReplica(),
                  "further partition has",
                  "further partitions have")
              + " only one replica, and so nothing to compare.");
    }
    html.endLine();
  }

  private void standings(Row row) throws IOException {
    String level =
        switch (row.standings().keySet().stream().findFirst().orElse(Standing.CONSISTENT)) {
          case INCONSISTENT -> "wrong";
          case CONSISTENT -> row.muted() > 0 ? "muted" : "healthy";
          default -> "undetermined";
        };
    List<String> counts = new ArrayList<>();
    row.standings()
        .forEach((standing, count) ->
            counts.add(count + " " + Names.hyphenated(standing).replace('-', ' ')));
    if (row.muted() > 0) {
      counts.add(row.muted() + " muted");
    }
    html.element("td", String.join(", ", counts), "class", level);
  }

  /** A replica without a finding is not called correct, because only a report can say that. */
  private void cell(Cell cell) throws IOException {
    if (cell == null) {
      html.element("td", "no replica", "class", "calm");
      return;
    }
    String absent = cell.outOfSync() + " of " + cell.assigned() + " out of the ISR";
    if (cell.withErrors() > 0) {
      html.begin("td", "class", "wrong").text(cell.withErrors() + " with errors");
      if (cell.outOfSync() > 0 || cell.assigned() == 0) {
        html.element("span", cell.assigned() == 0 ? "not assigned" : absent, "class", "note");
      }
      html.end();
    } else if (cell.outOfSync() > 0) {
      html.element("td", absent, "class", "at-risk");
    } else if (cell.muted() > 0) {
      html.element("td", cell.muted() + " with muted errors", "class", "muted");
    } else {
      html.element("td", cell.assigned() + " in the ISR", "class", "calm");
    }
  }

  void outages(OutageForecast forecast) throws IOException {
    List<OutageWords> all = OutageWords.of(forecast);
    beginSection("outages", isBlind ? "Outages, as last seen" : "Outages");
    if (all.isEmpty() && isBlind) {
      html.element("p", "Unknown: a broker may have left an ISR that logdiff watch cannot see.");
    } else if (all.isEmpty()) {
      html.element(
          "p",
          "The last observation showed no outage"
              + (forecast.known() > 0 ? " that --known does not mute." : "."));
    } else {
      beginTable(
          List.of("broker", "time until a loss is possible", "out of the ISR since", "partitions"));
      for (OutageWords each : all.stream().limit(MOST_OUTAGES).toList()) {
        html.begin("tr").element("th", "broker " + each.node(), "scope", "row");
        countdown(each);
        html.element(
            "td",
            Times.readable(each.first().absence().sinceMs())
                + (each.first().absence().earliestMs().isEmpty() ? " or earlier" : ""));
        html.begin("td").text(each.names());
        html.element("span", "fingerprint " + each.first().fingerprint(), "class", "note")
            .end()
            .endLine();
      }
      endTable();
      more(all.size() - MOST_OUTAGES);
    }
    html.endLine();
  }

  private void countdown(OutageWords outage) throws IOException {
    long leftMs = outage.leftMs(nowMs);
    Answer answer = outage.stage().answer();
    html.begin(
        "td",
        "class",
        answer == Answer.AT_RISK
            ? "at-risk"
            : answer == Answer.UNDETERMINED ? "undetermined" : "calm");
    html.text(
        switch (outage.stage()) {
          case OVERDUE, DUE, EARLY -> Times.until(leftMs, 0);
          case START_UNKNOWN ->
              leftMs > 0 ? "at most " + Times.until(leftMs, 0) : Times.until(leftMs, 0);
          case PAUSED -> "compaction was paused in time";
          case PAUSED_LATE -> "compaction was paused, perhaps too late";
          case RETURNED -> "back in the ISR, and not compared yet";
          case TOO_SHORT -> "too short for a warning";
        });
    if (outage.stage().isCountingDown()) {
      long horizonMs = outage.first().horizonMs();
      html.element(
          "meter",
          "",
          "max",
          horizonMs,
          "value",
          horizonMs - Math.max(0, leftMs),
          "low",
          horizonMs / 2,
          "high",
          horizonMs / 2,
          "optimum",
          0,
          "aria-label",
          "the part of the time that is gone");
    }
    html.end();
  }

  void history(StateView state) throws IOException {
    List<Remembered> open = state.summary().findings();
    List<Remembered> muted = state.summary().mutedErrors();
    beginSection("history", "Findings");
    if (open.isEmpty() && muted.isEmpty() && state.endedErrors().isEmpty()) {
      html.element(
          "p",
          state.summary().knownFindings() > 0
              ? "--known mutes all findings."
              : "The state file has no finding.");
    } else {
      beginTable(List.of("partition", "replica", "now", "finding", "first seen"));
      for (Remembered each : open.stream().limit(MOST_FINDINGS).toList()) {
        boolean isError = each.stored().severity() == Severity.ERROR;
        finding(each, isError ? "not repaired" : "warning", isError ? "wrong" : "undetermined");
      }
      for (Remembered each :
          muted.stream().limit(Math.max(0, MOST_FINDINGS - open.size())).toList()) {
        finding(each, "muted", "muted");
      }
      for (ErrorHistory.Ended each : state.endedErrors()) {
        beginFinding(
            each.partition(),
            each.replica(),
            (each.isTopicDeleted() ? "topic deleted, seen at " : "ended at ")
                + Times.readable(each.endedAtMs()),
            each.isTopicDeleted() ? "calm" : "healthy");
        html.element("td", counted(each.id(), each.count()));
        html.element("td", Times.readable(each.firstFoundAtMs())).endLine();
      }
      endTable();
      more(open.size() + muted.size() - MOST_FINDINGS);
    }
    html.endLine();
  }

  private static String counted(String id, int count) {
    return count == 1 ? id : id + " (" + count + ")";
  }

  private void finding(Remembered findings, String now, String level) throws IOException {
    beginFinding(findings.partition(), findings.stored().replica(), now, level);
    html.begin("td")
        .text(
            (findings.stored().isProbable() ? "probably " : "")
                + counted(findings.stored().id(), findings.count()));
    html.element("span", "fingerprint " + findings.stored().fingerprint(), "class", "note").end();
    html.element("td", Times.readable(findings.stored().firstFoundAtMs())).endLine();
  }

  /** These columns come first, so that a phone shows them. */
  private void beginFinding(TopicPartition partition, String replica, String now, String level)
      throws IOException {
    html.begin("tr")
        .element("th", partition.toString(), "scope", "row")
        .element("td", Objects.requireNonNullElse(replica, "no single one"))
        .element("td", now, "class", level);
  }

  private void more(int count) throws IOException {
    if (count > 0) {
      html.note(count + " more are not listed.");
    }
  }

  private void beginSection(String id, String title) throws IOException {
    html.begin("section", "id", id).element("h2", title);
  }

  private void beginTable(List<String> columns) throws IOException {
    html.begin("div", "class", "wide").begin("table").begin("thead").begin("tr");
    for (String each : columns) {
      html.element("th", each, "scope", "col");
    }
    html.end().end().begin("tbody");
  }

  private void endTable() throws IOException {
    html.end().end().endLine();
  }
}
