package org.logdiff.analysis.diagnosis.transaction;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.format.snapshot.ProducerEntry;

/**
 * A transaction that is open at the end of a replica's log, and so holds its last stable offset.
 *
 * @param producerEpoch of its latest data
 * @param lastOffset of its latest data
 * @param lastTimestampMs of its latest data
 * @param hasData whether the log has any of it above the log start; else only a producer snapshot
 *     knows it
 */
public record OpenAtLogEnd(
    long producerId,
    short producerEpoch,
    long firstOffset,
    long lastOffset,
    long lastTimestampMs,
    boolean hasData) {

  static final Comparator<OpenAtLogEnd> OLDEST_FIRST =
      Comparator.comparingLong(OpenAtLogEnd::firstOffset);

  /**
   * Those of a replica, the oldest first.
   *
   * @param r its number among the events
   */
  static List<OpenAtLogEnd> of(int r, Replica replica, EventsByProducer events) {
    InheritedTransactions inherited = InheritedTransactions.of(replica);
    OpenTransactions open = new OpenTransactions(replica.logStartOffset(), inherited);
    events.forEachFromLastEnd(r, open::add);
    Map<Long, OpenAtLogEnd> all = new HashMap<>();
    inherited.producers().forEach(entry -> all.put(entry.producerId(), of(entry)));
    Map<Long, Long> firstOffsets = open.firstOffsets();
    for (ProducerState state : open.withData()) {
      all.put(state.producerId(), of(state, firstOffsets.get(state.producerId()), true));
    }
    return all.values().stream().sorted(OLDEST_FIRST).toList();
  }

  /**
   * Those that only a snapshot at the log start shows. A broker deletes that when it starts, and
   * forgets them; until then it has them open ({@code ProducerStateManager.truncateAndReload}).
   */
  static List<OpenAtLogEnd> untilNextStart(Replica replica) {
    return replica.snapshots().stream()
        .filter(snapshot ->
            snapshot.offset() == replica.logStartOffset() && replica.snapshotAtStart().isEmpty())
        .flatMap(snapshot -> snapshot.state().producerEntries().stream())
        .filter(ProducerEntry::hasOpenTransaction)
        .map(OpenAtLogEnd::of)
        .toList();
  }

  private static OpenAtLogEnd of(ProducerEntry entry) {
    return of(new ProducerState(entry), entry.currentTxnFirstOffset(), false);
  }

  private static OpenAtLogEnd of(ProducerState state, long firstOffset, boolean hasData) {
    return new OpenAtLogEnd(
        state.producerId(),
        state.openEpoch(),
        firstOffset,
        state.openLastOffset(),
        state.timestampMs(),
        hasData);
  }

  /** Whether a snapshot's entry shows this very transaction open. */
  public boolean isShownBy(ProducerEntry entry) {
    return entry.producerId() == producerId && entry.currentTxnFirstOffset() == firstOffset;
  }
}
