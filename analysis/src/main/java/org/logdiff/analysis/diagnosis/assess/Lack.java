package org.logdiff.analysis.diagnosis.assess;

import org.logdiff.analysis.report.Finding;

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

  /** {@link #NONE} if the marker is not known to be either. */
  public static Lack ofMarker(boolean isCommit, boolean isAbort) {
    return isCommit ? COMMIT : isAbort ? ABORT : NONE;
  }

  /** The most likely type. The id of a finding about a replica that is behind does not tell it. */
  public static Lack of(Finding finding) {
    return of(KindTable.of(finding), finding.detail());
  }

  /** The same for a finding that is still being made. */
  public static Lack of(KindTable row, FindingDetail detail) {
    return detail.marker().needed() == NONE ? row.lack() : detail.marker().needed();
  }
}
