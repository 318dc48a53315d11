package org.logdiff.cli.output.cleaner;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.diagnosis.cleaner.OffsetRuling;
import org.logdiff.analysis.diagnosis.cleaner.table.CleanerTable;
import org.logdiff.analysis.diagnosis.cleaner.table.CleanerTable.Column;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Times;

/** The sentences in the cells of the cleaners' table. */
final class CellWords {
  static final String INFERRED = "*";

  /** Plans pause compaction with a lag that never ends. */
  private static final long NEVER_MS = Duration.ofDays(365 * 50).toMillis();

  private CellWords() {}

  static String of(OffsetRuling cell, Column column, CleanerTable table) {
    long atMs = table.atMs();
    boolean isBehind =
        table.columns().stream().anyMatch(other -> other.logEndOffset() > column.logEndOffset());
    boolean isStopped =
        column.nextPass() == CleanerTable.NextPass.STALLED
            || column.nextPass() == CleanerTable.NextPass.CLEANER_DISABLED;
    String will = isStopped ? "Stays until the cleaner works again, and is then" : "Will be";
    if (cell.isExpired()) {
      return will + " deleted by retention: its segment has expired.";
    }
    String willGo = will + " removed" + when(cell, atMs) + ": ";
    String forEver =
        column.hasRetention() ? "Kept until retention deletes its segment" : "Kept for ever";
    String sentence =
        switch (cell.fate()) {
          case KEPT_AS_LATEST ->
              (isBehind && !column.hasRetention()
                      ? "Kept until this replica fetches a newer record of the key"
                      : forEver)
                  + (isBehind && column.hasRetention() ? " or a newer record replaces it: " : ": ")
                  + (cell.markerOffset() == null
                      ? ""
                      : "the marker at " + cell.markerOffset() + " commits it, and ")
                  + "the cleaner finds no later record of the key";
          case KEPT_AS_CONTROL -> forEver + ": the cleaner removes no such record";
          case KEPT_WITH_DATA -> "Kept as long as a batch of its transaction is left";
          case KEPT_BY_OPEN_TRANSACTION ->
              "Kept as long as the transaction at " + cell.causeOffset() + " is open";
          case KEPT_WITHOUT_COMPACTION -> "Kept: the topic is " + notCompacted(column);
          case WILL_BE_REPLACED -> willGo + "offset " + cell.causeOffset() + " has the same key";
          case WILL_GO_AS_ABORTED ->
              willGo
                  + (cell.markerOffset() == null
                      ? "the transaction index lists it as aborted"
                      : "the marker at " + cell.markerOffset() + " aborts it");
          case WILL_GO_WITHOUT_KEY -> willGo + "it has no key";
          case WILL_EXPIRE ->
              cell.notBeforeMs() <= atMs && !cell.waitsForRoll()
                  ? will + " removed by the next pass: its delete horizon has passed"
                  : willGo + "its delete horizon will have passed";
          case WILL_EXPIRE_OR_BE_REPLACED ->
              willGo + "it expires, or offset " + cell.causeOffset() + " replaces it first";
          case WILL_GET_HORIZON ->
              willGo
                  + "it expires "
                  + Figures.duration(column.deleteRetentionMs())
                  + " after a pass sets its delete horizon";
          case WILL_EXPIRE_WITH_SEGMENT ->
              willGo + "it has an old format, and expires by the age of its segment";
          case MARKER_EMPTIED -> "Removed: its delete horizon passed. An empty batch is left";
          case DELETED_BY_TOMBSTONE ->
              "Removed first: the tombstone or another later record replaced it";
          case REPLACED -> "Removed: a later record had the same key";
          case REPLACED_BY_ABORTED ->
              "Removed: an aborted record of the key was taken for committed";
          case REMOVED_AS_ABORTED -> "Removed: its transaction was aborted";
          case TAKEN_FOR_ABORTED -> "Removed: a later ABORT was taken for its marker";
          case TOMBSTONE_EXPIRED -> "Removed later: its delete horizon passed";
          case MARKER_EXPIRED -> "Removed: its data was gone, and its delete horizon passed";
          case COMPACTED -> "Removed by compaction; several rules fit";
          case NEVER_RECEIVED -> "Never received, so the cleaner cannot act on it";
          case RECEIVED_EMPTY ->
              "Never received: it fetched only the empty batch, which ends no transaction";
          case ABSENT -> "Absent: compacted away, lost or never received";
          case BELOW_LOG_START -> "Below the start of the local log, " + column.logStartOffset();
          case BEYOND_LOG_END -> "Not in the log, which ends at " + column.logEndOffset();
          case UNKNOWN -> "Unknown: the log is damaged; see logdiff check";
        };
    return sentence + "." + (cell.fate().isInferred() ? INFERRED : "");
  }

  private static String when(OffsetRuling cell, long atMs) {
    List<String> conditions = new ArrayList<>();
    if (cell.notBeforeMs() != null) {
      conditions.add(
          cell.notBeforeMs() - atMs > NEVER_MS
              ? " in more than 50 years"
              : " by a pass from " + Times.readable(cell.notBeforeMs()) + " on");
    }
    if (cell.waitsForRoll()) {
      conditions.add(" after the active segment rolls");
    }
    return String.join(",", conditions);
  }

  static String nextPass(Column column) {
    return switch (column.nextPass()) {
      case DUE -> "Due now.";
      case STALLED ->
          "Stalled: a pass has been due since "
              + Times.readable(column.stalledSinceMs())
              + ", and has not happened.";
      case SUPPOSED -> "Supposed to be due.";
      case AFTER_ROLL -> "Not before the active segment rolls.";
      case AFTER_DIRTY_RATIO -> "Not due: the dirty ratio is too low.";
      case AFTER_COMPACTION_LAG -> "Not before the minimum compaction lag has passed.";
      case AFTER_OPEN_TRANSACTION ->
          "Not due: an open transaction holds the LSO at " + column.lastStableOffset() + ".";
      case NOT_COMPACTED -> "None: the topic is " + notCompacted(column) + ".";
      case CLEANER_DISABLED -> "None: the cleaner is switched off.";
    };
  }

  private static String notCompacted(Column column) {
    return column.assumedSettings().contains(ConfigKey.CLEANUP_POLICY.kafkaName())
        ? "assumed not to be compacted"
        : "not compacted";
  }
}
