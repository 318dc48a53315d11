package org.logdiff.analysis.command.key;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.logdiff.analysis.diagnosis.cleaner.outliving.OutlivingFinding;
import org.logdiff.analysis.diagnosis.cleaner.outliving.PassedTombstones;
import org.logdiff.analysis.diagnosis.transaction.InheritedTransactions;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.analysis.evidence.replica.key.PagePool;
import org.logdiff.analysis.evidence.replica.walk.BatchWalk;
import org.logdiff.analysis.evidence.replica.walk.MarkerReader;
import org.logdiff.analysis.inspect.Explained.Outcome;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.Severity;
import org.logdiff.format.Bytes;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.internal.OffsetCommitRecord;
import org.logdiff.format.message.InternalTopic;

/** One pass over a replica: the records of some keys, and the offsets that have no record. */
final class ReplicaScan implements BatchWalk.Visitor {
  /** A longer value is not searched for a null. */
  private static final int LONGEST_NULL_BYTES = 4096;

  private static final long KEY_MEMORY_BYTES = 32 << 20;

  /** The wanted records of an open transaction. */
  private record Transaction(long firstOffset, List<Map.Entry<KeyTrace, Write>> writes) {}

  final Replica replica;
  final Map<Bytes, KeyTrace> traces = new LinkedHashMap<>();

  /** The log start offset, with the offsets in tiered storage. */
  final long startOffset;

  /** The highest offset without a record; -1 if there is none. */
  long lastGap;

  /** The highest of them at which a tombstone can have outlived delete.retention.ms. */
  long lastExpiredGap;

  /** The lowest offset without a batch; {@link Long#MAX_VALUE} if there is none. */
  long firstRemovedOffset = Long.MAX_VALUE;

  boolean hasTransactions;

  /** The last key with a schema id; null if there is none. */
  KeyForm newestWithSchema;

  long lastStableOffset;

  private final String topic;
  private final KeyForm.Reader reader;
  private final Set<Bytes> aliases;
  private final LongPredicate mayHaveExpired;
  private final BiConsumer<Bytes, Boolean> everyKey;
  private final MarkerReader markers = new MarkerReader();
  private final Map<Long, Transaction> open = new HashMap<>();
  private final InheritedTransactions inherited;
  private long nextOffset;
  private long nextBatchOffset;
  private long previousMs = -1;

  /**
   * @param mayHaveExpired whether a tombstone with this timestamp can be gone by now
   * @param everyKey is given the key of each record, and whether the record has a value
   */
  ReplicaScan(
      Replica replica,
      String topic,
      KeyForm.Reader reader,
      Set<Bytes> aliases,
      LongPredicate mayHaveExpired,
      BiConsumer<Bytes, Boolean> everyKey) {
    this.everyKey = everyKey;
    this.replica = replica;
    this.topic = topic;
    this.reader = reader;
    this.aliases = aliases;
    this.mayHaveExpired = mayHaveExpired;
    inherited = InheritedTransactions.of(replica);
    nextOffset = replica.logStartOffset();
    startOffset = replica.remoteStartOffset().orElse(nextOffset);
    lastGap = startOffset - 1;
    lastExpiredGap = lastGap;
  }

  @Override
  public boolean batch(SegmentCursor batch) {
    if (batch.baseOffset() > nextBatchOffset) {
      firstRemovedOffset = Math.min(firstRemovedOffset, nextBatchOffset);
    }
    nextBatchOffset = batch.lastOffset() + 1;
    hasTransactions |= batch.isTransactional();
    if (batch.isControl()) {
      present(batch.baseOffset(), batch.maxTimestamp());
      markers
          .of(batch)
          .filter(marker -> marker.type().isEndTransaction())
          .ifPresent(marker -> {
            inherited.end(batch.producerId(), batch.baseOffset());
            end(
                open.remove(batch.producerId()),
                marker.type().commitsTransaction() ? Outcome.COMMITTED : Outcome.ABORTED);
          });
    } else if (batch.isTransactional()) {
      open.computeIfAbsent(
          batch.producerId(), id -> new Transaction(batch.baseOffset(), new ArrayList<>()));
    }
    return true;
  }

  @Override
  public void record(SegmentCursor batch, RecordCursor record) {
    present(record.offset(), record.timestamp());
    if (!record.hasKey()) {
      return;
    }
    KeyForm key = keyOf(reader, topic, record);
    everyKey.accept(key.bytes(), record.hasValue());
    if (key.kind() == KeyForm.Kind.DECODED && key.schema().isPresent()) {
      newestWithSchema = key;
    }
    if (key.hasAliasIn(aliases) || traces.containsKey(key.bytes())) {
      addWrite(batch, record, key);
    }
  }

  private void addWrite(SegmentCursor batch, RecordCursor record, KeyForm key) {
    KeyTrace trace = traces.computeIfAbsent(key.bytes(), any -> new KeyTrace(key));
    Write write =
        new Write(
            record.offset(),
            record.timestamp(),
            batch.producerId(),
            content(record),
            record.hasValue()
                ? KeyHash.of(record.array(), record.valueAt(), record.valueLength())
                : null,
            Outcome.NONE,
            batch.header().deleteHorizonMs(),
            topic.equals(InternalTopic.CONSUMER_OFFSETS.topic())
                ? OffsetCommitRecord.decode(record).value().orElse(null)
                : null);
    if (batch.isTransactional()) {
      open.get(batch.producerId()).writes().add(Map.entry(trace, write));
    } else {
      trace.add(write);
    }
  }

  static KeyForm keyOf(KeyForm.Reader reader, String topic, RecordCursor record) {
    return reader.key(
        topic, record.key().orElseThrow(), record.hasHeaders() ? record.headers() : List.of());
  }

  /** After the last batch. */
  void finish() {
    present(replica.logEndOffset(), -1);
    // A broker also keeps a transaction open whose data is gone.
    LongStream withoutData =
        inherited.oldest().isEmpty() || InheritedTransactions.mayBeOutdated(replica)
            ? LongStream.empty()
            : inherited.oldest().stream();
    lastStableOffset =
        Math.max(
            replica.logStartOffset(),
            LongStream.concat(
                    withoutData, open.values().stream().mapToLong(Transaction::firstOffset))
                .min()
                .orElse(replica.logEndOffset()));
    open.values().forEach(transaction -> end(transaction, Outcome.OPEN));
  }

  /** After {@link #finish}, while the replica is open. */
  void noteReturningKeys(PassedTombstones passed, TopicPartition partition) throws IOException {
    List<KeyTrace> returning =
        traces.values().stream()
            .filter(trace ->
                trace.value != null
                    && trace.latest().isTombstone()
                    && passed.mayInclude(trace.latest().offset()))
            .toList();
    // One key that proves the fault also ends the doubt about the others, so the finding of check
    // decides.
    Optional<Finding> finding =
        returning.isEmpty()
            ? Optional.empty()
            : new OutlivingFinding(passed, Optional.empty())
                .find(partition.toString(), null, new PagePool(KEY_MEMORY_BYTES));
    for (KeyTrace trace : returning) {
      Write last = trace.latest();
      Optional<Finding> own =
          finding.filter(any -> passed.includes(last.offset(), last.deleteHorizonMs().isPresent()));
      trace.comesBack =
          new StoredKey.Return(
              replica.name(),
              passed.expiry(last.deleteHorizonMs()),
              own.filter(each -> each.confidence() == Confidence.DERIVED).isEmpty(),
              own.filter(each -> each.severity() == Severity.ERROR).isPresent());
    }
  }

  Optional<KeyTrace> trace(Bytes key) {
    return Optional.ofNullable(traces.get(key));
  }

  private Write.Content content(RecordCursor record) {
    if (!record.hasValue()) {
      return Write.Content.TOMBSTONE;
    } else if (record.valueLength() == 0) {
      return Write.Content.EMPTY_VALUE;
    }
    return record.valueLength() <= LONGEST_NULL_BYTES
            && reader.spellsNull(
                topic,
                Bytes.copyOf(record.array(), record.valueAt(), record.valueLength()),
                record.headers())
        ? Write.Content.SPELLED_NULL
        : Write.Content.VALUE;
  }

  private static void end(Transaction transaction, Outcome outcome) {
    if (transaction != null) {
      transaction.writes().forEach(each -> each.getKey().add(each.getValue().with(outcome)));
    }
  }

  /** The records on both sides of a gap tell how old its records were. */
  private void present(long offset, long timestampMs) {
    if (offset > nextOffset) {
      lastGap = offset - 1;
      if (mayHaveExpired.test(previousMs) || mayHaveExpired.test(timestampMs)) {
        lastExpiredGap = lastGap;
      }
    }
    nextOffset = Math.max(nextOffset, offset + 1);
    previousMs = timestampMs;
  }
}
