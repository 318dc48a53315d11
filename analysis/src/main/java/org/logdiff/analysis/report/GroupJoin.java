package org.logdiff.analysis.report;

/**
 * A change of a consumer group's members. A consumer that is assigned a partition then can read it
 * from the beginning, and never commit a lower offset.
 *
 * @param sinceMs for {@link Kind#REMOVED}, the time of the group's previous record; otherwise null,
 *     and also if no earlier record is left
 * @param atMs by the group coordinator's clock
 * @param clientId null unless a member has joined
 * @param clientHost null unless a member has joined
 */
public record GroupJoin(
    String group, Kind kind, Long sinceMs, long atMs, String clientId, String clientHost) {

  /** What {@code __consumer_offsets} shows. */
  public enum Kind {
    JOIN,
    /** The partitions were assigned again without a new member, as after a member has left. */
    REBALANCE,
    /** The group has had changes before this time, whose records compaction has removed. */
    REMOVED
  }
}
