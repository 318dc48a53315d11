package org.logdiff.cli.txns;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.logdiff.analysis.diagnosis.transaction.health.Abort;
import org.logdiff.analysis.diagnosis.transaction.health.HealthFigures;
import org.logdiff.analysis.diagnosis.transaction.health.Outlook;
import org.logdiff.analysis.diagnosis.transaction.survey.BlockedPartition;
import org.logdiff.analysis.diagnosis.transaction.survey.SurveyReport;
import org.logdiff.cli.output.json.Names;
import org.logdiff.cli.output.monitoring.Metrics;

/** The transactions of a broker or a cluster in Prometheus' text format. */
public final class SurveyMetrics {
  /** Flink makes up a new transactional id for each checkpoint. */
  private static final int MOST_IDS = 100;

  private record Figure(String name, String help, Function<HealthFigures, Number> value) {}

  private static final List<Figure> FIGURES =
      List.of(
          new Figure(
              "abort_ratio",
              "Share of the ended transactions that were aborted.",
              HealthFigures::abortShare),
          new Figure(
              "median_duration_seconds",
              "From the first record (producer's clock) to the marker (broker's clock).",
              figures -> seconds(figures.medianMs())),
          new Figure(
              "p99_duration_seconds",
              "The 99th percentile of the same durations.",
              figures -> seconds(figures.percentile99Ms())),
          new Figure(
              "markers_per_second", "COMMIT and ABORT markers.", HealthFigures::markersPerSecond),
          new Figure(
              "records_per_transaction",
              "The mean in one partition.",
              HealthFigures::recordsPerTransaction),
          new Figure(
              "stable_offset_lag",
              "The most offsets between last stable offset and log end in one partition.",
              HealthFigures::stableOffsetLag),
          new Figure(
              "held_ratio",
              "Share of the time in which the last stable offset was held back.",
              HealthFigures::heldShare));

  private SurveyMetrics() {}

  public static void write(
      SurveyReport report, String run, int exitStatus, Instant finished, Appendable out)
      throws IOException {
    Metrics metrics = new Metrics(out, "logdiff_txns_", Metrics.label("run", run));
    metrics.ending(exitStatus, finished);
    blocked(report, metrics);
    Map<String, Double> timeouts = new TreeMap<>();
    for (Abort abort : report.aborts()) {
      if (abort.isTimeout()) {
        timeouts.merge(topicOf(abort.partition()), seconds(abort.cause().decidedMs()), Math::max);
      }
    }
    metrics.gauge(
        "last_timeout_timestamp_seconds",
        "When a transaction last timed out, by the coordinator's clock.",
        timeouts);
    Map<String, HealthFigures> topics = new TreeMap<>();
    report
        .topics()
        .forEach(each -> topics.put(Metrics.label("topic", each.topic()), each.figures()));
    figures("topic_", topics, metrics);
    Map<String, HealthFigures> ids = new TreeMap<>();
    report.producers().stream()
        .limit(MOST_IDS)
        .forEach(each ->
            ids.put(
                each.transactionalId() == null
                    ? Metrics.label("producer_id", each.producerIds().get(0).toString())
                    : Metrics.label("transactional_id", each.transactionalId()),
                each.figures()));
    figures("id_", ids, metrics);
    metrics.gauge(
        "ids_left_out",
        "Transactional ids without series, beyond the " + MOST_IDS + " that hold back most.",
        Map.of("", report.producers().size() - ids.size()));
  }

  private static void blocked(SurveyReport report, Metrics metrics) throws IOException {
    Map<String, Long> counts = new TreeMap<>();
    for (Outlook.Waiting waiting : Outlook.Waiting.values()) {
      counts.put(Metrics.label("waiting", Names.hyphenated(waiting)), report.blockedWhere(waiting));
    }
    metrics.gauge(
        "blocked_partitions",
        "Partitions with an open transaction, by whether waiting helps.",
        counts);
    Map<String, Long> stuck = new TreeMap<>();
    for (BlockedPartition blocked : report.blocked()) {
      if (blocked.worst().isStuck()) {
        stuck.merge(
            String.join(
                ",",
                topicOf(blocked.partition()),
                Metrics.label("partition", blocked.partition().replaceFirst(".*-", "")),
                Metrics.label("reason", Names.hyphenated(blocked.worst().reason()))),
            blocked.worst().data().waitingRecords(),
            Math::max);
      }
    }
    metrics.gauge(
        "stuck_records", "Records behind a transaction that is overdue or will not end.", stuck);
  }

  private static void figures(String prefix, Map<String, HealthFigures> byLabels, Metrics metrics)
      throws IOException {
    for (Figure figure : FIGURES) {
      Map<String, Number> known = new TreeMap<>();
      byLabels.forEach((labels, figures) ->
          Optional.ofNullable(figure.value().apply(figures))
              .ifPresent(value -> known.put(labels, value)));
      metrics.gauge(prefix + figure.name(), figure.help(), known);
    }
  }

  private static String topicOf(String partition) {
    return Metrics.label("topic", partition.replaceFirst("-\\d+$", ""));
  }

  private static Double seconds(Long ms) {
    return ms == null ? null : ms / 1000.0;
  }
}
