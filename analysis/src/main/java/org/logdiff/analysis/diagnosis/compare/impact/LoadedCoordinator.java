package org.logdiff.analysis.diagnosis.compare.impact;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.diagnosis.compare.impact.GroupRecordType.GroupType;
import org.logdiff.analysis.diagnosis.compare.impact.GroupRecordType.Part;
import org.logdiff.analysis.diagnosis.topic.LogRecords;
import org.logdiff.analysis.evidence.replica.key.DecodedKey;
import org.logdiff.analysis.report.NamedText.Name;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.internal.TransactionLogRecord;
import org.logdiff.format.message.InternalTopic;
import org.logdiff.format.message.MessageValue;

/**
 * What a coordinator knows of some groups or transactional ids once it has loaded a replica.
 * Source: {@code OffsetMetadataManager.replay} and {@code replayEndTransactionMarker}, {@code
 * ShareCoordinatorShard.replay}, {@code TransactionStateManager.loadTransactionMetadata}, Kafka
 * 4.2.1.
 */
final class LoadedCoordinator implements LogRecords.Visitor {
  /**
   * A committed offset, or the start offset of a share group.
   *
   * @param recordOffset of the record that has it
   */
  record Position(long offset, long recordOffset) {}

  /**
   * The first record of a group that cannot be loaded.
   *
   * @param was the type that the group had until then
   */
  record Failure(LoadedGroup.Refusal why, CoordinatorKey key, long recordOffset, GroupType was) {}

  /** Of one group or transactional id. */
  static final class Owner {
    final LoadedGroup group = new LoadedGroup();
    final Map<Name, Position> positions = new HashMap<>();

    /** Offsets that were sent in a transaction which has no marker yet; by producer id. */
    final Map<Long, Map<Name, Position>> pending = new HashMap<>();

    Failure failure;
    TransactionLogRecord.State transaction;
  }

  private final KeyDecoder keys;
  private final Map<String, Owner> owners = new HashMap<>();
  private final Map<Long, Set<Owner>> waiting = new HashMap<>();

  /**
   * @param names of the groups or transactional ids to keep
   */
  LoadedCoordinator(KeyDecoder keys, Set<String> names) {
    this.keys = keys;
    names.forEach(name -> owners.put(name, new Owner()));
  }

  Owner of(Name name) {
    return owners.get(name.value());
  }

  @Override
  public void record(SegmentCursor batch, RecordCursor record) {
    Owner owner = owners.get(DecodedKey.ownerOf(record));
    CoordinatorKey key =
        owner == null ? null : keys.decode(record.key().orElseThrow()).orElse(null);
    if (key == null) {
      return;
    }
    if (key.topic() == InternalTopic.TRANSACTION_STATE) {
      owner.transaction =
          TransactionLogRecord.decode(record.key(), record.record().value()).value().orElse(null)
                  instanceof TransactionLogRecord.State state
              ? state
              : null;
    } else if (key.topic() == InternalTopic.SHARE_GROUP_STATE) {
      position(owner, key, "startOffset", batch, record);
    } else {
      group(owner, key, record);
      if (key.groupRecord().part() == Part.OFFSET) {
        position(owner, key, "offset", batch, record);
      }
    }
  }

  private void group(Owner owner, CoordinatorKey key, RecordCursor record) {
    GroupType was = owner.group.type();
    Optional<MessageValue.Struct> value =
        keys.hasGroupValues() && key.partition() == null ? key.valueOf(record) : Optional.empty();
    Optional<LoadedGroup.Refusal> refusal = owner.group.load(key, !record.hasValue(), value);
    if (refusal.isPresent() && owner.failure == null) {
      owner.failure = new Failure(refusal.get(), key, record.offset(), was);
    }
  }

  private void position(
      Owner owner, CoordinatorKey key, String field, SegmentCursor batch, RecordCursor record) {
    if (!record.hasValue()) {
      owner.positions.remove(key.partition());
      owner.pending.values().forEach(sent -> sent.remove(key.partition()));
      return;
    }
    long offset = key.valueOf(record).map(value -> CoordinatorKey.number(value, field)).orElse(-1L);
    if (offset < 0) {
      return;
    }
    Position position = new Position(offset, record.offset());
    if (batch.isTransactional()) {
      owner
          .pending
          .computeIfAbsent(batch.producerId(), id -> new HashMap<>())
          .put(key.partition(), position);
      waiting.computeIfAbsent(batch.producerId(), id -> new HashSet<>()).add(owner);
    } else {
      owner.positions.put(key.partition(), position);
    }
  }

  @Override
  public void marker(long producerId, boolean isCommit) {
    for (Owner owner : waiting.getOrDefault(producerId, Set.of())) {
      Map<Name, Position> sent = owner.pending.remove(producerId);
      if (isCommit) {
        sent.forEach((partition, position) ->
            owner.positions.merge(
                partition,
                position,
                (known, other) -> known.recordOffset > other.recordOffset ? known : other));
      }
    }
    waiting.remove(producerId);
  }
}
