package org.logdiff.cli.usage;

import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.logdiff.analysis.command.usage.UsageReport;
import org.logdiff.analysis.command.usage.UsageReport.Topic;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.cli.output.monitoring.Metrics;

/** A broker's usage in Prometheus' text format, by topic: partitions would be too many series. */
public final class UsageMetrics {
  private UsageMetrics() {}

  public static void write(
      UsageReport report,
      BrokerNames names,
      String run,
      int exitStatus,
      Instant finished,
      Appendable out)
      throws IOException {
    Metrics metrics =
        new Metrics(
            out,
            "logdiff_usage_",
            Metrics.label(
                    "broker", report.broker() == null ? "" : names.stored(report.broker().name()))
                + ","
                + Metrics.label("run", run));
    Map<String, Long> bytes = new TreeMap<>();
    Map<String, Long> excess = new TreeMap<>();
    Map<String, Long> held = new TreeMap<>();
    for (Topic topic : report.topics()) {
      String label = Metrics.label("topic", Objects.requireNonNullElse(topic.name(), ""));
      bytes.put(label, topic.bytes());
      excess.put(label, topic.excessBytes());
      topic
          .reasons()
          .forEach(reason ->
              held.put(
                  label
                      + ","
                      + Metrics.label("id", reason.obstacle().kind().id())
                      + ","
                      + Metrics.label(
                          "ordinary", Boolean.toString(reason.obstacle().kind().isOrdinary())),
                  reason.bytes()));
    }
    metrics.ending(exitStatus, finished);
    metrics.gauge("bytes", "Of all files, without what is only preallocated.", bytes);
    Map<String, Long> byLogDir = new TreeMap<>();
    report
        .byLogDir()
        .forEach(
            each -> byLogDir.put(Metrics.label("log_dir", each.path().toString()), each.bytes()));
    metrics.gauge("log_dir_bytes", "The same for each log dir.", byLogDir);
    metrics.gauge("excess_bytes", "Expired, superseded or unused, as far as is known.", excess);
    metrics.gauge(
        "obstacle_bytes", "Kept on the disk, or kept from compaction, by an obstacle.", held);
  }
}
