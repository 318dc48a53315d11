package org.logdiff.analysis.diagnosis.compare.scan;

import java.io.IOException;
import java.util.List;
import java.util.function.ToIntFunction;
import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.analysis.evidence.replica.key.LongTable;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;
import org.logdiff.analysis.evidence.replica.walk.Alignment;
import org.logdiff.analysis.evidence.replica.walk.AlignmentListener;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.analysis.evidence.replica.walk.ReplicaCursor;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;

/**
 * The last full pass over one chunk, made only when keys are under suspicion: the whole history of
 * these keys, the offsets at which no replica has a record, and the sequences of idempotent
 * producers.
 */
public final class DetailScan implements AlignmentListener {
  /** Gaps told apart per chunk. */
  private static final int GAPS_KEPT = 1 << 18;

  private final KeyHistories histories;
  private final ToIntFunction<KeyHash> numbers;
  private final long lowestOffset;
  private final long[] ends;
  private final boolean hasUnequalRecords;

  final LongTable records;
  public final SequenceScan sequences;

  /**
   * Offsets without a record on any replica, those of empty batches included, but not those of
   * empty control batches: each was a marker, and no place for a lost tombstone.
   */
  final OffsetRanges recordGaps = OffsetRanges.coveringAll(GAPS_KEPT);

  public final MarkerKeys markerKeys = new MarkerKeys();

  /** Empty control batches before the chunk's first record. */
  MarkerPlaces markersBefore = new MarkerPlaces();

  /** Empty control batches after the last record so far. */
  final MarkerPlaces markersAfter = new MarkerPlaces();

  private long firstPresent = Long.MIN_VALUE;
  private long nextOffset = Long.MIN_VALUE;

  /**
   * @param hasUnequalRecords as the {@link Survey} has found
   */
  public DetailScan(
      KeyHistories histories,
      List<ReplicaRange> ranges,
      boolean hasUnequalRecords,
      SequenceScan sequences) {
    this.hasUnequalRecords = hasUnequalRecords;
    this.sequences = sequences;
    this.ends = ranges.stream().mapToLong(ReplicaRange::end).toArray();
    this.histories = histories;
    numbers = histories.suspects().newFinder();
    records = histories.newChunk();
    lowestOffset = histories.suspects().lowestOffset();
  }

  @Override
  public void batch(int mask, ReplicaCursor first, Alignment alignment) {
    sequences.batch(mask, first, alignment);
    SegmentCursor batch = first.span();
    if (batch.isControl() && batch.recordsCount() == 0 && batch.lastOffset() >= lowestOffset) {
      markersAfter.add(new OffsetRange(batch.baseOffset(), batch.lastOffset()));
    }
  }

  @Override
  public boolean takesSameContentAsEqual() {
    return true;
  }

  @Override
  public boolean wantsRecordsOf(int mask, ReplicaCursor first, Alignment alignment) {
    return first.span().recordsCount() > 0;
  }

  @Override
  public void record(long offset, int holders, boolean areEqualBytes, Alignment alignment)
      throws IOException {
    int mask = withoutParted(holders, offset);
    if (mask == 0) {
      return;
    }
    present(offset);
    for (int rest = mask; rest != 0; ) {
      int agreeing = areEqualBytes || !hasUnequalRecords ? rest : alignment.agreeingWithFirst(rest);
      note(
          offset,
          agreeing,
          alignment.cursor(Integer.numberOfTrailingZeros(areEqualBytes ? holders : agreeing)));
      rest &= ~agreeing;
    }
  }

  private void note(long offset, int mask, ReplicaCursor first) {
    SegmentCursor batch = first.span();
    RecordCursor record = first.records();
    if (batch.isControl() || !record.hasKey()) {
      return;
    }
    markerKeys.add(record, offset, mask);
    KeyHash hash = KeyHash.of(record.array(), record.keyAt(), record.keyLength());
    int key = numbers.applyAsInt(hash);
    if (key < 0) {
      return;
    }
    histories.add(
        records,
        key,
        new KeyRecord(
            offset,
            mask,
            !record.hasValue(),
            batch.isTransactional(),
            batch.baseOffset(),
            batch.producerId(),
            batch.producerEpoch(),
            record.sequence(),
            record.timestamp(),
            contentHash(batch, record)),
        record);
  }

  private static long contentHash(SegmentCursor batch, RecordCursor record) {
    long value =
        record.hasValue()
            ? KeyHash.of(record.array(), record.valueAt(), record.valueLength()).low()
            : 0;
    return value
        ^ ((long) batch.partitionLeaderEpoch() << Integer.SIZE)
        ^ (record.offset() - batch.baseOffset());
  }

  /** What a replica has beyond a parting is of another log, perhaps of another key. */
  private int withoutParted(int holders, long offset) {
    int mask = holders;
    for (int r = 0; r < ends.length; r++) {
      mask &= offset < ends[r] ? -1 : ~(1 << r);
    }
    return mask;
  }

  private void present(long offset) {
    if (nextOffset == Long.MIN_VALUE) {
      firstPresent = offset;
      markersBefore = markersAfter.takeBelow(offset);
    } else if (offset > nextOffset && offset > lowestOffset) {
      markersAfter.addGap(Math.max(nextOffset, lowestOffset), offset - 1, recordGaps);
    }
    nextOffset = offset + 1;
  }

  /** The first offset of the chunk with a record; MIN_VALUE without any. */
  long firstPresent() {
    return firstPresent;
  }

  /** The offset after the last record of the chunk; MIN_VALUE without any. */
  long nextOffset() {
    return nextOffset;
  }

  @Override
  public void span(ReplicaCursor cursor) {}

  @Override
  public void unknown(int replica, long first, long last) {}

  @Override
  public void undecodable(ReplicaCursor cursor, String trouble) {}

  @Override
  public void end() {
    sequences.end();
  }
}
