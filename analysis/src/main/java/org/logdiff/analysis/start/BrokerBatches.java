package org.logdiff.analysis.start;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import org.logdiff.format.BigEndian;
import org.logdiff.format.batch.BatchChecksum;
import org.logdiff.format.batch.ControlRecord;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.disk.ReadOnlyFile;

/**
 * The batches of a log as a broker finds them: from length to length, believing every header and
 * never searching behind damage. Source: {@code FileLogInputStream.nextBatch}, Kafka 4.4.0.
 */
final class BrokerBatches implements Closeable {
  private static final int UP_TO_MAGIC_BYTES = RecordBatchHeader.MAGIC_POSITION + 1;

  /** {@code LegacyRecord.RECORD_OVERHEAD_V0}. */
  private static final int SMALLEST_LENGTH = 14;

  private static final int LEGACY_TIMESTAMP_POSITION = 18;
  private static final int CODEC_BITS = 0b111;

  private final ReadOnlyFile log;
  private final long end;
  private final byte[] block = new byte[16 << 10];
  private long blockPosition;
  private int blockLength;

  /** Of a message of magic 0 or 1 the header has only offset, length and magic right. */
  record Batch(long position, RecordBatchHeader header, long maxTimestamp) {
    boolean isLegacy() {
      return header.magic() < RecordBatchHeader.MAGIC;
    }

    long lastOffset() {
      return header.baseOffset() + (isLegacy() ? 0 : header.lastOffsetDelta());
    }

    long end() {
      return position + RecordBatchHeader.LOG_OVERHEAD_BYTES + header.batchLength();
    }
  }

  /**
   * @param end the position up to which the broker has the file
   */
  BrokerBatches(Path path, long end) throws IOException {
    log = ReadOnlyFile.open(path);
    this.end = Math.min(end, log.sizeBytes());
  }

  /** The batch at a position; null if none fits there. */
  Batch at(long position) throws IOException, LoadFailure {
    if (position >= end - UP_TO_MAGIC_BYTES) {
      return null;
    }
    int at = load(position, RecordBatchHeader.SIZE_BYTES);
    RecordBatchHeader header = RecordBatchHeader.read(block, at);
    if (header.batchLength() < SMALLEST_LENGTH) {
      throw new LoadFailure(
          Hazard.Cause.UNREADABLE_BATCH,
          log.path(),
          "at position " + position + " a batch would have the length " + header.batchLength());
    }
    long timestamp =
        switch (header.magic()) {
          case 0 -> -1;
          case 1 -> BigEndian.getLong(block, at + LEGACY_TIMESTAMP_POSITION);
          default -> header.maxTimestamp();
        };
    Batch batch = new Batch(position, header, timestamp);
    return batch.end() > end ? null : batch;
  }

  /** The batch at a position if recovery keeps it ({@code RecordBatch.ensureValid}); else null. */
  Batch validAt(long position) throws IOException {
    try {
      Batch batch = at(position);
      return batch != null && hasItsChecksum(batch) ? batch : null;
    } catch (LoadFailure e) {
      return null;
    }
  }

  /**
   * From 4.0 on a search asks for base offsets, and a compressed message of magic 0 or 1 is
   * unpacked for that. A batch whose magic was flipped is taken for one.
   */
  void requireBaseOffset(Batch batch) throws IOException, LoadFailure {
    if (batch.isLegacy()
        && (block[load(batch.position() + UP_TO_MAGIC_BYTES, 1)] & CODEC_BITS) != 0
        && !hasItsChecksum(batch)) {
      throw unreadable(batch, "a compressed message of magic " + batch.header().magic());
    }
  }

  /**
   * {@code ProducerAppendInfo.append} reads the record of a control batch, without its checksum.
   */
  void requireEndMarker(Batch batch) throws IOException, LoadFailure {
    RecordBatchHeader header = batch.header();
    if (batch.isLegacy()
        || !header.isControl()
        || !header.hasProducerId()
        || header.recordsCount() == 0
        || hasItsChecksum(batch)) {
      return;
    }
    RecordCursor record = new RecordCursor();
    boolean isOne =
        header.sizeBytes() >= RecordBatchHeader.SIZE_BYTES
            && header.sizeBytes() <= block.length
            && record.open(block, load(batch.position(), header.sizeBytes()))
            && record.next()
            && ControlRecord.of(record.record())
                .flatMap(ControlRecord::coordinatorEpoch)
                .isPresent();
    if (!isOne) {
      throw unreadable(batch, "an end marker");
    }
  }

  private LoadFailure unreadable(Batch batch, String what) {
    return new LoadFailure(
        Hazard.Cause.UNREADABLE_BATCH,
        log.path(),
        "the damaged batch at position "
            + batch.position()
            + " is taken for "
            + what
            + ", and cannot be read as one");
  }

  private boolean hasItsChecksum(Batch batch) throws IOException {
    if (!batch.isLegacy() && batch.end() - batch.position() < RecordBatchHeader.SIZE_BYTES) {
      return false;
    }
    BatchChecksum.InPieces checksum = new BatchChecksum.InPieces(batch.header());
    for (long position = batch.position() + checksum.firstPosition();
        position < batch.end();
        position += block.length) {
      int length = (int) Math.min(block.length, batch.end() - position);
      checksum.add(block, load(position, length), length);
    }
    return checksum.holds();
  }

  private int load(long position, int length) throws IOException {
    if (position < blockPosition || position + length > blockPosition + blockLength) {
      blockPosition = position;
      blockLength = log.read(block, 0, block.length, position);
    }
    return (int) (position - blockPosition);
  }

  @Override
  public void close() throws IOException {
    log.close();
  }
}
