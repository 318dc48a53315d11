package org.logdiff.analysis.diagnosis.cleaner;

/** The types of record that a cleaner distinguishes. */
public enum RecordType {
  VALUE,
  TOMBSTONE,
  COMMIT,
  ABORT,
  /** A COMMIT or an ABORT. */
  MARKER,
  OTHER_CONTROL,
  /** No replica has the record. */
  UNKNOWN;

  public boolean isMarker() {
    return this == COMMIT || this == ABORT || this == MARKER;
  }
}
