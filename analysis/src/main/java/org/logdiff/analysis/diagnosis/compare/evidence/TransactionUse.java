package org.logdiff.analysis.diagnosis.compare.evidence;

/**
 * What shows that transactions were written. Compaction can erase every trace of one from its
 * partition.
 */
public enum TransactionUse {
  /**
   * One of Kafka's own topics. Of all their records only offset commits are written in
   * transactions, and never their tombstones. Source: {@code
   * OffsetMetadataManager.commitTransactionalOffset}, Kafka 4.2.1.
   */
  NO_TOMBSTONES,
  /** No coordinator's log that was given knows of any. */
  NOT_SEEN,
  IN_CLUSTER,
  IN_PARTITION
}
