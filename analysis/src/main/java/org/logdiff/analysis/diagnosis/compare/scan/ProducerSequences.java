package org.logdiff.analysis.diagnosis.compare.scan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.snapshot.ProducerEntry;

/**
 * What the sequences of idempotent producers say of gaps: a sequence that runs on across a gap says
 * that the gap held nothing of that producer; one that jumps says how many of its records are gone.
 */
public final class ProducerSequences {
  private final Map<Long, List<SequenceScan.SequencedBatch>> byProducer = new HashMap<>();
  private final List<Replica> replicas;
  private final Map<Long, OffsetRanges> asked;
  private final Map<Long, Optional<InSnapshot>> lastSnapshots = new HashMap<>();

  /**
   * @param offset of the snapshot
   */
  private record InSnapshot(long offset, ProducerEntry entry) {}

  /**
   * @param asked by producer id: the offsets within which gaps will be asked about
   */
  public ProducerSequences(List<Replica> replicas, Map<Long, OffsetRanges> asked) {
    this.replicas = replicas;
    this.asked = asked;
  }

  public SequenceScan newScan() {
    return new SequenceScan(asked);
  }

  /** Whether these gaps, by producer id, may be asked about. */
  public boolean covers(Map<Long, OffsetRanges> gapsOf) {
    return gapsOf.entrySet().stream()
        .allMatch(gaps ->
            asked.containsKey(gaps.getKey())
                && gaps.getValue().without(asked.get(gaps.getKey())).isEmpty());
  }

  /** Takes the next chunk's batches. */
  public void take(SequenceScan scan) {
    for (SequenceScan.SequencedBatch batch : scan.batches) {
      byProducer.computeIfAbsent(batch.producerId(), id -> new ArrayList<>()).add(batch);
    }
  }

  /** To be called after the last chunk. */
  public void finish() {
    byProducer
        .values()
        .forEach(list ->
            list.sort(
                Comparator.comparingLong(SequenceScan.SequencedBatch::firstOffset)
                    .thenComparingLong(SequenceScan.SequencedBatch::lastOffset)));
  }

  /** Of some gaps, those that can hold a record of a producer; all if nothing speaks against it. */
  public List<OffsetRange> thatMayHold(long producerId, List<OffsetRange> gaps) {
    List<SequenceScan.SequencedBatch> batches = byProducer.get(producerId);
    if (batches == null) {
      return gaps;
    }
    return gaps.stream().filter(gap -> mayHold(batches, producerId, gap)).toList();
  }

  private boolean mayHold(
      List<SequenceScan.SequencedBatch> batches, long producerId, OffsetRange gap) {
    SequenceScan.SequencedBatch before = null;
    for (SequenceScan.SequencedBatch batch :
        batches.subList(lastBelow(batches, gap), batches.size())) {
      if (batch.firstOffset() > gap.last()) {
        return before == null || missingBetween(before, batch) != 0;
      }
      if (batch.lastOffset() < gap.first()) {
        before = batch;
      }
    }
    return before == null || !endsWith(producerId, before);
  }

  /** The index of a batch that ends below a gap, as near to it as bisection finds; 0 for none. */
  private static int lastBelow(List<SequenceScan.SequencedBatch> batches, OffsetRange gap) {
    int low = 0;
    int high = batches.size();
    while (high - low > 1) {
      int middle = (low + high) >>> 1;
      if (batches.get(middle).lastOffset() < gap.first()) {
        low = middle;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** Records of the producer that are gone between two batches; -1 if it cannot be said. */
  private static int missingBetween(
      SequenceScan.SequencedBatch before, SequenceScan.SequencedBatch after) {
    if (before.producerEpoch() != after.producerEpoch()) {
      return -1;
    }
    int expected =
        RecordBatchHeader.plusSequence(
            before.baseSequence(), (int) (before.lastOffset() - before.firstOffset()) + 1);
    return RecordBatchHeader.plusSequence(after.baseSequence(), -expected);
  }

  /**
   * Whether a snapshot of any replica, taken later, still has this batch as the producer's last.
   */
  private boolean endsWith(long producerId, SequenceScan.SequencedBatch last) {
    return lastSnapshots
        .computeIfAbsent(producerId, this::inLastSnapshot)
        .filter(latest ->
            latest.offset > last.lastOffset()
                && latest.entry.lastOffset() == last.lastOffset()
                && latest.entry.epoch() == last.producerEpoch())
        .isPresent();
  }

  private Optional<InSnapshot> inLastSnapshot(long producerId) {
    ProducerEntry latest = null;
    long latestAt = -1;
    for (Replica replica : replicas) {
      for (Replica.SnapshotAt snapshot : replica.snapshots()) {
        for (ProducerEntry entry : snapshot.entries().of(producerId)) {
          if (snapshot.offset() > latestAt) {
            latest = entry;
            latestAt = snapshot.offset();
          }
        }
      }
    }
    return latest == null ? Optional.empty() : Optional.of(new InSnapshot(latestAt, latest));
  }
}
