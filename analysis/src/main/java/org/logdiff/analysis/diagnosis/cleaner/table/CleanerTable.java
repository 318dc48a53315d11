package org.logdiff.analysis.diagnosis.cleaner.table;

import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.cleaner.OffsetRuling;
import org.logdiff.analysis.diagnosis.cleaner.RecordType;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.Obstacle;
import org.logdiff.analysis.evidence.replica.EvidenceKind;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.OffsetRange;

/**
 * What the cleaner of each replica has done and will do at some offsets of a partition.
 *
 * @param hasMoreLosses whether the comparison has found losses that no section shows
 */
public record CleanerTable(
    String partition,
    long atMs,
    boolean isPassSupposed,
    List<Column> columns,
    List<Section> sections,
    boolean hasMoreLosses) {

  /**
   * The cleaner of one replica.
   *
   * @param stalledSinceMs since when a pass has been due; null unless the cleaner has stalled
   * @param hasRetention whether {@code cleanup.policy} has {@code delete}
   * @param nextDeletion what retention deletes next of a compacted log
   * @param assumedSettings the names of the settings that the forecasts use and no evidence
   *     confirms
   * @param missingEvidence files that the cleaner uses and that may not have been copied
   */
  public record Column(
      String replica,
      NextPass nextPass,
      Long stalledSinceMs,
      long logStartOffset,
      long logEndOffset,
      long lastStableOffset,
      long deleteRetentionMs,
      boolean hasRetention,
      Optional<Obstacle> nextDeletion,
      List<String> assumedSettings,
      List<EvidenceKind> missingEvidence) {}

  /** Whether a pass is due, or what it waits for. */
  public enum NextPass {
    DUE,
    STALLED,
    SUPPOSED,
    AFTER_ROLL,
    AFTER_DIRTY_RATIO,
    AFTER_COMPACTION_LAG,
    AFTER_OPEN_TRANSACTION,
    NOT_COMPACTED,
    CLEANER_DISABLED
  }

  /**
   * The rows of one loss, or the row of an offset that belongs to no loss.
   *
   * @param hasOtherCauses whether the files fit another cause than the one that the rows follow
   * @param hasMoreRecords whether the loss concerns records that no row shows
   */
  public record Section(
      Optional<Finding> loss, boolean hasOtherCauses, List<Row> rows, boolean hasMoreRecords) {}

  /**
   * Adjacent records that each replica treats alike, or the lost record.
   *
   * @param offsets for the lost record, a range that contains its offset; null if none is known
   * @param cells in the order of the columns
   */
  public record Row(
      OffsetRange offsets,
      RecordType type,
      boolean isLostRecord,
      boolean isOffsetInferred,
      List<OffsetRuling> cells) {}
}
