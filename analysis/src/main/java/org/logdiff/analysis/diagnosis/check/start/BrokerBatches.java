package org.logdiff.analysis.diagnosis.check.start;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.format.BigEndian;
import org.logdiff.format.batch.BatchChecksum;
import org.logdiff.format.batch.ControlRecord;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.disk.EvidenceView;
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

  /** The default of {@code socket.request.max.bytes}: no larger batch reaches a broker. */
  private static final int LARGEST_OPENED_BYTES = 100 << 20;

  private final RecordCursor records = new RecordCursor();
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
  BrokerBatches(EvidenceView view, Path path, long end) throws IOException {
    log = view.open(path);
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
          "at position " + position + " the batch length is " + header.batchLength());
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
        && !(hasItsChecksum(batch) && open(batch, records) && records.next())) {
      throw unreadable(batch, "a compressed message of magic " + batch.header().magic());
    }
  }

  /**
   * {@code ProducerAppendInfo.append} reads the record of a control batch, without its checksum.
   *
   * @return false for Kafka's InvalidRecordException; other exceptions end the process at once
   */
  boolean isEndMarker(Batch batch) throws IOException, LoadFailure {
    if (batch.header().recordsCount() < 0) {
      return false;
    }
    if (!open(batch, records)) {
      throw unreadable(batch, "a compressed transaction marker");
    }
    if (!records.next()) {
      return false;
    }
    Optional<ControlRecord> control = ControlRecord.of(records.record());
    if (!records.hasKey()
        || control
            .filter(marker -> marker.version() >= 0 && !marker.type().isEndTransaction())
            .isPresent()) {
      throw unreadable(batch, "a transaction marker");
    }
    return control.flatMap(ControlRecord::coordinatorEpoch).isPresent();
  }

  /** Sets a cursor before the records of a batch; false if they cannot be decompressed. */
  boolean open(Batch batch, RecordCursor cursor) throws IOException {
    long sizeBytes = batch.end() - batch.position();
    if (sizeBytes > LARGEST_OPENED_BYTES
        || (!batch.isLegacy() && sizeBytes < RecordBatchHeader.SIZE_BYTES)) {
      return false;
    }
    if (sizeBytes <= block.length) {
      return cursor.open(block, load(batch.position(), (int) sizeBytes));
    }
    byte[] whole = new byte[(int) sizeBytes];
    log.read(whole, 0, whole.length, batch.position());
    return cursor.open(whole, 0);
  }

  long bytesBehind(Batch batch) {
    return end - batch.end();
  }

  Path path() {
    return log.path();
  }

  LoadFailure unreadable(Batch batch, String what) {
    return new LoadFailure(
        Hazard.Cause.UNREADABLE_BATCH,
        log.path(),
        "the damaged batch at position "
            + batch.position()
            + " looks like "
            + what
            + ", but cannot be read as one");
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
