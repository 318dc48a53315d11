package org.logdiff.analysis.diagnosis.cleaner;

import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;

/**
 * The size above which a cleaner refuses a record of a compressed batch, and marks the partition as
 * uncleanable.
 *
 * <p>Source: {@code DefaultRecord.readFrom} and {@code
 * AbstractLegacyRecordBatch.DataLogInputStream}, Kafka 4.4.0.
 */
record RecordLimit(int bytes) {
  private static final ConfigKey SETTING = ConfigKey.MAX_DECOMPRESSED_MESSAGE_BYTES;

  static final RecordLimit NONE = new RecordLimit(Integer.parseInt(SETTING.defaultText()));

  static RecordLimit of(CleanerConfig config, CleanerProfile profile) {
    return profile.compareTo(CleanerProfile.V4_4) < 0
        ? NONE
        : new RecordLimit(config.maxDecompressedMessageBytes());
  }

  void check(SegmentCursor batch, RecordCursor record) throws UncleanableLog {
    if (record.bodyBytes() > bytes && batch.header().compressionId() != 0) {
      throw new UncleanableLog(
          "the record at offset %d has %d bytes once decompressed, more than %s=%d allows"
              .formatted(record.offset(), record.bodyBytes(), SETTING.kafkaName(), bytes),
          true);
    }
  }
}
