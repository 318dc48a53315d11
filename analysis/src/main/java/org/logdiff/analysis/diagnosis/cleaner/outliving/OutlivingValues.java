package org.logdiff.analysis.diagnosis.cleaner.outliving;

import com.dynatrace.hash4j.hashing.Hasher64;
import com.dynatrace.hash4j.hashing.Hashing;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.analysis.evidence.replica.key.HashRange;
import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.analysis.evidence.replica.key.LatestOffsets;
import org.logdiff.analysis.evidence.replica.key.PagePool;
import org.logdiff.analysis.evidence.replica.walk.Batches;
import org.logdiff.analysis.evidence.replica.walk.MarkerReader;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;

/**
 * Finds the keys of one replica that come back when their tombstones expire: the key's last
 * committed record is one of the {@link PassedTombstones}, and a committed value precedes it.
 *
 * <p>Only the keys of those tombstones are kept in memory, in several rounds if they exceed the
 * budget. Of a healthy log, only the records below the last such tombstone are decoded.
 */
public final class OutlivingValues {
  /**
   * The state of a key without a value. A lower one stands for the segment of its latest value, and
   * one from 0 on for a tombstone that follows a value: twice its offset, plus 1 if both are in one
   * segment.
   */
  private static final long NO_VALUE = -2;

  private static final Hasher64 QUICK_HASHER = Hashing.komihash5_0();
  private static final int FILTER_BITS = 1 << 20;

  private final PassedTombstones passed;
  private final Replica replica;
  private final PagePool memory;
  private final RecordCursor records = new RecordCursor();

  /** By producer, the first and last offsets of the transactions that are aborted or open. */
  private final Map<Long, NavigableMap<Long, Long>> uncommitted = new HashMap<>();

  /** Spares most records the slower search of the table. */
  private final BitSet noted = new BitSet();

  private long lastTombstone = -1;
  private long found;

  /**
   * A key that will come back.
   *
   * @param offset of its last tombstone
   * @param writtenMs the timestamp of that tombstone
   * @param deleteHorizonMs the first pass after this time removes the tombstone; empty if no pass
   *     has set it yet
   * @param isBesideValue whether one segment has both the tombstone and the value
   */
  public record ReturningKey(
      Bytes key,
      long offset,
      long writtenMs,
      OptionalLong deleteHorizonMs,
      boolean isTransactional,
      boolean isBesideValue) {}

  /** Takes the keys. */
  public interface Listener {
    void returning(ReturningKey key) throws IOException;
  }

  private interface BatchVisitor {
    /** Returns whether to go on. */
    boolean visit(SegmentCursor batch) throws IOException;
  }

  private OutlivingValues(PassedTombstones passed, PagePool memory) {
    this.passed = passed;
    this.memory = memory;
    replica = passed.replica();
  }

  /** Tells each key once. The order depends on the memory. */
  public static void find(PassedTombstones passed, PagePool memory, Listener listener)
      throws IOException {
    if (passed.mayExist()) {
      new OutlivingValues(passed, memory).find(listener);
    }
  }

  private void find(Listener listener) throws IOException {
    Deque<HashRange> rounds = new ArrayDeque<>(List.of(HashRange.ALL));
    while (!rounds.isEmpty()) {
      HashRange range = rounds.pop();
      try (LatestOffsets states = new LatestOffsets(memory)) {
        noteTombstones(range, states);
        if (states.isFull()) {
          rounds.push(range.upperHalf());
          rounds.push(range.lowerHalf());
        } else if (states.size() > 0 && followsValue(states, false)) {
          // Only now is it worth reading the markers, and the rest of the log.
          readOutcomes();
          noteTombstones(range, states);
          if (followsValue(states, true)) {
            list(states, listener);
          }
        }
      }
    }
  }

  /** Reads only the headers of the batches that cannot have such a tombstone. */
  private void noteTombstones(HashRange range, LatestOffsets states) throws IOException {
    boolean decodesAll = passed.mayLackDeleteHorizon();
    noted.clear();
    SegmentCursor header = SegmentCursor.ofHeaders();
    SegmentCursor batch = new SegmentCursor();
    for (Segment segment : replica.segments()) {
      header.open(segment.log(), segment.baseOffset());
      while (segment.baseOffset() < passed.endOffset()
          && !states.isFull()
          && header.next() != null) {
        if (header.kind() == SpanKind.BATCH
            && !header.isControl()
            && (decodesAll || header.hasDeleteHorizon())) {
          long position = header.position();
          batch.open(
              segment.log(),
              segment.baseOffset(),
              position,
              position + header.length(),
              segment.baseOffset());
          if (batch.next() == SpanKind.BATCH && open(batch)) {
            noteTombstones(batch, range, states);
          }
        }
      }
    }
  }

  private void noteTombstones(SegmentCursor batch, HashRange range, LatestOffsets states) {
    while (nextRecord()) {
      if (!records.hasValue() && isPassed(batch) && range.contains(key())) {
        states.put(key(), NO_VALUE);
        noted.set(bitOfKey());
        lastTombstone = Math.max(lastTombstone, records.offset());
      }
    }
  }

  /**
   * Follows the noted keys through the log, and returns whether a tombstone follows a value.
   *
   * @param isExact false to stop at the first such tombstone, whatever comes later
   */
  private boolean followsValue(LatestOffsets states, boolean isExact) throws IOException {
    found = 0;
    walk(
        isExact ? Long.MAX_VALUE : lastTombstone,
        batch -> {
          if (isCommitted(batch) && open(batch)) {
            while (nextRecord()) {
              if (noted.get(bitOfKey())) {
                follow(states, batch);
              }
            }
          }
          return isExact || found == 0;
        });
    return found > 0;
  }

  /** A tombstone from the checkpoint on removes the value, and a later value replaces it. */
  private void follow(LatestOffsets states, SegmentCursor batch) {
    KeyHash key = key();
    long state = states.latest(key);
    if (state == LatestOffsets.NONE || (state == NO_VALUE && !records.hasValue())) {
      return;
    }
    long valueHere = NO_VALUE - 1 - replica.segmentOf(records.offset());
    long next =
        records.hasValue()
            ? valueHere
            : isPassed(batch) ? 2 * records.offset() + (state == valueHere ? 1 : 0) : NO_VALUE;
    states.put(key, next);
    found += next >= 0 ? 1 : 0;
  }

  private void list(LatestOffsets states, Listener listener) throws IOException {
    walk(
        lastTombstone,
        batch -> {
          if (open(batch)) {
            while (nextRecord()) {
              long state = records.hasValue() ? NO_VALUE : states.latest(key());
              if (state >= 0 && state / 2 == records.offset()) {
                listener.returning(
                    new ReturningKey(
                        records.key().orElseThrow(),
                        records.offset(),
                        records.timestamp(),
                        batch.header().deleteHorizonMs(),
                        batch.isTransactional(),
                        state % 2 == 1));
              }
            }
          }
          return true;
        });
  }

  /** A transaction has the outcome of its producer's next marker. */
  private void readOutcomes() throws IOException {
    uncommitted.clear();
    Map<Long, Long> open = new HashMap<>();
    MarkerReader markers = new MarkerReader();
    walk(
        Long.MAX_VALUE,
        batch -> {
          if (batch.isControl()) {
            markers
                .of(batch)
                .filter(marker -> marker.type().isEndTransaction())
                .ifPresent(marker -> {
                  Long first = open.remove(batch.producerId());
                  if (first != null && !marker.type().commitsTransaction()) {
                    noteUncommitted(batch.producerId(), first, batch.baseOffset());
                  }
                });
          } else if (batch.isTransactional()) {
            open.putIfAbsent(batch.producerId(), batch.baseOffset());
          }
          return true;
        });
    open.forEach((producerId, first) -> noteUncommitted(producerId, first, Long.MAX_VALUE));
  }

  private void noteUncommitted(long producerId, long first, long last) {
    uncommitted.computeIfAbsent(producerId, any -> new TreeMap<>()).put(first, last);
  }

  private boolean isCommitted(SegmentCursor batch) {
    NavigableMap<Long, Long> own =
        batch.isTransactional() ? uncommitted.get(batch.producerId()) : null;
    Map.Entry<Long, Long> before = own == null ? null : own.floorEntry(batch.baseOffset());
    return before == null || before.getValue() < batch.baseOffset();
  }

  private boolean isPassed(SegmentCursor batch) {
    return passed.includes(records.offset(), batch.hasDeleteHorizon());
  }

  private boolean open(SegmentCursor batch) {
    return !batch.isControl()
        && batch.recordsCount() > 0
        && batch.isInMemory()
        && records.open(batch.array(), batch.at());
  }

  private boolean nextRecord() {
    while (records.next()) {
      if (records.hasKey() && records.offset() >= replica.logStartOffset()) {
        return true;
      }
    }
    return false;
  }

  private int bitOfKey() {
    return (int) QUICK_HASHER.hashBytesToLong(records.array(), records.keyAt(), records.keyLength())
        & (FILTER_BITS - 1);
  }

  private KeyHash key() {
    return KeyHash.of(records.array(), records.keyAt(), records.keyLength());
  }

  /** A copy can have a merged segment beside its parts, of which the first in order counts. */
  private void walk(long lastOffset, BatchVisitor visitor) throws IOException {
    long next = replica.logStartOffset();
    Batches batches = new Batches(replica, next);
    for (SegmentCursor batch = batches.next();
        batch != null && batch.baseOffset() <= lastOffset;
        batch = batches.next()) {
      if (batch.lastOffset() >= next) {
        next = batch.nextOffset();
        if (!visitor.visit(batch)) {
          return;
        }
      }
    }
  }
}
