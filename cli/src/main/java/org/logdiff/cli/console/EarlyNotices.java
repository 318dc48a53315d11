package org.logdiff.cli.console;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.format.privacy.Shown;

/**
 * The lines with which a long comparison names the first inconsistent partition of each topic,
 * before its report is ready. The lines are held back until the run has turned out to be long.
 */
public final class EarlyNotices {
  private static final Duration LONG_RUN = Duration.ofSeconds(10);

  /** Smaller logs take long only on a busy machine, which should not change the output. */
  private static final long LEAST_BYTES = 16 << 20;

  private static final int MOST_TOPICS = 10;

  private final Set<String> known;
  private final LongSupplier nanoClock;
  private final long startNanos;
  private final Set<String> topics = new HashSet<>();
  private final List<String> heldBack = new ArrayList<>();
  private LongSupplier uncountedBytes = () -> 0;
  private long sizeBytes;

  /**
   * @param known the fingerprints of {@code --known}
   */
  public EarlyNotices(Set<String> known, LongSupplier nanoClock) {
    this.known = known;
    this.nanoClock = nanoClock;
    startNanos = nanoClock.getAsLong();
  }

  /** For a run that never counts as long. */
  public static EarlyNotices none() {
    return new EarlyNotices(Set.of(), () -> 0);
  }

  /** Takes the size of the run's logs, which is asked for only if a line depends on it. */
  public synchronized void planned(LongSupplier bytesTotal) {
    uncountedBytes = bytesTotal;
  }

  synchronized void add(PartitionReport partition) {
    if (topics.size() > MOST_TOPICS
        || topics.contains(partition.topic())
        || (known.isEmpty() ? partition : partition.without(known)).verdict()
            != Verdict.INCONSISTENT) {
      return;
    }
    topics.add(partition.topic());
    heldBack.add(
        topics.size() > MOST_TOPICS
            ? "Found so far: further topics, which the report will list."
            : lineOf(partition));
  }

  /** A later partition can still refute the operator's statement. */
  private static String lineOf(PartitionReport partition) {
    return "Found so far: "
        + Shown.partition(partition.partition())
        + " is inconsistent"
        + (partition.background().premises().stated().isEmpty()
            ? "."
            : ", if what you have stated is true.");
  }

  /** Returns each line once. */
  synchronized List<String> takeDue() {
    if (heldBack.isEmpty() || !isLongRun()) {
      return List.of();
    }
    List<String> due = List.copyOf(heldBack);
    heldBack.clear();
    return due;
  }

  private boolean isLongRun() {
    if (nanoClock.getAsLong() - startNanos < LONG_RUN.toNanos()) {
      return false;
    }
    sizeBytes = Math.max(sizeBytes, uncountedBytes.getAsLong());
    uncountedBytes = () -> 0;
    return sizeBytes >= LEAST_BYTES;
  }
}
