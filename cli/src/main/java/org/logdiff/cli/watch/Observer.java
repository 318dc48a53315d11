package org.logdiff.cli.watch;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.logdiff.cli.console.Console;

/** Runs {@code risk --metadata-only} in this process, where it costs no start of a JVM. */
record Observer(Runs runs, List<String> arguments, Path metricsFile) {
  /**
   * @param text the report; empty if the run has no result
   * @param metrics only those of the run's ending, or none, if it has no result
   */
  record Observed(
      long startedAtMs,
      long endedAtMs,
      int exitStatus,
      String text,
      List<String> complaints,
      Exposition metrics) {
    boolean hasResult() {
      return metrics.has("logdiff_risk_observed_partitions");
    }

    /** What is worth a new entry in the log if it changes. The time left always changes. */
    List<Object> news() {
      return List.of(
          exitStatus,
          complaints,
          metrics.series("logdiff_risk_outages"),
          metrics.series("logdiff_risk_stuck_transactions"),
          metrics.series("logdiff_risk_paused_topics"));
    }
  }

  /** The run reads the client's settings again, so it logs in with renewed credentials. */
  Observed observe() {
    long startedAtMs = System.currentTimeMillis();
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    Console console =
        new Console(text, OutputStream.nullOutputStream(), false, false, true, Map.of());
    List<String> all = new ArrayList<>(arguments);
    all.add("--metrics=" + metricsFile);
    int status = runs.inThisProcess(console, all);
    Exposition metrics;
    try {
      metrics = Exposition.of(Files.readString(metricsFile));
      Files.delete(metricsFile); // or it would pass for the result of the next run
    } catch (IOException e) {
      metrics = Exposition.EMPTY; // the run has complained that it cannot write the file
    }
    return new Observed(
        startedAtMs,
        System.currentTimeMillis(),
        status,
        text.toString(UTF_8),
        console.log().complaints(),
        metrics);
  }
}
