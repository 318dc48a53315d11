package org.logdiff.analysis.advice.repair;

/**
 * What the gate says about dropping a replica: what could undo that, or why it needs an approval.
 */
public enum RebuildClearance {
  /** The copies prove a key otherwise than the plan's sources have it. */
  CONTRADICTED,
  /** The script has tried to fetch the replica and failed, and the broker would delete it. */
  NOT_SAVED,
  IN_BACKUP,
  /** The operator moves the directory away, and keeps it. */
  DIRECTORY_IS_KEPT,
  /** The replica differs from the others only in keys whose values are saved. */
  KEYS_ARE_SAVED;

  public boolean needsApproval() {
    return this == CONTRADICTED || this == NOT_SAVED;
  }
}
