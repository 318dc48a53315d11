package org.logdiff.brokers.campaign.markers;

/** The outcome of a transaction, as a producer, a log or logdiff has it. */
enum Ending {
  COMMIT,
  ABORT,
  /** The producer's commit failed, the log has no marker, or logdiff leaves the outcome open. */
  UNKNOWN;

  boolean contradicts(Ending other) {
    return this != UNKNOWN && other != UNKNOWN && this != other;
  }
}
