package org.logdiff.analysis.advice.plan;

import static org.logdiff.analysis.diagnosis.assess.FactSource.CHECK;
import static org.logdiff.analysis.diagnosis.assess.FactSource.EVIDENCE;
import static org.logdiff.analysis.diagnosis.assess.FactSource.OPERATOR;
import static org.logdiff.analysis.diagnosis.assess.FactSource.OWNER;
import static org.logdiff.analysis.diagnosis.assess.FactSource.PRESENT_SETTING;

import java.util.List;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.FactSource;
import org.logdiff.analysis.evidence.config.ConfigValue;

/**
 * The facts that a step or a script needs before it deletes, rebuilds, moves away, aborts or
 * commits, and the sources from which each fact may come. {@link ProofCheck} and {@link
 * RescueProofCheck} hold the steps of a plan against this list. The code that reads a setting asks
 * here whether the setting counts.
 */
public enum NeededFact {
  /**
   * No possible cause blames the replica that is copied, and some cause fits all the evidence. For
   * a {@link StuckTail}, that concerns the offsets below the tail.
   */
  SOURCE_IS_CORRECT(EVIDENCE, OPERATOR, CHECK),
  /** In place of the fact above: that replica differs from the others only in the disputed keys. */
  SOURCE_DIFFERS_ONLY_IN_KEYS(EVIDENCE, OPERATOR),
  /** With the fact above, a rebuild then destroys no value, whatever the cause is. */
  DISPUTED_VALUES_ARE_SAVED(CHECK, EVIDENCE),
  /**
   * By a correct replica, by Kafka's expiry of entries, or by the owner. A sample does not count.
   */
  EACH_KEY_IS_DECIDED(EVIDENCE, OPERATOR, OWNER),

  /** The key is deleted under every possible cause. */
  KEY_IS_DELETED(EVIDENCE, OPERATOR),
  /** The two facts above rest on this one: an outage was shorter than delete.retention.ms. */
  OUTAGE_WAS_HARMLESS(
      Stream.of(FactSource.values()).filter(FactSource::provesThePast).toArray(FactSource[]::new)),

  /** The topic's cleanup.policy and retention let the records go. */
  RECORDS_HAVE_EXPIRED(EVIDENCE, OPERATOR, PRESENT_SETTING),
  /** Files cannot show what an application meant. */
  RECORDS_ARE_NOT_NEEDED(OWNER),
  /** No coordinator will end the transaction, and nothing shows that it was committed. */
  TRANSACTION_IS_ABANDONED(EVIDENCE),
  TRANSACTION_WAS_COMMITTED(EVIDENCE),
  /** By an answer that no ACL has filtered. */
  NO_TRANSACTION_RUNS(CHECK),
  NO_REPLICA_HAS_MARKER(CHECK),
  /** The files that are moved away or replaced were examined, and have a finding. */
  FILES_ARE_AT_FAULT(EVIDENCE),
  SAME_TOPIC(CHECK),
  SOURCE_LEADS(CHECK),
  BACKUP_IS_COMPLETE(CHECK),
  NO_NEWER_VALUE(CHECK),
  ALL_REPLICAS_IN_ISR(CHECK),
  /** The replicas agree, or the marker for which compaction was paused has turned out right. */
  PAUSE_IS_NOT_NEEDED(CHECK, OWNER),
  BROKER_IS_STOPPED(CHECK),
  BROKER_CANNOT_BE_ELECTED(CHECK),
  QUORUM_HAS_THE_METADATA(CHECK),
  START_LOSES_NOTHING_ELSE(CHECK),
  /** A broker loads the salvaged log, and no replica that it replaces has a batch that it lacks. */
  NEW_LOG_IS_SOUND(EVIDENCE),
  /** No replica that was not given has the records that the salvaged log lacks. */
  NO_BETTER_COPY(EVIDENCE, CHECK),
  /** The export or the salvaged log has all readable records, or the operator gives the rest up. */
  NO_WANTED_RECORD_IS_LEFT_OUT(EVIDENCE, CHECK),
  /** No {@code -delete} directory of the topic is left where a starting broker erases it. */
  OLD_TOPIC_IS_SAVED(EVIDENCE, CHECK),
  TOPIC_IS_NOT_INTERNAL(EVIDENCE);

  /**
   * For the script of {@code key --misdirected}. The other scripts and logdiff-repair commit carry
   * out steps of a plan.
   */
  public static final List<NeededFact> TO_DELETE_CANDIDATES =
      List.of(
          RECORDS_ARE_NOT_NEEDED,
          BACKUP_IS_COMPLETE,
          SAME_TOPIC,
          ALL_REPLICAS_IN_ISR,
          NO_NEWER_VALUE);

  private final List<FactSource> sources;

  NeededFact(FactSource... sources) {
    this.sources = List.of(sources);
  }

  public boolean accepts(FactSource source) {
    return sources.contains(source);
  }

  void require(FactSource source, String stepId) {
    if (!accepts(source)) {
      throw new IllegalStateException(
          "the step " + stepId + " was planned without proof of " + this);
    }
  }

  /** Such a fact decides which records or outages count, before there is a step. */
  boolean isOfSettings() {
    return this == OUTAGE_WAS_HARMLESS || this == RECORDS_HAVE_EXPIRED;
  }

  /** Whether the fact may rest on the present value of a setting. */
  public boolean accepts(ConfigValue setting) {
    return accepts(setting.isKnown() ? PRESENT_SETTING : FactSource.ASSUMPTION);
  }

  /** For one partition. Without a correct replica, a rebuild needs other facts in its place. */
  static List<NeededFact> of(ActionType type, Assessment partition) {
    return of(type).stream()
        .flatMap(fact ->
            fact == SOURCE_IS_CORRECT && partition.keyRepair().isPresent()
                ? Stream.of(
                    SOURCE_DIFFERS_ONLY_IN_KEYS, DISPUTED_VALUES_ARE_SAVED, EACH_KEY_IS_DECIDED)
                : Stream.of(fact))
        .toList();
  }

  /** Empty for a step that asks for the missing proof itself, or can cost no record. */
  static List<NeededFact> of(ActionType type) {
    if (type instanceof ClusterAction action) {
      return onCluster(action);
    }
    if (type instanceof FileAction action) {
      return onFiles(action);
    }
    if (type == Note.RELEASE_CONSUMERS) {
      return List.of(SAME_TOPIC, NO_REPLICA_HAS_MARKER, NO_TRANSACTION_RUNS);
    }
    return type instanceof SpaceAction action ? forSpace(action) : List.of();
  }

  /** The same for a step of {@code export} or {@code salvage}. */
  static List<NeededFact> of(RescueStep step) {
    if (step instanceof RescueStep.OfSalvage salvage) {
      return switch (salvage.action()) {
        case REPLACE_DIRECTORY ->
            List.of(
                NEW_LOG_IS_SOUND,
                NO_BETTER_COPY,
                NO_WANTED_RECORD_IS_LEFT_OUT,
                OLD_TOPIC_IS_SAVED,
                BROKER_IS_STOPPED);
        case START_REPLACED_BROKERS -> List.of(START_LOSES_NOTHING_ELSE);
        case LEAVE_STOPPED ->
            salvage.replacement().brokers().size() > 1
                ? List.of(START_LOSES_NOTHING_ELSE)
                : List.of();
        case EXPORT_INSTEAD,
            DO_NOT_REPLACE,
            DECIDE_ON_DELETED_SEGMENTS,
            CHECK_OTHER_COPIES,
            TURN_RETENTION_OFF ->
            List.of();
      };
    }
    if (step instanceof RescueStep.OfExport export) {
      return switch (export.action()) {
        case MOVE_DELETED_SEGMENTS ->
            List.of(NO_WANTED_RECORD_IS_LEFT_OUT, START_LOSES_NOTHING_ELSE);
        case PRODUCE_RECORDS -> List.of(NO_WANTED_RECORD_IS_LEFT_OUT, TOPIC_IS_NOT_INTERNAL);
        case DO_NOT_PRODUCE_INTERNAL_RECORDS,
            DO_NOT_PRODUCE_SERVED_RECORDS,
            ACCEPT_REFUSED_RECORDS,
            CHECK_RETENTION ->
            List.of();
      };
    }
    return step instanceof RescueStep.CreateTopic
        ? List.of(OLD_TOPIC_IS_SAVED, START_LOSES_NOTHING_ELSE)
        : List.of();
  }

  private static List<NeededFact> onCluster(ClusterAction action) {
    return switch (action) {
      case REBUILD_BY_REASSIGNMENT ->
          List.of(SOURCE_IS_CORRECT, SAME_TOPIC, SOURCE_LEADS, BACKUP_IS_COMPLETE);
      case REBUILD_ON_DISK ->
          List.of(
              SOURCE_IS_CORRECT,
              SAME_TOPIC,
              SOURCE_LEADS,
              BROKER_IS_STOPPED,
              BROKER_CANNOT_BE_ELECTED);
      case WRITE_TOMBSTONES ->
          List.of(KEY_IS_DELETED, SAME_TOPIC, ALL_REPLICAS_IN_ISR, NO_NEWER_VALUE);
      case WRITE_KEYS, WRITE_FOR_CONSUMERS ->
          List.of(
              TOPIC_IS_NOT_INTERNAL,
              DISPUTED_VALUES_ARE_SAVED,
              EACH_KEY_IS_DECIDED,
              SAME_TOPIC,
              ALL_REPLICAS_IN_ISR,
              NO_NEWER_VALUE);
      case FINISH_PURGE ->
          List.of(RECORDS_ARE_NOT_NEEDED, TOPIC_IS_NOT_INTERNAL, SAME_TOPIC, BACKUP_IS_COMPLETE);
      case CHOOSE_VALUES, CHOOSE_REPLICA -> List.of(BACKUP_IS_COMPLETE);
      case ABORT_TRANSACTION ->
          List.of(TRANSACTION_IS_ABANDONED, SAME_TOPIC, NO_REPLICA_HAS_MARKER, NO_TRANSACTION_RUNS);
      case COMMIT_TRANSACTION ->
          List.of(
              TRANSACTION_WAS_COMMITTED, SAME_TOPIC, NO_REPLICA_HAS_MARKER, NO_TRANSACTION_RUNS);
      case START_BROKER, START_IN_ORDER, ELECT_COMPLETE_REPLICA, CATCH_UP ->
          List.of(START_LOSES_NOTHING_ELSE);
      case COPY_LOG_TAILS -> List.of(FILES_ARE_AT_FAULT, BROKER_IS_STOPPED);
      case RESUME_COMPACTION -> List.of(PAUSE_IS_NOT_NEEDED);
      default -> List.of();
    };
  }

  private static List<NeededFact> onFiles(FileAction action) {
    return switch (action) {
      case REPLACE_METADATA_LOG, MOVE_QUORUM_STATE ->
          List.of(FILES_ARE_AT_FAULT, BROKER_IS_STOPPED, QUORUM_HAS_THE_METADATA);
      case SAVE_DISCARDED_DIRECTORIES, SAVE_DELETED_SEGMENTS, RECREATE_TOPICS, RESTORE_QUORUM ->
          List.of(FILES_ARE_AT_FAULT);
      default -> List.of(FILES_ARE_AT_FAULT, BROKER_IS_STOPPED);
    };
  }

  private static List<NeededFact> forSpace(SpaceAction action) {
    return switch (action) {
      case MAKE_ROOM -> List.of(RECORDS_HAVE_EXPIRED, BROKER_IS_STOPPED);
      case MOVE_STRAY_DIRECTORIES -> List.of(BROKER_IS_STOPPED);
      case ROLL_FOR_RETENTION -> List.of(RECORDS_HAVE_EXPIRED);
      case RESTART_FOR_RETENTION ->
          List.of(RECORDS_HAVE_EXPIRED, RECORDS_ARE_NOT_NEEDED, ALL_REPLICAS_IN_ISR);
      case DELETE_RECORDS -> List.of(RECORDS_HAVE_EXPIRED, RECORDS_ARE_NOT_NEEDED, SAME_TOPIC);
      case ENABLE_DELETION, DIVIDE_RETENTION_BYTES -> List.of(RECORDS_ARE_NOT_NEEDED, SAME_TOPIC);
      case FINISH_LOG_DIR_MOVE, ADVANCE_HIGH_WATERMARK -> List.of(RECORDS_ARE_NOT_NEEDED);
      case DROP_COMPACTION_LAG -> List.of(RECORDS_ARE_NOT_NEEDED, ALL_REPLICAS_IN_ISR);
      case ROLL_FOR_COMPACTION,
          WRITE_TO_ROLL,
          LOWER_DIRTY_RATIO,
          LIMIT_COMPACTION_LAG,
          ENABLE_CLEANER,
          SPEED_UP_CLEANER,
          RAISE_RECORD_LIMIT ->
          List.of(ALL_REPLICAS_IN_ISR);
      default -> List.of();
    };
  }
}
