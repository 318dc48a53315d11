package org.logdiff.analysis.diagnosis.assess;

/** Whether replicas have had different records at the same offsets, according to a finding. */
public enum Divergence {
  /** A replica has committed records that the others have replaced. */
  COMMITTED_TAIL,
  /** A replica has such records, and the files do not show whether they were committed. */
  POSSIBLY_COMMITTED_TAIL,
  /** A replica has such records, and they were never committed. */
  UNCOMMITTED_TAIL,
  /** An unclean election has replaced committed records, and all replicas have truncated them. */
  ALREADY_TRUNCATED,
  NONE;

  /** Whether a replica still has records that a truncation would take from consumers. */
  public boolean mayCostCommittedRecords() {
    return this == COMMITTED_TAIL || this == POSSIBLY_COMMITTED_TAIL;
  }
}
