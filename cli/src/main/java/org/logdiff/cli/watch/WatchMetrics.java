package org.logdiff.cli.watch;

import static org.logdiff.cli.output.monitoring.Metrics.label;

import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.logdiff.cli.command.ExitStatus;
import org.logdiff.cli.output.monitoring.Metrics;
import org.logdiff.cli.watch.Observer.Observed;
import org.logdiff.cli.watch.WatchStatus.Comparisons;
import org.logdiff.live.state.StateSummary;

/**
 * The page {@code /metrics}. The findings come from the state file and not from the last
 * comparison, so a run that fails hides none, and a repair that another process has proven ends
 * them.
 */
final class WatchMetrics {
  private WatchMetrics() {}

  static String of(WatchStatus status) throws IOException {
    return ofComparisons(status).with(ofObservations(status)).with(ofWatch(status)).toString();
  }

  /** A warning does not end because the cluster has stopped answering. */
  private static Exposition ofObservations(WatchStatus status) throws IOException {
    if (status.observed().isEmpty()) {
      return Exposition.EMPTY;
    }
    Observed last = status.observed().get();
    StringBuilder ending = new StringBuilder();
    new Metrics(ending, "logdiff_risk_", label("run", status.runName()))
        .ending(last.exitStatus(), Instant.ofEpochMilli(last.endedAtMs()));
    return status
        .lastWithResult()
        .map(Observed::metrics)
        .orElse(Exposition.EMPTY)
        .with(Exposition.of(ending.toString()));
  }

  private static Exposition ofComparisons(WatchStatus status) throws IOException {
    Exposition latest =
        Exposition.of(status.latest().map(each -> each.record().result().metrics()).orElse(""));
    StringBuilder now = new StringBuilder();
    if (status.state().isPresent()) {
      Metrics.write(status.state().get(), status.runName(), now);
    }
    ComparisonRecord scheduled = status.scheduled().record();
    if (scheduled.endedAtMs() != ComparisonRecord.NEVER) {
      String clusterId = status.state().map(StateSummary::clusterId).orElse("");
      Metrics metrics = Metrics.ofComparison(clusterId, status.runName(), now);
      long failures =
          latest.sum("logdiff_failures")
              + (scheduled.failuresInARow() > 0 ? 1 : 0)
              + (status.stateProblem().isEmpty() ? 0 : 1);
      metrics.ending(
          status
              .state()
              .filter(state -> state.total() > 0)
              .map(state -> ExitStatus.of(state.verdict()))
              .orElse(ExitStatus.UNDETERMINED)
              .and(failures > 0 ? ExitStatus.NOT_DONE : ExitStatus.CLEAN)
              .code(),
          Instant.ofEpochMilli(scheduled.endedAtMs()));
      metrics.failures(failures);
    }
    return latest.with(Exposition.of(now.toString()));
  }

  private static Exposition ofWatch(WatchStatus status) throws IOException {
    Map<String, Integer> running = new TreeMap<>();
    Map<String, Integer> failed = new TreeMap<>();
    for (Comparisons each : status.comparisons()) {
      running.put(label("kind", each.kind().id()), each.isRunning() ? 1 : 0);
      failed.put(label("kind", each.kind().id()), each.record().failuresInARow());
    }
    StringBuilder text = new StringBuilder();
    Metrics metrics = new Metrics(text, "logdiff_watch_", label("run", status.runName()));
    metrics.gauge(
        "start_timestamp_seconds",
        "When this process began.",
        Map.of("", status.startedAtMs() / 1000));
    metrics.gauge("running_comparisons", "1 while a comparison of this kind runs.", running);
    metrics.gauge(
        "failed_comparisons", "Comparisons in a row that ended without a result.", failed);
    return Exposition.of(text.toString());
  }
}
