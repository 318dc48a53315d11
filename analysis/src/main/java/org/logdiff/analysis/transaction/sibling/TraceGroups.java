package org.logdiff.analysis.transaction.sibling;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.transaction.health.LostMarker;
import org.logdiff.analysis.transaction.listing.Outcome;
import org.logdiff.analysis.transaction.listing.WholeTransaction;
import org.logdiff.format.TopicPartition;

/**
 * Puts the traces of one producer together: by epoch under protocol 2, else by the times of the
 * markers.
 */
final class TraceGroups {
  private final long producerId;
  private final List<LostMarker> lost;

  TraceGroups(long producerId, List<LostMarker> lost) {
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
            .filter(
                epoch ->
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
    byEpoch.forEach(
        (epoch, alike) -> {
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
                    alike));
          } else {
            byClocks(alike)
                .forEach(group -> all.add(whole(epoch, group.marker, false, group.traces)));
          }
        });
    return all;
  }

  /**
   * @param offsets of its markers
   */
  private record Group(Trace.Marker marker, Map<TopicPartition, Long> offsets, List<Trace> traces) {
    Group(Trace.Marker marker) {
      this(marker, new HashMap<>(), new ArrayList<>());
    }

    /** Without a marker, the time of its first data. */
    long endMs() {
      return marker != null ? marker.timestampMs() : traces.get(0).data().lastMs();
    }

    boolean mayEndWith(LostMarker loss, Trace trace) {
      Long offset = offsets.get(trace.partition());
      // Timestamps must not choose an outcome that the alignment has left open.
      return loss.isCommit()
              .map(isCommit -> isCommit == marker.isCommit())
              .orElse(!loss.isOnAllReplicas())
          && (offset == null || (loss.offsets() != null && loss.offsets().contains(offset)));
    }

    boolean takes(Trace trace) {
      Long offset = offsets.get(trace.partition());
      return offset != null
          ? offset == trace.marker().offset()
          : marker.isCommit() == trace.marker().isCommit()
              && (!trace.isAdjacent() || trace.data().firstMs() <= marker.timestampMs());
    }
  }

  private List<Group> byClocks(List<Trace> traces) {
    List<Group> groups = new ArrayList<>();
    NavigableMap<Long, Group> byEnd = new TreeMap<>();
    Group open = new Group(null);
    Map<LostMarker, Group> withoutMarker = new LinkedHashMap<>();
    // Adjacent ones first: they tell whether a marker begins a new group.
    for (Trace trace :
        traces.stream()
            .sorted(
                Comparator.<Trace>comparingLong(
                        each ->
                            each.marker() == null ? Long.MAX_VALUE : each.marker().timestampMs())
                    .thenComparing(each -> !each.isAdjacent()))
            .toList()) {
      Group group = open;
      if (trace.marker() != null) {
        if (groups.isEmpty() || !groups.get(groups.size() - 1).takes(trace)) {
          groups.add(new Group(trace.marker()));
        }
        group = groups.get(groups.size() - 1);
        group.offsets.put(trace.partition(), trace.marker().offset());
        byEnd.putIfAbsent(group.marker.timestampMs(), group);
      }
      Optional<Group> missed = missedEnd(trace, byEnd);
      Optional<LostMarker> loss = lostMarkerOf(trace);
      if (loss.isPresent() && missed.filter(each -> each.mayEndWith(loss.get(), trace)).isEmpty()) {
        missed = Optional.of(withoutMarker.computeIfAbsent(loss.get(), any -> new Group(null)));
      }
      missed.orElse(group).traces.add(trace);
    }
    groups.addAll(withoutMarker.values());
    groups.sort(Comparator.comparingLong(Group::endMs));
    groups.add(open);
    groups.removeIf(group -> group.traces.isEmpty());
    return groups;
  }

  /**
   * Data with a gap behind it belongs to the first end after its time, which its replica may lack.
   */
  private static Optional<Group> missedEnd(Trace trace, NavigableMap<Long, Group> byEnd) {
    return Optional.ofNullable(trace.isAdjacent() ? null : trace.data())
        .map(data -> byEnd.ceilingEntry(data.lastMs()))
        .filter(end -> end.getKey() - trace.data().lastMs() <= Siblings.LONGEST_TRANSACTION_MS)
        .map(Map.Entry::getValue)
        .filter(
            group ->
                group.offsets.getOrDefault(trace.partition(), Long.MAX_VALUE)
                    > trace.data().offsets().last());
  }

  private WholeTransaction whole(
      int epoch, Trace.Marker marker, boolean isByEpoch, List<Trace> traces) {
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
        byReplica.values().stream().map(TraceGroups::part).toList());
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
        .filter(
            each ->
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
