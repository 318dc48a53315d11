package org.logdiff.analysis.command.collect;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.format.BigEndian;
import org.logdiff.format.Decoded;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SubstitutedBatch;
import org.logdiff.format.internal.OffsetCommitRecord;

/** The table of docs/reference/slim-copies.md: what is kept of which partition. */
final class Treatments {
  static final TopicPartition METADATA = new TopicPartition("__cluster_metadata", 0);

  /** The keys of the coordinators' records begin with a version and the length of a name. */
  private static final int NAME_POSITION = 2 * Short.BYTES;

  private final PartitionSelection selection;
  private final Hashes hashes;
  private final MetadataCut metadata;

  Treatments(PartitionSelection selection, Hashes hashes) {
    this.selection = selection;
    this.hashes = hashes;
    metadata = new MetadataCut(selection.takes(METADATA) ? PartitionSelection.ALL : selection);
  }

  static boolean isWitness(TopicPartition partition) {
    return Set.of(
            METADATA.topic(), "__transaction_state", "__consumer_offsets", "__share_group_state")
        .contains(partition.topic());
  }

  Treatment of(TopicPartition partition) {
    boolean isAsked = selection.takes(partition);
    boolean hidesDamage = hashes.redacts() || !isAsked;
    return switch (partition.topic()) {
      case "__cluster_metadata" -> new Treatment(metadata, false, true);
      // Whole: once it is compacted, no broker can tell alone which producers the partitions had.
      case "__transaction_state" -> new Treatment(this::readable, false, hidesDamage);
      case "__consumer_offsets" ->
          new Treatment(record -> ofGroup(record, isAsked), !isAsked, hidesDamage);
      case "__share_group_state" ->
          new Treatment(
              record -> isAsked || !isOfOtherTopic(record) ? readable(record) : null,
              !isAsked,
              hidesDamage);
      default -> new Treatment(isAsked ? hashes::of : null, !isAsked, hidesDamage);
    };
  }

  private SubstitutedBatch.Substitute readable(RecordCursor record) {
    return new SubstitutedBatch.Substitute(renamed(record), SubstitutedBatch.valueOf(record), null);
  }

  private SubstitutedBatch.Substitute ofGroup(RecordCursor record, boolean isAsked) {
    Decoded<OffsetCommitRecord> decoded = OffsetCommitRecord.decode(record);
    if (decoded.value().isEmpty()) {
      return isAsked || !decoded.damages().isEmpty()
          ? new SubstitutedBatch.Substitute(versionAndHash(record), hashes.value(record), null)
          : null;
    }
    OffsetCommitRecord commit = decoded.value().get();
    if (!isAsked && !selection.takesAnyOf(commit.topic())) {
      return null;
    }
    return hashes.redacts() && record.hasValue()
        ? new SubstitutedBatch.Substitute(
            renamed(record), withoutMetadata(commit), hashes.value(record))
        : readable(record);
  }

  /** OffsetCommitValue of version 3, without the text that applications may store in it. */
  private static byte[] withoutMetadata(OffsetCommitRecord commit) {
    return ByteBuffer.allocate(24)
        .putShort((short) 3)
        .putLong(commit.offset())
        .putInt(commit.leaderEpoch())
        .putShort((short) 0)
        .putLong(commit.commitTimestampMs())
        .array();
  }

  private boolean isOfOtherTopic(RecordCursor shareState) {
    int at = nameEnd(shareState);
    if (at < 0 || at + 2 * Long.BYTES > shareState.keyLength()) {
      return false;
    }
    ByteBuffer topicId = ByteBuffer.wrap(shareState.array()).position(shareState.keyAt() + at);
    return metadata.isOfOtherTopic(new KafkaUuid(topicId.getLong(), topicId.getLong()));
  }

  /** The key with another group name or transactional id in it. */
  private byte[] renamed(RecordCursor record) {
    int end = nameEnd(record);
    if (!hashes.redacts() || end < 0) {
      return versionAndHash(record);
    }
    byte[] key = SubstitutedBatch.keyOf(record);
    byte[] name =
        hashes
            .name(new String(key, NAME_POSITION, end - NAME_POSITION, StandardCharsets.UTF_8))
            .getBytes(StandardCharsets.UTF_8);
    return ByteBuffer.allocate(NAME_POSITION + name.length + key.length - end)
        .put(key, 0, Short.BYTES)
        .putShort((short) name.length)
        .put(name)
        .put(key, end, key.length - end)
        .array();
  }

  private byte[] versionAndHash(RecordCursor record) {
    byte[] key = hashes.key(record);
    if (hashes.redacts() && record.keyLength() >= Short.BYTES) {
      System.arraycopy(record.array(), record.keyAt(), key, 0, Short.BYTES);
    }
    return key;
  }

  /** Within the key; -1 if it begins with no name. */
  private static int nameEnd(RecordCursor record) {
    int length =
        record.keyLength() < NAME_POSITION
            ? -1
            : BigEndian.getShort(record.array(), record.keyAt() + Short.BYTES);
    return length < 0 || NAME_POSITION + length > record.keyLength() ? -1 : NAME_POSITION + length;
  }
}
