package org.logdiff.analysis.diagnosis.check.core;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.logdiff.analysis.diagnosis.check.core.TransactionIndexCheck.Abort;
import org.logdiff.analysis.diagnosis.transaction.EventTable;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;

/**
 * The ABORT markers of each replica, with what its own log shows before them. One pass serves all
 * replicas, because a healthy comparison has to pay for it. A marker that a replica lacks, or has
 * only emptied, is left to the comparison's own rules, and so ends the transaction here too.
 */
final class ComparedAborts {
  private final long[] logStartOffsets;
  private final List<List<Abort>> aborts = new ArrayList<>();

  /** By producer id, and then by replica; only for open transactions. */
  private final Map<Long, Open[]> open = new HashMap<>();

  /** By replica, the head of a ring of its open transactions, in which the oldest comes next. */
  private final Open[] rings;

  private static final class Open {
    final long firstOffset;
    Open previous = this;
    Open next = this;

    Open(long firstOffset) {
      this.firstOffset = firstOffset;
    }

    Open addLast(long offset) {
      Open added = new Open(offset);
      added.previous = previous;
      added.next = this;
      previous.next = added;
      previous = added;
      return added;
    }

    void remove() {
      previous.next = next;
      next.previous = previous;
    }
  }

  ComparedAborts(EventTable events, List<ReplicaRange> ranges) {
    logStartOffsets = ranges.stream().mapToLong(ReplicaRange::start).toArray();
    rings = new Open[ranges.size()];
    for (int r = 0; r < rings.length; r++) {
      rings[r] = new Open(WalkedLog.NONE);
      aborts.add(new ArrayList<>());
    }
    for (int i = 0; i < events.size(); i++) {
      ProducerEvent event = events.get(i);
      if (event.kind() == ProducerEvent.Kind.DATA) {
        data(event);
      } else if (event.producerId() >= 0) {
        end(event);
      }
    }
  }

  private void data(ProducerEvent event) {
    Open[] own = open.get(event.producerId());
    if (own == null) {
      own = new Open[rings.length];
      open.put(event.producerId(), own);
    }
    for (int r = 0; r < own.length; r++) {
      if (own[r] == null
          && (event.mask() & 1 << r) != 0
          && event.lastOffset() >= logStartOffsets[r]) {
        own[r] = rings[r].addLast(Math.max(event.firstOffset(), logStartOffsets[r]));
      }
    }
  }

  private void end(ProducerEvent event) {
    Open[] own = open.remove(event.producerId());
    for (int r = 0; r < rings.length; r++) {
      Open ended = own == null ? null : own[r];
      if (ended != null) {
        ended.remove();
      }
      if (event.kind() == ProducerEvent.Kind.ABORT && (event.mask() & 1 << r) != 0) {
        aborts
            .get(r)
            .add(
                new Abort(
                    event.producerId(),
                    event.firstOffset(),
                    event.lastTimestamp(),
                    ended == null ? WalkedLog.NONE : ended.firstOffset,
                    rings[r].next.firstOffset));
      }
    }
  }

  /** In the order of its log. */
  List<Abort> of(int replica) {
    return aborts.get(replica);
  }
}
