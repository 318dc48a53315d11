package org.logdiff.analysis.diagnosis.transaction.sibling;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.transaction.health.LostMarker;
import org.logdiff.analysis.evidence.witness.alignment.LoggedTransaction;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.transaction.listing.Outcome;
import org.logdiff.analysis.transaction.listing.WholeTransaction;
import org.logdiff.format.TopicPartition;

/**
 * Puts the traces of one producer together: by epoch under protocol 2, else as {@link SharedEpoch}
 * does.
 */
final class TraceGroups {
  private final long producerId;
  private final List<LostMarker> lost;

  private final Function<TopicPartition, List<LoggedTransaction>> sequences;
  private final long copiedMs;

  /** Null until an epoch has several transactions. */
  private TraceOwners owners;

  TraceGroups(
      long producerId,
      List<LostMarker> lost,
      Function<TopicPartition, List<LoggedTransaction>> sequences,
      long copiedMs) {
    this.copiedMs = copiedMs;
    this.sequences = sequences;
    this.producerId = producerId;
    this.lost = lost.stream().filter(each -> each.mayBeOf(producerId)).toList();
  }

  List<WholeTransaction> of(List<Trace> traces, int byCoordinator) {
    Map<Integer, List<Trace>> byEpoch =
        traces.stream()
            .filter(trace -> trace.data() != null)
            .collect(
                Collectors.groupingBy(
                    trace -> (int) trace.data().epoch(), TreeMap::new, Collectors.toList()));
    // A producer does not go back to the older protocol by itself.
    int protocol2From =
        byEpoch.keySet().stream()
            .filter(epoch ->
                epoch >= byCoordinator
                    || SiblingVerdict.isOneTransaction(
                        Stream.concat(
                                byEpoch.get(epoch).stream(),
                                byEpoch.getOrDefault(epoch + 1, List.of()).stream())
                            .toList(),
                        epoch))
            .findFirst()
            .orElse(Integer.MAX_VALUE);
    for (Trace lone : traces) {
      if (lone.data() == null) {
        int epoch = lone.marker().epoch();
        byEpoch
            .computeIfAbsent(
                epoch > 0 && epoch >= protocol2From ? epoch - 1 : epoch, key -> new ArrayList<>())
            .add(lone);
      }
    }
    List<WholeTransaction> all = new ArrayList<>();
    byEpoch.forEach((epoch, alike) -> {
      if (epoch >= protocol2From
          && alike.stream()
              .noneMatch(trace -> trace.hasMarkerOf(epoch) && trace.marker().isCommit())) {
        all.add(
            whole(
                epoch,
                alike.stream()
                    .filter(trace -> trace.hasMarkerOf(epoch + 1))
                    .map(Trace::marker)
                    .min(Comparator.comparingLong(Trace.Marker::timestampMs))
                    .orElse(null),
                true,
                false,
                alike));
      } else {
        owners = owners == null ? new TraceOwners(traces, sequences, copiedMs) : owners;
        SharedEpoch shared = new SharedEpoch(alike, owners, this::lostMarkerOf);
        shared
            .groups()
            .forEach(group ->
                all.add(
                    whole(epoch, group.marker(), false, shared.isByOrder(group), group.traces())));
      }
    });
    return all;
  }

  private WholeTransaction whole(
      int epoch, Trace.Marker marker, boolean isByEpoch, boolean isByOrder, List<Trace> traces) {
    Map<List<Object>, List<Trace>> byReplica =
        traces.stream()
            .sorted(Comparator.comparing(Trace::partition).thenComparing(Trace::broker))
            .collect(
                Collectors.groupingBy(
                    trace -> List.of(trace.partition(), trace.broker(), outcome(trace.marker())),
                    LinkedHashMap::new,
                    Collectors.toList()));
    return new WholeTransaction(
        producerId,
        epoch,
        marker != null ? outcome(marker) : outcomeByComparison(traces),
        marker == null ? null : marker.timestampMs(),
        isByEpoch,
        byReplica.values().stream().map(TraceGroups::part).toList(),
        isByOrder);
  }

  private static WholeTransaction.Part part(List<Trace> traces) {
    Trace any = traces.get(0);
    List<Trace.Data> data =
        traces.stream()
            .map(Trace::data)
            .filter(Objects::nonNull)
            .sorted(Comparator.comparingLong(each -> each.offsets().first()))
            .toList();
    return new WholeTransaction.Part(
        any.partition().toString(),
        any.broker(),
        data.isEmpty()
            ? null
            : new OffsetRange(
                data.get(0).offsets().first(), data.get(data.size() - 1).offsets().last()),
        data.isEmpty() ? null : data.get(0).firstMs(),
        outcome(any.marker()),
        any.marker() == null ? null : any.marker().offset());
  }

  private static Outcome outcome(Trace.Marker marker) {
    return marker == null ? Outcome.OPEN : marker.isCommit() ? Outcome.COMMITTED : Outcome.ABORTED;
  }

  private Optional<LostMarker> lostMarkerOf(Trace trace) {
    return lost.stream()
        .filter(each ->
            trace.data() != null
                && each.ends(producerId, trace.partition().toString(), trace.data().offsets()))
        .findFirst();
  }

  private Outcome outcomeByComparison(List<Trace> traces) {
    return traces.stream()
        .flatMap(trace -> lostMarkerOf(trace).stream())
        .filter(LostMarker::isCertain)
        .flatMap(each -> each.isCommit().stream())
        .findFirst()
        .map(isCommit -> isCommit ? Outcome.COMMITTED : Outcome.ABORTED)
        .orElse(Outcome.OPEN);
  }
}
