package org.logdiff.analysis.replica;

import org.logdiff.analysis.report.NotExamined;

/** The notes in which the opening of a replica says that it lacks segments. */
public final class AbsentOffsets {
  private AbsentOffsets() {}

  /** A command that has the account of the partition goes by that account instead. */
  public static boolean isNote(NotExamined note) {
    return note.leavesVerdictOpen() && note.what().matches("offsets \\d+ to \\d+|\\d{20}\\.log");
  }
}
