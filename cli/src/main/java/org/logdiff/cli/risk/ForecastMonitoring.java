package org.logdiff.cli.risk;

import static org.logdiff.cli.output.monitoring.Metrics.label;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionRisk.Answer;
import org.logdiff.cli.command.ExitStatus;
import org.logdiff.cli.option.MonitoringOptions;
import org.logdiff.cli.output.json.Names;
import org.logdiff.cli.output.monitoring.Metrics;
import org.logdiff.cli.output.monitoring.RunSummary;
import org.logdiff.cli.output.text.RememberedText;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.ReportedTransactions.Transaction;
import org.logdiff.live.state.OutageForecast;
import org.logdiff.live.state.OutageForecast.Outage;
import org.logdiff.live.state.StateSummary;

/** The result of {@code risk --metadata-only} for Prometheus, a chat or a pipeline. */
public final class ForecastMonitoring {
  private ForecastMonitoring() {}

  private record Line(Answer answer, String text) {}

  static RunSummary summary(OutageForecast forecast) {
    Map<TopicPartition, List<Line>> lines = new HashMap<>();
    for (OutageWords words : OutageWords.of(forecast)) {
      Line line = new Line(words.stage().answer(), words.text());
      words.outages().forEach(each -> add(lines, each.partition(), line));
    }
    for (OutageForecast.Stuck each : forecast.stuck()) {
      add(
          lines,
          each.transaction().partition(),
          new Line(Answer.AT_RISK, ForecastRenderer.line(each)));
    }
    Map<TopicPartition, Map<String, Long>> findings = new HashMap<>();
    for (StateSummary.Remembered each : forecast.errors()) {
      add(lines, each.partition(), new Line(Answer.AT_RISK, RememberedText.line(each, true)));
      findings
          .computeIfAbsent(each.partition(), any -> new TreeMap<>())
          .merge(each.stored().id(), (long) each.count(), Long::sum);
    }
    forecast
        .gaps()
        .forEach((name, gap) ->
            add(
                lines,
                name,
                new Line(
                    Answer.UNDETERMINED,
                    "No run observed it " + RememberedText.unobserved(Map.of(name, gap)) + ".")));
    for (TopicPartition each : forecast.hidden()) {
      add(lines, each, new Line(Answer.UNDETERMINED, "It is hidden from this client."));
    }
    for (OutageForecast.LongOpen each : forecast.longOpen()) {
      add(
          lines,
          each.transaction().partition(),
          new Line(Answer.UNDETERMINED, "Open on all replicas: " + ForecastRenderer.line(each)));
    }
    List<RunSummary.Subject> subjects = new ArrayList<>();
    for (TopicPartition partition : forecast.partitions()) {
      List<Line> own = lines.getOrDefault(partition, List.of());
      subjects.add(
          new RunSummary.Subject(
              partition.topic(),
              partition.toString(),
              has(own, Answer.AT_RISK)
                  ? RunSummary.Result.FAILED
                  : has(own, Answer.UNDETERMINED)
                      ? RunSummary.Result.UNDETERMINED
                      : RunSummary.Result.OK,
              findings.getOrDefault(partition, Map.of()),
              own.stream().map(Line::text).toList()));
    }
    return new RunSummary(
        "risk",
        switch (forecast.answer()) {
          case AT_RISK -> "at risk";
          case NOT_AT_RISK -> "nothing at risk";
          case UNDETERMINED -> "undetermined";
        },
        subjects,
        forecast.notExamined().stream()
            .filter(NotExamined::leavesVerdictOpen)
            .map(note -> note.what() + ": " + note.why())
            .toList());
  }

  private static void add(Map<TopicPartition, List<Line>> lines, TopicPartition name, Line line) {
    lines.computeIfAbsent(name, any -> new ArrayList<>()).add(line);
  }

  private static boolean has(List<Line> lines, Answer answer) {
    return lines.stream().anyMatch(line -> line.answer() == answer);
  }

  public static MonitoringOptions.Measured measured(OutageForecast forecast) {
    return measured(forecast, forecast.observation().atMs());
  }

  /** With the time that is left at some time since the observation. */
  public static MonitoringOptions.Measured measured(OutageForecast forecast, long nowMs) {
    return new MonitoringOptions.Measured(
        summary(forecast),
        metrics -> addGauges(forecast, nowMs, metrics),
        ExitStatus.of(forecast.answer()).code());
  }

  /** One series for each broker, however many topics the cluster has. */
  private static Map<String, Long> endangeredTopics(OutageForecast forecast) {
    String cluster =
        label("cluster_id", Objects.requireNonNullElse(forecast.observation().clusterId(), ""));
    Map<String, Long> series = new TreeMap<>();
    forecast.outages().stream()
        .filter(each -> each.stage().isCountingDown())
        .sorted(Comparator.comparingLong(Outage::leftMs).thenComparing(Outage::partition))
        .collect(Collectors.groupingBy(each -> each.absence().node()))
        .forEach((node, own) ->
            series.put(
                String.join(
                    ",",
                    cluster,
                    label("broker", node.toString()),
                    label("topic", own.get(0).partition().topic())),
                own.stream().map(each -> each.partition().topic()).distinct().count()));
    return series;
  }

  /** The gauges beside those that every run of {@code risk} has. */
  private static void addGauges(OutageForecast forecast, long nowMs, Metrics metrics)
      throws IOException {
    Map<String, Long> secondsLeft = new TreeMap<>();
    Map<String, Long> deadlines = new TreeMap<>();
    Map<String, Long> outages = new TreeMap<>();
    for (OutageWords words : OutageWords.of(forecast)) {
      String broker = label("broker", Integer.toString(words.node()));
      outages.put(
          broker + "," + label("stage", Names.hyphenated(words.stage())),
          (long) words.outages().size());
      if (words.stage().isCountingDown()) {
        secondsLeft.merge(broker, Math.max(0, words.leftMs(nowMs) / 1000), Math::min);
        deadlines.merge(broker, words.first().deadlineSeconds(), Math::min);
      }
    }
    Map<String, Long> stuck = new TreeMap<>();
    for (Transaction each :
        forecast.stuck().stream().map(OutageForecast.Stuck::transaction).toList()) {
      for (int node : each.openOn()) {
        stuck.merge(
            label("topic", each.partition().topic())
                + ","
                + label("broker", Integer.toString(node)),
            1L,
            Long::sum);
      }
    }
    Map<String, Long> longOpen = new TreeMap<>();
    for (OutageForecast.LongOpen each : forecast.longOpen()) {
      longOpen.merge(label("topic", each.transaction().partition().topic()), 1L, Long::sum);
    }
    metrics.gauge(
        "observed_partitions",
        "Compacted partitions whose ISR was observed.",
        Map.of("", forecast.compactedPartitions()));
    metrics.gauge(
        "seconds_left",
        "Until compaction can remove a tombstone or marker that a broker out of the ISR lacks.",
        secondsLeft);
    metrics.gauge("deadline_timestamp_seconds", "When the time of seconds_left is up.", deadlines);
    metrics.gauge(
        "endangered_topics",
        "Topics whose time runs for this broker. The label names the one with the least time left.",
        endangeredTopics(forecast));
    metrics.gauge("outages", "Replicas that are or were out of the ISR, by stage.", outages);
    metrics.gauge(
        "stuck_transactions", "Open on this broker's replica, and ended on another.", stuck);
    metrics.gauge(
        "long_open_transactions", "Open on all replicas for more than 15 minutes.", longOpen);
    metrics.gauge(
        "paused_topics",
        "Topics whose compaction is paused.",
        Map.of("", forecast.pausedTopics().size()));
    metrics.gauge(
        "hidden_partitions",
        "Partitions that the brokers no longer show to this client, and that are not deleted.",
        Map.of("", forecast.hidden().size()));
    metrics.gauge(
        "unobserved_partitions",
        "Partitions with a gap in their observations, which no comparison has read since.",
        Map.of("", forecast.gaps().size()));
    metrics.gauge(
        "topics_without_warning",
        "Topics whose delete.retention.ms is too short for a warning to come in time.",
        Map.of("", forecast.shortTopics().size()));
  }
}
