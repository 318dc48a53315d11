package org.logdiff.analysis.diagnosis.cleaner;

/** What has become of an offset on one replica, or will. docs/reference/clean.md has the table. */
public enum Fate {
  /** A value that no record in the dirty part of the log replaces. */
  KEPT_AS_LATEST,
  /** A control record that is no transaction marker. */
  KEPT_AS_CONTROL,
  /** A marker of whose transaction a batch is left. */
  KEPT_WITH_DATA,
  /** The last stable offset keeps the cleaner from the record, or from the one that replaces it. */
  KEPT_BY_OPEN_TRANSACTION,
  KEPT_WITHOUT_COMPACTION,

  WILL_BE_REPLACED,
  WILL_GO_AS_ABORTED,
  WILL_GO_WITHOUT_KEY,
  /** A tombstone or marker that has its delete horizon. */
  WILL_EXPIRE,
  /** A tombstone whose key has a later record that the cleaner cannot reach yet. */
  WILL_EXPIRE_OR_BE_REPLACED,
  /** A tombstone or marker to which one pass gives a delete horizon, for a later pass. */
  WILL_GET_HORIZON,
  /** A tombstone of magic 0 or 1, which expires by the modification times of the segments. */
  WILL_EXPIRE_WITH_SEGMENT,

  /** An empty control batch is left of a marker. */
  MARKER_EMPTIED,
  DELETED_BY_TOMBSTONE(true),
  REPLACED(true),
  REPLACED_BY_ABORTED(true),
  REMOVED_AS_ABORTED(true),
  TAKEN_FOR_ABORTED(true),
  TOMBSTONE_EXPIRED(true),
  MARKER_EXPIRED(true),
  /** Compaction has removed the record, and several rules fit. */
  COMPACTED(true),
  NEVER_RECEIVED(true),
  /** The replica fetched the empty batch that its leader had left of a marker. */
  RECEIVED_EMPTY(true),

  /** Compaction is not the only possible reason. */
  ABSENT,
  BELOW_LOG_START,
  BEYOND_LOG_END,
  /** Damage hides the record, or a part of the log that decides its future. */
  UNKNOWN;

  private final boolean isInferred;

  Fate() {
    this(false);
  }

  Fate(boolean isInferred) {
    this.isInferred = isInferred;
  }

  /** Whether the replica's files show only that the record is absent, and not why. */
  public boolean isInferred() {
    return isInferred;
  }
}
