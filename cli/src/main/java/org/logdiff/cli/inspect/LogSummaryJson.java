package org.logdiff.cli.inspect;

import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import org.logdiff.analysis.inspect.browse.LogSummaries;
import org.logdiff.analysis.inspect.browse.LogTotals;
import org.logdiff.cli.output.json.Names;

/** The totals of a segment, partition or topic, as a line of {@code inspect --summary --json}. */
record LogSummaryJson(
    String type,
    String file,
    String level,
    String name,
    List<Long> offsets,
    List<Long> timestampsMs,
    long records,
    long tombstones,
    long otherControlRecords,
    long batches,
    long emptyBatches,
    long commits,
    long aborts,
    long openTransactions,
    int producers,
    Map<String, Long> batchesByCodec,
    long segments,
    long bytes,
    long largestBatchBytes,
    long keyBytes,
    long valueBytes,
    long largestValueBytes,
    long headerBytes,
    long unreadableBytes,
    long abortedRecords,
    long undecidedRecords,
    long recordsBelowLogStart,
    Long logStartOffset) {
  static LogSummaryJson of(LogSummaries.Summary summary) {
    LogTotals totals = summary.totals();
    return new LogSummaryJson(
        "summary",
        summary.path().toString(),
        Names.of(summary.level()),
        summary.name(),
        range(totals.offsets()),
        range(totals.timestamps()),
        totals.records(),
        totals.tombstones(),
        totals.of(LogTotals.Count.OTHER_CONTROL_RECORDS),
        totals.batchBytes().getCount(),
        totals.of(LogTotals.Count.EMPTY_BATCHES),
        totals.of(LogTotals.Count.COMMITS),
        totals.of(LogTotals.Count.ABORTS),
        totals.of(LogTotals.Count.OPEN_TRANSACTIONS),
        totals.producers(),
        totals.batchesByCodec(),
        totals.of(LogTotals.Count.SEGMENTS),
        totals.batchBytes().getSum(),
        Math.max(0, totals.batchBytes().getMax()),
        totals.keyBytes(),
        totals.valueBytes().getSum(),
        Math.max(0, totals.valueBytes().getMax()),
        totals.headerBytes().getSum(),
        totals.of(LogTotals.Count.UNREADABLE_BYTES),
        totals.of(LogTotals.Count.ABORTED_RECORDS),
        totals.of(LogTotals.Count.UNDECIDED_RECORDS),
        totals.of(LogTotals.Count.RECORDS_BELOW_LOG_START),
        summary.logStartOffset().isPresent() ? summary.logStartOffset().getAsLong() : null);
  }

  private static List<Long> range(LongSummaryStatistics values) {
    return values.getCount() == 0 ? null : List.of(values.getMin(), values.getMax());
  }
}
