package org.logdiff.analysis.diagnosis.assess;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.KafkaUuid;

/**
 * Something that goes wrong when a broker starts.
 *
 * @param path of the file or directory that causes it
 * @param offsets that are lost; null if it is about none
 * @param seen what is there, in words
 * @param details a line for each directory or node, if it is about several
 * @param restore null unless the evidence shows which metadata or settings to put back
 * @param directories the names of the unserved directories that the details describe, if any
 * @param topicId the id that the metadata has for the directory's topic; null if it is unknown or
 *     does not matter
 * @param invariant null unless two files contradict each other
 */
public record Hazard(
    Cause cause,
    Path path,
    OffsetRange offsets,
    String seen,
    List<String> details,
    Restore restore,
    List<String> directories,
    String topicId,
    Invariant invariant) {
  public Hazard {
    details = List.copyOf(details);
    directories = List.copyOf(directories);
  }

  public Hazard(
      Cause cause,
      Path path,
      OffsetRange offsets,
      String seen,
      List<String> details,
      Restore restore) {
    this(cause, path, offsets, seen, details, restore, List.of(), null, null);
  }

  public Hazard(Cause cause, Path path, OffsetRange offsets, String seen) {
    this(cause, path, offsets, seen, List.of(), null);
  }

  public Hazard(Cause cause, Path path, String seen) {
    this(cause, path, null, seen);
  }

  /** The same hazard with the lines of a properties file that remove it. */
  public Hazard withSettings(String... lines) {
    return new Hazard(
        cause,
        path,
        offsets,
        seen,
        details,
        new Restore(null, List.of(), List.of(lines)),
        directories,
        topicId,
        invariant);
  }

  /** The same hazard as the violation of an invariant. */
  public Hazard violating(Invariant violated) {
    return new Hazard(cause, path, offsets, seen, details, restore, directories, topicId, violated);
  }

  /** The same hazard with the id that its directory should have, if the metadata shows it. */
  public Hazard withTopicId(Optional<KafkaUuid> known) {
    return known
        .map(id ->
            new Hazard(
                cause,
                path,
                offsets,
                seen + "; the topic id in the metadata is " + id,
                details,
                restore,
                directories,
                id.toString(),
                invariant))
        .orElse(this);
  }

  /** Whether its offsets are those that the next leader lacks, which may be another broker. */
  public boolean isOfElection() {
    return cause == Cause.ELECTS_SHORT_LOG || cause == Cause.ELECTS_DOUBTFUL_LOG;
  }

  /** Whether it is about directories that are named -delete. */
  public boolean concernsPendingDeletion() {
    return cause == Cause.DELETED_TOPIC
        || cause == Cause.MARKED_FOR_DELETION
        || cause == Cause.DELETE_DIRECTORY_HOLDS_RECORDS;
  }

  /** Whether it says already why the log is short, or the log is not loaded at all. */
  public boolean leavesLogEndInDoubt() {
    return cause != Cause.FUTURE_TIMESTAMP && cause != Cause.EARLY_RETENTION;
  }

  /**
   * @param from the metadata log to copy; null if the voters have theirs
   * @param to those of the voters
   * @param identities lines of meta.properties or of the properties file to be set
   */
  public record Restore(Path from, List<Path> to, List<String> identities) {}

  /** What comes of a cause, the gravest first. */
  public enum Result {
    METADATA_LOST,
    NO_LEADER,
    RECORDS_LOST,
    PROCESS_ENDS,
    LOG_DIR_OFFLINE,
    RECORDS_SET_ASIDE,
    UNACCOUNTED,
    FILES_DISAGREE,
    DIRECTORY_DISCARDED,
    DOES_NOT_VOTE,
    BELOW_HIGH_WATERMARK,
    BELOW_RECOVERY_POINT,
    KEPT_FOR_EVER,
    NOT_REPLAYED
  }

  /** The rows of docs/reference/start.md. */
  public enum Cause {
    FOREIGN_NAME(Result.PROCESS_ENDS),
    META_PROPERTIES(Result.PROCESS_ENDS),
    DUPLICATE_DIRECTORY_ID(Result.PROCESS_ENDS),
    DIRECTORY_OF_OTHER_NODE(Result.PROCESS_ENDS),
    NODE_SETTINGS(Result.PROCESS_ENDS),
    NOT_FORMATTED(Result.PROCESS_ENDS),
    LOG_DIR_NOT_LOADED(Result.LOG_DIR_OFFLINE),
    NO_PERMISSION(Result.LOG_DIR_OFFLINE),
    VOTER_DISK_REPLACED(Result.DOES_NOT_VOTE),
    DUPLICATE_DIRECTORY(Result.PROCESS_ENDS),
    SAME_DIRECTORY(Result.PROCESS_ENDS),
    UNREADABLE_BATCH(Result.PROCESS_ENDS),
    UNREADABLE_INDEX(Result.PROCESS_ENDS),
    /** Most such logs end the process; which ones is not replayed. */
    REPEATED_TRANSACTIONS(Result.PROCESS_ENDS),
    FATAL_PARTITION_FILE(Result.PROCESS_ENDS),
    FATAL_PRODUCER_SNAPSHOT(Result.PROCESS_ENDS),
    QUORUM_STATE(Result.PROCESS_ENDS),
    BOOTSTRAP_CHECKPOINT(Result.PROCESS_ENDS),
    NO_METADATA_SNAPSHOT(Result.PROCESS_ENDS),
    DAMAGED_METADATA(Result.PROCESS_ENDS),
    /** A spare snapshot holds nothing that the rest of the directory lacks. */
    DAMAGED_SPARE_SNAPSHOT(Result.PROCESS_ENDS),
    METADATA_VERSION(Result.PROCESS_ENDS),
    OTHER_CLUSTER_ID(Result.PROCESS_ENDS),
    LEADER_LACKS_METADATA(Result.METADATA_LOST),
    NO_ELECTABLE_VOTER(Result.NO_LEADER),
    MALFORMED_PARTITION_FILE(Result.LOG_DIR_OFFLINE),
    MALFORMED_CHECKPOINT(Result.LOG_DIR_OFFLINE),
    RECOVERY_TRUNCATES(Result.RECORDS_LOST),
    METADATA_TRUNCATED(Result.RECORDS_LOST),
    INDEX_HIDES_END(Result.RECORDS_LOST),
    EMPTY_SEGMENT_HIDES_RECORDS(Result.RECORDS_LOST),
    OFFSETS_GO_BACK(Result.RECORDS_LOST),
    APPENDS_BEHIND_DAMAGE(Result.RECORDS_LOST),
    LOG_START_BEYOND_END(Result.RECORDS_LOST),
    EARLY_RETENTION(Result.RECORDS_LOST),
    NO_TOPIC_ID(Result.RECORDS_LOST),
    OTHER_TOPIC_ID(Result.RECORDS_LOST),
    LEADS_WITH_SHORT_LOG(Result.RECORDS_LOST),
    ELECTS_SHORT_LOG(Result.RECORDS_LOST),
    ELECTS_DOUBTFUL_LOG(Result.UNACCOUNTED),
    SHORT_FUTURE_LOG(Result.RECORDS_LOST),
    MAY_LEAD_WITH_SHORT_LOG(Result.RECORDS_LOST),
    CUT_SNAPSHOT(Result.RECORDS_LOST),
    CUT_SPARE_SNAPSHOT(Result.RECORDS_LOST),
    METADATA_GAP(Result.RECORDS_LOST),
    UNKNOWN_TOPIC(Result.RECORDS_LOST),
    METADATA_IS_GONE(Result.RECORDS_LOST),
    DELETED_TOPIC(Result.RECORDS_LOST),
    DELETE_DIRECTORY_HOLDS_RECORDS(Result.RECORDS_LOST),
    DELETED_SEGMENTS(Result.RECORDS_LOST),
    LEADS_WITHOUT_FIRST_SEGMENTS(Result.RECORDS_LOST),
    ABSENT_REPLICA(Result.RECORDS_LOST),
    SOURCE_OF_MOVE_IS_GONE(Result.RECORDS_LOST),
    NOT_MIGRATED(Result.RECORDS_LOST),
    DOUBTFUL_DELETED_SEGMENTS(Result.UNACCOUNTED),
    TRUNCATED_SEGMENTS(Result.UNACCOUNTED),
    RETENTION_LOWERED(Result.UNACCOUNTED),
    MISSING_SEGMENTS(Result.UNACCOUNTED),
    MISSING_END(Result.UNACCOUNTED),
    NOT_LOADED(Result.UNACCOUNTED),
    MAY_LEAD_WITHOUT_LOG(Result.UNACCOUNTED),
    OLDER_THAN_METADATA(Result.UNACCOUNTED),
    OTHER_PARTITIONS_LOG(Result.UNACCOUNTED),
    PARTITIONS_NOT_GIVEN(Result.UNACCOUNTED),
    UNEXPLAINED_STRAY(Result.UNACCOUNTED),
    MARKED_FOR_DELETION(Result.UNACCOUNTED),
    FILES_DISAGREE(Result.FILES_DISAGREE),
    STRAY_HOLDS_RECORDS(Result.RECORDS_SET_ASIDE),
    STRAY_OF_UNKNOWN_TOPIC(Result.RECORDS_SET_ASIDE),
    TOPIC_IS_GONE(Result.DIRECTORY_DISCARDED),
    FETCHES_UP_TO_HIGH_WATERMARK(Result.BELOW_HIGH_WATERMARK),
    FETCHES_UP_TO_RECOVERY_POINT(Result.BELOW_RECOVERY_POINT),
    TOPIC_NOT_CONFIRMED(Result.DIRECTORY_DISCARDED),
    DOUBTFUL_BOOTSTRAP_CHECKPOINT(Result.NOT_REPLAYED),
    METADATA_OF_LATER_RELEASE(Result.NOT_REPLAYED),
    FUTURE_TIMESTAMP(Result.KEPT_FOR_EVER),
    SEGMENT_IS_SPLIT(Result.NOT_REPLAYED),
    ODD_SEGMENT_NAME(Result.NOT_REPLAYED),
    MAC_FILES(Result.PROCESS_ENDS);

    private final Result result;

    Cause(Result result) {
      this.result = result;
    }

    public Result result() {
      return result;
    }
  }
}
