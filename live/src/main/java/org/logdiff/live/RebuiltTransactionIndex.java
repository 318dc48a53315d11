package org.logdiff.live;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.logdiff.format.index.AbortedTxn;
import org.logdiff.format.index.TransactionIndex;

/**
 * Rebuilds a replica's transaction index. A read_committed fetch reports producer and first offset
 * of each entry, and the ABORT marker gives the last. Beyond the last stable offset no fetch
 * reports any, but no cleaner has been there either, so the entries follow from the log ({@code
 * ProducerAppendInfo.appendEndTxnMarker}, Kafka 4.2.1).
 */
final class RebuiltTransactionIndex {
  /** By producer id: first offsets that were reported, and whose marker has not come yet. */
  private final Map<Long, NavigableSet<Long>> reported = new HashMap<>();

  /** Producers that have committed since one of those first offsets. */
  private final Set<Long> committed = new HashSet<>();

  private final Map<Long, Long> firstOffsetByProducer = new HashMap<>();

  /** By the first offset of each open transaction: whether the broker would have reported it. */
  private final TreeMap<Long, Boolean> open = new TreeMap<>();

  /**
   * Whether one marker has ended several reported entries, so that an earlier one was not served.
   */
  private boolean lacksMarker;

  void reported(List<Brokers.Aborted> entries) {
    for (Brokers.Aborted entry : entries) {
      reported.computeIfAbsent(entry.producerId(), id -> new TreeSet<>()).add(entry.firstOffset());
    }
  }

  void data(long producerId, long baseOffset, boolean isReadCommitted) {
    if (firstOffsetByProducer.putIfAbsent(producerId, baseOffset) == null) {
      open.put(baseOffset, isReadCommitted);
    }
  }

  /**
   * Returns the entry that ends with this marker. An index has at most one for each marker, and a
   * consumer that reads on hides all records from the first reported offset up to here.
   */
  Optional<AbortedTxn> marker(long producerId, long offset, boolean isAbort) {
    Long first = firstOffsetByProducer.remove(producerId);
    boolean isUnreported = first != null && !open.remove(first);
    SortedSet<Long> ended =
        reported.getOrDefault(producerId, new TreeSet<>()).headSet(offset, true);
    if (!isAbort) {
      if (!ended.isEmpty()) {
        committed.add(producerId);
      }
      return Optional.empty();
    }
    committed.remove(producerId);
    long lastStableOffset = open.isEmpty() ? offset + 1 : open.firstKey();
    Optional<Long> firstOffset =
        ended.stream().findFirst().or(() -> Optional.ofNullable(first).filter(_ -> isUnreported));
    lacksMarker |= ended.size() > 1;
    ended.clear();
    reported.computeIfPresent(producerId, (id, left) -> left.isEmpty() ? null : left);
    return firstOffset.map(start ->
        new AbortedTxn(TransactionIndex.VERSION, producerId, start, offset, lastStableOffset));
  }

  /** Whether a transaction that began at or below an offset has not met its marker yet. */
  boolean isAnyOpenUpTo(long offset) {
    return open.floorKey(offset) != null;
  }

  /**
   * Whether every reported entry has met its marker, or can have it beyond the copy. A broker also
   * lists transactions whose ABORT lies above its high watermark ({@code
   * LocalLog.addAbortedTransactions}, Kafka 4.4.0). Those are still open in the copy.
   *
   * @param endOffset of the copy
   * @param logEndOffset on the broker, after the last fetch
   */
  boolean isComplete(long endOffset, long logEndOffset) {
    return !lacksMarker
        && committed.isEmpty()
        && (endOffset < logEndOffset
            || reported.values().stream().allMatch(firsts -> firsts.first() >= endOffset));
  }
}
