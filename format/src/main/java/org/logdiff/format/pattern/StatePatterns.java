package org.logdiff.format.pattern;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.logdiff.format.BigEndian;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.internal.TransactionLogRecord;
import org.logdiff.format.internal.TransactionLogRecord.State;

/**
 * Reads the states in {@code __transaction_state}, and decodes only those of a new pattern. A
 * pattern is a state whose producer epoch and two times are zero. A producer repeats its patterns
 * with each transaction, and so does each replica. {@link TransactionLogRecord} has the layout. For
 * one thread.
 *
 * @param <P> what the caller has worked out about a pattern
 */
public final class StatePatterns<P> {
  private static final int EPOCH_POSITION = 10;
  private static final int PARTITIONS_POSITION = 17;
  private static final int TIMES_BYTES = 2 * Long.BYTES;

  private final BytesCache<P> known = new BytesCache<>();
  private final Function<State, P> study;
  private byte[] masked = new byte[0];
  private short producerEpoch;
  private long lastUpdateMs;
  private long startMs;

  /** Within the value whose times are being looked for. A damaged length can lead far beyond it. */
  private long position;

  /**
   * @param study is given each pattern at least once
   */
  public StatePatterns(Function<State, P> study) {
    this.study = study;
  }

  /** What is known of a record's pattern; null unless the record is an intact state. */
  public P read(RecordCursor record) {
    int timesAt = positionOfTimes(record);
    if (timesAt < 0) {
      return decode(record);
    }
    byte[] bytes = record.array();
    int from = record.keyAt();
    int epochAt = record.valueAt() + EPOCH_POSITION;
    int length = record.valueAt() + record.valueLength() - from;
    if (masked.length < length) {
      masked = new byte[length];
    }
    System.arraycopy(bytes, from, masked, 0, length);
    Arrays.fill(masked, epochAt - from, epochAt - from + Short.BYTES, (byte) 0);
    Arrays.fill(masked, timesAt - from, timesAt - from + TIMES_BYTES, (byte) 0);
    producerEpoch = BigEndian.getShort(bytes, epochAt);
    lastUpdateMs = BigEndian.getLong(bytes, timesAt);
    startMs = BigEndian.getLong(bytes, timesAt + Long.BYTES);
    P pattern = known.get(masked, 0, length);
    if (pattern == null) {
      pattern = decode(record);
      known.put(masked, 0, length, pattern);
    }
    return pattern;
  }

  /** The whole state of the record that was read last, which has this pattern. */
  public State stateOf(State pattern) {
    return with(pattern, pattern.partitions(), producerEpoch, lastUpdateMs, startMs);
  }

  /** A copy of a state with other partitions, another epoch and other times. */
  public static State with(
      State state, List<TopicPartition> partitions, short epoch, long lastUpdateMs, long startMs) {
    return new State(
        state.transactionalId(),
        state.valueVersion(),
        state.producerId(),
        state.previousProducerId(),
        state.nextProducerId(),
        epoch,
        state.nextProducerEpoch(),
        state.timeoutMs(),
        state.statusId(),
        partitions,
        lastUpdateMs,
        startMs,
        state.clientTransactionVersion(),
        state.unknownTaggedFields());
  }

  /** Decodes a record of any kind; empty if it is damaged. */
  public static Optional<TransactionLogRecord> decodeWhole(RecordCursor record) {
    byte[] bytes = record.array();
    return TransactionLogRecord.decode(
            bytes,
            record.keyAt(),
            record.keyLength(),
            bytes,
            record.valueAt(),
            record.valueLength())
        .value();
  }

  private P decode(RecordCursor record) {
    if (!(decodeWhole(record).orElse(null) instanceof State state)) {
      return null;
    }
    producerEpoch = state.producerEpoch();
    lastUpdateMs = state.lastUpdateTimestampMs();
    startMs = state.startTimestampMs();
    return study.apply(with(state, state.partitions(), (short) 0, 0, 0));
  }

  /** In the record's array; -1 for an unusual record. */
  private int positionOfTimes(RecordCursor record) {
    if (!record.hasKey() || record.valueLength() <= PARTITIONS_POSITION + TIMES_BYTES) {
      return -1;
    }
    byte[] bytes = record.array();
    int last = record.valueAt() + record.valueLength() - TIMES_BYTES;
    short version = BigEndian.getShort(bytes, record.valueAt());
    if (version != 1) {
      return version == 0 ? last : -1;
    }
    position = record.valueAt() + (long) PARTITIONS_POSITION;
    for (int topics = varint(bytes, last) - 1; topics > 0 && position <= last; topics--) {
      skipCompactArray(bytes, last, Byte.BYTES);
      skipCompactArray(bytes, last, Integer.BYTES);
      boolean hasTaggedFields = varint(bytes, last) != 0;
      if (hasTaggedFields) {
        return -1;
      }
    }
    return position <= last ? (int) position : -1;
  }

  private void skipCompactArray(byte[] bytes, int end, int elementBytes) {
    long elements = Math.max(0, varint(bytes, end) - 1);
    position += elements * elementBytes;
  }

  /** Moves beyond the end if the number does not end within three bytes. */
  private int varint(byte[] bytes, int end) {
    int value = 0;
    for (int shift = 0; shift <= 14 && position < end; shift += 7) {
      byte next = bytes[(int) position++];
      value |= (next & 0x7f) << shift;
      if (next >= 0) {
        return value;
      }
    }
    position = end + 1L;
    return 0;
  }
}
