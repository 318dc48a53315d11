package org.logdiff.analysis.start;

import java.nio.file.Path;
import org.logdiff.analysis.report.OffsetRange;

/**
 * Something that goes wrong when a broker starts.
 *
 * @param path of the file or directory that causes it
 * @param offsets that are lost; null if it is about none
 * @param seen what is there, in words
 */
public record Hazard(Cause cause, Path path, OffsetRange offsets, String seen) {
  Hazard(Cause cause, Path path, String seen) {
    this(cause, path, null, seen);
  }

  /** What comes of a cause, the gravest first. */
  public enum Result {
    RECORDS_LOST,
    PROCESS_ENDS,
    LOG_DIR_OFFLINE,
    RECORDS_SET_ASIDE,
    KEPT_FOR_EVER,
    NOT_REPLAYED
  }

  /** The rows of docs/start.md. */
  public enum Cause {
    FOREIGN_NAME(Result.PROCESS_ENDS),
    META_PROPERTIES(Result.PROCESS_ENDS),
    DUPLICATE_DIRECTORY(Result.PROCESS_ENDS),
    UNREADABLE_BATCH(Result.PROCESS_ENDS),
    UNREADABLE_INDEX(Result.PROCESS_ENDS),
    /** Most such logs end the process; which ones is not replayed. */
    REPEATED_TRANSACTIONS(Result.PROCESS_ENDS),
    FATAL_PARTITION_FILE(Result.PROCESS_ENDS),
    MALFORMED_PARTITION_FILE(Result.LOG_DIR_OFFLINE),
    MALFORMED_CHECKPOINT(Result.LOG_DIR_OFFLINE),
    RECOVERY_TRUNCATES(Result.RECORDS_LOST),
    METADATA_TRUNCATED(Result.RECORDS_LOST),
    INDEX_HIDES_END(Result.RECORDS_LOST),
    OFFSETS_GO_BACK(Result.RECORDS_LOST),
    APPENDS_BEHIND_DAMAGE(Result.RECORDS_LOST),
    LOG_START_BEYOND_END(Result.RECORDS_LOST),
    EARLY_RETENTION(Result.RECORDS_LOST),
    NO_TOPIC_ID(Result.RECORDS_LOST),
    OTHER_TOPIC_ID(Result.RECORDS_LOST),
    LEADS_WITH_SHORT_LOG(Result.RECORDS_LOST),
    SHORT_FUTURE_LOG(Result.RECORDS_LOST),
    STRAY_HOLDS_RECORDS(Result.RECORDS_SET_ASIDE),
    FUTURE_TIMESTAMP(Result.KEPT_FOR_EVER),
    SEGMENT_IS_SPLIT(Result.NOT_REPLAYED),
    ODD_SEGMENT_NAME(Result.NOT_REPLAYED);

    private final Result result;

    Cause(Result result) {
      this.result = result;
    }

    public Result result() {
      return result;
    }
  }
}
