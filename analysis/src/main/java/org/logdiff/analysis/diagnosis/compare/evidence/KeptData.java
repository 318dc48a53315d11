package org.logdiff.analysis.diagnosis.compare.evidence;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.logdiff.analysis.diagnosis.transaction.AbortIndex;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.TransactionLedger;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.evidence.replica.EvidenceKind;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;

/**
 * Records of transactions that a replica's cleaner has kept, though no COMMIT ends them there. A
 * cleaner stops at an open transaction and removes aborted records. So it has removed their marker
 * too early, or the transaction index has lost their entry: the marker law or the abort law is
 * broken.
 */
public final class KeptData {
  private final TransactionLedger ledger;
  private final List<Replica> replicas;
  private final List<ReplicaRange> ranges;
  private final List<AbortIndex> indexes;
  private final Queue<Kept> candidates = new ConcurrentLinkedQueue<>();

  /** One part on one replica. */
  public record Kept(int replica, TransactionPart part) {}

  KeptData(TransactionLedger ledger, List<Replica> replicas, List<ReplicaRange> ranges) {
    this.ranges = ranges;
    this.ledger = ledger;
    this.replicas = replicas;
    indexes = replicas.stream().map(replica -> new AbortIndex(replica.abortedEntries())).toList();
  }

  /** By any thread. */
  void lookAt(TransactionPart part) {
    for (int r = 0; r < replicas.size(); r++) {
      Replica replica = replicas.get(r);
      // A snapshot can also know of a marker in a diverged tail, which the ledger leaves out.
      if (part.lastOffset() < replica.cleanedTo().orElse(0)
          && ranges.get(r).covers(part.firstOffsetOn(r))
          && !ranges.get(r).mayHideAtOrAbove(part.firstOffset())
          && hasForgottenEnd(r, part)) {
        candidates.add(new Kept(r, part));
      }
    }
  }

  /** By offset. An emptied batch does not count: it stays for its producer's sake. */
  List<Kept> found() throws IOException {
    BatchLocator locator = new BatchLocator();
    List<Kept> found = new ArrayList<>();
    for (Kept kept : candidates) {
      if (locator
          .holding(replicas.get(kept.replica), kept.part.firstOffsetOn(kept.replica))
          .filter(batch -> batch.header().recordsCount() > 0)
          .isPresent()) {
        found.add(kept);
      }
    }
    found.sort(
        Comparator.comparingLong((Kept kept) -> kept.part.firstOffset())
            .thenComparingInt(Kept::replica));
    return found;
  }

  /** The checkpoint alone does not show it: that outlives a directory which was moved away. */
  private boolean hasForgottenEnd(int r, TransactionPart part) {
    Optional<ProducerEvent> end = ledger.decidingOn(r, part);
    if (end.isPresent()) {
      return end.get().kind() == ProducerEvent.Kind.ABORT
          && replicas.get(r).inventory().knows(EvidenceKind.TRANSACTION_INDEXES)
          && indexes
              .get(r)
              .entryOf(part.producerId(), end.get().firstOffset())
              .filter(entry -> entry.firstOffset() <= part.lastOffset())
              .isEmpty();
    }
    return replicas
        .get(r)
        .snapshotAtStart()
        .filter(snapshot -> snapshot.offset() > part.lastOffset())
        .filter(snapshot ->
            snapshot.entries().of(part.producerId()).stream()
                .noneMatch(entry ->
                    entry.hasOpenTransaction()
                        && entry.currentTxnFirstOffset() <= part.lastOffset()))
        .isPresent();
  }
}
