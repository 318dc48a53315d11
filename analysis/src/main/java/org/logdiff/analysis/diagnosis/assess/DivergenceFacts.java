package org.logdiff.analysis.diagnosis.assess;

/**
 * What is known of logs that have, or may come to have, different records at the same offsets.
 *
 * @param doControllersKnow the controllers of a running cluster know whether the records were
 *     committed
 * @param hasNoLeaderEpochs the replica would truncate its tail as a follower, but has lost its
 *     leader epochs
 */
public record DivergenceFacts(Type type, boolean doControllersKnow, boolean hasNoLeaderEpochs) {
  static final DivergenceFacts NONE = of(Type.OTHER);

  public enum Type {
    /** The conflicting replica is a copy of another partition, so it is the wrong one. */
    OTHER_PARTITIONS_LOG,
    /** The logs differ where no follower truncates. */
    BELOW_TRUNCATION,
    /** The replicas have the same records, but the value or the headers of some differ. */
    ALTERED_RECORD,
    /** The later leader has the same batches at the same offsets. */
    SENT_AGAIN,
    /** The logs have not diverged yet: the next election decides whether the tail is kept. */
    AWAITS_ELECTION,
    /** The elected broker had come back with new log dirs. */
    ELECTED_WITH_EMPTY_DISK,
    OTHER
  }

  public static DivergenceFacts of(Type type) {
    return new DivergenceFacts(type, false, false);
  }

  public boolean is(Type wanted) {
    return type == wanted;
  }

  /** Whether no start or election makes the logs equal. */
  public boolean survivesTruncation() {
    return type == Type.BELOW_TRUNCATION || type == Type.ALTERED_RECORD;
  }
}
