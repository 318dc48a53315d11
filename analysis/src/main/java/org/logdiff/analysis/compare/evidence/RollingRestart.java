package org.logdiff.analysis.compare.evidence;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.logdiff.analysis.replica.Replica;

/**
 * Whether the replicas' last stops look like a rolling restart. Every cluster has those, and each
 * leaves a producer snapshot on every replica, a new leader epoch, and short absences from the ISR.
 * So such traces speak neither for an outage nor for an unclean election. This only ranks causes.
 */
public final class RollingRestart {
  private record OpenTransaction(long producerId, long firstOffset) {}

  private final PartitionContext context;

  /** The snapshot of each replica's last stop; empty unless every replica has one. */
  private final List<Replica.SnapshotAt> lastStops;

  private final long[] lateEpochOffsets;
  private final boolean[] hasLongAbsence;

  public RollingRestart(PartitionContext context) {
    this.context = context;
    List<List<Replica.SnapshotAt>> stops =
        context.replicas().stream().map(RestartTraces::stopsOf).toList();
    lastStops =
        stops.stream().anyMatch(List::isEmpty)
            ? List.of()
            : stops.stream().map(each -> each.get(each.size() - 1)).toList();
    lateEpochOffsets =
        context.replicas().stream()
            .mapToLong(replica -> RestartTraces.lateEpochOffset(context, replica))
            .toArray();
    hasLongAbsence = new boolean[context.replicas().size()];
    IntStream.range(0, hasLongAbsence.length).forEach(r -> hasLongAbsence[r] = hasLongAbsence(r));
  }

  private boolean hasLongAbsence(int r) {
    DeleteRetention retention = context.cluster().deleteRetention();
    return context.statedOutages(r).filter(outages -> !outages.isEmpty()).isPresent()
        || context.nodeIds(List.of(r)).stream()
            .flatMap(node -> context.cluster().absences(node).stream())
            .filter(absence -> absence.isOver() || context.isBehind(r))
            .anyMatch(absence -> absence.isMadeAnew() || retention.mayBeLong(absence));
  }

  private boolean isShownAbove(long offset) {
    return !lastStops.isEmpty() && lastStops.stream().allMatch(stop -> stop.offset() > offset);
  }

  /**
   * Whether each replica stopped above an offset, and each at an offset of its own. An unclean
   * election leaves the snapshots of the elected and of the truncated replicas at one offset.
   */
  public boolean isShownUnderLoadAbove(long offset) {
    return isShownAbove(offset)
        && lastStops.stream().map(Replica.SnapshotAt::offset).distinct().count()
            == lastStops.size();
  }

  /**
   * Whether a rolling restart explains every sign that some replicas were out of the ISR after an
   * offset was written. It does not explain that all of them stopped within one transaction.
   */
  public boolean explainsAbsencesOf(List<Integer> replicas, long offset) {
    return isShownAbove(offset)
        && replicas.stream().noneMatch(r -> showsOutage(r, offset))
        && !stoppedInOneTransaction(replicas);
  }

  private boolean showsOutage(int r, long offset) {
    return hasLongAbsence[r]
        || lateEpochOffsets[r] > offset
        || (context.isBehind(r) && !context.ranges().get(r).wasReadEarlier())
        || context.nodeIds(List.of(r)).stream()
            .anyMatch(
                node -> context.observations().wasSeenAway(node, offset, context.epochAt(offset)));
  }

  private boolean stoppedInOneTransaction(List<Integer> replicas) {
    Set<OpenTransaction> shared = openAtLastStop(replicas.get(0));
    replicas.forEach(r -> shared.retainAll(openAtLastStop(r)));
    return !shared.isEmpty();
  }

  private Set<OpenTransaction> openAtLastStop(int r) {
    Set<OpenTransaction> open = new HashSet<>();
    for (var entry : lastStops.get(r).state().producerEntries()) {
      if (entry.hasOpenTransaction()) {
        open.add(new OpenTransaction(entry.producerId(), entry.currentTxnFirstOffset()));
      }
    }
    return open;
  }
}
