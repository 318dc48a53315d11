package org.logdiff.analysis.diagnosis.transaction.sibling;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.logdiff.analysis.diagnosis.transaction.CoordinatorWord.Neighbour;
import org.logdiff.analysis.evidence.witness.alignment.ProducerBatch;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.privacy.Shown;

/**
 * Keeps the traces of each partition whose records' timestamps are nearest to those of some data.
 */
final class NearestTraces implements Consumer<Trace> {
  private final ProducerBatch data;

  /** One trace of each outcome, if several are equally near. */
  private final Map<TopicPartition, Map<Boolean, Trace>> nearest = new TreeMap<>();

  private final Map<TopicPartition, Long> distancesMs = new HashMap<>();

  NearestTraces(ProducerBatch data) {
    this.data = data;
  }

  @Override
  public void accept(Trace trace) {
    if (!trace.hasDataOf(data.epoch())) {
      return;
    }
    long distanceMs =
        Math.max(
            -1,
            Math.max(
                trace.data().firstMs() - data.lastMs(), data.firstMs() - trace.data().lastMs()));
    long leastMs = distancesMs.getOrDefault(trace.partition(), Long.MAX_VALUE);
    if (distanceMs < leastMs) {
      distancesMs.put(trace.partition(), distanceMs);
      nearest.put(trace.partition(), new TreeMap<>());
    }
    if (distanceMs <= leastMs && trace.isAdjacent()) {
      nearest.get(trace.partition()).putIfAbsent(trace.marker().isCommit(), trace);
    }
  }

  /** Timestamps that fit both outcomes in one partition show nothing. */
  List<Neighbour> neighbours() {
    return nearest.values().stream()
        .filter(each -> each.size() == 1)
        .flatMap(each -> each.values().stream())
        .map(this::neighbour)
        .toList();
  }

  private Neighbour neighbour(Trace trace) {
    Trace.Marker marker = trace.marker();
    return new Neighbour(
        marker.isCommit(),
        distancesMs.get(trace.partition()),
        marker.place().leaderEpoch() > trace.data().place().leaderEpoch() + 1,
        "the producer's records of that time in %s end with the %s at offset %d"
            .formatted(Shown.partition(trace.partition()), marker.kind(), marker.offset()),
        marker.exhibit());
  }
}
