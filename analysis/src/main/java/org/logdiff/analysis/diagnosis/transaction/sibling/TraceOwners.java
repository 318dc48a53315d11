package org.logdiff.analysis.diagnosis.transaction.sibling;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.logdiff.analysis.evidence.witness.alignment.AlignmentBudget;
import org.logdiff.analysis.evidence.witness.alignment.ClockSkew;
import org.logdiff.analysis.evidence.witness.alignment.LeaderChanges;
import org.logdiff.analysis.evidence.witness.alignment.LoggedTransaction;
import org.logdiff.analysis.evidence.witness.alignment.ProducerBatch;
import org.logdiff.analysis.evidence.witness.alignment.TransactionAlignment;
import org.logdiff.format.TopicPartition;

/**
 * The coordinator's transactions to which the {@link TransactionAlignment} gives a producer's
 * traces. Each log is aligned in blocks, the latest first, as far as the budget lasts.
 */
final class TraceOwners {
  private static final int BLOCK_BATCHES = 256;

  private record Key(TopicPartition partition, int leaderEpoch, long offset) {}

  private record Block(TopicPartition partition, List<ProducerBatch> batches) {}

  private final Map<Key, LoggedTransaction> owners = new HashMap<>();

  /**
   * @param traces those of each replica by offset
   * @param copiedMs up to when the coordinator's log is known
   */
  TraceOwners(
      List<Trace> traces,
      Function<TopicPartition, List<LoggedTransaction>> sequences,
      long copiedMs) {
    Map<List<Object>, List<Trace>> byReplica =
        traces.stream()
            .collect(
                Collectors.groupingBy(
                    trace -> List.of(trace.partition(), trace.broker()),
                    LinkedHashMap::new,
                    Collectors.toList()));
    // Healthy replicas have equal blocks.
    SortedMap<Integer, Set<Block>> byAge = new TreeMap<>();
    for (List<Trace> log : byReplica.values()) {
      List<ProducerBatch> batches = batchesOf(log);
      for (int end = batches.size(); end > 0; end -= BLOCK_BATCHES) {
        List<ProducerBatch> block =
            new ArrayList<>(batches.subList(Math.max(0, end - BLOCK_BATCHES), end));
        if (end > BLOCK_BATCHES) {
          block.set(0, block.get(0).afterGap());
        }
        byAge
            .computeIfAbsent(batches.size() - end, any -> new LinkedHashSet<>())
            .add(new Block(log.get(0).partition(), block));
      }
    }
    AlignmentBudget budget = new AlignmentBudget();
    for (Block block : byAge.values().stream().flatMap(Set::stream).toList()) {
      if (!budget.isSpent()) {
        List<LoggedTransaction> sequence = sequences.apply(block.partition);
        budget.spend(block.batches, sequence);
        align(block, sequence, copiedMs);
      }
    }
  }

  private void align(Block block, List<LoggedTransaction> sequence, long copiedMs) {
    TransactionAlignment alignment =
        new TransactionAlignment(
            sequence,
            block.batches,
            LeaderChanges.UNKNOWN,
            ClockSkew.lastMarkerBy(copiedMs, block.batches));
    for (int index = 0; index < block.batches.size(); index++) {
      ProducerBatch batch = block.batches.get(index);
      alignment
          .onlyOwnerOf(index)
          .ifPresent(owner ->
              owners.put(
                  new Key(block.partition, batch.leaderEpoch(), batch.firstOffset()), owner));
    }
  }

  private static List<ProducerBatch> batchesOf(List<Trace> log) {
    List<ProducerBatch> batches = new ArrayList<>();
    for (int i = 0; i < log.size(); i++) {
      Trace.Data data = log.get(i).data();
      Trace.Marker marker = log.get(i).marker();
      if (data != null) {
        batches.add(
            batch(
                ProducerBatch.Type.DATA,
                data.epoch(),
                data.offsets().first(),
                data.firstMs(),
                data.place()));
        if (data.lastLeaderEpoch() != data.place().leaderEpoch()) {
          batches.add(
              batch(
                  ProducerBatch.Type.DATA,
                  data.epoch(),
                  data.offsets().last(),
                  data.lastMs(),
                  new Trace.Place(data.lastLeaderEpoch(), -1, true)));
        }
      }
      if (marker != null && (i + 1 == log.size() || !marker.equals(log.get(i + 1).marker()))) {
        batches.add(
            batch(
                marker.isCommit() ? ProducerBatch.Type.COMMIT : ProducerBatch.Type.ABORT,
                marker.epoch(),
                marker.offset(),
                marker.timestampMs(),
                marker.place()));
      }
    }
    return batches;
  }

  private static ProducerBatch batch(
      ProducerBatch.Type type, short epoch, long offset, long ms, Trace.Place place) {
    return new ProducerBatch(
        type,
        epoch,
        offset,
        offset,
        ms,
        ms,
        place.leaderEpoch(),
        place.coordinatorEpoch(),
        place.followsGap(),
        true);
  }

  /** Of the first batch of the data. */
  Optional<LoggedTransaction> ofData(Trace trace) {
    return Optional.ofNullable(trace.data())
        .map(data ->
            owners.get(
                new Key(trace.partition(), data.place().leaderEpoch(), data.offsets().first())));
  }

  Optional<LoggedTransaction> ofMarker(Trace trace) {
    return Optional.ofNullable(trace.marker())
        .map(marker ->
            owners.get(new Key(trace.partition(), marker.place().leaderEpoch(), marker.offset())));
  }
}
