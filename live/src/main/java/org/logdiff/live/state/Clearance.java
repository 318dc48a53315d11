package org.logdiff.live.state;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.logdiff.analysis.evidence.fetched.ObservedHistory;
import org.logdiff.analysis.evidence.fetched.ObservedPeriod;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.Severity;
import org.logdiff.live.state.StoredVerdict.Doubt;
import org.logdiff.live.state.StoredVerdict.StoredFindings;

/**
 * Decides which stored findings of a partition a new read of its replicas ends. The rows are those
 * of "When a finding ends" in docs/reference/monitoring.md.
 *
 * @param found by the new comparison
 * @param recurrences by fingerprint, for the stored findings that were looked for
 * @param replicas the node ids of the assigned replicas
 * @param unread those of them that were neither fetched nor given as directories
 * @param hasAllReplicas whether each of them was read
 * @param areAllFetched whether each was read from its broker, and so searched for symptoms
 * @param isDecided whether they were compared with a verdict other than undetermined
 */
record Clearance(
    List<StoredFindings> stored,
    ObservedHistory history,
    List<StoredFindings> found,
    Map<String, Recurrence> recurrences,
    List<Integer> replicas,
    Set<Integer> unread,
    boolean hasAllReplicas,
    boolean areAllFetched,
    boolean isDecided) {
  /** Two observations that are nearer than this are taken to have missed no two reassignments. */
  static final long QUICKEST_REASSIGNMENTS_MS = 120_000;

  /** Those that stay beside the new findings. */
  List<StoredFindings> remaining() {
    return stored.stream()
        .filter(old -> found.stream().noneMatch(each -> each.areSameAs(old)))
        .flatMap(old -> after(old).stream())
        .toList();
  }

  private Optional<StoredFindings> after(StoredFindings old) {
    Optional<StoredFindings> next = old.canBeCopied() ? afterLoss(old) : afterOther(old);
    boolean isOutOfSight =
        old.isLeftOnBroker(replicas)
            || (old.severity() == Severity.ERROR && old.node().stream().anyMatch(unread::contains));
    // The other replicas say nothing about the symptoms that the blamed one has.
    return isOutOfSight
        ? Optional.of(old.with(old.symptoms(), next.map(StoredFindings::doubt).orElse(Doubt.NONE)))
        : next;
  }

  private boolean isOnlyReplicaRead() {
    return areAllFetched && replicas.size() == 1;
  }

  private Optional<StoredFindings> afterOther(StoredFindings old) {
    boolean isRemoved = old.node().isPresent() && !replicas.contains(old.node().getAsInt());
    boolean ends =
        (hasAllReplicas && isDecided)
            || (isOnlyReplicaRead() && (isRemoved || old.severity() != Severity.ERROR))
            || found.stream()
                .anyMatch(each -> each.id().equals(old.id()) && each.blamesSameAs(old));
    return ends ? Optional.empty() : Optional.of(old);
  }

  private Optional<StoredFindings> afterLoss(StoredFindings old) {
    Recurrence now = recurrences.get(old.fingerprint());
    if (now == null) {
      return Optional.of(old);
    }
    if (areAllFetched && now.isOnAll()) { // wrong on all
      if (found.stream().anyMatch(old::isStuckAgainIn)) {
        return Optional.empty();
      }
      Set<Symptoms.Key> left = new HashSet<>(now.onAll());
      left.addAll(now.absent());
      return Optional.of(old.with(old.symptoms().withOnly(left), Doubt.ON_ALL_REPLICAS));
    }
    if (!now.absent().isEmpty() && !wasNeverCopied(old)) { // values gone on all
      return Optional.of(areAllFetched ? old.with(old.symptoms(), Doubt.UNPROVEN) : old);
    }
    if (old.doubt() == Doubt.NONE && !now.isOnAll() && isFoundAgain(old, now)) { // found again
      return Optional.empty();
    }
    if (now.isOnAny()
        || !((areAllFetched && hasAllReplicas && isDecided)
            || isOnlyReplicaRead())) { // not proven repaired
      return Optional.of(old);
    }
    return !mayHaveSpreadByElection(old)
            && (old.symptoms().isComplete()
                || keepsCorrectReplica(old)) // all or sampled symptoms gone
        ? Optional.empty()
        : Optional.of(old.with(old.symptoms(), Doubt.UNPROVEN));
  }

  /** Whether the new findings describe the same loss, perhaps with another kind or blame. */
  private boolean isFoundAgain(StoredFindings old, Recurrence now) {
    Set<Long> hashes =
        found.stream()
            .flatMap(each -> each.symptoms().keys().stream())
            .map(Symptoms.Key::hash)
            .collect(Collectors.toSet());
    if (!now.onAny().isEmpty()
        && now.onAny().stream().allMatch(key -> hashes.contains(key.hash()))) {
      return true;
    }
    return found.stream()
        .filter(each -> each.canBeCopied() && each.blamesSameAs(old))
        .anyMatch(each ->
            old.isOfProbe()
                ? each.lack().isMarker()
                : old.symptoms().isEmpty()
                    ? !Collections.disjoint(each.members(), old.members())
                        || keepsCorrectReplica(old)
                    : !each.symptoms().isEmpty());
  }

  /** The periods from the one in which a loss was last found; none if they are forgotten. */
  private List<ObservedPeriod> periodsSince(StoredFindings loss) {
    int first = history.indexAt(loss.foundAtMs());
    return first < 0 ? List.of() : history.periods().subList(first, history.periods().size());
  }

  private boolean isBlamed(int node) {
    return stored.stream().anyMatch(each -> each.canBeCopied() && each.node().orElse(node) == node);
  }

  /**
   * Whether a replica that no finding blames was assigned at each observation since. Without
   * symptoms to look for, a wrong replica must not have become the leader by unobserved changes
   * either, because the others can have been removed and copied from it.
   */
  private boolean keepsCorrectReplica(StoredFindings loss) {
    List<ObservedPeriod> periods = periodsSince(loss);
    return loss.doubt() == Doubt.NONE
        && !periods.isEmpty()
        && replicas.stream()
            .filter(node -> !isBlamed(node))
            .anyMatch(node -> periods.stream().allMatch(each -> each.replicas().contains(node)))
        && (!loss.symptoms().isEmpty()
            || afterUnseenChanges(periods).stream().noneMatch(this::mayHaveWrongLeader));
  }

  /**
   * Followers take over their leader's log start offset (Kafka 4.4, ReplicaFetcherThread), so this
   * loss reaches replicas that stay assigned. A replica that was removed and added again is whole.
   */
  private boolean mayHaveSpreadByElection(StoredFindings loss) {
    List<ObservedPeriod> assigned =
        periodsSince(loss).stream()
            .takeWhile(each -> loss.node().stream().allMatch(each.replicas()::contains))
            .toList();
    return loss.id().equals(FindingKind.MISSING_BEGINNING.id())
        && (assigned.stream().anyMatch(this::mayHaveWrongLeader) || hasUnseenLeader(assigned));
  }

  /** A restart of the leader and its return take two epochs, and can lie between observations. */
  private static boolean hasUnseenLeader(List<ObservedPeriod> periods) {
    return IntStream.range(1, periods.size())
        .anyMatch(i -> periods.get(i).leaderEpoch() > periods.get(i - 1).leaderEpoch() + 1);
  }

  /** Only a leader is copied. */
  private boolean wasNeverCopied(StoredFindings loss) {
    List<ObservedPeriod> periods = periodsSince(loss);
    return keepsCorrectReplica(loss)
        && afterUnseenChanges(periods).isEmpty()
        && periods.stream().noneMatch(this::mayHaveWrongLeader);
  }

  private boolean mayHaveWrongLeader(ObservedPeriod period) {
    return period.leader() == ObservedPeriod.SEVERAL_LEADERS || isBlamed(period.leader());
  }

  private static List<ObservedPeriod> afterUnseenChanges(List<ObservedPeriod> periods) {
    return IntStream.range(1, periods.size())
        .filter(i -> mayHideReassignments(periods.get(i - 1), periods.get(i)))
        .mapToObj(periods::get)
        .toList();
  }

  /** Removing all replicas but one and adding them again takes no more epochs than one election. */
  private static boolean mayHideReassignments(ObservedPeriod before, ObservedPeriod after) {
    return after.leaderEpoch() > before.leaderEpoch()
        && (after.firstMs() - before.lastMs() > QUICKEST_REASSIGNMENTS_MS
            || !Recheck.isExplained(before, after));
  }
}
