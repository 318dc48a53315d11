package org.logdiff.analysis.evidence.witness.copy;

import java.util.List;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.format.snapshot.ProducerEntry;

/**
 * Whether the producer snapshots alone show that a replica has missed a transaction marker. A
 * broker never changes a snapshot, so no order of copying explains that.
 */
public final class StuckBySnapshots {
  private StuckBySnapshots() {}

  /** Its newest snapshot has a transaction open that had ended at another replica's snapshot. */
  public static boolean is(Replica replica, List<Replica> all) {
    if (replica.snapshots().isEmpty()) {
      return false;
    }
    Replica.SnapshotAt newest = replica.snapshots().get(replica.snapshots().size() - 1);
    return newest.state().producerEntries().stream()
        .filter(ProducerEntry::hasOpenTransaction)
        .anyMatch(open ->
            all.stream()
                .filter(other -> !other.name().equals(replica.name()))
                .flatMap(other -> other.snapshots().stream())
                .anyMatch(each -> each.offset() <= newest.offset() && hasEnded(open, each)));
  }

  private static boolean hasEnded(ProducerEntry open, Replica.SnapshotAt snapshot) {
    return snapshot.offset() > open.currentTxnFirstOffset()
        && snapshot.entries().of(open.producerId()).stream()
            .noneMatch(each -> each.currentTxnFirstOffset() == open.currentTxnFirstOffset());
  }
}
