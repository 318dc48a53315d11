package org.logdiff.analysis.diagnosis.compare.evidence;

/**
 * Whether a replica can have missed a tombstone or a marker above some offset, itself or by being
 * copied from one that had. From the surest no to the surest yes (docs/internals/semantics.md,
 * 5.7).
 */
public enum Presence {
  /** The metadata or the operator rules it out. */
  IN_SYNC,
  /** Its broker has run without a restart. */
  RUNNING,
  /** Its files show no restart and no copying. A later restart can have erased such traces. */
  NO_TRACE,
  UNKNOWN,
  /** It was away at a time or a place that fits. */
  AWAY
}
