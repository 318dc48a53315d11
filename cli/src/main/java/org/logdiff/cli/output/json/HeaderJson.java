package org.logdiff.cli.output.json;

import org.logdiff.format.batch.RecordBatchHeader;

/**
 * The header of a record batch, in Kafka's words.
 *
 * @param crc null if it would let a reader test a guess of the records
 */
public record HeaderJson(
    long baseOffset,
    int batchLength,
    int partitionLeaderEpoch,
    int magic,
    Long crc,
    int attributes,
    int lastOffsetDelta,
    long baseTimestamp,
    long maxTimestamp,
    long producerId,
    int producerEpoch,
    int baseSequence,
    int recordsCount) {
  public static HeaderJson of(RecordBatchHeader header, boolean showsCrc) {
    return new HeaderJson(
        header.baseOffset(),
        header.batchLength(),
        header.partitionLeaderEpoch(),
        header.magic(),
        /* crc= */ showsCrc ? header.crc() : null,
        header.attributes(),
        header.lastOffsetDelta(),
        header.baseTimestamp(),
        header.maxTimestamp(),
        header.producerId(),
        header.producerEpoch(),
        header.baseSequence(),
        header.recordsCount());
  }
}
