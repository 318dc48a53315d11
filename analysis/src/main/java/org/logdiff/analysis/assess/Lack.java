package org.logdiff.analysis.assess;

/** The type of record that a replica lacks, according to a finding. */
public enum Lack {
  TOMBSTONE,
  COMMIT,
  ABORT,
  /** A marker that may have been a COMMIT or an ABORT. */
  ANY_MARKER,
  /** Data records, where no missed tombstone or marker explains their absence. */
  RECORDS,
  NONE;

  public boolean isMarker() {
    return this == COMMIT || this == ABORT || this == ANY_MARKER;
  }

  /** Whether this is a marker of a transaction whose outcome is known. */
  public boolean isKnownMarker() {
    return this == COMMIT || this == ABORT;
  }
}
