package org.logdiff.analysis.report;

/**
 * Something that was not examined, or a question that stayed open.
 *
 * @param replica null if it concerns none or all
 * @param what in words, with the file or the offsets
 * @param why in words
 * @param leavesVerdictOpen whether a fault could hide behind it
 * @param isRemark whether it was examined all the same, only not as it was given
 * @param cause internal: code that treats some notes differently asks this, and reads no sentence
 */
public record NotExamined(
    String replica,
    String what,
    String why,
    boolean leavesVerdictOpen,
    boolean isRemark,
    Cause cause) {
  /** The causes that make a difference to a later decision. */
  public enum Cause {
    /**
     * No segment of the replica holds these offsets, and nothing explains that. A command that has
     * the account of the partition goes by that account instead of this note.
     */
    ABSENT_OFFSETS,
    /** The file has a later format than logdiff knows. */
    LATER_FORMAT,
    /** The correct value of a key depends on a transaction whose outcome is unknown. */
    UNKNOWN_OUTCOME,
    /** The log cleaner may have gone by a record that was truncated after an unclean election. */
    TRUNCATED_RECORD,
    /** The report leaves out findings because of {@code --known}. */
    KNOWN_FINDINGS,
    /** The verdict also covers partitions of the state file that this run has not read. */
    OTHER_PARTITIONS,
    OTHER,
    /** The replicas agree, but two files violate an invariant. */
    FILES_DISAGREE,
    /** Some replicas were not compared. The subject of the note only counts them. */
    MISSING_REPLICAS,
    /** The directory is one that Kafka has renamed to -future, -stray or -delete. */
    SET_ASIDE_DIRECTORY,
    /** A replica was given, and the file system did not let logdiff read all of it. */
    UNREADABLE_REPLICA,
    /** A replica or other evidence was given and not used. The first screen says so. */
    LEFT_OUT_INPUT,
    /** The replica has a value that another one lacks, and may have missed its tombstone. */
    KEY_MAY_BE_DELETED,
    /** No compared replica can show what the replica has missed in a long outage. */
    UNCHECKED_OUTAGE,
    /** The partition is offline. The subject of the note is its name. */
    NO_LEADER,
    /** The order of the next starts decides whether records are lost. */
    START_ORDER,
    /** The partition has an open transaction and no leader. The subject of the note is its name. */
    MARKER_MAY_BE_SKIPPED,
    /** The broker whose start was simulated is running. */
    BROKER_RUNS,
    /** An index of an active segment was read only as far as its entries. */
    PREALLOCATED_SPACE,
    /** A broker replaced segments while they were opened, so an index may not belong to its log. */
    CHANGING_SEGMENTS,
    /** The replica lacks a value, and only a copy that is taken before the others can show why. */
    COPIED_LATER,
    /** The broker has missed records in an outage, and has partitions that were not compared. */
    REST_OF_BROKER,
    /** All fetched replicas of a topic that is only compacted lack the first offsets. */
    UNSEEN_BEGINNING,
    /** A healthy cluster leaves such files, and so does a fault. A green screen says so. */
    FAULT_FITS_TOO,
    /** Several replicas were compared on behalf of another command, without a verdict. */
    COMPARISON_UNDETERMINED
  }

  /** A note whose cause makes no difference to a later decision. */
  public NotExamined(
      String replica, String what, String why, boolean leavesVerdictOpen, boolean isRemark) {
    this(replica, what, why, leavesVerdictOpen, isRemark, Cause.OTHER);
  }

  /** Something that was not examined. */
  public NotExamined(String replica, String what, String why, boolean leavesVerdictOpen) {
    this(replica, what, why, leavesVerdictOpen, false);
  }

  /** The same note with another cause. */
  public NotExamined withCause(Cause other) {
    return new NotExamined(replica, what, why, leavesVerdictOpen, isRemark, other);
  }

  public boolean has(Cause wanted) {
    return cause == wanted;
  }
}
