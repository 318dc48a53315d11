package org.logdiff.analysis.diagnosis.transaction;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.evidence.replica.EvidenceKind;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;
import org.logdiff.format.index.AbortedTxn;

/**
 * Which transactional batches one replica hides from {@code read_committed} consumers, by its own
 * log and transaction indexes. A replica that is behind is taken as it will be when it has fetched
 * the markers that other replicas still have beyond its log end. Where damage or a missing segment
 * hides offsets, the broker is taken to have received the markers that other replicas have there.
 */
public final class ServedTransactions {
  private final AbortIndex aborted;
  private final long firstOpenOffset;
  private final Map<Long, Long> stayingOpen = new HashMap<>();

  /**
   * @param number the replica's number among the events
   */
  public ServedTransactions(
      int number, Replica replica, ReplicaRange range, EventsByProducer events) {
    boolean hasIndexes = replica.inventory().knows(EvidenceKind.TRANSACTION_INDEXES);
    List<AbortedTxn> entries = new ArrayList<>(hasIndexes ? replica.abortedEntries() : List.of());
    PendingEntries pending = new PendingEntries(replica);
    long end = range.partsAtEnd() ? replica.logEndOffset() : range.end();

    OpenTransactions open = new OpenTransactions(replica);
    for (int p = 0; p < events.producerCount(); p++) {
      for (ProducerEvent event : events.of(events.producerId(p))) {
        boolean isHiddenMarker =
            event.kind().isEnd()
                && !event.isOn(number)
                && range.mayHide(event.firstOffset(), event.firstOffset());
        if ((event.isOn(number) || isHiddenMarker) && event.firstOffset() < end) {
          long first = open.firstOffsetOf(event.producerId()).orElse(-1);
          if (event.kind() == ProducerEvent.Kind.ABORT
              && first >= 0
              && (isHiddenMarker
                  || !hasIndexes
                  || pending.include(
                      event.producerId(), first, event.firstOffset(), event.lastTimestamp()))) {
            entries.add(abortedBy(event, first));
          }
          open.add(event);
        }
      }
    }

    long first = Long.MAX_VALUE;
    for (Map.Entry<Long, Long> transaction : open.firstOffsets().entrySet()) {
      Optional<ProducerEvent> marker =
          range.partsAtEnd()
              ? Optional.empty()
              : firstMarkerFrom(end, events.of(transaction.getKey()));
      if (marker.isEmpty()) {
        first = Math.min(first, transaction.getValue());
        stayingOpen.put(transaction.getKey(), transaction.getValue());
      } else if (marker.get().kind() == ProducerEvent.Kind.ABORT) {
        entries.add(abortedBy(marker.get(), transaction.getValue()));
      }
    }
    firstOpenOffset = first;
    aborted = new AbortIndex(entries);
  }

  private static Optional<ProducerEvent> firstMarkerFrom(
      long offset, EventsByProducer.OfProducer events) {
    return events.subList(events.firstAbove(offset - 1), events.size()).stream()
        .filter(event -> event.kind().isEnd())
        .findFirst();
  }

  private static AbortedTxn abortedBy(ProducerEvent marker, long firstOffset) {
    return new AbortedTxn(
        (short) 0, marker.producerId(), firstOffset, marker.firstOffset(), firstOffset);
  }

  /** Whether the replica takes a producer's batch for aborted. May be called by any thread. */
  public boolean isAborted(long producerId, long lastOffset) {
    return aborted.covers(producerId, lastOffset);
  }

  /** By producer id, the first offset of each transaction that stays open. */
  public Map<Long, Long> openTransactions() {
    return stayingOpen;
  }

  /** The first offset of the oldest transaction that stays open; {@code MAX_VALUE} without one. */
  public long firstOpenOffset() {
    return firstOpenOffset;
  }
}
