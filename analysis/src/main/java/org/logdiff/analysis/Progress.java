package org.logdiff.analysis;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.logdiff.analysis.report.PartitionReport;

/** Told how far the work has come. Called from several threads. */
public interface Progress {
  /** Nobody wants to know. */
  Progress NONE = (step, bytesDone, bytesTotal) -> {};

  /**
   * @param step what is being done, as in {@code foo-0: comparing}
   * @param bytesTotal of this step
   */
  void advanced(String step, long bytesDone, long bytesTotal);

  /**
   * Told before the work begins, if it is known how much there is.
   *
   * @param stepEnding of the steps that together read all of it once
   * @param bytesTotal takes time to find out
   */
  default void planned(String stepEnding, LongSupplier bytesTotal) {}

  /**
   * As {@link #planned}, for partitions that may take further passes until they are {@link
   * #compared}. Each step begins with its partition and a colon.
   */
  default void plannedInPasses(String stepEnding, LongSupplier bytesTotal) {
    planned(stepEnding, bytesTotal);
  }

  /** Told when the last pass over a partition has ended. */
  default void compared(String partition) {}

  /**
   * Told how far a step has come that goes through keys or partitions, and not through bytes.
   *
   * @param unit in the plural, as in {@code keys}
   */
  default void counted(String step, long done, long total, String unit) {}

  /** Told of a partition with findings as soon as it is compared. Its report has no plan yet. */
  default void found(PartitionReport partition) {}

  /** Returns what to run after each key or partition of such a step, in any thread. */
  default Runnable counter(String step, long total, String unit) {
    AtomicLong done = new AtomicLong();
    return () -> counted(step, done.incrementAndGet(), total, unit);
  }
}
