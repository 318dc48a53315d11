package org.logdiff.analysis.advice.plan;

import java.util.List;
import org.logdiff.analysis.report.Effect;

/**
 * What is done to the files of a stopped broker. Nothing is deleted: what is moved away is kept.
 */
public enum FileAction implements ActionType {
  RESTORE_QUORUM,
  REPLACE_METADATA_LOG,
  REPLACE_METADATA_SNAPSHOT,
  MOVE_METADATA_SNAPSHOT,
  MOVE_QUORUM_STATE,
  MOVE_BOOTSTRAP_CHECKPOINT,
  WRITE_CLUSTER_ID,
  WRITE_META_PROPERTIES,
  REMOVE_DIRECTORY_ID,
  RESTORE_NODE_ID,
  CORRECT_PROPERTIES,
  FORMAT_NEW_DISK,
  RESTORE_PERMISSIONS,
  MOVE_FOREIGN_DIRECTORY,
  MOVE_MAC_FILES,
  MOVE_DUPLICATE_DIRECTORY,
  MOVE_FUTURE_DIRECTORY,
  MOVE_DIRECTORY_OF_OTHER_TOPIC,
  SEPARATE_LINKED_FILES,
  MOVE_EMPTY_SEGMENT,
  MOVE_CHECKPOINT,
  CORRECT_LOG_START,
  WRITE_PARTITION_METADATA,
  RESTORE_MISSING_FILES,
  MOVE_CLEAN_SHUTDOWN_FILE,
  RESTORE_STRAY_DIRECTORY,
  SAVE_DELETED_SEGMENTS,
  RESTORE_DELETED_SEGMENTS,
  SAVE_DISCARDED_DIRECTORIES,
  RECREATE_TOPICS,
  SALVAGE,
  MOVE_PRODUCER_SNAPSHOT,
  REBUILD_INDEXES,
  REBUILD_LEADER_EPOCHS,
  RESET_CLEANER_CHECKPOINT;

  @Override
  public Phase phase() {
    return switch (this) {
      case SAVE_DISCARDED_DIRECTORIES, SAVE_DELETED_SEGMENTS -> Phase.EXPORT;
      // It begins with a start, and only if the topics are still wanted.
      case RECREATE_TOPICS -> Phase.WRITE;
      default -> Phase.REPAIR_FILES;
    };
  }

  @Override
  public Effect effect() {
    return this == SAVE_DELETED_SEGMENTS ? Effect.NONE : Effect.CHANGES;
  }

  @Override
  public List<Precondition> preconditions() {
    return switch (this) {
      case SAVE_DISCARDED_DIRECTORIES, SAVE_DELETED_SEGMENTS, RECREATE_TOPICS, RESTORE_QUORUM ->
          List.of();
      case REPLACE_METADATA_LOG, MOVE_QUORUM_STATE ->
          List.of(Precondition.QUORUM_RUNS_WITHOUT_NODE, Precondition.BROKER_STOPPED);
      default -> List.of(Precondition.BROKER_STOPPED);
    };
  }
}
