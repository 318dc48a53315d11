package org.logdiff.analysis.command.export;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.analysis.evidence.replica.write.WrittenBatches;
import org.logdiff.format.batch.BatchChecksum;
import org.logdiff.format.batch.HeaderFields;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.disk.ReadOnlyFile;

/** What the bytes of a damaged span still tell. */
final class DamagedBytes {

  /** With a delete horizon, the delta of its timestamp takes up to 9 bytes more. */
  private static final int LARGEST_MARKER_BYTES = WrittenBatches.MARKER_BYTES + 9;

  /** Of batches that are missing altogether. */
  static final DamagedBytes NONE = new DamagedBytes(0);

  private final long lengthBytes;

  /** All of a span that can be a marker; else as much as a header has. */
  private final byte[] start;

  private DamagedBytes(long lengthBytes) {
    this.lengthBytes = lengthBytes;
    start = new byte[(int) Math.min(lengthBytes, LARGEST_MARKER_BYTES)];
  }

  DamagedBytes(ReadOnlyFile log, long position, long lengthBytes) throws IOException {
    this(lengthBytes);
    log.readFully(start, 0, start.length, position);
  }

  /** Whether its stored length leads exactly to its end. */
  boolean isOneBatch() {
    return start.length >= RecordBatchHeader.SIZE_BYTES
        && HeaderFields.sizeBytes(start, 0) == lengthBytes;
  }

  /** Whether it is proven to be one batch, and no transaction marker. */
  boolean isOtherThanMarker() {
    return hasMarkerSize()
        ? repaired().filter(bytes -> !HeaderFields.isControl(bytes, 0)).isPresent()
        : isOneBatch();
  }

  /**
   * The offset after the batch, if its header begins where it is due and agrees with itself: it has
   * as many records as offsets.
   */
  OptionalLong claimedEnd(long dueOffset) {
    if (start.length < RecordBatchHeader.SIZE_BYTES) {
      return OptionalLong.empty();
    }
    RecordBatchHeader header = RecordBatchHeader.read(start, 0);
    return header.magic() == RecordBatchHeader.MAGIC
            && header.baseOffset() == dueOffset
            && header.recordsCount() > 0
            && header.recordsCount() == header.lastOffsetDelta() + 1
        ? OptionalLong.of(header.nextOffset())
        : OptionalLong.empty();
  }

  /**
   * The marker that it was, byte for byte, if its checksum proves that.
   *
   * @param segmentBaseOffset a stored offset between this and the hole may be a repeated batch's
   */
  Optional<IntactBatch> marker(Hole hole, long segmentBaseOffset) {
    if (!hasMarkerSize()) {
      return Optional.empty();
    }
    long stored = HeaderFields.baseOffset(start, 0);
    boolean fits =
        stored >= hole.firstOffset()
            && stored <= Math.max(hole.lastOffset(), hole.isEndKnown() ? -1 : hole.firstOffset());
    boolean mayBeRepeated = stored >= segmentBaseOffset && stored < hole.firstOffset();
    if (!fits && (hole.offsetCount() != 1 || mayBeRepeated)) {
      return Optional.empty();
    }
    return repaired()
        .map(bytes ->
            ByteBuffer.wrap(bytes)
                .putLong(RecordBatchHeader.BASE_OFFSET_POSITION, fits ? stored : hole.firstOffset())
                .putInt(
                    RecordBatchHeader.BATCH_LENGTH_POSITION,
                    bytes.length - RecordBatchHeader.LOG_OVERHEAD_BYTES)
                .put(RecordBatchHeader.MAGIC_POSITION, RecordBatchHeader.MAGIC)
                .array())
        .map(bytes -> IntactBatch.of(bytes, true))
        .filter(batch -> batch.marker(new RecordCursor()).isPresent());
  }

  private boolean hasMarkerSize() {
    return lengthBytes >= WrittenBatches.MARKER_BYTES && lengthBytes <= LARGEST_MARKER_BYTES;
  }

  /**
   * The bytes with at most one of them changed so that the checksum holds. Some 17,000 changes are
   * tried against 32 bits, so other damage passes for such a one in 1 of 250,000 cases.
   */
  private Optional<byte[]> repaired() {
    byte[] bytes = start.clone();
    ByteBuffer fields = ByteBuffer.wrap(bytes);
    for (int at = RecordBatchHeader.CRC_POSITION; at < bytes.length; at++) {
      for (int change = 0; change < 1 << Byte.SIZE; change++) {
        bytes[at] = (byte) (start[at] ^ change);
        if ((int) BatchChecksum.of(bytes) == fields.getInt(RecordBatchHeader.CRC_POSITION)) {
          return Optional.of(bytes);
        }
      }
      bytes[at] = start[at];
    }
    return Optional.empty();
  }
}
