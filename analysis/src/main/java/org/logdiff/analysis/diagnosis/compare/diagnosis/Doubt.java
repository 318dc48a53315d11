package org.logdiff.analysis.diagnosis.compare.diagnosis;

import java.util.Optional;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.report.NotExamined;

/**
 * Why a difference gets no finding. It gets a note instead, which leaves the replica's verdict
 * open.
 */
public enum Doubt implements ReplicaEvent {
  /** The replica will still fetch the tombstone, or will discard its log. This needs no note. */
  CATCHES_UP(NotExamined.Cause.OTHER, null),
  /** Only a tombstone that came and went between two copies would excuse the losers. */
  NEEDS_SHORT_RETENTION(
      NotExamined.Cause.COPIED_LATER,
      "it lacks a value that an earlier copy of another replica has, so it may have lost records."
          + " A later tombstone explains that only if delete.retention.ms is shorter than the time"
          + " between the copies. Copy this broker first and the others after it, and compare again"),
  /** The value lies where the losers are damaged or lack a segment, which has its own finding. */
  LOST_WITH_DAMAGE(NotExamined.Cause.OTHER, null),
  BEYOND_PARTING(
      NotExamined.Cause.OTHER, "its tombstone may be after the point where the logs diverged"),
  IN_TAIL(
      NotExamined.Cause.OTHER,
      "the others lack it, and the logs may have diverged before it: keep it with the"
          + " diverged records"),
  OUTCOME_OPEN(
      NotExamined.Cause.UNKNOWN_OUTCOME,
      "its correct value depends on a transaction whose outcome is unknown"),
  MAY_BE_AHEAD(
      NotExamined.Cause.OTHER,
      "its tombstone may lie past this log's end, and the leader's log start takes the value away when it returns"),
  MAY_BE_CUT_OFF(
      NotExamined.Cause.TRUNCATED_RECORD,
      "it lacks the value, and its cleaner may have gone by a record that was truncated"
          + " after an unclean election"),
  ONLY_IN_DAMAGED_SEGMENT(
      NotExamined.Cause.OTHER,
      "it lacks the value, but only a damaged segment of another replica has that value, and the"
          + " segment may come from another log"),
  MAY_BE_DELETED_LATER(
      NotExamined.Cause.KEY_MAY_BE_DELETED,
      "it may have missed a tombstone: another replica lacks the value, and"
          + " no log shows the aborted record that would explain that"),
  MAY_BE_DELETED_EARLIER(
      NotExamined.Cause.KEY_MAY_BE_DELETED,
      "it may have missed a tombstone: another replica lacks the value, although its cleaner has"
          + " not reached the aborted record that would explain that"),
  HIDDEN_BY_DAMAGE(
      NotExamined.Cause.OTHER,
      "a later value or tombstone may be in a part of the log that is damaged or was not copied"),
  /** The listed causes explain every difference, unless one of them is taken out. */
  NO_KNOWN_CAUSE(NotExamined.Cause.OTHER, "the replicas differ on it, and no known cause fits");

  private final NotExamined.Cause cause;
  private final String why;

  Doubt(NotExamined.Cause cause, String why) {
    this.cause = cause;
    this.why = why;
  }

  public Optional<NotExamined> note(String replica, String keys) {
    return Optional.ofNullable(why)
        .map(text -> new NotExamined(replica, keys, text, true).withCause(cause));
  }

  @Override
  public Object form() {
    return this;
  }

  @Override
  public CauseWords words(String replica, Difference difference, PartitionContext context) {
    throw new IllegalStateException("a finding lists the doubt " + this + " as a cause");
  }
}
