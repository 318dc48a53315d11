package org.logdiff.cli.watch;

import static org.logdiff.cli.output.monitoring.Metrics.label;

import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.cli.option.MonitoringOptions;
import org.logdiff.cli.output.json.Names;
import org.logdiff.cli.output.monitoring.Metrics;
import org.logdiff.cli.risk.ForecastMonitoring;
import org.logdiff.cli.watch.Observer.Observed;
import org.logdiff.cli.watch.WatchStatus.Comparisons;

/**
 * The page {@code /metrics}. The findings come from the state file and not from the last
 * comparison, so a run that fails hides none, and a repair that another process has proven ends
 * them.
 */
final class WatchMetrics {
  private final WatchStatus status;
  private final String run;
  private final StringBuilder text = new StringBuilder();

  private WatchMetrics(WatchStatus status) {
    this.status = status;
    run = status.setup().runName();
  }

  static String of(WatchStatus status, long nowMs) throws IOException {
    WatchMetrics metrics = new WatchMetrics(status);
    metrics.ofComparisons();
    if (status.observed().isPresent()) {
      metrics.ofObservations(status.observed().get(), nowMs);
    }
    metrics.ofWatch(Concerns.of(status, nowMs).get(0).level());
    return metrics.text.toString();
  }

  private void ofComparisons() throws IOException {
    Metrics metrics = Metrics.ofComparison(status.clusterId(), run, text);
    ComparisonRecord scheduled = status.scheduled().record();
    if (scheduled.endedAtMs() != ComparisonRecord.NEVER) {
      metrics.ending(status.exitStatus().code(), Instant.ofEpochMilli(scheduled.endedAtMs()));
      metrics.failures(status.failures());
    }
    if (scheduled.hasResult()) {
      metrics.replicasNotCompared(scheduled.result().outcome().replicasNotCompared());
    }
    if (status.summary().isPresent()) {
      metrics.state(status.summary().get());
    }
  }

  /** A warning does not end because the cluster has stopped answering. */
  private void ofObservations(Observed last, long nowMs) throws IOException {
    Instant ended = Instant.ofEpochMilli(last.endedAtMs());
    if (status.forecast().isEmpty()) {
      new Metrics(text, "logdiff_risk_", label("run", run)).ending(last.status().code(), ended);
      return;
    }
    MonitoringOptions.Measured measured =
        ForecastMonitoring.measured(status.forecast().get(), nowMs);
    Metrics.write(
        measured.summary(),
        measured.more(),
        BrokerNames.STORED,
        run,
        last.status().code(),
        ended,
        text);
  }

  private void ofWatch(Concern.Level verdict) throws IOException {
    String cluster = label("cluster_id", status.clusterId()) + ",";
    Map<String, Integer> levels = new TreeMap<>();
    for (Concern.Level each : Concern.Level.values()) {
      levels.put(cluster + label("status", Names.hyphenated(each)), each == verdict ? 1 : 0);
    }
    Map<String, Integer> running = new TreeMap<>();
    Map<String, Integer> failed = new TreeMap<>();
    for (Comparisons each : status.comparisons()) {
      running.put(label("kind", each.kind().id()), each.isRunning() ? 1 : 0);
      failed.put(label("kind", each.kind().id()), each.record().failuresInARow());
    }
    Metrics metrics = new Metrics(text, "logdiff_watch_", label("run", run));
    metrics.gauge(
        "info",
        "Always 1. The labels have the cluster's id and the address of the status page.",
        Map.of(cluster + label("url", status.setup().externalUrl()), 1));
    metrics.gauge("status", "1 for the verdict of the status page.", levels);
    metrics.gauge(
        "start_timestamp_seconds",
        "When this process began.",
        Map.of("", status.setup().startedAtMs() / 1000));
    metrics.gauge("running_comparisons", "1 while a comparison of this kind runs.", running);
    metrics.gauge(
        "failed_comparisons", "Comparisons in a row that ended without a result.", failed);
  }
}
