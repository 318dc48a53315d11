package org.logdiff.cli.inspect;

import org.logdiff.analysis.inspect.Item;
import org.logdiff.cli.output.record.ByteBuilder;
import org.logdiff.format.batch.RecordBatchHeader;

/**
 * Ordinary batches as JSON lines: the same text as {@link LogItemJson.BatchJson} gives, which a
 * test holds against it, in a fraction of the time. A log may have one for each record.
 */
final class BatchLines {
  private static final byte[][] BEFORE_ATTRIBUTES = {
    ByteBuilder.ascii(",\"size\":"),
    ByteBuilder.ascii(",\"baseOffset\":"),
    ByteBuilder.ascii(",\"lastOffset\":"),
    ByteBuilder.ascii(",\"count\":"),
    ByteBuilder.ascii(",\"gapBefore\":"),
    ByteBuilder.ascii(",\"partitionLeaderEpoch\":"),
    ByteBuilder.ascii(",\"magic\":"),
    ByteBuilder.ascii(",\"crc\":"),
    ByteBuilder.ascii(",\"isvalid\":true,\"attributes\":")
  };

  private static final byte[] CODEC = ByteBuilder.ascii(",\"compresscodec\":\"");
  private static final byte[] TIMESTAMP_TYPE = ByteBuilder.ascii("\",\"timestampType\":\"");
  private static final byte[] IS_TRANSACTIONAL = ByteBuilder.ascii("\",\"isTransactional\":");
  private static final byte[] IS_CONTROL = ByteBuilder.ascii(",\"isControl\":");

  private static final byte[][] TIMESTAMPS = {
    ByteBuilder.ascii(",\"baseTimestamp\":"), ByteBuilder.ascii(",\"maxTimestamp\":")
  };

  private static final byte[][] PRODUCER = {
    ByteBuilder.ascii(",\"producerId\":"),
    ByteBuilder.ascii(",\"producerEpoch\":"),
    ByteBuilder.ascii(",\"baseSequence\":"),
    ByteBuilder.ascii(",\"lastSequence\":")
  };

  private static final byte[] END = ByteBuilder.ascii(",\"trouble\":null}\n");

  private final long atMs;
  private final ByteBuilder text;
  private final LineStart start = new LineStart("batch", "position");

  /**
   * @param atMs when delete horizons are looked at
   * @param text takes the lines
   */
  BatchLines(long atMs, ByteBuilder text) {
    this.atMs = atMs;
    this.text = text;
  }

  /**
   * Writes a batch, if nothing about it is out of the ordinary.
   *
   * @return false if something is; then nothing was written
   */
  boolean write(Item.Batch item) {
    byte[] file = start.of(item.file());
    if (file == null || item.isOversized() || !item.layout().isEmpty()) {
      return false;
    }
    RecordBatchHeader header = item.header();
    text.add(file).number(item.position());
    text.numbers(
        BEFORE_ATTRIBUTES,
        header.sizeBytes(),
        header.baseOffset(),
        header.lastOffset(),
        header.recordsCount(),
        item.gapBefore(),
        header.partitionLeaderEpoch(),
        header.magic(),
        header.crc(),
        header.attributes());
    text.add(CODEC).word(LogItemJson.codec(header));
    text.add(TIMESTAMP_TYPE).word(LogItemJson.typeOfTimestamps(header));
    text.add(IS_TRANSACTIONAL).word(String.valueOf(header.isTransactional()));
    text.add(IS_CONTROL).word(String.valueOf(header.isControl()));
    text.numbers(TIMESTAMPS, header.baseTimestamp(), header.maxTimestamp());
    DeleteHorizonFields.write(header, atMs, text);
    text.numbers(
        PRODUCER,
        header.producerId(),
        header.producerEpoch(),
        header.baseSequence(),
        header.lastSequence());
    text.add(END);
    return true;
  }
}
