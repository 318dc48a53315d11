package org.logdiff.analysis.diagnosis.assess;

/**
 * The part of a replica that an error is about, as far as a broker's start can remove the error.
 */
public enum FaultyPart {
  /** A file that the broker reads while it loads the log. The simulated start judges that file. */
  LOADED_FILE,
  PRODUCER_SNAPSHOT,
  /** An index that log recovery rebuilds. */
  INDEX,
  LEADER_EPOCHS,
  BATCHES,
  /** No start changes it. */
  OTHER
}
