package org.logdiff.cli.compare.html;

import java.nio.ByteBuffer;
import org.logdiff.format.batch.RecordBatchHeader;

/**
 * A batch's header as it lies on disk: its fields are all of its bytes (Kafka's DefaultRecordBatch,
 * magic 2).
 */
final class HeaderBytes {
  private HeaderBytes() {}

  static byte[] of(RecordBatchHeader header) {
    return ByteBuffer.allocate(RecordBatchHeader.SIZE_BYTES)
        .putLong(header.baseOffset())
        .putInt(header.batchLength())
        .putInt(header.partitionLeaderEpoch())
        .put(header.magic())
        .putInt((int) header.crc())
        .putShort(header.attributes())
        .putInt(header.lastOffsetDelta())
        .putLong(header.baseTimestamp())
        .putLong(header.maxTimestamp())
        .putLong(header.producerId())
        .putShort(header.producerEpoch())
        .putInt(header.baseSequence())
        .putInt(header.recordsCount())
        .array();
  }
}
