package org.logdiff.analysis.diagnosis.transaction.leaderless;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongToIntFunction;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvents;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;
import org.logdiff.analysis.evidence.witness.alignment.ProducerBatch;
import org.logdiff.analysis.report.OffsetRange;

/**
 * Collects a producer's batches around some data from all compared replicas, for an alignment. For
 * one thread.
 */
public final class BatchesAround {
  private static final int EARLIER_MARKERS = 64;
  private static final int LATER_MARKERS = 32;
  private static final int MOST_BATCHES_ON_EACH_SIDE = 20_000;

  private final ComparedInterruptions compared;

  /** By start offset; null until the first question. */
  private NavigableMap<Long, Integer> leaderEpochs;

  public BatchesAround(ComparedInterruptions compared) {
    this.compared = compared;
  }

  /** Empty at and above a divergence, where the replicas' batches have no common order. */
  public Optional<List<ProducerBatch>> of(long producerId, OffsetRange data) throws IOException {
    long endOffset =
        compared.ranges().stream()
            .filter(ReplicaRange::partsAtEnd)
            .mapToLong(ReplicaRange::end)
            .min()
            .orElse(Long.MAX_VALUE);
    if (data.last() >= endOffset) {
      return Optional.empty();
    }
    if (leaderEpochs == null) {
      leaderEpochs = new TreeMap<>(Map.of(Long.MIN_VALUE, -1));
      compared.leaderEpochStarts().forEach((epoch, offset) -> leaderEpochs.put(offset, epoch));
    }
    List<ProducerEvent> all = compared.events().batchesOf(producerId);
    return Optional.of(
        among(
            all.subList(0, ProducerEvents.firstAbove(all, endOffset - 1)),
            data,
            compared.gaps(),
            offset -> leaderEpochs.floorEntry(offset).getValue()));
  }

  /**
   * @param events all batches of the producer, by offset
   */
  public static List<ProducerBatch> among(
      List<ProducerEvent> events,
      OffsetRange data,
      InterruptionScan.Offsets gaps,
      LongToIntFunction leaderEpochAt) {
    int last = ProducerEvents.firstAbove(events, data.last()) - 1;
    int from =
        reach(events, ProducerEvents.firstAbove(events, data.first() - 1), -1, EARLIER_MARKERS);
    int to = reach(events, last, 1, LATER_MARKERS);
    RecentBatches recent =
        new RecentBatches(
            (after, before) -> (after < 0 && from > 0) || gaps.areBetween(after, before));
    Consumer<ProducerEvent> add =
        event -> recent.add(event, leaderEpochAt.applyAsInt(event.firstOffset()));
    events.subList(from, last + 1).forEach(add);
    List<ProducerBatch> around = recent.finish();
    events.subList(last + 1, to + 1).forEach(add);
    recent.settle();
    return around;
  }

  /** The index that lies some markers away in a direction. */
  private static int reach(List<ProducerEvent> events, int start, int direction, int markers) {
    int limit =
        Math.max(0, Math.min(events.size() - 1, start + direction * MOST_BATCHES_ON_EACH_SIDE));
    int index = start;
    for (int left = markers; left > 0 && index != limit; ) {
      index += direction;
      left -= events.get(index).kind().isEnd() ? 1 : 0;
    }
    return index;
  }
}
