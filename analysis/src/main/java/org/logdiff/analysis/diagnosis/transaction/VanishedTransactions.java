package org.logdiff.analysis.diagnosis.transaction;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.format.snapshot.ProducerEntry;

/**
 * Finds transactions that a replica closed by an ABORT which may not have been their own, and whose
 * data its cleaner has removed since. What is left of such a fault looks like lost tombstones: each
 * key that the transaction deleted is alive there (docs/internals/semantics.md, section 6).
 *
 * <p>A snapshot off a segment boundary tells where the log ended when the replica was cut off. If
 * the coordinator's log is silent, so that there are just two readings, any snapshot will do, and
 * the ABORT may also be one that only others still have, or one that is emptied or gone.
 */
public final class VanishedTransactions {
  private VanishedTransactions() {}

  /**
   * @param events of all replicas
   */
  public static List<VanishedTransaction> find(
      List<Replica> replicas, EventsByProducer events, CoordinatorWord coordinator) {
    List<VanishedTransaction> vanished = new ArrayList<>();
    forEachOpen(
        replicas,
        (r, snapshot, entry) -> {
          boolean isCutOff = isOffBoundary(replicas.get(r), snapshot);
          of(r, replicas.get(r), snapshot, entry, events.of(entry.producerId()), coordinator)
              .filter(found -> isCutOff || found.decision().isEmpty())
              .ifPresent(vanished::add);
        });
    return vanished;
  }

  private interface OpenVisitor {
    void open(int replica, Replica.SnapshotAt snapshot, ProducerEntry entry);
  }

  /** Tells the transactions that are open by the replicas' snapshots. */
  private static void forEachOpen(List<Replica> replicas, OpenVisitor visitor) {
    for (int r = 0; r < replicas.size(); r++) {
      for (Replica.SnapshotAt snapshot : replicas.get(r).snapshots()) {
        for (ProducerEntry entry : snapshot.state().producerEntries()) {
          if (entry.hasOpenTransaction()) {
            visitor.open(r, snapshot, entry);
          }
        }
      }
    }
  }

  /** An ABORT that only others have, or what is left of a marker here. */
  private static boolean mayBeRemovedAbort(ProducerEvent event, int r) {
    boolean isHere = (event.mask() & 1 << r) != 0;
    return isHere
        ? event.kind() == ProducerEvent.Kind.GRAVESTONE
        : event.kind() == ProducerEvent.Kind.ABORT;
  }

  private static boolean isOffBoundary(Replica replica, Replica.SnapshotAt snapshot) {
    return replica.segments().stream().noneMatch(s -> s.baseOffset() == snapshot.offset());
  }

  private static Optional<VanishedTransaction> of(
      int r,
      Replica replica,
      Replica.SnapshotAt snapshot,
      ProducerEntry entry,
      List<ProducerEvent> events,
      CoordinatorWord coordinator) {
    ProducerEvent nextEnd = null;
    ProducerEvent removedAbort = null;
    long from = Math.min(entry.currentTxnFirstOffset(), snapshot.offset());
    for (int i = ProducerEvents.firstAbove(events, from - 1);
        i < events.size() && nextEnd == null;
        i++) {
      ProducerEvent event = events.get(i);
      boolean isData = event.kind() == ProducerEvent.Kind.DATA;
      if (isData
          && event.firstOffset() >= entry.currentTxnFirstOffset()
          && event.firstOffset() < snapshot.offset()) {
        return Optional.empty();
      }
      if (removedAbort == null
          && mayBeRemovedAbort(event, r)
          && event.firstOffset() >= snapshot.offset()
          && event.firstOffset() < replica.logEndOffset()) {
        removedAbort = event;
      }
      if (event.kind().isEnd()
          && event.firstOffset() >= snapshot.offset()
          && (event.mask() & 1 << r) != 0) {
        nextEnd = event;
      }
    }
    Optional<CoordinatorWord.Decision> decision =
        coordinator.decision(
            entry.producerId(), entry.epoch(), entry.timestamp(), entry.timestamp());
    if (removedAbort != null && decision.isEmpty()) {
      nextEnd = removedAbort;
    }
    if (nextEnd == null) {
      // It may have been an ABORT, of which nothing is left either; that is no more than a reading.
      boolean isAborted = decision.isPresent() && !decision.get().isCommit();
      return isAborted
          ? Optional.empty()
          : Optional.of(vanished(r, snapshot, entry, null, Optional.empty()));
    }
    return nextEnd.kind() == ProducerEvent.Kind.COMMIT
        ? Optional.empty()
        : Optional.of(vanished(r, snapshot, entry, nextEnd, decision));
  }

  private static VanishedTransaction vanished(
      int r,
      Replica.SnapshotAt snapshot,
      ProducerEntry entry,
      ProducerEvent nextEnd,
      Optional<CoordinatorWord.Decision> decision) {
    return new VanishedTransaction(
        r,
        snapshot,
        entry.producerId(),
        entry.epoch(),
        entry.currentTxnFirstOffset(),
        Math.max(entry.lastOffset(), entry.currentTxnFirstOffset()),
        nextEnd,
        decision);
  }
}
