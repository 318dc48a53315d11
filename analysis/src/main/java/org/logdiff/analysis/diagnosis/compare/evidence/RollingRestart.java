package org.logdiff.analysis.diagnosis.compare.evidence;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;

/**
 * Whether the replicas' last stops look like a rolling restart. Every cluster has those, and each
 * leaves a producer snapshot on every replica, a new leader epoch, and short absences from the ISR.
 * So such traces speak neither for an outage nor for an unclean election. This only ranks causes.
 *
 * <p>A snapshot is no trace of an unclean election in these cases:
 *
 * <ul>
 *   <li>The metadata log or the text logs have the election at its offset.
 *   <li>Every replica stopped after the value, each at another offset.
 *   <li>Most replicas lack the value, each of them stopped after it and shows no longer outage, and
 *       they did not all stop within one transaction. Also, the previous case holds, or no replica
 *       is behind and each other one stopped too or shows an outage. A missed ABORT is then listed
 *       after the missed tombstone.
 * </ul>
 *
 * <p>The last two cases do not apply if a replica has diverged or has the snapshots of two stops,
 * or if an unclean election is recorded.
 */
public final class RollingRestart {
  private record OpenTransaction(long producerId, long firstOffset) {}

  private final PartitionContext context;

  /** By replica, the snapshot of its last stop. */
  private final List<Optional<Replica.SnapshotAt>> lastStops;

  /** Whether a replica has diverged or truncated, or an unclean election is recorded. */
  private final boolean showsTruncation;

  private final long[] lateEpochOffsets;
  private final boolean[] hasLongAbsence;

  public RollingRestart(PartitionContext context) {
    this.context = context;
    lastStops =
        context.replicas().stream()
            .map(replica -> RestartTraces.stopsOf(replica).stream().reduce((first, next) -> next))
            .toList();
    // Each start deletes the snapshots of earlier stops, so a second one is of a truncation.
    showsTruncation =
        context.replicas().stream().anyMatch(each -> RestartTraces.stopsOf(each).size() > 1)
            || context.ranges().stream().anyMatch(ReplicaRange::partsAtEnd)
            || !context.cluster().leadership().uncleanElectionsAfter(-1).isEmpty();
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

  private long lastStopOffset(int r) {
    return lastStops.get(r).map(Replica.SnapshotAt::offset).orElse(-1L);
  }

  /**
   * Whether each replica stopped above an offset, and each at an offset of its own. An unclean
   * election leaves the snapshots of the elected and of the truncated replicas at one offset.
   */
  public boolean isShownUnderLoadAbove(long offset) {
    return !showsTruncation
        && IntStream.range(0, lastStops.size())
                .mapToLong(this::lastStopOffset)
                .filter(stop -> stop > offset)
                .distinct()
                .count()
            == lastStops.size();
  }

  /**
   * Whether some replicas are most of all, and a rolling restart explains every sign that they were
   * down after an offset was written. It does not explain that all stopped within one transaction.
   */
  public boolean explainsMajority(List<Integer> replicas, long offset) {
    return 2 * replicas.size() > lastStops.size()
        && (isShownUnderLoadAbove(offset) || mayIncludeAll(offset))
        && replicas.stream()
            .allMatch(r -> lastStopOffset(r) > offset && !showsOutage(r, offset) && !isBehind(r))
        && !stoppedInOneTransaction(replicas);
  }

  /** The start after an outage deletes the snapshot of an earlier restart. */
  private boolean mayIncludeAll(long offset) {
    return !showsTruncation
        && IntStream.range(0, lastStops.size())
            .allMatch(r -> !isBehind(r) && (lastStopOffset(r) > offset || showsOutage(r, offset)));
  }

  private boolean isBehind(int r) {
    return context.isBehind(r) && !context.ranges().get(r).wasReadEarlier();
  }

  private boolean showsOutage(int r, long offset) {
    return hasLongAbsence[r]
        || lateEpochOffsets[r] > offset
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
    for (var entry : lastStops.get(r).orElseThrow().state().producerEntries()) {
      if (entry.hasOpenTransaction()) {
        open.add(new OpenTransaction(entry.producerId(), entry.currentTxnFirstOffset()));
      }
    }
    return open;
  }
}
