package org.logdiff.format.internal;

import java.util.List;
import org.logdiff.format.DamageKind;
import org.logdiff.format.Decoded;
import org.logdiff.format.batch.RecordCursor;

/**
 * A group's committed offset in {@code __consumer_offsets}, read without the generic schema because
 * there are millions. Source: {@code OffsetCommitKey.json}, {@code OffsetCommitValue.json}, Kafka
 * 4.4.0.
 *
 * @param offset of the next record to read; -1 for a tombstone
 * @param leaderEpoch of the last record read; -1 if unknown
 * @param commitTimestampMs by the group coordinator's clock; -1 for a tombstone
 */
public record OffsetCommitRecord(
    String group,
    String topic,
    int partition,
    long offset,
    int leaderEpoch,
    long commitTimestampMs) {
  private static final int LATEST_KEY_VERSION = 1;
  private static final int LATEST_VALUE_VERSION = 4;

  /** Nothing, and no damage, for the topic's other records. */
  public static Decoded<OffsetCommitRecord> decode(RecordCursor record) {
    if (!record.hasKey()) {
      return Decoded.nothing(List.of());
    }
    SchemaReader key = new SchemaReader(record.array(), record.keyAt(), record.keyLength());
    if (key.int16("version") > LATEST_KEY_VERSION) {
      return Decoded.nothing(List.of());
    }
    String group = key.string("group");
    String topic = key.string("topic");
    int partition = key.int32("partition");
    if (!key.isIntact() || !record.hasValue()) {
      return whole(key, new OffsetCommitRecord(group, topic, partition, -1, -1, -1));
    }
    SchemaReader value = new SchemaReader(record.array(), record.valueAt(), record.valueLength());
    short version = value.int16("version");
    if (version < 0 || version > LATEST_VALUE_VERSION) {
      value.reject(
          DamageKind.VERSION,
          "version",
          2,
          Short.toString(version),
          "0 to " + LATEST_VALUE_VERSION);
    }
    long offset = value.int64("offset");
    int leaderEpoch = version >= 3 ? value.int32("leaderEpoch") : -1;
    if (version >= 4) {
      value.compactString("metadata");
    } else {
      value.string("metadata");
    }
    long committedMs = value.int64("commitTimestamp");
    return whole(
        value, new OffsetCommitRecord(group, topic, partition, offset, leaderEpoch, committedMs));
  }

  private static Decoded<OffsetCommitRecord> whole(SchemaReader reader, OffsetCommitRecord read) {
    return reader.isIntact()
        ? Decoded.intact(read)
        : Decoded.nothing(List.of(reader.damage().orElseThrow()));
  }
}
