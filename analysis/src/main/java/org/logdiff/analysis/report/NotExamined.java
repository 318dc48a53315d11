package org.logdiff.analysis.report;

/**
 * Something that was not examined, or a question that stayed open.
 *
 * @param replica null if it concerns none or all
 * @param what in words, with the file or the offsets
 * @param why in words
 * @param leavesVerdictOpen whether a fault could hide behind it
 * @param isRemark whether it was examined all the same, only not as it was given
 */
public record NotExamined(
    String replica, String what, String why, boolean leavesVerdictOpen, boolean isRemark) {
  /** Something that was not examined. */
  public NotExamined(String replica, String what, String why, boolean leavesVerdictOpen) {
    this(replica, what, why, leavesVerdictOpen, false);
  }
}
