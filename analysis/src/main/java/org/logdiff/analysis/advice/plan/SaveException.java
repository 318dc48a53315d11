package org.logdiff.analysis.advice.plan;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The one list of the steps that can remove records, and still get no save. docs/reference/plan.md
 * repeats it.
 */
enum SaveException {
  /**
   * The disk has no room for a copy, and the records have expired or their owner has given them up.
   */
  FREES_A_DISK(SpaceAction.values()),

  /** The cleaner removes only what the topic's settings ask for, and stays paused over damage. */
  HASTENS_COMPACTION(
      ClusterAction.RESUME_COMPACTION,
      Note.COMPACT_SCHEMAS_TOPIC,
      Note.COMPACT_STATE_TOPIC,
      Note.CHECK_CLEANER,
      Note.RAISE_MAX_MESSAGE_BYTES),

  /** A record that is produced again replaces no value, because the topic is not compacted. */
  TOPIC_IS_NOT_COMPACTED,
  /** A start truncates nothing if each replica that can lead has every batch of the others. */
  LEADER_HAS_EVERY_BATCH,

  /** A partition's only replica follows no leader. */
  ONLY_REPLICA,

  /** An earlier step has copied the whole replica, and so its tail too. */
  COPIED_ALREADY;

  private final Set<ActionType> types;

  SaveException(ActionType... types) {
    this.types = Set.of(types);
  }

  static boolean covers(ActionType type) {
    return Stream.of(values()).anyMatch(exception -> exception.types.contains(type));
  }

  /** The reason for which exported records can be produced without a save. */
  static Optional<SaveException> ofProducing(ExportedFile file) {
    // The evidence has the settings of the old topic, and not those of its successor.
    return file.origin().isShownUncompacted()
            && file.origin().topic() != Replacement.Topic.CREATED_AGAIN
        ? Optional.of(TOPIC_IS_NOT_COMPACTED)
        : Optional.empty();
  }

  /**
   * The reason for which a start needs no save in one partition.
   *
   * @param copied the names of the partitions that earlier steps have saved
   */
  static Optional<SaveException> ofStart(LogTails tails, Set<String> copied) {
    if (tails.partition().hasOneReplica()) {
      return Optional.of(ONLY_REPLICA);
    }
    return copied.contains(tails.partition().partition())
        ? Optional.of(COPIED_ALREADY)
        : Optional.of(LEADER_HAS_EVERY_BATCH).filter(any -> tails.areOnEveryLeader());
  }
}
