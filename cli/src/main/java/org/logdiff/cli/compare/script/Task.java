package org.logdiff.cli.compare.script;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** What logdiff-repair does for a step. */
public enum Task {
  /** It only shows the step's text. */
  SHOW,
  /** A step on an application, which comes after all that the program does. */
  FOR_OWNERS,
  /** A change by hand on which no other step waits. */
  FOR_OPERATOR,
  /** A step whose result only a new comparison can use. */
  FOR_NEXT_ROUND,
  /** It has no partitions for a metadata log or the files of a log dir. */
  CONFIRM_FAULT,
  /** The last step of a plan that waits for an answer. */
  ASK_QUESTION,
  ASK_ABOUT_APPLICATION,
  ASK_ABOUT_ENTRIES,
  BY_HAND,
  MARKER_BY_HAND,
  /** A start that concerns the broker's own files, and no topic's ISR. */
  START_BY_HAND,
  START_BROKER,
  CATCH_UP,
  PAUSE_RECONCILIATION,
  RESUME_RECONCILIATION,
  PAUSE_COMPACTION,
  RESUME_COMPACTION,
  /** No comparison shows whether a marker that was written by hand has the right type. */
  RESUME_AFTER_MARKER,
  RESUME_AFTER_MARKER_AND_COMPARISON,
  MOVE_LEADERSHIP,
  RESTORE_PREFERRED_LEADERS,
  /** It has no partitions if some replicas cannot be fetched. */
  SAVE_COPIES,
  SAVE_TRANSACTIONS,
  /** It has no broker if several brokers can truncate. */
  SAVE_TAILS,
  SAVE_VALUES,
  SAVE_DISPUTED_VALUES,
  DECIDE_KEYS,
  /** The rebuilds and writes that the answers need beyond the plan's own. */
  FINISH_KEYS,
  /** The optional records for consumers that keep a copy of the data. */
  OFFER_KEYS,
  DELETE_KEYS,
  REBUILD_BY_REASSIGNMENT,
  REBUILD_ON_DISK,
  /** By reassignment if the broker, which was stopped in the evidence, has been started since. */
  REBUILD,
  /** For a rebuild whose sources have no node id in the evidence. */
  REASSIGN_BY_HAND,
  REBUILD_ON_DISK_BY_HAND,
  /** It has no partitions if the comparison needs the brokers' files. */
  COMPARE;

  @JsonValue
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
