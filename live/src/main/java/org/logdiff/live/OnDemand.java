package org.logdiff.live;

/**
 * Which of the coordinators' topics a {@link StreamedComparison} may fetch only if it needs them.
 */
public enum OnDemand {
  /** For a copy that is kept, and for a command that reads these topics after the comparison. */
  NOTHING,

  /** For {@code risk}, which reads the committed offsets of healthy partitions too. */
  TRANSACTION_STATE,

  ALL
}
