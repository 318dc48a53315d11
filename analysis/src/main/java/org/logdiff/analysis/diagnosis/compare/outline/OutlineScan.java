package org.logdiff.analysis.diagnosis.compare.outline;

import java.util.Arrays;
import java.util.List;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvents;
import org.logdiff.analysis.evidence.replica.walk.Alignment;
import org.logdiff.analysis.evidence.replica.walk.QuietScan;
import org.logdiff.analysis.evidence.replica.walk.ReplicaCursor;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.PartitionOutline.Cell;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;

/** A pass that counts what each replica has, by cells of equally many offsets. */
final class OutlineScan extends QuietScan {
  private static final int RECORDS = 0;
  private static final int TOMBSTONES = 1;
  private static final int COMMITS = 2;
  private static final int ABORTS = 3;
  private static final int OTHER_CONTROLS = 4;
  private static final int EMPTIED = 5;
  private static final int HIDDEN = 6;
  private static final int COUNTS = 7;

  private final OffsetRange offsets;
  private final long offsetsPerCell;
  private final boolean decodes;

  /** By replica, cell and what is counted. */
  private final long[][][] counts;

  /**
   * @param decodes whether records are looked at; else a batch's are spread evenly over its offsets
   */
  OutlineScan(int replicas, OffsetRange offsets, long offsetsPerCell, boolean decodes) {
    this.offsets = offsets;
    this.offsetsPerCell = offsetsPerCell;
    this.decodes = decodes;
    int cells = cellOf(offsets.last()) + 1;
    counts = new long[replicas][cells][COUNTS];
  }

  void add(OutlineScan other) {
    for (int r = 0; r < counts.length; r++) {
      for (int cell = 0; cell < counts[r].length; cell++) {
        for (int what = 0; what < COUNTS; what++) {
          counts[r][cell][what] += other.counts[r][cell][what];
        }
      }
    }
  }

  /** The cells of a replica, in order. */
  List<Cell> cells(int replica) {
    return Arrays.stream(counts[replica])
        .map(c ->
            new Cell(
                c[RECORDS],
                c[TOMBSTONES],
                c[COMMITS],
                c[ABORTS],
                c[OTHER_CONTROLS],
                c[EMPTIED],
                c[HIDDEN]))
        .toList();
  }

  @Override
  public void batch(int mask, ReplicaCursor first, Alignment alignment) {
    SegmentCursor batch = first.span();
    if (batch.isControl() && batch.recordsCount() > 0) {
      int what =
          switch (ProducerEvents.kindOf(batch)) {
            case COMMIT -> COMMITS;
            case ABORT -> ABORTS;
            default -> OTHER_CONTROLS;
          };
      count(mask, batch.lastOffset(), what, batch.recordsCount());
    } else if (batch.recordsCount() == 0) {
      count(mask, batch.lastOffset(), EMPTIED, 1);
    } else if (!decodes) {
      spread(mask, batch.baseOffset(), batch.lastOffset(), RECORDS, batch.recordsCount());
    }
  }

  @Override
  public boolean wantsRecordsOf(int mask, ReplicaCursor first, Alignment alignment) {
    return decodes && !first.span().isControl();
  }

  @Override
  public void record(long offset, int mask, boolean areEqualBytes, Alignment alignment) {
    if (!decodes) {
      return;
    }
    int lowest = Integer.numberOfTrailingZeros(mask);
    for (int r = 0; r < counts.length; r++) {
      if ((mask & 1 << r) != 0) {
        ReplicaCursor cursor = alignment.cursor(areEqualBytes ? lowest : r);
        if (!cursor.span().isControl()) {
          RecordCursor record = cursor.records();
          count(1 << r, offset, record.hasKey() && !record.hasValue() ? TOMBSTONES : RECORDS, 1);
        }
      }
    }
  }

  @Override
  public void unknown(int replica, long first, long last) {
    long from = Math.max(first, offsets.first());
    long to = Math.min(last, offsets.last());
    if (from <= to) {
      spread(1 << replica, from, to, HIDDEN, to - from + 1);
    }
  }

  private void count(int mask, long offset, int what, long number) {
    if (offset < offsets.first() || offset > offsets.last()) {
      return; // of a batch that reaches below the log start, or whose header is false
    }
    int cell = cellOf(offset);
    for (int r = 0; r < counts.length; r++) {
      if ((mask & 1 << r) != 0) {
        counts[r][cell][what] += number;
      }
    }
  }

  /** So that the cells' numbers add up to the number. */
  private void spread(int mask, long first, long last, int what, long number) {
    long from = Math.max(first, offsets.first());
    long to = Math.min(last, offsets.last());
    long span = to - from + 1;
    long given = 0;
    for (long at = from; at <= to; ) {
      long leftInCell = offsetsPerCell - (at - offsets.first()) % offsetsPerCell;
      long next = to - at < leftInCell ? to + 1 : at + leftInCell;
      long until = (long) Math.ceil((double) number * (next - from) / span);
      count(mask, at, what, until - given);
      given = until;
      at = next;
    }
  }

  private int cellOf(long offset) {
    return (int) ((offset - offsets.first()) / offsetsPerCell);
  }
}
