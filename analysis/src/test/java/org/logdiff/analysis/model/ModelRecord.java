package org.logdiff.analysis.model;

/**
 * A data record.
 *
 * @param key null for a record without key
 * @param value null for a tombstone
 */
public record ModelRecord(long offset, long timestampMs, String key, String value) {

  public boolean isTombstone() {
    return key != null && value == null;
  }

  /** See {@link InternalEntries}; null for a record without key. */
  public byte[] keyBytes() {
    return key == null ? null : InternalEntries.keyBytes(key);
  }

  /** See {@link InternalEntries}; null for a tombstone. */
  public byte[] valueBytes() {
    return value == null ? null : InternalEntries.valueBytes(key, value);
  }

  @Override
  public String toString() {
    return offset + ":" + (key == null ? "" : key) + "=" + (value == null ? "-" : value);
  }
}
