package org.logdiff.analysis.diagnosis.assess;

import java.util.Locale;

/**
 * The table of invariants that hold between the files of a healthy cluster.
 * docs/reference/invariants.md lists them. The sources are those of Kafka 4.2.1. Slim copies store
 * the names of the constants.
 */
public enum Invariant {
  /** {@code Partition.makeLeader}, {@code PartitionRegistration.merge}. */
  LEADER_EPOCHS(
      "a log has no leader epoch that the metadata log lacks, and a leader's log has the epoch in which it was elected",
      "the metadata log was not copied before an election that the partition's copy has"),

  /** {@code LogManager.isStrayReplica}, and the migration, which copies every topic. */
  KNOWN_TOPICS(
      "the controllers' metadata log has every topic that a broker holds",
      "the metadata log was not copied before the topic was created"),

  /**
   * {@code UnifiedLog.roll}, {@code UnifiedLog.assignEpochStartOffset}, {@code
   * LogManager.shutdown}.
   */
  LOG_BOUNDS(
      "the checkpoints, the producer snapshots and the segments of a log agree on where it begins and ends",
      "a single file does not outweigh the batches, a clean shutdown or the other replicas"),

  /** {@code UnifiedLog.maybeIncrementLogStartOffset}, {@code LogManager.shutdown}. */
  LOG_START(
      "a broker keeps the log start offset that it or its leader has set",
      "the broker has checkpointed its log start offsets since, as it does every minute and at a clean shutdown"),

  /**
   * {@code LogManager.checkpointRecoveryOffsetsInDir}, {@code
   * ReplicaManager.checkpointHighWatermarks}.
   */
  CHECKPOINT_ENTRIES(
      "the checkpoints of a log dir list each of its partitions",
      "the checkpoints were written at a clean shutdown, or at least 45 s after the partition's directory"),

  /** {@code TransactionMarkerRequestCompletionHandler}. */
  COMPLETED_TRANSACTIONS(
      "a coordinator completes a transaction only after the leader of each partition has its marker",
      "the broker has shut down cleanly, and was the partition's last leader"),

  /** {@code ReplicationControlManager.createTopic}, {@code UnifiedLog.assignTopicId}. */
  TOPIC_AGE(
      "a broker writes to a log only after its topic was created",
      "the clocks of the broker and the controller differ by less than 45 s"),

  /** {@code LogManager.isStrayReplica}. */
  ASSIGNMENT(
      "a partition's records are on the brokers to which the partition is assigned",
      "the directory is not the leftover of a reassignment"),

  /** {@code LogManager.createAndValidateLogDirs}, {@code LogSegment.open}. */
  DISTINCT_FILES(
      "no two log dirs, partition directories or active segments are the same file",
      "the links were not made when these files were copied"),

  /** {@code LocalLog.roll}. */
  SEGMENT_ORDER(
      "a segment ends where the next one begins, or earlier", "the overlapping batches are intact"),

  /** {@code GroupCoordinatorService.partitionFor}, {@code TransactionStateManager.partitionFor}. */
  COORDINATOR_PARTITION(
      "each group and each transactional id is stored in the partition to which it hashes",
      "the brokers were restarted after the partitions were added");

  /** The clocks of a cluster's hosts differ by less than this (docs/09-what-answers-prove.md). */
  public static final long CLOCKS_APART_MS = 45_000;

  private final String statement;
  private final String tolerance;

  Invariant(String statement, String tolerance) {
    this.statement = statement;
    this.tolerance = tolerance;
  }

  /** As in {@code leader-epochs}. */
  public String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public String statement() {
    return statement;
  }

  /** What a violation assumes about copies that were taken at different times. */
  public String tolerance() {
    return tolerance;
  }
}
