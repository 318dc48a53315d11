package org.logdiff.analysis.model;

import java.util.EnumSet;

/** What happens to real clusters besides outages and cleaning. */
public enum Life {
  /** Replicas are made anew from others: rebuilt, on a new disk, or by other brokers. */
  MADE_ANEW,
  /** One leads that was not in sync: what only the others had is cut off when they return. */
  UNCLEAN_ELECTIONS,
  /** Clocks of producers are days off. */
  CLOCKS_OFF,
  /** What is old is deleted, while the topic's cleanup.policy has it so. */
  RETENTION,
  /** A replica is copied slowly, while cleaners go on. */
  SLOW_COPIES,
  /** A copy of a replica lacks a segment. */
  INCOMPLETE_COPIES,
  /** Properties files set what the cluster's metadata does not know. */
  PROPERTIES_FILES,
  /**
   * Old and new clients on old and new brokers come and go, time out and write elsewhere too; the
   * coordinator's log is written and compacted.
   */
  APPLICATIONS,
  /** One or two outages outlast delete.retention.ms; other restarts are short. */
  LONG_OUTAGES,
  /** The log start passes an open transaction, and a killed broker recovers cleaned segments. */
  RECOVERIES,

  /**
   * A few keys are rewritten in one committed transaction after another, and are deleted during a
   * later outage.
   */
  HOT_KEYS,

  /**
   * Only the properties files set delete.retention.ms. An outage that is shorter than Kafka's
   * default costs a marker, others copy the loss, and a later outage outlasts that default.
   */
  HIDDEN_RETENTION,
  /** delete.retention.ms is lowered and raised, also during an outage. */
  CHANGING_SETTINGS,

  /** All records carry timestamps that are 400 days old, as mirrored records do. */
  OLD_TIMESTAMPS,

  /**
   * In place of random steps: a topic of three to five months that sets no retention, with a
   * rolling restart each week and an outage of some days in the last month. One in four had an
   * earlier one.
   */
  ORDINARY;

  /** All that add random steps. The others prescribe the course of a history. */
  public static Life[] ofRandomSteps() {
    return EnumSet.complementOf(EnumSet.of(HIDDEN_RETENTION, ORDINARY)).toArray(Life[]::new);
  }
}
