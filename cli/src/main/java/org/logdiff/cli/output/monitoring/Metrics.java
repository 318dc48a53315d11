package org.logdiff.cli.output.monitoring;

import java.io.IOException;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.output.json.Names;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.live.state.Recheck;
import org.logdiff.live.state.Standing;
import org.logdiff.live.state.StateSummary;

/** A comparison in Prometheus' text format, for the node exporter's textfile collector. */
public final class Metrics {
  private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}&&[^\\n]]");

  private final Appendable out;

  /** Keeps the series of several files apart. */
  private final String runLabels;

  private final String prefix;

  public Metrics(Appendable out, String prefix, String runLabels) {
    this.out = out;
    this.prefix = prefix;
    this.runLabels = runLabels;
  }

  /** Adds gauges to those that a command always has. */
  public interface Gauges {
    Gauges NONE = metrics -> {};

    void addTo(Metrics metrics) throws IOException;
  }

  /** Each command has names of its own, so that a rule on one does not fire for another. */
  public static void write(
      RunSummary summary,
      Gauges more,
      BrokerNames names,
      String run,
      int exitStatus,
      Instant finished,
      Appendable out)
      throws IOException {
    Metrics metrics = new Metrics(out, "logdiff_" + summary.command() + "_", label("run", run));
    Map<String, Long> results = new TreeMap<>();
    Map<String, Long> findings = new TreeMap<>();
    for (RunSummary.Result result : RunSummary.Result.values()) {
      results.put(
          label("result", Phrases.name(result)),
          summary.subjects().stream().filter(subject -> subject.result() == result).count());
    }
    for (RunSummary.Subject subject : summary.subjects()) {
      String group = label("group", names.stored(subject.group())) + ",";
      subject
          .findings()
          .forEach((id, count) -> findings.merge(group + label("id", id), count, Long::sum));
    }
    metrics.ending(exitStatus, finished);
    metrics.gauge("results", "Partitions, log dirs, brokers or clusters, by result.", results);
    metrics.gauge("findings", "Findings, without known ones.", findings);
    more.addTo(metrics);
  }

  /**
   * @param run tells this run from others, also where the cluster is the same or not known
   */
  public static void write(
      ComparisonReport report,
      Optional<ShownState> state,
      BrokerNames names,
      String run,
      int exitStatus,
      Instant finished,
      Appendable out)
      throws IOException {
    Metrics metrics =
        ofComparison(
            report.partitions().stream()
                .map(partition -> partition.background().clusterId())
                .filter(Objects::nonNull)
                .findFirst()
                .or(() ->
                    state.filter(ShownState::showsNames).map(each -> each.summary().clusterId()))
                .orElse(""),
            run,
            out);

    Map<String, Long> findings = new TreeMap<>();

    for (PartitionReport partition : report.partitions()) {
      for (Finding finding : partition.findings()) {
        findings.merge(
            findingLabels(
                partition.topic(),
                names.stored(finding.replica()),
                finding.kind().id(),
                finding.severity()),
            (long) FurtherKeys.count(finding),
            Long::sum);
      }
    }
    state.ifPresent(earlier -> addEarlierFindings(earlier.whole(), earlier.showsNames(), findings));
    metrics.ending(
        state.map(each -> statusOf(each.whole(), exitStatus)).orElse(exitStatus), finished);
    metrics.failures(report.failures().size());
    metrics.partitions(
        verdict -> report.partitions().stream().filter(each -> each.verdict() == verdict).count());
    metrics.mutedPartitions(report.partitions().stream().filter(Metrics::isMuted).count());
    metrics.replicasNotCompared(report.replicasNotCompared());
    metrics.findings(
        findings,
        report.partitions().stream().mapToLong(PartitionReport::findingsKnown).sum()
            + state.map(each -> each.whole().knownFindings()).orElse(0L));
    if (state.isPresent()) {
      metrics.verdictsOf(state.get().whole(), state.get().showsNames());
    }
  }

  /** The gauges of a comparison, as if one had just read all partitions of the state file. */
  public void state(StateSummary state) throws IOException {
    partitions(verdict ->
        switch (verdict) {
          case CONSISTENT -> state.count(Standing.CONSISTENT);
          case INCONSISTENT -> state.count(Standing.INCONSISTENT);
          case UNDETERMINED -> state.withoutVerdict();
        });
    mutedPartitions(state.muted().size());
    all(state, true);
  }

  private static boolean isMuted(PartitionReport partition) {
    return partition.verdict() == Verdict.CONSISTENT
        && FurtherKeys.count(partition.background().knownFindings(), Severity.ERROR) > 0;
  }

  private void mutedPartitions(long count) throws IOException {
    gauge(
        "muted_partitions",
        "Partitions that logdiff_partitions counts as consistent because --known mutes their errors.",
        Map.of("", count));
  }

  private void partitions(ToLongFunction<Verdict> count) throws IOException {
    Map<String, Long> partitions = new TreeMap<>();
    for (Verdict verdict : Verdict.values()) {
      partitions.put(label("verdict", Phrases.name(verdict)), count.applyAsLong(verdict));
    }
    gauge("partitions", "Partitions compared.", partitions);
  }

  public void replicasNotCompared(long count) throws IOException {
    gauge(
        "replicas_not_compared",
        "Replicas that are known to exist and were not compared.",
        Map.of("", count));
  }

  /** The status that the run would have had without its selection. */
  private static int statusOf(StateSummary whole, int exitStatus) {
    return switch (whole.verdict()) {
      case INCONSISTENT -> 1;
      case UNDETERMINED -> exitStatus == 0 ? 3 : exitStatus;
      case CONSISTENT -> exitStatus;
    };
  }

  /** A writer of gauges with the names and the labels of the comparison. */
  public static Metrics ofComparison(String clusterId, String run, Appendable out) {
    return new Metrics(
        out,
        "logdiff_",
        label("cluster_id", Objects.requireNonNullElse(clusterId, "")) + "," + label("run", run));
  }

  private void all(StateSummary state, boolean showsNames) throws IOException {
    Map<String, Long> findings = new TreeMap<>();
    addEarlierFindings(state, showsNames, findings);
    findings(findings, state.knownFindings());
    verdictsOf(state, showsNames);
  }

  private void findings(Map<String, Long> byLabels, long known) throws IOException {
    gauge("findings", "Findings, without known ones.", byLabels);
    gauge("known_findings", "Findings left out by --known.", Map.of("", known));
  }

  private static String findingLabels(String topic, String replica, String id, Severity severity) {
    return String.join(
        ",",
        label("topic", topic),
        label("replica", Objects.requireNonNullElse(replica, "")),
        label("id", id),
        label("severity", Phrases.name(severity)));
  }

  /** An alert on a finding must not end because a run has not compared its partition. */
  private static void addEarlierFindings(
      StateSummary state, boolean showsNames, Map<String, Long> findings) {
    for (StateSummary.Remembered each : state.findings()) {
      findings.merge(
          findingLabels(
              showsNames ? each.partition().topic() : "",
              showsNames ? each.stored().storedName() : null,
              each.stored().id(),
              each.stored().severity()),
          (long) each.count(),
          Long::sum);
    }
  }

  private void verdictsOf(StateSummary state, boolean showsNames) throws IOException {
    WrongPartitions.write(state.errors(), showsNames, this);
    Map<String, Integer> standings = new TreeMap<>();
    state
        .partitions()
        .forEach((standing, all) ->
            standings.put(label("standing", Names.hyphenated(standing)), all.size()));
    gauge(
        "state_partitions",
        "All selected partitions, by what the state file knows of them.",
        standings);
    gauge(
        "state_muted_partitions",
        "Partitions whose standing is consistent because --known mutes their errors.",
        Map.of("", state.muted().size()));
    Map<String, Integer> outdated = new TreeMap<>();
    for (Recheck reason : Recheck.values()) {
      outdated.put(
          label("reason", Names.hyphenated(reason)),
          Collections.frequency(state.outdated().values(), reason));
    }
    gauge("outdated_partitions", "Partitions whose verdict no longer counts, by reason.", outdated);
    Map<String, Integer> awaited = new TreeMap<>();
    state
        .awaited()
        .forEach((node, all) -> awaited.put(label("broker", node.toString()), all.size()));
    gauge(
        "partitions_awaiting_broker",
        "Partitions without a verdict whose replica on this broker is out of the ISR.",
        awaited);
    gauge(
        "oldest_verdict_age_seconds",
        "The age of the oldest verdict, of the partitions that have one.",
        state.oldestVerdictAgeMs().isPresent()
            ? Map.of("", state.oldestVerdictAgeMs().getAsLong() / 1000)
            : Map.of());
    gauge(
        "max_verdict_age_seconds", "The value of --max-age.", Map.of("", state.maxAgeMs() / 1000));
  }

  /**
   * A run without a result has only the metrics of its ending, since a count of 0 would be a claim,
   * and a comparison has those of its state file.
   */
  public static void writeFailure(
      RunSummary failure,
      Optional<ShownState> state,
      String run,
      int exitStatus,
      Instant finished,
      Appendable out)
      throws IOException {
    if (failure.command().equals(RunSummary.COMPARISON)) {
      String clusterId =
          state.filter(ShownState::showsNames).map(each -> each.whole().clusterId()).orElse("");
      Metrics metrics = ofComparison(clusterId, run, out);
      metrics.ending(exitStatus, finished);
      metrics.failures(1);
      if (state.isPresent()) {
        metrics.all(state.get().whole(), state.get().showsNames());
      }
    } else {
      new Metrics(out, "logdiff_" + failure.command() + "_", label("run", run))
          .ending(exitStatus, finished);
    }
  }

  /**
   * Writes when and how the run ended. A failed run uses the same help texts as a good one, since
   * the node exporter rejects a metric whose help text differs between two files.
   */
  public void ending(int exitStatus, Instant finished) throws IOException {
    gauge(
        "last_run_timestamp_seconds",
        prefix.equals("logdiff_") ? "When the comparison ended." : "When the run ended.",
        Map.of("", finished.getEpochSecond()));
    gauge(
        "exit_status",
        switch (prefix) {
          case "logdiff_" -> "0 consistent, 1 an error was found, 2 not done, 3 undetermined.";
          case "logdiff_txns_" ->
              "0 OK, 1 an error was found, 2 not done or answered in part, 3 undetermined.";
          case "logdiff_usage_" -> "0 answered, 2 not done, 3 answered in part.";
          default -> "0 OK, 1 an error was found, 2 not done, 3 undetermined.";
        },
        Map.of("", (long) exitStatus));
  }

  public void failures(long count) throws IOException {
    gauge("failures", "Things that were asked for and could not be done.", Map.of("", count));
  }

  public void gauge(String name, String help, Map<String, ? extends Number> byLabels)
      throws IOException {
    out.append("# HELP " + prefix + name + " " + help + "\n# TYPE " + prefix + name + " gauge\n");
    for (Map.Entry<String, ? extends Number> series : byLabels.entrySet()) {
      out.append(
          prefix
              + name
              + "{"
              + runLabels
              + (series.getKey().isEmpty() ? "" : "," + series.getKey())
              + "} "
              + series.getValue()
              + "\n");
    }
  }

  /**
   * Prometheus escapes only the line feed, so other control characters are written as on screen.
   */
  public static String label(String name, String value) {
    String printable =
        CONTROL
            .matcher(value)
            .replaceAll(each -> Matcher.quoteReplacement(new Printable(true).text(each.group())));
    return name
        + "=\""
        + printable.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n")
        + "\"";
  }
}
