package org.logdiff.cli.input.cluster;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.cli.console.ProgressLine;
import org.logdiff.live.FetchEstimate;
import org.logdiff.live.FetchProgress;

/**
 * Says on standard error what a fetch will cost, and how far it has come: with a bar on a terminal,
 * and with a line from time to time in a pipe or a log file.
 */
final class FetchReporter implements FetchProgress {
  private static final String FETCHING = "fetching";
  private static final long FIRST_LINES_MS = 10_000;
  private static final long LATER_LINES_MS = 60_000;
  private static final long SHORT_COMPARISON_MS = 2_000;

  private final Consumer<String> lines;
  private final Progress bar;
  private final Mode mode;
  private final EstimateText text;
  private final LongSupplier nanoClock;
  private FetchEstimate estimate;
  private long totalBytes;
  private long startNanos;
  private long nextLineMs = FIRST_LINES_MS;
  private int donePartitions;
  private long doneBytes;
  private long lastFetchedMs;
  private boolean hasEnded;

  enum Mode {
    BAR,
    LINES,
    /** Only warnings. */
    QUIET
  }

  /**
   * @param bar is told in every mode, because it also notices an interruption
   */
  FetchReporter(
      Consumer<String> lines, Progress bar, Mode mode, EstimateText text, LongSupplier nanoClock) {
    this.lines = lines;
    this.bar = bar;
    this.mode = mode;
    this.text = text;
    this.nanoClock = nanoClock;
    bar.planned(FETCHING, () -> 0);
    startNanos = nanoClock.getAsLong();
  }

  @Override
  public synchronized void begins(FetchEstimate estimate) {
    this.estimate = estimate;
    totalBytes = estimate.bytes();
    startNanos = nanoClock.getAsLong();
    (mode == Mode.QUIET ? List.<String>of() : List.of(text.total(estimate))).forEach(lines);
    text.warnings(estimate).forEach(lines);
  }

  @Override
  public synchronized void fetched(int partitions, long bytes) {
    donePartitions = Math.max(donePartitions, partitions);
    doneBytes = Math.max(doneBytes, bytes);
    lastFetchedMs = elapsedMs();
    show();
  }

  /** The comparison of a healthy part is short, and only keeps the display alive. */
  @Override
  public synchronized void advanced(String step, long bytesDone, long bytesTotal) {
    if (elapsedMs() - lastFetchedMs < SHORT_COMPARISON_MS) {
      show();
      return;
    }
    bar.advanced(step, bytesDone, bytesTotal);
    printIfDue(elapsedMs ->
        "; now at %s, %d%%"
            .formatted(step, Math.min(100, 100 * bytesDone / Math.max(1, bytesTotal))));
  }

  @Override
  public synchronized void counted(String step, long done, long total, String unit) {
    if (elapsedMs() - lastFetchedMs < SHORT_COMPARISON_MS) {
      show();
      return;
    }
    bar.counted(step, done, total, unit);
    printIfDue(elapsedMs -> "; now at " + ProgressLine.inWords(step, done, total, unit));
  }

  private void show() {
    double share = estimate == null ? 0 : share();
    bar.advanced(FETCHING, doneBytes, share > 0 ? (long) (doneBytes / share) : totalBytes);
    printIfDue(elapsedMs ->
        share > 0 && share < 1
            ? "; about " + seconds((long) (elapsedMs * (1 - share) / share)) + " left"
            : "");
  }

  private void printIfDue(LongFunction<String> ending) {
    long elapsedMs = elapsedMs();
    if (mode == Mode.LINES && !hasEnded && elapsedMs >= nextLineMs) {
      nextLineMs = elapsedMs + (elapsedMs < LATER_LINES_MS ? FIRST_LINES_MS : LATER_LINES_MS);
      lines.accept(
          "Fetched %s in %s%s.".formatted(done(), seconds(elapsedMs), ending.apply(elapsedMs)));
    }
  }

  /** A fetch of only some offsets has no estimate. */
  private String done() {
    if (estimate == null) {
      return Figures.bytes(doneBytes);
    }
    int partitions = estimate.partitions().size();
    return "%s of %s (%s%s)"
        .formatted(
            Figures.number(Math.min(donePartitions, partitions)),
            Figures.count(partitions, "partition"),
            Figures.bytes(doneBytes),
            estimate.hasAllSizes() ? " of " + Figures.bytes(Math.max(totalBytes, doneBytes)) : "");
  }

  /** By the bytes if their total is known, and else by the partitions. */
  private double share() {
    return Math.min(
        1,
        estimate.hasAllSizes() && totalBytes > 0
            ? (double) doneBytes / totalBytes
            : (double) donePartitions / Math.max(1, estimate.partitions().size()));
  }

  /** Says what was fetched in the end, if no bar has shown it. */
  synchronized void ended() {
    if (estimate != null && mode == Mode.LINES && !hasEnded) {
      lines.accept(
          "Fetched %s (%s) in %s."
              .formatted(
                  Figures.count(donePartitions, "partition"),
                  Figures.bytes(doneBytes),
                  seconds(elapsedMs())));
    }
    hasEnded = true;
  }

  private long elapsedMs() {
    return Duration.ofNanos(nanoClock.getAsLong() - startNanos).toMillis();
  }

  private static String seconds(long ms) {
    return Figures.duration(Math.max(1, Math.round(ms / 1000.0)) * 1000);
  }
}
