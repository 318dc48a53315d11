package org.logdiff.analysis.assess;

import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;

/** What a kind of finding means for its replica. */
public enum KindMeaning {
  /** It missed a tombstone or marker that the others may still compact away. */
  MISSED,
  /** It is behind, and what it needs is gone from all others. */
  GONE_BEFORE_CATCH_UP,
  /** It is behind, and what it needs is gone from some others. */
  AT_RISK,
  /** It has lost records by damage, or by nothing that is known. */
  LOST_RECORDS,
  /** Its log or its transaction index is broken in a way that the comparison does not look for. */
  BROKEN_FILES,
  /** The replicas contradict each other. One that is named has records that only it has. */
  CONTRADICTION,
  DIVERGED_TAIL,
  UNSAFE_TO_START,
  /** It does not bear on which replica is correct. */
  NONE;

  public static KindMeaning of(Finding finding) {
    return of(finding.kind());
  }

  public static KindMeaning of(FindingKind kind) {
    return switch (kind) {
      case LOST_TOMBSTONE, LOST_ABORT_MARKER, LOST_COMMIT_MARKER, LOST_END_MARKER -> MISSED;
      case TOMBSTONE_GONE_BEFORE_CATCH_UP, MARKER_GONE_BEFORE_CATCH_UP -> GONE_BEFORE_CATCH_UP;
      case TOMBSTONE_AT_RISK, MARKER_AT_RISK -> AT_RISK;
      case UNEXPLAINED_LOSS, DAMAGED_BATCH -> LOST_RECORDS;
      case TRANSACTION_INDEX_MISSING_ENTRY,
          TRANSACTION_INDEX_UNFOUNDED_ENTRY,
          TRANSACTION_INDEX_WRONG_ENTRY,
          DAMAGED_TRANSACTION_INDEX,
          OFFSET_OUT_OF_ORDER,
          LEADER_EPOCH_OUT_OF_ORDER,
          DAMAGED_LEADER_EPOCH_CHECKPOINT ->
          BROKEN_FILES;
      case CONFLICTING_RECORD, POSSIBLY_COMMITTED_TAIL, DISPUTED_VALUE, ONLY_COPY -> CONTRADICTION;
      case DIVERGED_TAIL -> DIVERGED_TAIL;
      case START_LOSES_RECORDS,
          BROKER_DOES_NOT_START,
          LOG_DIR_GOES_OFFLINE,
          QUORUM_LOSES_METADATA,
          QUORUM_HAS_NO_LEADER ->
          UNSAFE_TO_START;
      case TORN_TAIL,
          SNAPSHOT_AHEAD_OF_OFFSET,
          SNAPSHOT_MISMATCH,
          LATE_TRANSACTIONAL_DATA,
          HANGING_TRANSACTION,
          LONG_RUNNING_TRANSACTION,
          PRODUCER_EPOCH_BACKWARDS,
          COORDINATOR_EPOCH_BACKWARDS,
          OFFSET_OVERFLOW,
          UNDECODABLE_BATCH,
          UNDECODABLE_PAYLOAD,
          NULL_KEY_IN_COMPACTED_TOPIC,
          LEADER_EPOCH_CHECKPOINT_MISMATCH,
          OFFSET_INDEX_WRONG_ENTRY,
          TIME_INDEX_WRONG_ENTRY,
          SPARSE_INDEX,
          MISSING_INDEX,
          DAMAGED_INDEX,
          DAMAGED_SNAPSHOT,
          DAMAGED_METADATA_SNAPSHOT,
          SNAPSHOT_BEYOND_LOG_END,
          DAMAGED_PARTITION_METADATA,
          DAMAGED_CHECKPOINT,
          DAMAGED_META_PROPERTIES,
          HIGH_WATERMARK_BEYOND_LOG_END,
          RECOVERY_POINT_BEYOND_LOG_END,
          LOG_START_BEYOND_LOG_END,
          CLEANER_CHECKPOINT_OUT_OF_RANGE,
          CLEANED_BEYOND_OPEN_TRANSACTION,
          DUPLICATE_PARTITION_DIRECTORY,
          TOPIC_ID_MISMATCH,
          UNFINISHED_SWAP,
          LEFTOVER_FILES,
          STALLED_CLEANER,
          LINGERING_TOMBSTONES,
          MISSING_SEGMENT,
          UNCLEAN_ELECTION,
          STRAY_HOLDS_RECORDS,
          FUTURE_TIMESTAMP,
          SPLIT_TRANSACTION,
          OPEN_ON_ALL_REPLICAS,
          GROUP_AHEAD_OF_LOG,
          UNACCOUNTED_RECORDS,
          START_DISCARDS_DIRECTORY ->
          NONE;
    };
  }

  /** Whether the replica lacks something that another could give it. */
  public boolean isLack() {
    return this == MISSED || this == GONE_BEFORE_CATCH_UP || this == LOST_RECORDS;
  }

  /** Whether further compaction can make it worse, or remove its proof. */
  public boolean isWorsenedByCompaction() {
    return this == MISSED || isOfReplicaBehind();
  }

  /** Whether the replica does no harm until it catches up. */
  public boolean isOfReplicaBehind() {
    return this == GONE_BEFORE_CATCH_UP || this == AT_RISK;
  }

  /** Whether a finding raises the question which replica is correct. */
  public static boolean asksWhoIsCorrect(Finding finding) {
    KindMeaning meaning = of(finding);
    return meaning.isLack()
        || meaning == AT_RISK
        || meaning == CONTRADICTION
        || finding.mayBeOfIncompleteCopy();
  }
}
