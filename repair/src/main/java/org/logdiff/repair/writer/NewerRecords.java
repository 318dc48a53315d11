package org.logdiff.repair.writer;

/**
 * Decides whether a producer's record is newer than the one that is to be written. In one log, the
 * offsets show that. An exported record may be of a log that was truncated or deleted since, so an
 * instance follows the leader epochs of the present log.
 */
public final class NewerRecords {
  /** Stands for the leader epoch of an exported record that has none. */
  public static final int NO_EPOCH = -1;

  /** Where a record is, or was, in its partition. */
  public record Position(long offset, int leaderEpoch, long timestampMs) {}

  private final String topicId;
  private final long firstOffset;
  private int epochBeforeFirst;
  private int highestEpoch;
  private boolean haveEpochsRestarted;

  /**
   * @param firstOffset the lowest of the exported records
   */
  public NewerRecords(String topicId, long firstOffset) {
    this.topicId = topicId;
    this.firstOffset = firstOffset;
  }

  /**
   * @param sinceOffset the first offset that the decision has not taken into account
   */
  static boolean isNewer(long offset, long sinceOffset) {
    return offset >= sinceOffset;
  }

  /** Takes the next record of the present log. */
  public void see(Leaders.Stored record) {
    haveEpochsRestarted |= record.leaderEpoch() < highestEpoch;
    highestEpoch = Math.max(highestEpoch, record.leaderEpoch());
    if (record.offset() < firstOffset) {
      epochBeforeFirst = record.leaderEpoch();
    }
  }

  /**
   * After a truncation, a new leader writes at lower offsets than the lost records had, but in a
   * higher epoch. A topic that was created again begins at epoch 0, so without the same topic id a
   * later timestamp counts too. Without an epoch, so does any sign of an election.
   *
   * @param exportedTopicId null if the export has none
   */
  public boolean isNewer(Position present, Position exported, String exportedTopicId) {
    boolean byOffset = isNewer(present.offset(), exported.offset());
    boolean byTimestamp = present.timestampMs() > exported.timestampMs();
    if (exported.leaderEpoch() < 0
        || haveEpochsRestarted
        || (exportedTopicId != null && !exportedTopicId.equals(topicId))) {
      return byOffset
          || byTimestamp
          || present.leaderEpoch() > epochBeforeFirst
          || (present.timestampMs() == exported.timestampMs() && present.leaderEpoch() > 0);
    }
    return present.leaderEpoch() > exported.leaderEpoch()
        || (present.leaderEpoch() == exported.leaderEpoch() && byOffset)
        || (exportedTopicId == null && byTimestamp);
  }
}
