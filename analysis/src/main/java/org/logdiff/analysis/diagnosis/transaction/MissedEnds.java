package org.logdiff.analysis.diagnosis.transaction;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;

/**
 * Finds the markers of one type that a replica may have missed, where it has none of their data
 * left. A healthy replica that has compacted such a marker away looks the same, so this is only
 * ever a possible cause.
 */
final class MissedEnds {
  private final List<ReplicaRange> ranges;
  private final TransactionLedger ledger;
  private final ProducerEvent.Kind kind;

  /**
   * @param kind COMMIT or ABORT: that of the ends that may have been missed
   */
  MissedEnds(List<ReplicaRange> ranges, TransactionLedger ledger, ProducerEvent.Kind kind) {
    this.kind = kind;
    this.ranges = ranges;
    this.ledger = ledger;
  }

  /**
   * @return per replica, the one with the highest offsets first
   */
  List<List<MissedEnd>> find(EventsByProducer byProducer) {
    List<List<MissedEnd>> missed = new ArrayList<>();
    for (int r = 0; r < ranges.size(); r++) {
      List<MissedEnd> ofReplica = new ArrayList<>();
      for (int p = 0; p < byProducer.producerCount(); p++) {
        long producerId = byProducer.producerId(p);
        add(r, byProducer.of(producerId), ofReplica);
      }
      ofReplica.sort(Comparator.comparingLong(MissedEnd::before).reversed());
      missed.add(ofReplica);
    }
    return missed;
  }

  private void add(int r, List<ProducerEvent> events, List<MissedEnd> missed) {
    long[] previousEnds = previousEnds(events);
    long nextMarkerMs = -1;
    long wrongEnd = -1;
    for (int i = events.size() - 1; i >= 0; i--) {
      ProducerEvent event = events.get(i);
      if (event.kind() != ProducerEvent.Kind.DATA) {
        nextMarkerMs = event.lastTimestamp();
      }
      boolean isHere = (event.mask() & 1 << r) != 0;
      if (event.kind().isEnd() && (isHere || isRemovedWrongEnd(r, event))) {
        wrongEnd = event.kind() == kind ? -1 : event.firstOffset();
      } else {
        boolean mayBeOfKind =
            event.kind() == kind
                || (event.kind() == ProducerEvent.Kind.GRAVESTONE && !hasFull(events, i));
        // Not for ABORTs: OutcomeDecisions weighs those, and so much that is unseen weighs nothing.
        boolean isWrongEndGone =
            kind == ProducerEvent.Kind.COMMIT && !isHere && wrongEnd < 0 && hidesNextEnd(events, i);
        if (mayBeOfKind
            && (wrongEnd > event.firstOffset() || isWrongEndGone)
            && ranges.get(r).covers(event.firstOffset())) {
          missed.add(
              new MissedEnd(
                  kind,
                  r,
                  event.producerId(),
                  previousEnds[i],
                  event.firstOffset(),
                  wrongEnd,
                  false,
                  false,
                  event.lastTimestamp(),
                  event.lastTimestamp()));
        }
        boolean mayHaveBeenHere = isHere || ranges.get(r).covers(event.firstOffset());
        if (event.kind() == ProducerEvent.Kind.GRAVESTONE && mayHaveBeenHere && wrongEnd < 0) {
          wrongEnd = event.firstOffset();
        }
      }
      ProducerEvent before = i == 0 ? null : events.get(i - 1);
      long after = before == null ? -1 : before.lastOffset();
      // Of a transaction that others still have data of, only the end needs a place.
      boolean isDataElsewhere = before != null && isGoneHere(r, before);
      if (wrongEnd >= 0
          && mayHideEnd(before, event)
          && ledger
              .gapsBetween(after, event.firstOffset(), 2)
              .haveRoomFor(isDataElsewhere ? 1 : 2)) {
        missed.add(
            new MissedEnd(
                kind,
                r,
                event.producerId(),
                isDataElsewhere ? previousEnds[i - 1] : after,
                event.firstOffset(),
                wrongEnd,
                true,
                false,
                previousEnds[i] < 0
                    ? -1
                    : events
                        .get(ProducerEvents.firstAbove(events, previousEnds[i] - 1))
                        .lastTimestamp(),
                nextMarkerMs));
      }
    }
  }

  /**
   * Whether another end may have followed an event, before the next one, and be gone everywhere.
   */
  private boolean hidesNextEnd(List<ProducerEvent> events, int i) {
    ProducerEvent event = events.get(i);
    int next = i + 1;
    while (next < events.size() && events.get(next).firstOffset() == event.firstOffset()) {
      next++;
    }
    return next < events.size()
        && mayHideEnd(event, events.get(next))
        && ledger.hasGapBetween(event.lastOffset(), events.get(next).firstOffset());
  }

  /**
   * Whether a replica may have removed the end that others have: with the data that it ended there
   * in place of the missed one nothing is left to keep it for.
   */
  private boolean isRemovedWrongEnd(int r, ProducerEvent end) {
    return end.kind() != kind && ranges.get(r).covers(end.firstOffset());
  }

  /** Whether a replica covers data that only others have. */
  private boolean isGoneHere(int r, ProducerEvent event) {
    return event.kind() == ProducerEvent.Kind.DATA
        && (event.mask() & 1 << r) == 0
        && ranges.get(r).covers(event.firstOffset());
  }

  /**
   * Whether a transaction of which nothing is left, not even its end, may have lain between, if
   * there is room for a record and an end.
   */
  private boolean mayHideEnd(ProducerEvent before, ProducerEvent event) {
    if (before == null || !ledger.speaksProtocol2(before.producerId(), before.producerEpoch())) {
      return true;
    }
    int most = event.kind() == ProducerEvent.Kind.DATA ? 0 : 1;
    return event.producerEpoch() - before.producerEpoch() > most;
  }

  /** Whether some replica has the marker of a gravestone in full. */
  static boolean hasFull(List<ProducerEvent> events, int gravestone) {
    long offset = events.get(gravestone).firstOffset();
    for (int i = gravestone - 1; i >= 0 && events.get(i).firstOffset() == offset; i--) {
      if (events.get(i).kind().isEnd()) {
        return true;
      }
    }
    for (int i = gravestone + 1; i < events.size() && events.get(i).firstOffset() == offset; i++) {
      if (events.get(i).kind().isEnd()) {
        return true;
      }
    }
    return false;
  }

  /** For each event, the offset of the end below it; -1 for none. */
  private static long[] previousEnds(List<ProducerEvent> events) {
    long[] previousEnds = new long[events.size()];
    long below = -1;
    long latest = -1;
    for (int i = 0; i < previousEnds.length; i++) {
      ProducerEvent event = events.get(i);
      if (latest < event.firstOffset()) {
        below = latest;
      }
      previousEnds[i] = below;
      if (event.kind() != ProducerEvent.Kind.DATA) {
        latest = event.firstOffset();
      }
    }
    return previousEnds;
  }
}
