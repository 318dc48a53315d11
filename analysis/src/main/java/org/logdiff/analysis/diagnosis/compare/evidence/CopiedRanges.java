package org.logdiff.analysis.diagnosis.compare.evidence;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.analysis.evidence.replica.EvidenceKind;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.witness.PartitionEvent;

/**
 * The offsets that a replica is shown to have copied long after they were written. The leader may
 * have lost them by then, so the replica's lack of a record there confirms nothing.
 */
public final class CopiedRanges {
  private final PartitionContext context;

  /** By replica. */
  private final List<List<Range>> ranges;

  /**
   * What a replica may have fetched in one absence from the ISR.
   *
   * @param endOffset exclusive
   * @param leaders the node ids of the brokers that led meanwhile; empty if those are unknown
   */
  private record Range(long firstOffset, long endOffset, Set<Integer> leaders) {}

  public CopiedRanges(PartitionContext context, Outages outages) {
    this.context = context;
    ranges =
        context.replicas().stream()
            .map(each -> each.nodeId().map(node -> rangesOf(node, outages)).orElse(List.of()))
            .toList();
  }

  /** Whether a replica has copied an offset from another replica than the one that has it. */
  public boolean contains(int replica, long offset, int holder) {
    Replica own = context.replicas().get(replica);
    Replica other = context.replicas().get(holder);
    for (Range range : ranges.get(replica)) {
      if (range.firstOffset <= offset
          && offset < range.endOffset
          && !other.nodeId().map(Set::of).equals(Optional.of(range.leaders))) {
        return true;
      }
    }
    // A follower notes an epoch with the first batch that it gets (UnifiedLog.append). If that is
    // above the offset, its leader no longer had the record.
    return own.inventory().has(EvidenceKind.LEADER_EPOCHS)
        && own.leaderEpochs().epochAt(offset).orElse(-1)
            < other.leaderEpochs().epochAt(offset).orElse(-1);
  }

  private List<Range> rangesOf(int node, Outages outages) {
    List<Range> own = new ArrayList<>();
    for (ClusterWord.Absence absence : context.cluster().absences(node)) {
      List<PartitionEvent> meanwhile = absence.isOver() ? eventsIn(absence) : List.of();
      if (absence.isOver() && (absence.isMadeAnew() || mayOutlastLeadersLoss(absence, meanwhile))) {
        long firstOffset =
            absence.isMadeAnew()
                ? 0
                : outages.firstFetchedOffset(node, absence.fromMs(), absence.untilMs());
        own.add(rangeOf(absence, firstOffset, meanwhile));
      }
    }
    return own;
  }

  private List<PartitionEvent> eventsIn(ClusterWord.Absence absence) {
    return context.cluster().leadership().past().stream()
        .filter(each -> absence.fromMs() <= each.timestampMs())
        .filter(each -> each.timestampMs() <= absence.untilMs())
        .toList();
  }

  /**
   * A replica that keeps its log fetches only what was written in its absence. A running broker
   * keeps its segments open, so the leader can have lost such a record only if it was down too.
   */
  private boolean mayOutlastLeadersLoss(
      ClusterWord.Absence absence, List<PartitionEvent> meanwhile) {
    Set<Integer> leaders = leadersOf(meanwhile);
    return context.cluster().deleteRetention().mayBeLong(absence)
        && meanwhile.stream()
            .anyMatch(each -> each.leader() < 0 || !each.isr().containsAll(leaders));
  }

  /** Leader epochs relate the absence to offsets, because producers can set any timestamp. */
  private Range rangeOf(
      ClusterWord.Absence absence, long firstOffset, List<PartitionEvent> meanwhile) {
    if (meanwhile.isEmpty()) {
      return new Range(firstOffset, Long.MAX_VALUE, Set.of());
    }
    return new Range(
        absence.isMadeAnew() || absence.isLeftBefore()
            ? firstOffset
            : Math.max(firstOffset, context.startOfEpoch(meanwhile.get(0).leaderEpoch())),
        context.startOfEpoch(meanwhile.get(meanwhile.size() - 1).leaderEpoch() + 1),
        leadersOf(meanwhile));
  }

  private static Set<Integer> leadersOf(List<PartitionEvent> events) {
    return events.stream()
        .map(PartitionEvent::leader)
        .filter(leader -> leader >= 0)
        .collect(Collectors.toSet());
  }
}
