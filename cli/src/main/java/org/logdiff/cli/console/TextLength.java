package org.logdiff.cli.console;

/** How much of a result the text shows. */
public enum TextLength {
  /** The verdict alone. */
  QUIET,
  /** One screen. */
  SUMMARY,
  /** One screen, but with the plan's checks and commands. */
  PLAN,
  /** The plan's commands, and all the proof. */
  VERBOSE;

  /** Where the reader finds what a summary has left out, as in {@code see --verbose}. */
  public String seeProof() {
    return this == VERBOSE ? "see below" : "see --verbose";
  }
}
