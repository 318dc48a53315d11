package org.logdiff.analysis.diagnosis.check.start;

import java.nio.file.Path;
import java.util.List;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.format.TopicPartition;

/**
 * A partition directory after a broker has loaded it.
 *
 * @param logEndOffset the offset that the first append gets; -1, as the log start, if loading fails
 * @param segments those that were there, by base offset
 * @param retentionAssumes the settings, in words, that are not known and by which segments are
 *     expired; null if there are none
 * @param raft null unless it is the metadata log, and loads
 */
public record LoadedLog(
    TopicPartition partition,
    Path directory,
    Use use,
    long logStartOffset,
    long logEndOffset,
    List<LoadedSegment> segments,
    List<Hazard> hazards,
    String retentionAssumes,
    RaftLog raft) {
  public LoadedLog {
    segments = List.copyOf(segments);
    hazards = List.copyOf(hazards);
  }

  LoadedLog(
      TopicPartition partition,
      Path directory,
      Use use,
      long logStartOffset,
      long logEndOffset,
      List<LoadedSegment> segments,
      List<Hazard> hazards) {
    this(partition, directory, use, logStartOffset, logEndOffset, segments, hazards, null, null);
  }

  public LoadedLog usedAs(Use other) {
    return new LoadedLog(
        partition,
        directory,
        other,
        logStartOffset,
        logEndOffset,
        segments,
        hazards,
        retentionAssumes,
        raft);
  }

  /** What the broker does with the directory. */
  public enum Use {
    SERVED,
    RENAMED_TO_STRAY,
    LEFT_AS_STRAY,
    FUTURE,
    DELETED,
    NOT_LOADED
  }

  /** What becomes of a segment. */
  public enum Fate {
    KEPT,
    TRUNCATED,
    DELETED
  }

  /**
   * @param keptBytes of its log after loading
   * @param isRecovered whether it is read whole and its indexes are built anew
   * @param isExpired whether the first check of retention deletes it
   */
  public record LoadedSegment(
      long baseOffset,
      Fate fate,
      long keptBytes,
      boolean isRecovered,
      long recoveredBatches,
      boolean isExpired) {}
}
