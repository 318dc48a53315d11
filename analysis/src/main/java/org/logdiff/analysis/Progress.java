package org.logdiff.analysis;

import java.util.function.LongSupplier;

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
}
