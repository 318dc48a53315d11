package org.logdiff.analysis.diagnosis.assess;

import org.logdiff.analysis.diagnosis.assess.FindingDetail.LostEnd;
import org.logdiff.analysis.report.CopyDoubt;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.Verdict;

/**
 * The table of finding kinds: one row answers every question that the program asks about a kind.
 * The table has no default row, so a new kind does not compile until it has all the answers. The
 * steps that a kind needs are in {@code plan/FindingActions}, which has no default either.
 *
 * @param verdict the verdict on a partition that has only this finding
 * @param meaning how the finding bears on which replica is correct
 * @param lack the record that the replica lacks
 * @param divergence whether the replicas have had different records at the same offsets
 * @param event the event in the replica's history that the kind implies; null if it implies none
 * @param consequence the consequence that the first screen names
 * @param followUp the view that tells more about the finding
 */
public record KindTable(
    Verdict verdict,
    KindMeaning meaning,
    Lack lack,
    Divergence divergence,
    LifeEvent event,
    Consequence consequence,
    FollowUp followUp) {
  private static final LifeEvent NO_EVENT = null;

  /**
   * A replica that holds another partition's log has nothing that only it has: it lacks its own.
   */
  public static KindTable of(Finding finding) {
    if (finding.isDoubted(CopyDoubt.Reason.CHANGED_DURING_COPY)) {
      return of(finding.kind()).undetermined(Consequence.COPY_MAY_BE_TORN);
    }
    if (finding.kind() == FindingKind.MARKER_LOST_ON_ALL_REPLICAS) {
      Lack lacked = finding.detail().marker().lackedByAll();
      return lostOnAll(lacked == Lack.NONE ? Lack.ANY_MARKER : lacked);
    }
    if (finding.isDoubted(CopyDoubt.Reason.BROKER_MAY_HAVE_RUN)
        && finding.kind() != FindingKind.START_SKIPS_MARKER
        && (finding.detail().hazard() == null
            || finding.detail().hazard().cause() != Hazard.Cause.OLDER_THAN_METADATA)) {
      return finding.detail().lostEnd() != LostEnd.NONE
          ? of(finding.kind()).undetermined(Consequence.CRASH_OR_RUNNING_COPY)
          : of(finding.kind()).with(Consequence.CRASH_OR_RUNNING_COPY);
    }
    if (finding.detail().lostEnd() != LostEnd.NONE) {
      return of(finding.kind())
          .undetermined(
              finding.detail().lostEnd() == LostEnd.ON_ALL_REPLICAS
                  ? Consequence.END_IS_ON_NO_REPLICA
                  : Consequence.SHORT_LOG_CAN_LEAD);
    }
    if (finding.detail().divergence().is(DivergenceFacts.Type.ELECTED_WITH_EMPTY_DISK)) {
      return of(finding.kind()).undetermined(Consequence.MAY_BE_LOST_ON_ALL_REPLICAS);
    }
    if (finding.detail().divergence().hasNoLeaderEpochs()) {
      return of(finding.kind()).with(Consequence.DIVERGED_LOG_REJOINS);
    }
    if (finding.kind() == FindingKind.CONFLICTING_RECORD
        && finding.readings().stream()
            .anyMatch(cause -> cause.kind() == FindingKind.DIVERGED_TAIL)) {
      return of(finding.kind()).with(Consequence.POSSIBLY_COMMITTED_RECORDS_AT_STAKE);
    }
    if (finding.detail().hazard() != null
        && finding.detail().hazard().cause() == Hazard.Cause.ELECTS_DOUBTFUL_LOG) {
      return of(finding.kind()).with(Consequence.SHORT_LOG_CAN_LEAD);
    }
    if (finding.detail().logStart().wasRetentionRaised()) {
      return new KindTable(
          Verdict.CONSISTENT,
          KindMeaning.NONE,
          Lack.NONE,
          Divergence.NONE,
          NO_EVENT,
          Consequence.NONE,
          FollowUp.NONE);
    }
    if (finding.detail().files().doSegmentsOverlap()) {
      return of(finding.kind()).with(Consequence.FILES_DISAGREE);
    }
    if (finding.detail().divergence().survivesTruncation()) {
      return of(finding.kind()).with(Consequence.RECORDS_DIFFER);
    }
    return of(
        finding.detail().divergence().is(DivergenceFacts.Type.OTHER_PARTITIONS_LOG)
            ? FindingKind.UNEXPLAINED_LOSS
            : finding.kind());
  }

  public static KindTable of(FindingKind kind) {
    return switch (kind) {
      case LOST_TOMBSTONE ->
          new KindTable(
              Verdict.INCONSISTENT,
              KindMeaning.MISSED,
              Lack.TOMBSTONE,
              Divergence.NONE,
              LifeEvent.AWAY,
              Consequence.NONE,
              FollowUp.KEYS);
      case LOST_ABORT_MARKER ->
          new KindTable(
              Verdict.INCONSISTENT,
              KindMeaning.MISSED,
              Lack.ABORT,
              Divergence.NONE,
              LifeEvent.AWAY,
              Consequence.NONE,
              FollowUp.KEYS_AND_TRANSACTIONS);
      case LOST_COMMIT_MARKER ->
          new KindTable(
              Verdict.INCONSISTENT,
              KindMeaning.MISSED,
              Lack.COMMIT,
              Divergence.NONE,
              LifeEvent.AWAY,
              Consequence.NONE,
              FollowUp.KEYS_AND_TRANSACTIONS);
      case LOST_END_MARKER ->
          new KindTable(
              Verdict.INCONSISTENT,
              KindMeaning.MISSED,
              Lack.ANY_MARKER,
              Divergence.NONE,
              LifeEvent.AWAY,
              Consequence.NONE,
              FollowUp.KEYS_AND_TRANSACTIONS);
      case TOMBSTONE_GONE_BEFORE_CATCH_UP ->
          new KindTable(
              Verdict.INCONSISTENT,
              KindMeaning.GONE_BEFORE_CATCH_UP,
              Lack.TOMBSTONE,
              Divergence.NONE,
              LifeEvent.AWAY,
              Consequence.NONE,
              FollowUp.RISK);
      case MARKER_GONE_BEFORE_CATCH_UP ->
          new KindTable(
              Verdict.INCONSISTENT,
              KindMeaning.GONE_BEFORE_CATCH_UP,
              Lack.ANY_MARKER,
              Divergence.NONE,
              LifeEvent.AWAY,
              Consequence.NONE,
              FollowUp.RISK);
      case UNEXPLAINED_LOSS ->
          new KindTable(
              Verdict.INCONSISTENT,
              KindMeaning.LOST_RECORDS,
              Lack.RECORDS,
              Divergence.NONE,
              LifeEvent.UNKNOWN,
              Consequence.RECORDS_ARE_MISSING,
              FollowUp.NONE);
      case MISSING_BEGINNING, POSSIBLY_MISSING_BEGINNING ->
          new KindTable(
              kind == FindingKind.MISSING_BEGINNING ? Verdict.INCONSISTENT : Verdict.UNDETERMINED,
              KindMeaning.LOST_RECORDS,
              Lack.RECORDS,
              Divergence.NONE,
              NO_EVENT,
              Consequence.ELECTION_DELETES_BEGINNING,
              FollowUp.NONE);
      case CONFLICTING_RECORD ->
          new KindTable(
              Verdict.INCONSISTENT,
              KindMeaning.CONTRADICTION,
              Lack.NONE,
              Divergence.COMMITTED_TAIL,
              LifeEvent.TAIL_CUT_OFF,
              Consequence.COMMITTED_RECORDS_AT_STAKE,
              FollowUp.NONE);
      case DAMAGED_BATCH ->
          new KindTable(
              Verdict.UNDETERMINED,
              KindMeaning.LOST_RECORDS,
              Lack.NONE,
              Divergence.NONE,
              LifeEvent.DAMAGE,
              Consequence.SEGMENT_IS_CORRUPT,
              FollowUp.CHECK);
      case TOMBSTONE_AT_RISK ->
          new KindTable(
              Verdict.CONSISTENT,
              KindMeaning.AT_RISK,
              Lack.TOMBSTONE,
              Divergence.NONE,
              LifeEvent.AWAY,
              Consequence.NONE,
              FollowUp.RISK);
      case MARKER_AT_RISK ->
          new KindTable(
              Verdict.CONSISTENT,
              KindMeaning.AT_RISK,
              Lack.ANY_MARKER,
              Divergence.NONE,
              LifeEvent.AWAY,
              Consequence.NONE,
              FollowUp.RISK);
      case DIVERGED_TAIL ->
          new KindTable(
              Verdict.CONSISTENT,
              KindMeaning.DIVERGED_TAIL,
              Lack.NONE,
              Divergence.UNCOMMITTED_TAIL,
              LifeEvent.TAIL_CUT_OFF,
              Consequence.NONE,
              FollowUp.NONE);
      case TORN_TAIL ->
          new KindTable(
              Verdict.CONSISTENT,
              KindMeaning.NONE,
              Lack.NONE,
              Divergence.NONE,
              LifeEvent.DAMAGE,
              Consequence.NONE,
              FollowUp.NONE);
      case TRANSACTION_INDEX_MISSING_ENTRY,
          TRANSACTION_INDEX_UNFOUNDED_ENTRY,
          TRANSACTION_INDEX_WRONG_ENTRY,
          OFFSET_INDEX_WRONG_ENTRY,
          OFFSET_OUT_OF_ORDER,
          LEADER_EPOCH_OUT_OF_ORDER,
          DAMAGED_TRANSACTION_INDEX,
          DAMAGED_LEADER_EPOCH_CHECKPOINT ->
          new KindTable(
              Verdict.INCONSISTENT,
              KindMeaning.BROKEN_FILES,
              Lack.NONE,
              Divergence.NONE,
              NO_EVENT,
              switch (kind) {
                case TRANSACTION_INDEX_MISSING_ENTRY -> Consequence.ABORTED_RECORDS_ARE_SERVED;
                case OFFSET_INDEX_WRONG_ENTRY -> Consequence.FETCHES_MISS_RECORDS;
                default -> Consequence.NONE;
              },
              FollowUp.NONE);
      // The replica serves the right records, so it needs no rebuild and can be the source of one.
      case TIME_INDEX_WRONG_ENTRY ->
          new KindTable(
              Verdict.UNDETERMINED,
              KindMeaning.NONE,
              Lack.NONE,
              Divergence.NONE,
              NO_EVENT,
              Consequence.TIME_LOOKUPS_GO_WRONG,
              FollowUp.NONE);
      case SNAPSHOT_AHEAD_OF_OFFSET,
          SNAPSHOT_MISMATCH,
          UNDECODABLE_BATCH,
          UNDECODABLE_PAYLOAD,
          LEADER_EPOCH_CHECKPOINT_MISMATCH,
          DAMAGED_METADATA_SNAPSHOT,
          DAMAGED_PARTITION_METADATA,
          DAMAGED_META_PROPERTIES,
          LOG_START_BEYOND_LOG_END,
          DUPLICATE_PARTITION_DIRECTORY,
          TOPIC_ID_MISMATCH ->
          new KindTable(
              Verdict.INCONSISTENT,
              KindMeaning.NONE,
              Lack.NONE,
              Divergence.NONE,
              NO_EVENT,
              Consequence.NONE,
              FollowUp.NONE);
      case LATE_TRANSACTIONAL_DATA ->
          new KindTable(
              Verdict.INCONSISTENT,
              KindMeaning.NONE,
              Lack.NONE,
              Divergence.NONE,
              NO_EVENT,
              Consequence.CONSUMERS_ARE_BLOCKED,
              FollowUp.TRANSACTIONS);
      case HANGING_TRANSACTION ->
          new KindTable(
              Verdict.INCONSISTENT,
              KindMeaning.NONE,
              Lack.NONE,
              Divergence.NONE,
              NO_EVENT,
              Consequence.CONSUMERS_ARE_BLOCKED,
              FollowUp.NONE);
      case LONG_RUNNING_TRANSACTION,
          PRODUCER_EPOCH_BACKWARDS,
          COORDINATOR_EPOCH_BACKWARDS,
          OFFSET_OVERFLOW,
          NULL_KEY_IN_COMPACTED_TOPIC,
          SPARSE_INDEX,
          MISSING_INDEX,
          DAMAGED_INDEX,
          DAMAGED_SNAPSHOT,
          SNAPSHOT_BEYOND_LOG_END,
          DAMAGED_CHECKPOINT,
          HIGH_WATERMARK_BEYOND_LOG_END,
          RECOVERY_POINT_BEYOND_LOG_END,
          CLEANER_CHECKPOINT_OUT_OF_RANGE,
          CLEANED_BEYOND_OPEN_TRANSACTION,
          UNFINISHED_SWAP,
          LEFTOVER_FILES,
          LINGERING_TOMBSTONES,
          LAST_KNOWN_LEADER_ELECTED,
          FUTURE_TIMESTAMP,
          SPLIT_TRANSACTION,
          HARMLESS_MARKER_LOSS,
          SCHEMAS_TOPIC_NOT_COMPACTED,
          STATE_TOPIC_NOT_COMPACTED,
          FOLLOWER_CANNOT_CATCH_UP,
          START_DISCARDS_DIRECTORY,
          VOTER_DISK_REPLACED ->
          new KindTable(
              Verdict.CONSISTENT,
              KindMeaning.NONE,
              Lack.NONE,
              Divergence.NONE,
              NO_EVENT,
              Consequence.NONE,
              FollowUp.NONE);
      case MISPLACED_GROUP_OFFSETS ->
          new KindTable(
              Verdict.CONSISTENT,
              KindMeaning.NONE,
              Lack.NONE,
              Divergence.NONE,
              NO_EVENT,
              Consequence.GROUPS_LOSE_OFFSETS,
              FollowUp.NONE);
      case UNREACHABLE_LOG_END ->
          new KindTable(
              Verdict.CONSISTENT,
              KindMeaning.NONE,
              Lack.NONE,
              Divergence.NONE,
              NO_EVENT,
              Consequence.LOG_END_IS_UNREACHABLE,
              FollowUp.NONE);
      case UNEVEN_COMPACTION ->
          new KindTable(
              Verdict.CONSISTENT,
              KindMeaning.NONE,
              Lack.NONE,
              Divergence.NONE,
              NO_EVENT,
              Consequence.RECORDS_DEPEND_ON_LEADER,
              FollowUp.NONE);
      case VALUE_OUTLIVES_TOMBSTONE ->
          new KindTable(
              Verdict.INCONSISTENT,
              KindMeaning.NONE,
              Lack.NONE,
              Divergence.NONE,
              NO_EVENT,
              Consequence.DELETED_KEYS_COME_BACK,
              FollowUp.NONE);
      case STALLED_CLEANER ->
          new KindTable(
              Verdict.CONSISTENT,
              KindMeaning.NONE,
              Lack.NONE,
              Divergence.NONE,
              NO_EVENT,
              Consequence.COMPACTION_HAS_STALLED,
              FollowUp.NONE);
      case DISPUTED_VALUE ->
          new KindTable(
              Verdict.INCONSISTENT,
              KindMeaning.CONTRADICTION,
              Lack.NONE,
              Divergence.NONE,
              NO_EVENT,
              Consequence.KEYS_ARE_DISPUTED,
              FollowUp.KEYS);
      case MISSING_SEGMENT ->
          new KindTable(
              Verdict.UNDETERMINED,
              KindMeaning.NONE,
              Lack.NONE,
              Divergence.NONE,
              LifeEvent.INCOMPLETE_COPY,
              Consequence.SEGMENTS_ARE_MISSING,
              FollowUp.CHECK);
      case ONLY_COPY ->
          new KindTable(
              Verdict.INCONSISTENT,
              KindMeaning.CONTRADICTION,
              Lack.NONE,
              Divergence.NONE,
              LifeEvent.LOG_START_MOVED,
              Consequence.COMMITTED_RECORDS_AT_STAKE,
              FollowUp.START);
      case UNCLEAN_ELECTION ->
          new KindTable(
              Verdict.CONSISTENT,
              KindMeaning.NONE,
              Lack.NONE,
              Divergence.ALREADY_TRUNCATED,
              NO_EVENT,
              Consequence.MAY_BE_LOST_ON_ALL_REPLICAS,
              FollowUp.NONE);
      case RECORDS_LOST_IN_ELECTION ->
          new KindTable(
              Verdict.INCONSISTENT,
              KindMeaning.NONE,
              Lack.NONE,
              Divergence.ALREADY_TRUNCATED,
              NO_EVENT,
              Consequence.LOST_ON_ALL_REPLICAS,
              FollowUp.NONE);
      case START_LOSES_RECORDS ->
          new KindTable(
              Verdict.UNDETERMINED,
              KindMeaning.UNSAFE_TO_START,
              Lack.NONE,
              Divergence.NONE,
              NO_EVENT,
              Consequence.START_LOSES_RECORDS,
              FollowUp.START);
      case BROKER_DOES_NOT_START ->
          new KindTable(
              Verdict.UNDETERMINED,
              KindMeaning.UNSAFE_TO_START,
              Lack.NONE,
              Divergence.NONE,
              NO_EVENT,
              Consequence.START_FAILS,
              FollowUp.START);
      case LOG_DIR_GOES_OFFLINE ->
          new KindTable(
              Verdict.UNDETERMINED,
              KindMeaning.UNSAFE_TO_START,
              Lack.NONE,
              Divergence.NONE,
              NO_EVENT,
              Consequence.LOG_DIR_GOES_OFFLINE,
              FollowUp.START);
      case STRAY_HOLDS_RECORDS ->
          new KindTable(
              Verdict.INCONSISTENT,
              KindMeaning.NONE,
              Lack.NONE,
              Divergence.NONE,
              NO_EVENT,
              Consequence.STRAYS_HOLD_RECORDS,
              FollowUp.NONE);
      case OPEN_ON_ALL_REPLICAS ->
          new KindTable(
              Verdict.CONSISTENT,
              KindMeaning.NONE,
              Lack.NONE,
              Divergence.NONE,
              NO_EVENT,
              Consequence.CONSUMERS_ARE_BLOCKED,
              FollowUp.TRANSACTIONS);
      case GROUP_AHEAD_OF_LOG ->
          new KindTable(
              Verdict.CONSISTENT,
              KindMeaning.NONE,
              Lack.NONE,
              Divergence.NONE,
              NO_EVENT,
              Consequence.LOST_ON_ALL_REPLICAS,
              FollowUp.NONE);
      case POSSIBLY_COMMITTED_TAIL ->
          new KindTable(
              Verdict.UNDETERMINED,
              KindMeaning.CONTRADICTION,
              Lack.NONE,
              Divergence.POSSIBLY_COMMITTED_TAIL,
              LifeEvent.TAIL_CUT_OFF,
              Consequence.POSSIBLY_COMMITTED_RECORDS_AT_STAKE,
              FollowUp.START);
      case QUORUM_LOSES_METADATA ->
          new KindTable(
              Verdict.UNDETERMINED,
              KindMeaning.UNSAFE_TO_START,
              Lack.NONE,
              Divergence.NONE,
              NO_EVENT,
              Consequence.METADATA_IS_LOST,
              FollowUp.NONE);
      case QUORUM_HAS_NO_LEADER ->
          new KindTable(
              Verdict.UNDETERMINED,
              KindMeaning.UNSAFE_TO_START,
              Lack.NONE,
              Divergence.NONE,
              NO_EVENT,
              Consequence.NO_QUORUM_LEADER,
              FollowUp.NONE);
      case MARKER_LOST_ON_ALL_REPLICAS -> lostOnAll(Lack.ANY_MARKER);
      case START_SKIPS_MARKER ->
          new KindTable(
              Verdict.UNDETERMINED,
              KindMeaning.NONE,
              Lack.NONE,
              Divergence.NONE,
              NO_EVENT,
              Consequence.START_SKIPS_MARKER,
              FollowUp.NONE);
      case SEGMENT_LOST_ON_ALL_REPLICAS ->
          new KindTable(
              Verdict.INCONSISTENT,
              KindMeaning.NONE,
              Lack.NONE,
              Divergence.NONE,
              NO_EVENT,
              Consequence.LOST_ON_ALL_REPLICAS,
              FollowUp.NONE);
      case FILES_DISAGREE ->
          new KindTable(
              Verdict.UNDETERMINED,
              KindMeaning.NONE,
              Lack.NONE,
              Divergence.NONE,
              NO_EVENT,
              Consequence.FILES_DISAGREE,
              FollowUp.NONE);
      case UNACCOUNTED_RECORDS ->
          new KindTable(
              Verdict.UNDETERMINED,
              KindMeaning.NONE,
              Lack.NONE,
              Divergence.NONE,
              NO_EVENT,
              Consequence.RECORDS_ARE_UNACCOUNTED,
              FollowUp.NONE);
    };
  }

  /** No replica is better than another, so the finding does not ask which one is correct. */
  private static KindTable lostOnAll(Lack marker) {
    return new KindTable(
        Verdict.INCONSISTENT,
        KindMeaning.NONE,
        marker,
        Divergence.NONE,
        NO_EVENT,
        Consequence.NONE,
        FollowUp.TRANSACTIONS);
  }

  private KindTable undetermined(Consequence other) {
    return new KindTable(Verdict.UNDETERMINED, meaning, lack, divergence, event, other, followUp);
  }

  private KindTable with(Consequence other) {
    return new KindTable(verdict, meaning, lack, divergence, event, other, followUp);
  }

  /** A kind that is not listed here counts against a start, which is the safe side. */
  public static FaultyPart faultyPartOf(Finding finding) {
    return switch (finding.kind()) {
      case DAMAGED_PARTITION_METADATA,
          DAMAGED_LEADER_EPOCH_CHECKPOINT,
          TOPIC_ID_MISMATCH,
          LOG_START_BEYOND_LOG_END ->
          FaultyPart.LOADED_FILE;
      case SNAPSHOT_AHEAD_OF_OFFSET, SNAPSHOT_MISMATCH -> FaultyPart.PRODUCER_SNAPSHOT;
      case TRANSACTION_INDEX_MISSING_ENTRY,
          TRANSACTION_INDEX_UNFOUNDED_ENTRY,
          TRANSACTION_INDEX_WRONG_ENTRY,
          DAMAGED_TRANSACTION_INDEX,
          OFFSET_INDEX_WRONG_ENTRY ->
          FaultyPart.INDEX;
      case LEADER_EPOCH_CHECKPOINT_MISMATCH -> FaultyPart.LEADER_EPOCHS;
      case DAMAGED_BATCH, UNDECODABLE_BATCH, OFFSET_OUT_OF_ORDER, LEADER_EPOCH_OUT_OF_ORDER ->
          FaultyPart.BATCHES;
      default -> FaultyPart.OTHER;
    };
  }

  /** Whether the finding holds only if a segment's indexes and its log belong together. */
  public static boolean comparesIndexWithLog(Finding finding) {
    return switch (finding.kind()) {
      case OFFSET_INDEX_WRONG_ENTRY,
          TIME_INDEX_WRONG_ENTRY,
          SPARSE_INDEX,
          TRANSACTION_INDEX_MISSING_ENTRY,
          TRANSACTION_INDEX_UNFOUNDED_ENTRY,
          TRANSACTION_INDEX_WRONG_ENTRY ->
          true;
      // Only an index shows that a log without damaged bytes is truncated.
      case DAMAGED_BATCH -> finding.exhibits().get(0).length() == 0;
      default -> false;
    };
  }

  /** Whether a marker that all replicas lack would explain the finding, and so replace it. */
  public static boolean isAboutUnendedData(Finding finding) {
    return switch (finding.kind()) {
      case LATE_TRANSACTIONAL_DATA,
          LOST_END_MARKER,
          HANGING_TRANSACTION,
          LONG_RUNNING_TRANSACTION ->
          true;
      default -> false;
    };
  }

  /** Whether the finding's replica starts above another one, and nothing explains that. */
  public static boolean lacksBeginning(Finding finding) {
    return of(finding).consequence() == Consequence.ELECTION_DELETES_BEGINNING;
  }

  /** Whether the replica lacks a record that it can no longer get by fetching from the leader. */
  public boolean isLoss() {
    return lack != Lack.NONE && meaning != KindMeaning.AT_RISK;
  }

  /** Whether the harm is done when the broker returns and begins to follow the leader. */
  public boolean isOfFollowing() {
    return event == LifeEvent.TAIL_CUT_OFF
        || event == LifeEvent.LOG_START_MOVED
        || meaning == KindMeaning.GONE_BEFORE_CATCH_UP;
  }

  /** Whether an index of the replica makes its broker serve something else than the log has. */
  static boolean isFaultOfIndex(FindingKind kind) {
    return switch (kind) {
      case OFFSET_INDEX_WRONG_ENTRY,
          TIME_INDEX_WRONG_ENTRY,
          TRANSACTION_INDEX_MISSING_ENTRY,
          TRANSACTION_INDEX_UNFOUNDED_ENTRY,
          TRANSACTION_INDEX_WRONG_ENTRY,
          DAMAGED_TRANSACTION_INDEX ->
          true;
      default -> false;
    };
  }
}
