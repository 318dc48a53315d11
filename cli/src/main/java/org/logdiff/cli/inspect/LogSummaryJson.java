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
        /* type= */ "summary",
        /* file= */ summary.path().toString(),
        /* level= */ Names.of(summary.level()),
        summary.name(),
        /* offsets= */ range(totals.offsets()),
        /* timestampsMs= */ range(totals.timestamps()),
        totals.records(),
        totals.tombstones(),
        /* otherControlRecords= */ totals.of(LogTotals.Count.OTHER_CONTROL_RECORDS),
        /* batches= */ totals.batchBytes().getCount(),
        /* emptyBatches= */ totals.of(LogTotals.Count.EMPTY_BATCHES),
        /* commits= */ totals.of(LogTotals.Count.COMMITS),
        /* aborts= */ totals.of(LogTotals.Count.ABORTS),
        /* openTransactions= */ totals.of(LogTotals.Count.OPEN_TRANSACTIONS),
        totals.producers(),
        totals.batchesByCodec(),
        /* segments= */ totals.of(LogTotals.Count.SEGMENTS),
        /* bytes= */ totals.batchBytes().getSum(),
        /* largestBatchBytes= */ Math.max(0, totals.batchBytes().getMax()),
        totals.keyBytes(),
        /* valueBytes= */ totals.valueBytes().getSum(),
        /* largestValueBytes= */ Math.max(0, totals.valueBytes().getMax()),
        /* headerBytes= */ totals.headerBytes().getSum(),
        /* unreadableBytes= */ totals.of(LogTotals.Count.UNREADABLE_BYTES),
        /* abortedRecords= */ totals.of(LogTotals.Count.ABORTED_RECORDS),
        /* undecidedRecords= */ totals.of(LogTotals.Count.UNDECIDED_RECORDS),
        /* recordsBelowLogStart= */ totals.of(LogTotals.Count.RECORDS_BELOW_LOG_START),
        /* logStartOffset= */ summary.logStartOffset().isPresent()
            ? summary.logStartOffset().getAsLong()
            : null);
  }

  private static List<Long> range(LongSummaryStatistics values) {
    return values.getCount() == 0 ? null : List.of(values.getMin(), values.getMax());
  }
}
