package org.logdiff.analysis.evidence.witness;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.internal.TransactionLogRecord;
import org.logdiff.format.pattern.StatePatterns;
import org.logdiff.format.privacy.Shown;

/**
 * What a pass has found in a range of bytes of a segment of {@code __transaction_state}. It holds
 * for each replica that has the same bytes there.
 */
final class StateStretch implements RecordVisitor {
  private static final int COMPARED_BYTES = 64 << 10;

  private final StatePass pass;
  private final ReadOnlyFile file;
  private final long from;
  private final BiConsumer<String, String> notes;
  private final OffsetRanges readable = OffsetRanges.firstOf(Integer.MAX_VALUE);
  private final Map<Long, PackedRows> rowsByProducer = new HashMap<>();
  private final Map<String, Long> lastOffsets = new HashMap<>();
  private long to;
  private long endOffset;
  private long lastMs = -1;
  private boolean isIntact = true;

  /**
   * @param file must be open whenever it is compared
   * @param notes is told what cannot be read, and why
   */
  StateStretch(StatePass pass, ReadOnlyFile file, long from, BiConsumer<String, String> notes) {
    this.pass = pass;
    this.file = file;
    this.from = from;
    this.notes = notes;
    to = from;
  }

  /** Whether another replica's segment goes on with these bytes at a position. */
  boolean isRepeatedIn(ReadOnlyFile other, long position) {
    if (!isIntact || position != from || to == from || other.sizeBytes() < to) {
      return false;
    }
    byte[] own = new byte[(int) Math.min(COMPARED_BYTES, to - from)];
    byte[] others = new byte[own.length];
    try {
      for (long at = from; at < to; at += own.length) {
        int length = (int) Math.min(own.length, to - at);
        file.readFully(own, 0, length, at);
        other.readFully(others, 0, length, at);
        if (!Arrays.equals(own, 0, length, others, 0, length)) {
          return false;
        }
      }
      return true;
    } catch (IOException e) {
      return false; // the other segment is then decoded, which reports an error of its own
    }
  }

  @Override
  public void batch(SegmentCursor batch) {
    to = batch.position() + batch.length();
    endOffset = batch.nextOffset();
    lastMs = Math.max(lastMs, batch.maxTimestamp());
    if (batch.isControl()) {
      readable.add(batch.baseOffset(), batch.lastOffset());
    }
  }

  @Override
  public void record(SegmentCursor batch, RecordCursor record) {
    String transactionalId = pass.readState(batch, record, rowsByProducer);
    if (transactionalId == null) {
      transactionalId = readTombstone(batch, record);
    }
    if (transactionalId != null && pass.hasKeptAll()) {
      readable.add(record.offset(), record.offset());
      lastOffsets.put(transactionalId, record.offset());
    }
  }

  /** Returns its transactional id; null, with a note, for any other record. */
  private String readTombstone(SegmentCursor batch, RecordCursor record) {
    TransactionLogRecord decoded = StatePatterns.decodeWhole(record).orElse(null);
    if (decoded instanceof TransactionLogRecord.Tombstone tombstone) {
      return tombstone.transactionalId();
    }
    trouble(
        file.path(),
        batch.position(),
        "record at offset "
            + record.offset()
            + (decoded == null
                ? " is damaged"
                : " was written by a newer Kafka: " + Shown.foreign(decoded.toString())));
    return null;
  }

  @Override
  public boolean trouble(Path path, long position, String why) {
    isIntact = false;
    notes.accept(Shown.path(path) + " at byte " + position, why);
    return true;
  }

  /** The position after its last batch. */
  long endPosition() {
    return to;
  }

  /** The offset after its last batch; 0 without one. */
  long endOffset() {
    return endOffset;
  }

  /** The largest timestamp; -1 without a batch. */
  long lastMs() {
    return lastMs;
  }

  /** The offsets at which a record was read, or that belong to a control batch. */
  OffsetRanges readable() {
    return readable;
  }

  /** The rows of {@link PackedEntries}. */
  Map<Long, PackedRows> rowsByProducer() {
    return rowsByProducer;
  }

  /** By transactional id, the offset of its last record of any kind. */
  Map<String, Long> lastOffsets() {
    return lastOffsets;
  }
}
