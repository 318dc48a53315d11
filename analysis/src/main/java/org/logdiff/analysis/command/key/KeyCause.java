package org.logdiff.analysis.command.key;

/** The rows of the table in docs/reference/key.md, the gravest first. Their ids are public. */
public enum KeyCause {
  REPLICAS_DIFFER,
  ABOVE_HIGH_WATERMARK,
  TOMBSTONE_IN_OTHER_PARTITION,
  TOMBSTONE_WITH_OTHER_BYTES,
  TOMBSTONE_ABORTED,
  TOMBSTONE_IN_OPEN_TRANSACTION,
  EMPTY_VALUE,
  NULL_AS_VALUE,
  VALUE_OUTLIVES_TOMBSTONE,
  WRITTEN_AGAIN,
  OTHER_VALUE_DELETED,
  UNCOMMITTED_VALUE,
  TOMBSTONE_BEYOND_LAST_STABLE_OFFSET,
  NOT_COMPACTED_YET,
  NO_TOMBSTONE,
  DELETED;

  public boolean isMisdirected() {
    return this == TOMBSTONE_IN_OTHER_PARTITION || this == TOMBSTONE_WITH_OTHER_BYTES;
  }
}
