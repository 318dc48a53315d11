package org.logdiff.analysis.command.export;

/** How a transaction has ended. */
public enum LogOutcome {
  COMMITTED,
  ABORTED,
  OPEN,
  /** Its marker may have been in a hole, and nothing proves what it said. */
  UNKNOWN
}
