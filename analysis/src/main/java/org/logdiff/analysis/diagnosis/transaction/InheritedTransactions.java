package org.logdiff.analysis.diagnosis.transaction;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.analysis.evidence.fetched.FetchedReplica;
import org.logdiff.analysis.evidence.replica.EvidenceKind;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.format.snapshot.ProducerEntry;

/**
 * The transactions that a broker takes for open because its producer snapshot says so. They stay
 * open even if their data is deleted or compacted away. Without a snapshot above the log start
 * offset, the batches below that offset decide. Source: {@code
 * ProducerStateManager.truncateAndReload}, Kafka 4.4.0.
 */
public final class InheritedTransactions {
  private final long snapshotOffset;
  private final Map<Long, ProducerEntry> byProducer;

  private InheritedTransactions(long snapshotOffset, Map<Long, ProducerEntry> byProducer) {
    this.snapshotOffset = snapshotOffset;
    this.byProducer = byProducer;
  }

  /** For a log of which no snapshot is known. */
  static InheritedTransactions none() {
    return new InheritedTransactions(0, new HashMap<>());
  }

  public static InheritedTransactions of(Replica replica) {
    if (replica.fetched().isPresent()) {
      return reported(replica.fetched().get());
    }
    Optional<Replica.SnapshotAt> snapshot = replica.snapshotAtStart();
    Map<Long, ProducerEntry> open = new HashMap<>();
    if (snapshot.isEmpty()) {
      replica.openBelowLogStart().forEach(entry -> open.put(entry.producerId(), entry));
      return new InheritedTransactions(replica.logStartOffset(), open);
    }
    for (ProducerEntry entry : snapshot.get().state().producerEntries()) {
      if (entry.hasOpenTransaction()) {
        open.put(entry.producerId(), entry);
      }
    }
    return new InheritedTransactions(snapshot.get().offset(), open);
  }

  /** A running broker has said itself what is open, after the last batch was fetched. */
  private static InheritedTransactions reported(FetchedReplica replica) {
    Map<Long, ProducerEntry> open = new HashMap<>();
    for (FetchedReplica.Producer each :
        replica.producers() == null ? List.<FetchedReplica.Producer>of() : replica.producers()) {
      long first = each.currentTxnStartOffset();
      if (0 <= first && first < replica.highWatermark()) {
        open.put(
            each.producerId(),
            new ProducerEntry(
                each.producerId(),
                (short) each.producerEpoch(),
                each.lastSequence(),
                -1,
                0,
                each.lastTimestampMs(),
                each.coordinatorEpoch(),
                first));
      }
    }
    return new InheritedTransactions(replica.highWatermark(), open);
  }

  /**
   * Whether the replica's broker may know better than its files. It writes a snapshot with each new
   * segment; if the last one is damaged or was not copied, markers above an older one may be
   * compacted away.
   */
  public static boolean mayBeOutdated(Replica replica) {
    long activeBase = replica.segments().get(replica.segments().size() - 1).baseOffset();
    long cleanedTo =
        replica.inventory().knows(EvidenceKind.CLEANER_CHECKPOINT)
            ? replica.cleanedTo().orElse(0)
            : activeBase;
    return replica
        .snapshotAtStart()
        .filter(snapshot -> snapshot.offset() < Math.min(activeBase, cleanedTo))
        .isPresent();
  }

  /** Takes out what an end marker of the log ends: the snapshot knows all that lies below it. */
  public void end(long producerId, long markerOffset) {
    if (markerOffset >= snapshotOffset) {
      byProducer.remove(producerId);
    }
  }

  public boolean has(long producerId) {
    return byProducer.containsKey(producerId);
  }

  /** The first offset of the oldest one; empty without any. */
  public OptionalLong oldest() {
    return byProducer.values().stream().mapToLong(ProducerEntry::currentTxnFirstOffset).min();
  }

  /** First offset of each, by producer id. */
  public Map<Long, Long> firstOffsets() {
    Map<Long, Long> firstOffsets = new HashMap<>();
    byProducer.forEach((id, entry) -> firstOffsets.put(id, entry.currentTxnFirstOffset()));
    return firstOffsets;
  }

  /** The producers that have one, as the snapshot has them, the oldest transaction first. */
  public List<ProducerEntry> producers() {
    return byProducer.values().stream()
        .sorted(Comparator.comparingLong(ProducerEntry::currentTxnFirstOffset))
        .toList();
  }
}
