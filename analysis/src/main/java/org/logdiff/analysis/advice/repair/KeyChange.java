package org.logdiff.analysis.advice.repair;

import java.util.Optional;

/**
 * One line of a change.
 *
 * @param today what the leader serves; empty if that is a newer value, or is not known
 * @param isAlreadyWritten whether the record to write is in the log, so that the writer skips it
 * @param concern why a person should look at this line
 */
public record KeyChange(
    SavedKey key,
    Ruling ruling,
    Optional<Decision> today,
    Means means,
    boolean isAlreadyWritten,
    Optional<Concern> concern) {
  /** How the key gets what was decided. */
  public enum Means {
    /** The replicas that lack the decided record are rebuilt, which sends no event. */
    REBUILD,
    WRITE,
    /** A producer has written the key since it was saved, and that record stays. */
    SUPERSEDED,
    /** The key is decided, but other keys of its partition are not. */
    WAIT,
    /** The key needs an answer. */
    UNDECIDED
  }

  /** The gravest comes first. */
  public enum Concern {
    MAY_BE_DELETED_SINCE,
    BELOW_LOG_START,
    UNDO_DELETES,
    AGAINST_PROOF,
    AGAINST_STATEMENT,
    AGAINST_PROPOSAL,
    AGAINST_EARLIER_CHANGE,
    /** Kafka's default partitioner would send the topic's keys to other partitions today. */
    PARTITIONS_ADDED,
    DOUBTED,
    NO_PROPOSAL,
    UNCHECKED;

    /** A lack of controls is only said, because nothing speaks against the answer. */
    boolean needsApproval() {
      return this != UNCHECKED;
    }
  }
}
