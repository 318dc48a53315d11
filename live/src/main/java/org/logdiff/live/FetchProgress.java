package org.logdiff.live;

import org.logdiff.analysis.Progress;

/** Is told what a fetch will cost and how far it has come, from several threads. */
public interface FetchProgress extends Progress {
  /** Nobody wants to know. */
  FetchProgress NONE = (step, bytesDone, bytesTotal) -> {};

  /** Told once, before any record is fetched. */
  default void begins(FetchEstimate estimate) {}

  /**
   * Told after each response. Partitions that are read a second time are not counted again.
   *
   * @param partitions how many of the estimate's partitions have been fetched or refused
   */
  default void fetched(int partitions, long bytes) {}
}
