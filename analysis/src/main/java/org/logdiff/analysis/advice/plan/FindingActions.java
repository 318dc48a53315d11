package org.logdiff.analysis.advice.plan;

import static org.logdiff.analysis.advice.plan.ClusterAction.ABORT_TRANSACTION;
import static org.logdiff.analysis.advice.plan.ClusterAction.COMMIT_TRANSACTION;
import static org.logdiff.analysis.advice.plan.ClusterAction.COMPARE_FIRST;
import static org.logdiff.analysis.advice.plan.ClusterAction.COPY_AGAIN;
import static org.logdiff.analysis.advice.plan.ClusterAction.KEEP_STOPPED;
import static org.logdiff.analysis.advice.plan.ClusterAction.REBUILD_BY_REASSIGNMENT;
import static org.logdiff.analysis.advice.plan.ClusterAction.SAVE_COPIES;
import static org.logdiff.analysis.advice.plan.ClusterAction.START_BROKER;
import static org.logdiff.analysis.advice.plan.FileAction.CORRECT_LOG_START;
import static org.logdiff.analysis.advice.plan.FileAction.MOVE_BOOTSTRAP_CHECKPOINT;
import static org.logdiff.analysis.advice.plan.FileAction.MOVE_CHECKPOINT;
import static org.logdiff.analysis.advice.plan.FileAction.MOVE_CLEAN_SHUTDOWN_FILE;
import static org.logdiff.analysis.advice.plan.FileAction.MOVE_DIRECTORY_OF_OTHER_TOPIC;
import static org.logdiff.analysis.advice.plan.FileAction.MOVE_DUPLICATE_DIRECTORY;
import static org.logdiff.analysis.advice.plan.FileAction.MOVE_FOREIGN_DIRECTORY;
import static org.logdiff.analysis.advice.plan.FileAction.MOVE_FUTURE_DIRECTORY;
import static org.logdiff.analysis.advice.plan.FileAction.MOVE_METADATA_SNAPSHOT;
import static org.logdiff.analysis.advice.plan.FileAction.MOVE_PRODUCER_SNAPSHOT;
import static org.logdiff.analysis.advice.plan.FileAction.MOVE_QUORUM_STATE;
import static org.logdiff.analysis.advice.plan.FileAction.REBUILD_INDEXES;
import static org.logdiff.analysis.advice.plan.FileAction.REBUILD_LEADER_EPOCHS;
import static org.logdiff.analysis.advice.plan.FileAction.RECREATE_TOPICS;
import static org.logdiff.analysis.advice.plan.FileAction.REPLACE_METADATA_LOG;
import static org.logdiff.analysis.advice.plan.FileAction.REPLACE_METADATA_SNAPSHOT;
import static org.logdiff.analysis.advice.plan.FileAction.RESET_CLEANER_CHECKPOINT;
import static org.logdiff.analysis.advice.plan.FileAction.RESTORE_MISSING_FILES;
import static org.logdiff.analysis.advice.plan.FileAction.RESTORE_QUORUM;
import static org.logdiff.analysis.advice.plan.FileAction.RESTORE_STRAY_DIRECTORY;
import static org.logdiff.analysis.advice.plan.FileAction.SALVAGE;
import static org.logdiff.analysis.advice.plan.FileAction.SAVE_DISCARDED_DIRECTORIES;
import static org.logdiff.analysis.advice.plan.FileAction.WRITE_CLUSTER_ID;
import static org.logdiff.analysis.advice.plan.FileAction.WRITE_META_PROPERTIES;
import static org.logdiff.analysis.advice.plan.FileAction.WRITE_PARTITION_METADATA;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.logdiff.analysis.diagnosis.assess.AssessedReplica;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.CleanerFacts;
import org.logdiff.analysis.diagnosis.assess.DivergenceFacts;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.FindingDetail.LostEnd;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.assess.Invariant;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.Lack;
import org.logdiff.analysis.diagnosis.assess.OpenFacts;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.evidence.replica.BrokerCopy;
import org.logdiff.analysis.evidence.replica.ByProducer;
import org.logdiff.analysis.report.CopyDoubt;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.format.checkpoint.CleanShutdownMarker;
import org.logdiff.format.checkpoint.LeaderEpochCheckpoint;
import org.logdiff.format.checkpoint.OffsetCheckpoint;
import org.logdiff.format.checkpoint.PartitionMetadata;
import org.logdiff.format.layout.LogFileName;

/** What a finding needs by itself, apart from the repair of its replica from another. */
final class FindingActions {

  private final Assessment assessment;
  private final PartitionActions actions;
  private final ByProducer<Finding> openOnAll;

  FindingActions(Assessment assessment, PartitionActions actions) {
    this.assessment = assessment;
    this.actions = actions;
    openOnAll =
        new ByProducer<>(
            assessment.allFindings().stream()
                .filter(each ->
                    each.detail().open().isOnAllReplicas() && isLackedByAll(assessment, each))
                .toList(),
            Finding::producerId);
  }

  /**
   * Whether nothing but another replica's log makes it good, or what can be salvaged of its own.
   */
  static boolean needsRebuild(Finding finding, boolean isCompared) {
    if (finding.mayBeOfIncompleteCopy()
        && !isCompared
        && finding.kind() == FindingKind.DAMAGED_BATCH) {
      return false;
    }
    KindMeaning meaning = KindMeaning.of(finding);
    boolean isByKind =
        meaning.isLack()
            || (finding.kind() == FindingKind.MISSING_SEGMENT && isCompared)
            || meaning == KindMeaning.AT_RISK
            || (meaning == KindMeaning.BROKEN_FILES && !isOfIndexAlone(finding))
            || (finding.kind() == FindingKind.HANGING_TRANSACTION
                && finding.detail().open().wasMarkerWritten());
    Hazard hazard = finding.detail().hazard();
    return hazard == null || (isByKind && isCompared) ? isByKind : isOfBrokenLog(hazard);
  }

  /** Whether the finding's replica has records that it has to give up as a follower. */
  static boolean isTruncatedByStart(Finding finding) {
    return KindMeaning.of(finding) == KindMeaning.CONTRADICTION
        && !finding.detail().divergence().survivesTruncation();
  }

  /** A wrong or unfounded entry of a .txnindex can show a lost marker; these cannot. */
  static boolean isOfIndexAlone(Finding finding) {
    return finding.kind() == FindingKind.TRANSACTION_INDEX_MISSING_ENTRY
        || finding.kind() == FindingKind.DAMAGED_TRANSACTION_INDEX
        || finding.kind() == FindingKind.OFFSET_INDEX_WRONG_ENTRY;
  }

  /** Whether there are findings, and all of them are damage that can be cut out of the log. */
  static boolean areSalvageable(List<Finding> findings) {
    return !findings.isEmpty() && findings.stream().allMatch(FindingActions::isSalvageable);
  }

  private static boolean isSalvageable(Finding finding) {
    return finding.kind() == FindingKind.DAMAGED_BATCH
        || KindMeaning.of(finding) == KindMeaning.BROKEN_FILES
        || finding.detail().hazard() != null;
  }

  private static boolean isOfBrokenLog(Hazard hazard) {
    return switch (hazard.cause()) {
      case UNREADABLE_BATCH,
          REPEATED_TRANSACTIONS,
          OFFSETS_GO_BACK,
          RECOVERY_TRUNCATES,
          LEADS_WITHOUT_FIRST_SEGMENTS ->
          true;
      case FATAL_PARTITION_FILE, MALFORMED_PARTITION_FILE ->
          !hazard.path().endsWith(PartitionMetadata.FILE_NAME);
      default -> false;
    };
  }

  void addAll(Predicate<Finding> isPlannedFor) {
    for (Finding finding : assessment.findings().stream().filter(isPlannedFor).toList()) {
      if (isLackedByAll(assessment, finding)) {

        if (!assessment.facts().comparison().coverage().hasAllReplicas()) {
          actions.add(Note.FIND_OTHER_REPLICAS, null, List.of(finding));
        }
        ofMarkerLackedByAll(finding).forEach(type -> actions.add(type, null, List.of(finding)));
        continue;
      }
      AssessedReplica replica = assessment.replica(finding.replica()).orElse(null);
      if (finding.detail().files().isOutsideQuestion()) {
        actions.add(Note.RUN_START, replica, List.of(finding)).in(Phase.KEEP_STOPPED);
        continue;
      }
      if (replica != null && KindMeaning.of(finding) == KindMeaning.UNSAFE_TO_START) {
        actions.add(KEEP_STOPPED, replica, List.of(finding));
      }
      firstCheck(finding).ifPresent(check -> actions.add(check, null, List.of(finding)));

      for (ActionType type : typesOf(finding)) {
        add(type, replica, finding);
      }
      if (replica != null
          && actions.has(KEEP_STOPPED, replica)
          && !isRebuilt(replica)
          && !actions.has(ClusterAction.ELECT_COMPLETE_REPLICA, null)) {
        actions.add(START_BROKER, replica, List.of(finding));
      }
    }
  }

  /**
   * Whether every compared replica lacks the finding's marker, and is stuck without it, or has a
   * later marker in its place that may be of the right type. The replicas then agree on all keys.
   */
  static boolean isLackedByAll(Assessment assessment, Finding finding) {
    FindingDetail detail = finding.detail();
    return KindMeaning.of(finding).isLack()
        && (detail.open().isOnAllReplicas()
            || (detail.marker().replacedBy() == Lack.COMMIT && !isAborted(finding))
            || (detail.marker().replacedBy() == Lack.ABORT && !isCommitted(finding)))
        && assessment.isCompared();
  }

  static boolean isReplacedOnAll(Assessment assessment, Finding finding) {
    return hasWrongOutcome(finding)
        || (isLackedByAll(assessment, finding) && !finding.detail().open().isOnAllReplicas());
  }

  /** Whether a later marker has taken the place of one that a change of leader has cost. */
  private static boolean hasWrongOutcome(Finding finding) {
    return finding.kind() == FindingKind.MARKER_LOST_ON_ALL_REPLICAS
        && !finding.detail().open().isLostInLeaderChange();
  }

  /**
   * Rows "compaction does harm" and "marker lost on all". Only compaction ends a finding about a
   * marker that all replicas lack, so such a finding needs a pause only if a later marker may be of
   * the wrong type. A wrong ABORT makes the cleaner remove committed records, and a wrong COMMIT
   * makes it remove the keys' earlier values. The cleaner stops at a transaction that is still
   * open.
   */
  static boolean needsPause(Assessment assessment, Finding finding) {
    if (!isLackedByAll(assessment, finding)
        || assessment.facts().comparison().coverage().replicasNotCompared() > 0) {
      // The cleaner merges a lost segment's neighbours, and tears the next copy.
      return KindMeaning.of(finding).isWorsenedByCompaction()
          || (finding.mayBeOfIncompleteCopy() && assessment.isCompacted());
    }
    return !finding.detail().open().isOnAllReplicas()
        && !isCommitted(finding)
        && !isAborted(finding);
  }

  /**
   * Row "marker lost on all". One marker will end all open transactions of the producer. A cleaner
   * removes records before their marker, so a replica fetches no aborted record without its ABORT.
   */
  private List<ActionType> ofMarkerLackedByAll(Finding finding) {
    if (!finding.detail().open().isOnAllReplicas()) {
      return List.of(Note.CHECK_LATER_MARKER);
    }
    List<Finding> ofProducer =
        openOnAll.of(finding.producerId()).stream()
            .sorted(Comparator.comparingLong(Target::startOffset))
            .toList();
    boolean areCommitted =
        isCommitted(ofProducer.get(0)) && ofProducer.stream().noneMatch(FindingActions::isAborted);
    if (areCommitted && finding.detail().open().joinsLaterTransaction()) {
      return List.of(Note.KEEP_COMMITTED_TRANSACTION, Note.COMMIT_LATER_TRANSACTION);
    }
    // The release begins with a stop of the producer, which would abort these records too.
    if (finding.detail().timeout() != null
        && !ofProducer.stream().allMatch(FindingActions::isAborted)) {
      return List.of(Note.FIND_OUTCOME);
    }
    // No marker is written while a replica that was not compared may still be the source of a
    // rebuild.
    if (!assessment.facts().comparison().coverage().hasAllReplicas()
        && isCommitted(ofProducer.get(0))) {
      return List.of(Note.KEEP_COMMITTED_TRANSACTION, Note.RELEASE_CONSUMERS);
    }
    if (areCommitted) {
      return List.of(Note.KEEP_COMMITTED_TRANSACTION, COMMIT_TRANSACTION);
    }
    // txns gets the proof that an abort needs.
    return ofProducer.stream().allMatch(FindingActions::isAborted)
        ? List.of(Note.RELEASE_CONSUMERS)
        : List.of(Note.FIND_OUTCOME, Note.RELEASE_CONSUMERS);
  }

  static boolean isCommitted(Finding finding) {
    return finding.kind() == FindingKind.LOST_COMMIT_MARKER
        && !finding.detail().marker().isOutcomeOnlyLikely();
  }

  private static boolean isAborted(Finding finding) {
    return finding.kind() == FindingKind.LOST_ABORT_MARKER;
  }

  private boolean needsSimulatedStarts(Finding ofShortLog) {
    return ofShortLog.isDoubted(CopyDoubt.Reason.BROKER_MAY_HAVE_RUN)
        ? assessment.facts().command().aboutToStart().isEmpty()
        : ofShortLog.detail().lostEnd() != LostEnd.NONE
            && assessment.replicas().stream().noneMatch(assessment::isAboutToStart);
  }

  /** The check whose answer can make the finding void. */
  private Optional<Note> firstCheck(Finding finding) {
    if (finding.isDoubted(CopyDoubt.Reason.BROKER_MAY_HAVE_RUN)) {
      return Optional.of(
          assessment.facts().command().aboutToStart().isEmpty()
              ? Note.ASK_WHETHER_RUNNING
              : Note.CHECK_BROKERS_ARE_DOWN);
    }
    return Optional.of(Note.ASK_CONTROLLERS)
        .filter(any -> finding.detail().divergence().doControllersKnow());
  }

  private List<ActionType> typesOf(Finding finding) {
    Hazard hazard = finding.detail().hazard();
    return hazard == null ? byKind(finding) : byHazard(finding, hazard);
  }

  /** Whether a rebuild spares a running broker the stop that the finding's own steps need. */
  boolean isReassignedInstead(Finding finding) {
    return !assessment.isCompared()
        && assessment
            .replica(finding.replica())
            .filter(own -> new RunningBrokers(assessment).reassignInsteadOf(typesOf(finding), own))
            .isPresent();
  }

  private boolean isRebuilt(AssessedReplica replica) {
    return actions.has(REBUILD_BY_REASSIGNMENT, replica);
  }

  private void add(ActionType type, AssessedReplica replica, Finding finding) {
    List<Finding> one = List.of(finding);
    if (type instanceof FileAction) {
      if (replica == null || isReplaced(replica, type)) {
        return;
      }
      if (type == RESET_CLEANER_CHECKPOINT && !isDown(replica)) {
        // The step restarts its broker itself, once any other replica is repaired and can lead.
        actions.add(type, replica, one).in(Phase.WRITE);
        return;
      }
      actions
          .add(type, replica, one)
          .of(filesOf(type, finding))
          .requiring(
              Precondition.BROKER_STOPPED,
              type == SAVE_DISCARDED_DIRECTORIES && finding.detail().files().isBrokerDown());
      if (type.preconditions().contains(Precondition.BROKER_STOPPED)) {
        actions.add(START_BROKER, replica, one);
      }
    } else if (replica != null || type != KEEP_STOPPED) {
      hurry(type, actions.add(type, isOfPartition(type) ? null : replica, one), finding.detail());
    }
  }

  private boolean isDown(AssessedReplica replica) {
    return assessment.isStopped(replica)
        || assessment.isAboutToStart(replica)
        || assessment.placement().presenceOf(replica.broker()) == BrokerCopy.Presence.DOWN;
  }

  void rebuildLeaderEpochs(AssessedReplica replica, Finding finding) {
    add(REBUILD_LEADER_EPOCHS, replica, finding);
  }

  void add(PartitionFacts.OpenTransaction transaction, AssessedReplica replica) {
    for (ActionType type : ofOpenTransaction(transaction.detail())) {
      hurry(
          type,
          actions
              .add(type, isOfPartition(type) ? null : replica, List.of())
              .at(transaction.firstOffset()),
          transaction.detail());
    }
  }

  /** The lost marker must arrive before the producer's next one, so it waits for no repair. */
  private static void hurry(ActionType type, PartitionActions.Draft draft, FindingDetail detail) {
    if (detail.open().isLostInLeaderChange()
        && (type == ABORT_TRANSACTION || type == COMMIT_TRANSACTION)) {
      draft.in(Phase.DECIDE);
    }
  }

  private static boolean isOfPartition(ActionType type) {
    return type == SAVE_COPIES
        || type == Note.HOLD_PRODUCER
        || type == Note.DECIDE_BEFORE_COORDINATOR
        || type == Note.WAIT_FOR_TRANSACTION
        || type == Note.SIMULATE_ALL_STARTS
        || type == Note.AVOID_ELECTIONS
        || type == Note.CONFIRM_LOG_STARTS
        || type == Note.EXPORT_BEGINNING
        || type == Note.EQUALIZE_RETENTION
        || type == Note.COMPACT_STATE_TOPIC
        || type == COMPARE_FIRST
        || type == ClusterAction.ELECT_COMPLETE_REPLICA
        || type == ABORT_TRANSACTION
        || type == COMMIT_TRANSACTION;
  }

  /** Whether the directory in which it would repair a file is made anew anyway. */
  private boolean isReplaced(AssessedReplica replica, ActionType type) {
    return (type == REBUILD_INDEXES
            || type == REBUILD_LEADER_EPOCHS
            || type == MOVE_PRODUCER_SNAPSHOT
            || type == RESET_CLEANER_CHECKPOINT
            || type == REPLACE_METADATA_SNAPSHOT)
        && (isRebuilt(replica)
            || actions.has(SALVAGE, replica)
            || actions.has(REPLACE_METADATA_LOG, replica));
  }

  private List<ActionType> byKind(Finding finding) {
    List<ActionType> types = new ArrayList<>(ofKind(finding));
    if (finding.detail().logStart().unequalSettings() != null) {
      types.add(Note.EQUALIZE_RETENTION);
    }
    return types;
  }

  private List<ActionType> ofKind(Finding finding) {
    return switch (finding.kind()) {
      // PartitionPlanner has all that these need.
      case LOST_TOMBSTONE,
          LOST_ABORT_MARKER,
          LOST_COMMIT_MARKER,
          LOST_END_MARKER,
          TOMBSTONE_GONE_BEFORE_CATCH_UP,
          MARKER_GONE_BEFORE_CATCH_UP,
          TOMBSTONE_AT_RISK,
          MARKER_AT_RISK,
          UNEXPLAINED_LOSS,
          CONFLICTING_RECORD,
          POSSIBLY_COMMITTED_TAIL,
          DISPUTED_VALUE,
          ONLY_COPY,
          MISSING_SEGMENT,
          TRANSACTION_INDEX_UNFOUNDED_ENTRY,
          TRANSACTION_INDEX_WRONG_ENTRY,
          OFFSET_OUT_OF_ORDER,
          LEADER_EPOCH_OUT_OF_ORDER,
          DAMAGED_LEADER_EPOCH_CHECKPOINT ->
          List.of();
      // The broker puts these right by itself.
      case DAMAGED_SNAPSHOT,
          CLEANER_CHECKPOINT_OUT_OF_RANGE,
          LEFTOVER_FILES,
          HARMLESS_MARKER_LOSS,
          LINGERING_TOMBSTONES ->
          List.of();
      case DAMAGED_BATCH ->
          finding.mayBeOfIncompleteCopy() || finding.detail().files().doSegmentsOverlap()
              ? List.of()
              : List.of(Note.CHECK_DISK);
      case DIVERGED_TAIL ->
          assessment.isMetadataLog()
                  || finding.detail().divergence().is(DivergenceFacts.Type.SENT_AGAIN)
              ? List.of()
              : List.of(Note.KEEP_UNCOMMITTED_TAIL);
      case TORN_TAIL, HIGH_WATERMARK_BEYOND_LOG_END ->
          needsSimulatedStarts(finding)
              ? List.of(Note.SIMULATE_ALL_STARTS)
              : List.of(Note.COPY_WHEN_STOPPED);
      case UNFINISHED_SWAP, SNAPSHOT_BEYOND_LOG_END, RECOVERY_POINT_BEYOND_LOG_END ->
          List.of(Note.COPY_WHEN_STOPPED);
      case MARKER_LOST_ON_ALL_REPLICAS ->
          hasWrongOutcome(finding)
              ? List.of(Note.CORRECT_WRONG_OUTCOMES)
              : ofOpenTransaction(finding.detail());
      case START_SKIPS_MARKER -> List.of(Note.START_LEADERS_FIRST);
      case HANGING_TRANSACTION, OPEN_ON_ALL_REPLICAS -> ofOpenTransaction(finding.detail());
      case LONG_RUNNING_TRANSACTION ->
          finding.detail().timeout() == null
              ? List.of(Note.LIST_TRANSACTIONS)
              : ofOpenTransaction(finding.detail());
      case CLEANED_BEYOND_OPEN_TRANSACTION -> List.of(Note.LIST_TRANSACTIONS);
      case SNAPSHOT_AHEAD_OF_OFFSET, SNAPSHOT_MISMATCH ->
          // The recovery of a segment replays the log, and takes a snapshot. Without
          // .kafka_cleanshutdown the broker would do so too, but leave every ELR.
          List.of(
              finding.detail().files().hasNoSnapshot() ? REBUILD_INDEXES : MOVE_PRODUCER_SNAPSHOT);
      case LATE_TRANSACTIONAL_DATA, SPLIT_TRANSACTION -> List.of(Note.ASK_ABOUT_TRANSACTION);
      case PRODUCER_EPOCH_BACKWARDS -> List.of(Note.CHECK_TRANSACTIONAL_IDS);
      case COORDINATOR_EPOCH_BACKWARDS, UNDECODABLE_PAYLOAD -> List.of(Note.CHECK_OTHER_REPLICAS);
      case UNDECODABLE_BATCH -> List.of(Note.SKIP_UNDECODABLE_BATCH);
      case SCHEMAS_TOPIC_NOT_COMPACTED -> List.of(Note.COMPACT_SCHEMAS_TOPIC);
      case STATE_TOPIC_NOT_COMPACTED -> List.of(Note.COMPACT_STATE_TOPIC);
      case FOLLOWER_CANNOT_CATCH_UP -> List.of(Note.RAISE_SEGMENT_BYTES);
      case NULL_KEY_IN_COMPACTED_TOPIC -> List.of(Note.COPY_RECORDS_WITHOUT_KEY);
      case LEADER_EPOCH_CHECKPOINT_MISMATCH -> List.of(REBUILD_LEADER_EPOCHS);
      case OFFSET_OVERFLOW,
          TRANSACTION_INDEX_MISSING_ENTRY,
          DAMAGED_TRANSACTION_INDEX,
          OFFSET_INDEX_WRONG_ENTRY,
          TIME_INDEX_WRONG_ENTRY,
          SPARSE_INDEX,
          DAMAGED_INDEX ->
          List.of(REBUILD_INDEXES);
      case MISSING_INDEX ->
          finding.detail().files().isIndexBuiltAtStart()
              ? List.of(Note.COPY_WHEN_STOPPED)
              : finding.isDoubted(CopyDoubt.Reason.FILE_MAY_BE_NEWER)
                  ? List.of(COPY_AGAIN)
                  : List.of(COPY_AGAIN, REBUILD_INDEXES);
      case DAMAGED_METADATA_SNAPSHOT -> List.of(REPLACE_METADATA_SNAPSHOT);
      case DAMAGED_PARTITION_METADATA -> List.of(WRITE_PARTITION_METADATA);
      case DAMAGED_META_PROPERTIES -> List.of(WRITE_META_PROPERTIES);
      case LOG_START_BEYOND_LOG_END -> List.of(KEEP_STOPPED, CORRECT_LOG_START);
      case DUPLICATE_PARTITION_DIRECTORY -> List.of(ofDuplicate(finding));
      case TOPIC_ID_MISMATCH -> List.of(MOVE_DIRECTORY_OF_OTHER_TOPIC);
      case STALLED_CLEANER ->
          endsWithRebuild(finding) ? List.of() : List.of(ofStalledCleaner(finding));
      case UNREACHABLE_LOG_END -> List.of(Note.APPEND_RECORD);
      case MISSING_BEGINNING -> List.of(Note.AVOID_ELECTIONS, Note.EXPORT_BEGINNING);
      case POSSIBLY_MISSING_BEGINNING ->
          finding.detail().logStart().wasRetentionRaised()
              ? List.of(Note.EXPORT_BEGINNING)
              : List.of(Note.AVOID_ELECTIONS, Note.CONFIRM_LOG_STARTS, Note.EXPORT_BEGINNING);
      case VALUE_OUTLIVES_TOMBSTONE ->
          finding.mayBeOfIncompleteCopy()
              ? List.of(COPY_AGAIN, RESET_CLEANER_CHECKPOINT)
              : List.of(RESET_CLEANER_CHECKPOINT);
      case UNEVEN_COMPACTION -> List.of(Note.EXPORT_UNCOMPACTED_RECORDS);
      // After a mere kill of all brokers, nothing is lost.
      case LAST_KNOWN_LEADER_ELECTED -> List.of();
      case UNCLEAN_ELECTION, RECORDS_LOST_IN_ELECTION -> List.of(Note.ASK_ABOUT_LOST_RECORDS);
      case MISPLACED_GROUP_OFFSETS -> List.of(Note.COMMIT_OFFSETS_AGAIN);
      case SEGMENT_LOST_ON_ALL_REPLICAS ->
          List.of(
              finding.detail().logStart().refusesDeleteRecords()
                  ? Note.SEND_LOST_KEYS_AGAIN
                  : Note.RESTORE_SEGMENT_FROM_BACKUP);
      case GROUP_AHEAD_OF_LOG -> List.of(Note.ASK_ABOUT_LOST_RECORDS, Note.CHECK_GROUP_OFFSETS);
      case FUTURE_TIMESTAMP -> List.of(Note.CORRECT_PRODUCER_CLOCK);
      // The steps depend on the cause, which only the replay of a start tells.
      case DAMAGED_CHECKPOINT,
          START_LOSES_RECORDS,
          BROKER_DOES_NOT_START,
          LOG_DIR_GOES_OFFLINE,
          STRAY_HOLDS_RECORDS,
          QUORUM_LOSES_METADATA,
          QUORUM_HAS_NO_LEADER,
          FILES_DISAGREE,
          UNACCOUNTED_RECORDS,
          START_DISCARDS_DIRECTORY,
          VOTER_DISK_REPLACED ->
          List.of(Note.RUN_START);
    };
  }

  private List<ActionType> ofOpenTransaction(FindingDetail detail) {
    List<ActionType> types = new ArrayList<>();

    if (detail.open().isLostInLeaderChange() && !detail.open().joinsLaterTransaction()) {
      // To stop a producer that runs a later transaction would abort the older records too.
      types.add(detail.open().mayBeginEarlier() ? Note.ASK_COORDINATOR : Note.HOLD_PRODUCER);
    }
    if ((detail.open().mayBeginEarlier() && detail.endsWhenCoordinatorIsBack())
        || (detail.open().mayBeCommitted() && detail.waitsForCoordinator())) {
      types.add(Note.DECIDE_BEFORE_COORDINATOR);
    }
    if (!detail.open().isNotAwaited()) {
      types.addAll(toEnd(detail));
    }
    if (detail.waitsForCoordinator()) {
      types.add(Note.RESTORE_ISR);
    }
    return types.stream().distinct().toList();
  }

  /**
   * Rows "open but committed", "hanging on all" and "marker lost on all". An ABORT goes to all
   * replicas, and hides the records for good.
   */
  private List<ActionType> toEnd(FindingDetail detail) {
    // Where the replicas differ, one that is stuck earlier may have its marker after all.
    boolean doReplicasDiffer =
        assessment.isCompared()
            && !detail.open().isLostInLeaderChange()
            && assessment.allFindings().stream().anyMatch(KindMeaning::asksWhoIsCorrect);
    if (doReplicasDiffer || !detail.open().wasOutcomeSought()) {
      return List.of(Note.LIST_TRANSACTIONS);
    }
    List<ActionType> types = new ArrayList<>();
    if (detail.open().isCommitted()) {
      types.add(Note.KEEP_COMMITTED_TRANSACTION);
    }
    if (detail.open().state() == OpenFacts.State.NO_TIMEOUT) {
      types.add(Note.FINISH_TWO_PHASE_COMMIT);
    } else if (detail.open().state() == OpenFacts.State.WAITS_FOR_ISR) {
      types.add(Note.RESTORE_ISR);
    } else if (detail.open().state() == OpenFacts.State.COORDINATOR_IS_LATE
        || (detail.open().isCommitted() && detail.open().isMarkerPending())) {
      types.add(Note.CHECK_COORDINATOR);
    } else if (detail.open().state() == OpenFacts.State.RUNNING) {
      types.add(Note.WAIT_FOR_TRANSACTION);
    } else if (detail.open().joinsLaterTransaction() && detail.open().isCommitted()) {
      types.add(
          detail.waitsForCoordinator() && detail.timeout().hasPassed()
              ? Note.COMMIT_BEFORE_COORDINATOR
              : Note.COMMIT_LATER_TRANSACTION);
    } else if (detail.open().mayHaveMarkerElsewhere() && !assessment.isCompared()) {
      types.add(COMPARE_FIRST);
    } else if (detail.open().joinsLaterTransaction() && !detail.open().mayBeCommitted()) {
      // A producer that is stopped aborts its later transaction, and these records with it.
      types.add(Note.STOP_PRODUCER);
    }
    if (detail.open().mayBeCommitted()) {
      types.add(Note.FIND_OUTCOME);
      if (detail.open().isAbandoned()
          && !detail.open().mayHaveMarkerElsewhere()
          && !detail.open().wasMarkerWritten()) {
        types.add(Note.RELEASE_CONSUMERS);
      }
    }
    boolean isOnlyWay =
        assessment.isCompared() || assessment.hasOneReplica() || detail.open().isOnAllReplicas();
    if (types.equals(List.of(Note.KEEP_COMMITTED_TRANSACTION))
        && detail.open().isAbandoned()
        && (isOnlyWay || !detail.open().wasMarkerWritten())) { // marker lost on all
      types.add(COMMIT_TRANSACTION);
    } else if (types.equals(List.of(Note.KEEP_COMMITTED_TRANSACTION))
        && detail.open().isLostInLeaderChange()) {
      types.add(Note.ASK_COORDINATOR);
    }
    if (!types.isEmpty() || (detail.open().wasMarkerWritten() && !isOnlyWay)) {
      return types;
    }
    if (!detail.open().isAbandoned()) {
      return List.of(Note.ASK_COORDINATOR);
    }
    return isOnlyWay ? List.of(ABORT_TRANSACTION) : List.of(COMPARE_FIRST, ABORT_TRANSACTION);
  }

  /**
   * A cleaner stops at the last stable offset, which the rebuild of a stuck replica releases. If
   * the cleaner has stopped for another reason too, the comparison after the repair reports that.
   */
  private boolean endsWithRebuild(Finding stall) {
    return stall.detail().cleaner().obstacle() != CleanerFacts.Obstacle.DAMAGED_BATCH
        && assessment
            .replica(stall.replica())
            .filter(this::isRebuilt)
            .filter(assessment::isStuck)
            .isPresent();
  }

  private static Note ofStalledCleaner(Finding finding) {
    if (finding.detail().cleaner().waitsForTransaction()) {
      return Note.LIST_TRANSACTIONS;
    }
    if (finding.detail().cleaner().obstacle() == CleanerFacts.Obstacle.DAMAGED_BATCH) {
      return Note.CHECK_DISK;
    }
    return finding.detail().cleaner().obstacle() == CleanerFacts.Obstacle.LARGE_BATCH
        ? Note.RAISE_MAX_MESSAGE_BYTES
        : Note.CHECK_CLEANER;
  }

  /** The rows of docs/reference/start.md. */
  private List<ActionType> byHazard(Finding finding, Hazard hazard) {
    return switch (hazard.cause()) {
      case UNREADABLE_BATCH, REPEATED_TRANSACTIONS, OFFSETS_GO_BACK -> List.of();
      case RECOVERY_TRUNCATES -> List.of(Note.CHECK_DISK);
      case FATAL_PARTITION_FILE, MALFORMED_PARTITION_FILE ->
          isOfBrokenLog(hazard) ? List.of() : List.of(WRITE_PARTITION_METADATA);
      case MAC_FILES -> List.of(FileAction.MOVE_MAC_FILES);
      case FOREIGN_NAME -> List.of(MOVE_FOREIGN_DIRECTORY);
      case META_PROPERTIES -> List.of(WRITE_META_PROPERTIES);
      case DUPLICATE_DIRECTORY_ID -> List.of(FileAction.REMOVE_DIRECTORY_ID);
      case DIRECTORY_OF_OTHER_NODE -> List.of(FileAction.RESTORE_NODE_ID);
      case NODE_SETTINGS, LOG_DIR_NOT_LOADED -> List.of(FileAction.CORRECT_PROPERTIES);
      case NOT_FORMATTED -> List.of(FileAction.FORMAT_NEW_DISK);
      case NO_PERMISSION -> List.of(FileAction.RESTORE_PERMISSIONS);
      case VOTER_DISK_REPLACED -> List.of(ClusterAction.REPLACE_VOTER);
      case DUPLICATE_DIRECTORY -> List.of(ofDuplicate(finding));
      case UNREADABLE_INDEX, INDEX_HIDES_END, EARLY_RETENTION -> List.of(REBUILD_INDEXES);
      case APPENDS_BEHIND_DAMAGE -> List.of(COPY_AGAIN, SAVE_COPIES, REBUILD_INDEXES);
      case MALFORMED_CHECKPOINT -> List.of(MOVE_CHECKPOINT);
      case METADATA_TRUNCATED, METADATA_GAP, NO_METADATA_SNAPSHOT, DAMAGED_METADATA, CUT_SNAPSHOT ->
          List.of(REPLACE_METADATA_LOG);
      case DAMAGED_SPARE_SNAPSHOT, CUT_SPARE_SNAPSHOT -> List.of(MOVE_METADATA_SNAPSHOT);
      case QUORUM_STATE -> List.of(MOVE_QUORUM_STATE);
      case BOOTSTRAP_CHECKPOINT, DOUBTFUL_BOOTSTRAP_CHECKPOINT ->
          List.of(MOVE_BOOTSTRAP_CHECKPOINT);
      case METADATA_VERSION -> List.of(Note.USE_LAST_RELEASE);
      case OTHER_CLUSTER_ID -> List.of(WRITE_CLUSTER_ID);
      case LEADER_LACKS_METADATA, NO_ELECTABLE_VOTER -> List.of(RESTORE_QUORUM);
      case UNKNOWN_TOPIC, METADATA_IS_GONE, STRAY_OF_UNKNOWN_TOPIC ->
          List.of(Note.FIND_METADATA, RECREATE_TOPICS);
      case TOPIC_NOT_CONFIRMED -> List.of(Note.FIND_METADATA);
      case DELETED_TOPIC, MARKED_FOR_DELETION ->
          List.of(KEEP_STOPPED, SAVE_DISCARDED_DIRECTORIES, RECREATE_TOPICS);
      case TOPIC_IS_GONE -> List.of(RECREATE_TOPICS);
      case DELETED_SEGMENTS ->
          List.of(FileAction.SAVE_DELETED_SEGMENTS, FileAction.RESTORE_DELETED_SEGMENTS);
      case DOUBTFUL_DELETED_SEGMENTS ->
          List.of(
              KEEP_STOPPED,
              FileAction.SAVE_DELETED_SEGMENTS,
              FileAction.RESTORE_DELETED_SEGMENTS,
              Note.RAISE_RETENTION);
      case TRUNCATED_SEGMENTS -> List.of(KEEP_STOPPED, FileAction.SAVE_DELETED_SEGMENTS);
      case RETENTION_LOWERED -> List.of(KEEP_STOPPED, SAVE_COPIES, Note.RAISE_RETENTION);
      case LEADS_WITHOUT_FIRST_SEGMENTS -> List.of(COPY_AGAIN);
      case MISSING_SEGMENTS -> List.of(KEEP_STOPPED, Note.FIND_MISSING_SEGMENTS);
      case NOT_LOADED -> List.of(KEEP_STOPPED, SAVE_COPIES);
      case OLDER_THAN_METADATA ->
          List.of(KEEP_STOPPED, RESTORE_MISSING_FILES, Note.CHECK_GROUP_OFFSETS);
      case ABSENT_REPLICA,
          MAY_LEAD_WITHOUT_LOG,
          MISSING_END,
          OTHER_PARTITIONS_LOG,
          SOURCE_OF_MOVE_IS_GONE ->
          List.of(KEEP_STOPPED, RESTORE_MISSING_FILES);
      case FILES_DISAGREE ->
          List.of(
              KEEP_STOPPED,
              hazard.invariant() == Invariant.DISTINCT_FILES
                      && LogFileName.parse(hazard.path().getFileName().toString())
                          .offset()
                          .isPresent()
                  ? FileAction.SEPARATE_LINKED_FILES
                  : Note.FIND_WRONG_FILE);
      case SAME_DIRECTORY -> List.of(Note.FIND_WRONG_FILE);
      case EMPTY_SEGMENT_HIDES_RECORDS -> List.of(FileAction.MOVE_EMPTY_SEGMENT);
      case NOT_MIGRATED -> List.of(Note.MIGRATE_FIRST);
      case PARTITIONS_NOT_GIVEN -> List.of(KEEP_STOPPED, Note.RUN_START);
      case UNEXPLAINED_STRAY -> List.of(Note.CHECK_STRAY_DIRECTORIES);
      case MAY_LEAD_WITH_SHORT_LOG -> List.of(COPY_AGAIN, ofShortLeader(finding));
      case ELECTS_SHORT_LOG, ELECTS_DOUBTFUL_LOG -> List.of(KEEP_STOPPED, ofShortLeader(finding));
      case LEADS_WITH_SHORT_LOG ->
          finding.detail().files().mayStartUnclean()
                  && ofShortLeader(finding) == RESTORE_MISSING_FILES
              ? List.of(RESTORE_MISSING_FILES, MOVE_CLEAN_SHUTDOWN_FILE)
              : List.of(ofShortLeader(finding));
      case FETCHES_UP_TO_HIGH_WATERMARK, FETCHES_UP_TO_RECOVERY_POINT ->
          List.of(Note.COPY_WHEN_STOPPED);
      case FATAL_PRODUCER_SNAPSHOT -> List.of(MOVE_PRODUCER_SNAPSHOT);
      case LOG_START_BEYOND_END -> List.of(CORRECT_LOG_START);
      case NO_TOPIC_ID, OTHER_TOPIC_ID -> List.of(WRITE_PARTITION_METADATA);
      case SHORT_FUTURE_LOG -> List.of(MOVE_FUTURE_DIRECTORY);
      case STRAY_HOLDS_RECORDS, DELETE_DIRECTORY_HOLDS_RECORDS -> List.of(RESTORE_STRAY_DIRECTORY);
      case FUTURE_TIMESTAMP -> List.of(Note.CORRECT_PRODUCER_CLOCK);
      case SEGMENT_IS_SPLIT, ODD_SEGMENT_NAME, METADATA_OF_LATER_RELEASE -> List.of(SAVE_COPIES);
    };
  }

  /** No election brings back records that even the longest replica has lost. */
  private ActionType ofShortLeader(Finding finding) {
    Hazard.Cause cause = finding.detail().hazard().cause();
    Integer node =
        assessment.replica(finding.replica()).map(each -> each.broker().nodeId()).orElse(null);
    boolean isLostOnAll =
        (cause == Hazard.Cause.LEADS_WITH_SHORT_LOG
                || cause == Hazard.Cause.MAY_LEAD_WITH_SHORT_LOG)
            && assessment.placement().forecast().filter(next -> next.isLongest(node)).isPresent();
    return isLostOnAll
            || (SafeElection.of(List.of(assessment)).leaders().isEmpty()
                && !TailCopies.replaceElectionIn(assessment))
        ? RESTORE_MISSING_FILES
        : ClusterAction.ELECT_COMPLETE_REPLICA;
  }

  /** If another node's disk is mounted, each directory is the good replica of its own broker. */
  private static ActionType ofDuplicate(Finding finding) {
    return finding.detail().files().areOfSeveralNodes()
        ? WRITE_META_PROPERTIES
        : MOVE_DUPLICATE_DIRECTORY;
  }

  /** Relative to the log dir: the path that was read may be that of a copy. */
  private String[] filesOf(ActionType type, Finding finding) {
    Hazard hazard = finding.detail().hazard();
    if (type == MOVE_CLEAN_SHUTDOWN_FILE) {
      return new String[] {CleanShutdownMarker.FILE_NAME};
    }
    if (type == REBUILD_LEADER_EPOCHS) {
      // With its recovery point, recovery reads only what lies above, and notes older epochs
      // wrongly.
      return new String[] {
        assessment.partition() + "/" + LeaderEpochCheckpoint.FILE_NAME,
        OffsetCheckpoint.Kind.RECOVERY_POINT.fileName(),
        CleanShutdownMarker.FILE_NAME
      };
    }
    if (type == FileAction.SAVE_DELETED_SEGMENTS || type == FileAction.RESTORE_DELETED_SEGMENTS) {
      return hazard.details().stream()
          .map(name -> assessment.partition() + "/" + name)
          .toArray(String[]::new);
    }
    if (type == SAVE_DISCARDED_DIRECTORIES) {
      return hazard.directories().toArray(String[]::new);
    }
    if (hazard == null ? finding.exhibits().isEmpty() : !hazard.details().isEmpty()) {
      return new String[0];
    }
    Path path = hazard == null ? finding.exhibits().get(0).file() : hazard.path();
    String name = path.getFileName().toString();
    if (type == REBUILD_INDEXES) {
      // Only a missing .index makes a broker recover a segment (LogSegment.sanityCheck, Kafka
      // 4.4.0).
      name = name.replaceFirst("\\..*", "") + ".index";
    }
    return new String[] {
      assessment.isLogDir() || name.equals(assessment.partition())
          ? name
          : assessment.partition() + "/" + name
    };
  }
}
