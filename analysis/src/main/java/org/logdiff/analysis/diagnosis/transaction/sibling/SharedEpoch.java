package org.logdiff.analysis.diagnosis.transaction.sibling;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.transaction.health.LostMarker;
import org.logdiff.analysis.evidence.witness.alignment.LoggedTransaction;
import org.logdiff.format.TopicPartition;

/**
 * Sorts the traces of one producer epoch into transactions, under the older protocol. Markers
 * belong together by their {@link TraceOwners}, or else by their timestamps. No timestamp gives
 * data an outcome: data belongs to the next marker, unless the comparison or the alignment shows
 * otherwise.
 */
final class SharedEpoch {
  /**
   * @param marker the first; null if no replica has one
   * @param index among the coordinator's transactions; empty if unknown
   * @param offsets of the markers
   */
  record Group(
      Trace.Marker marker,
      Optional<Integer> index,
      long endMs,
      Map<TopicPartition, Long> offsets,
      List<Trace> traces) {
    Group(Trace.Marker marker, Optional<Integer> index, long endMs) {
      this(marker, index, endMs, new HashMap<>(), new ArrayList<>());
    }

    boolean mayEndWith(LostMarker loss, Trace trace) {
      Long offset = offsets.get(trace.partition());
      return loss.isCertain()
          && loss.isCommit().equals(Optional.of(marker.isCommit()))
          && (offset == null || (loss.offsets() != null && loss.offsets().contains(offset)));
    }

    boolean fitsTimesOf(Trace trace) {
      return !offsets.containsKey(trace.partition())
          && marker.isCommit() == trace.marker().isCommit()
          && (!trace.isAdjacent() || trace.data().firstMs() <= marker.timestampMs());
    }
  }

  private final TraceOwners owners;
  private final List<Group> groups = new ArrayList<>();
  private final Map<Integer, Group> byIndex = new HashMap<>();
  private final NavigableMap<Long, Group> byEnd = new TreeMap<>();
  private final Map<TopicPartition, NavigableMap<Long, Group>> byOffset = new HashMap<>();
  private final Map<Object, Group> unmarked = new HashMap<>();

  SharedEpoch(
      List<Trace> traces, TraceOwners owners, Function<Trace, Optional<LostMarker>> lostMarkerOf) {
    this.owners = owners;
    Map<Trace, Group> ofOwnMarker = new IdentityHashMap<>();
    // Adjacent ones first: they tell whether a marker begins a new group.
    traces.stream()
        .filter(trace -> trace.marker() != null)
        .sorted(Comparator.comparingLong(this::endMs).thenComparing(each -> !each.isAdjacent()))
        .forEachOrdered(trace -> ofOwnMarker.put(trace, addMarker(trace)));
    Group open = new Group(null, Optional.empty(), Long.MAX_VALUE);

    for (Trace trace : traces) {
      Optional<LostMarker> loss = lostMarkerOf.apply(trace);
      Group group =
          loss.isPresent()
              ? ofLostMarker(trace, loss.get()).orElseGet(() -> withoutMarker(trace, loss.get()))
              : ofOwner(trace)
                  .filter(any -> !trace.isAdjacent())
                  .or(() -> Optional.ofNullable(ofOwnMarker.get(trace)))
                  .or(() -> ofNextMarker(trace))
                  .orElse(open);
      group.traces.add(trace);
    }

    groups.add(open);
  }

  /** In the order of their ends. */
  List<Group> groups() {
    return groups.stream()
        .filter(group -> !group.traces.isEmpty())
        .sorted(Comparator.comparingLong(Group::endMs))
        .toList();
  }

  /** Whether the alignment gives all parts to one transaction. */
  boolean isByOrder(Group group) {
    return group.index.isPresent()
        && group.traces.stream()
            .allMatch(trace ->
                group.index.equals(
                    (trace.data() == null ? owners.ofMarker(trace) : owners.ofData(trace))
                        .map(LoggedTransaction::index)));
  }

  private long endMs(Trace trace) {
    return owners
        .ofMarker(trace)
        .map(LoggedTransaction::decidedMs)
        .orElse(trace.marker().timestampMs());
  }

  private Group addMarker(Trace trace) {
    Trace.Marker marker = trace.marker();
    Optional<Integer> index = owners.ofMarker(trace).map(LoggedTransaction::index);
    Group group =
        Optional.ofNullable(markersOf(trace).get(marker.offset()))
            .or(() ->
                index.isPresent() || groups.isEmpty()
                    ? index.map(byIndex::get)
                    : Optional.of(groups.get(groups.size() - 1))
                        .filter(last -> last.fitsTimesOf(trace)))
            .orElseGet(() -> begin(new Group(marker, index, endMs(trace))));
    group.offsets.putIfAbsent(trace.partition(), marker.offset());
    markersOf(trace).put(marker.offset(), group);
    return group;
  }

  private Group begin(Group group) {
    groups.add(group);
    group.index.ifPresent(index -> byIndex.put(index, group));
    byEnd.putIfAbsent(group.marker.timestampMs(), group);
    return group;
  }

  /** One transaction can have lost its markers in several partitions. */
  private Group withoutMarker(Trace trace, LostMarker loss) {
    Optional<Integer> index =
        owners
            .ofData(trace)
            .filter(owner ->
                loss.isCertain() && loss.isCommit().equals(Optional.ofNullable(owner.isCommit())))
            .map(LoggedTransaction::index);
    return unmarked.computeIfAbsent(
        index.isPresent() ? index : loss,
        any -> {
          Group group = new Group(null, index, trace.data().lastMs());
          groups.add(group);
          return group;
        });
  }

  private NavigableMap<Long, Group> markersOf(Trace trace) {
    return byOffset.computeIfAbsent(trace.partition(), any -> new TreeMap<>());
  }

  private Optional<Group> ofOwner(Trace trace) {
    return owners.ofData(trace).map(owner -> byIndex.get(owner.index()));
  }

  /** On any replica of the partition. */
  private Optional<Group> ofNextMarker(Trace trace) {
    return Optional.ofNullable(markersOf(trace).higherEntry(trace.data().offsets().last()))
        .map(Map.Entry::getValue);
  }

  /** The other parts of a transaction whose outcome the comparison has proven. */
  private Optional<Group> ofLostMarker(Trace trace, LostMarker loss) {
    Optional<Group> byTime =
        Optional.ofNullable(byEnd.ceilingEntry(trace.data().lastMs()))
            .filter(end -> end.getKey() - trace.data().lastMs() <= Siblings.LONGEST_TRANSACTION_MS)
            .filter(any -> !trace.isAdjacent() && owners.ofData(trace).isEmpty())
            .map(Map.Entry::getValue);
    return Stream.of(ofOwner(trace), ofNextMarker(trace), byTime)
        .flatMap(Optional::stream)
        .filter(group -> group.mayEndWith(loss, trace))
        .findFirst();
  }
}
