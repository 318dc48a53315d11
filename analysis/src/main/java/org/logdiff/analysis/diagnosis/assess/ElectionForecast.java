package org.logdiff.analysis.diagnosis.assess;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.replica.BrokerCopy;
import org.logdiff.analysis.evidence.replica.LeaderEpochs;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.report.OffsetRange;

/**
 * The next election of a partition, and what each replica truncates after it
 * (docs/reference/start.md, "The election").
 *
 * @param state has no leader
 * @param logs by node id, of the replicas that were given
 * @param isAfterCrash whether the partition still has a leader, and the forecast is for its crash
 * @param tails the ends of the most complete logs that other replicas lack
 * @param fencingOutcomes if the controller has yet to fence the stopped brokers, the state after
 *     each order in which it can do that; otherwise empty
 */
public record ElectionForecast(
    Election state,
    Map<Integer, Log> logs,
    boolean isAfterCrash,
    List<MissingTail> tails,
    List<Election> fencingOutcomes) {
  /**
   * @param committedOffset a lower bound of the replica's high watermark
   * @param ledEpochs the leader epochs in which this replica is known to have been the leader
   */
  public record Log(
      long endOffset,
      long committedOffset,
      LeaderEpochs epochs,
      Set<Integer> ledEpochs,
      BrokerCopy copy) {
    private int lastEpoch() {
      return epochs.epochAt(endOffset - 1).orElse(-1);
    }
  }

  /** What is known of records that an election discards, the gravest first. */
  public enum Stake {
    COMMITTED,
    /** The new leader has lost records that it wrote itself, or it was not in sync. */
    LIKELY_COMMITTED,
    /** They were committed only if the new leader has lost unflushed data. */
    POSSIBLY_COMMITTED,
    UNCOMMITTED
  }

  /**
   * @param elected the state after the election
   * @param holders node ids of the replicas that truncate
   */
  public record Truncation(
      Election elected, List<Integer> holders, OffsetRange offsets, Stake stake) {}

  /**
   * Empty if no election is in sight, or if the logs show that the state is out of date.
   *
   * @param history of the partition in the metadata log; empty on ZooKeeper
   */
  public static Optional<ElectionForecast> of(
      Election known, List<PartitionEvent> history, List<Replica> replicas) {
    Map<Integer, Log> logs = new TreeMap<>();
    for (Replica replica : replicas) {
      boolean isNewer =
          !history.isEmpty()
              && replica.leaderEpochs().latest().orElse(-1)
                  > history.get(history.size() - 1).leaderEpoch();
      if (isNewer) {
        return Optional.empty();
      }
      replica
          .nodeId()
          .filter(known.replicas()::contains)
          .ifPresent(node ->
              logs.put(
                  node,
                  new Log(
                      replica.logEndOffset(),
                      replica.committedBelow(),
                      replica.leaderEpochs(),
                      history.stream()
                          .filter(event -> event.leader() == node)
                          .map(PartitionEvent::leaderEpoch)
                          .collect(Collectors.toSet()),
                      replica.copy())));
    }
    Election state = known.elr().isEmpty() ? known : known.afterStops(known.isr());
    return state.hasLeader()
        ? Optional.empty()
        : Optional.of(
            new ElectionForecast(
                state,
                logs,
                known.hasLeader(),
                known.hasLeader() ? List.of() : tails(logs, replicas),
                List.of()));
  }

  private static List<MissingTail> tails(Map<Integer, Log> logs, List<Replica> replicas) {
    Comparator<Log> byEnd =
        Comparator.comparingInt(Log::lastEpoch).thenComparingLong(Log::endOffset);
    List<Replica> assigned =
        replicas.stream()
            .filter(each -> each.nodeId().filter(logs::containsKey).isPresent())
            .toList();
    List<MissingTail> tails = new ArrayList<>();
    for (Replica source : assigned) {
      Log own = logs.get(source.nodeId().orElseThrow());
      if (logs.values().stream().allMatch(other -> byEnd.compare(other, own) <= 0)) {
        for (Replica recipient : assigned) {
          MissingTail.of(recipient, source).ifPresent(tails::add);
        }
      }
    }
    return tails;
  }

  /** The same forecast, if the brokers are only assumed to have stopped. */
  public ElectionForecast afterCrash() {
    return new ElectionForecast(state, logs, true, tails, List.of());
  }

  /** The same forecast, if the controllers have stopped together with the brokers. */
  public ElectionForecast beforeFencing(Collection<Election> outcomes) {
    return new ElectionForecast(state, logs, true, tails, outcomes.stream().distinct().toList());
  }

  /** Whether any member of the ISR can win, whatever the order of the starts. */
  public boolean isBeforeFencing() {
    return !fencingOutcomes.isEmpty();
  }

  private Stream<Election> states() {
    return isBeforeFencing() ? fencingOutcomes.stream() : Stream.of(state);
  }

  /** The brokers that some order of the starts elects, although they may lack committed records. */
  public List<Integer> shortLeaders(boolean withUncleanSetting) {
    return states()
        .map(each -> withUncleanSetting ? each : each.withoutUncleanSetting())
        .flatMap(each -> each.reachable(state.replicas(), this::wasShutdownClean).stream())
        .filter(each -> logs.containsKey(each.leader()) && !keepsCommittedRecords(each))
        .map(Election::leader)
        .distinct()
        .toList();
  }

  /** Whether no other given replica would truncate if a broker were the leader. */
  public boolean isLongest(Integer node) {
    return node != null
        && logs.containsKey(node)
        && logs.values().stream()
            .allMatch(other -> keptUntil(other, logs.get(node)) >= other.endOffset);
  }

  /** A broker that was not given counts as stopped cleanly, so that it stays eligible. */
  public boolean wasShutdownClean(int node) {
    return !logs.containsKey(node) || logs.get(node).copy.wasStoppedCleanly();
  }

  /** The elections that a broker's start sets off, if any of some brokers may start before it. */
  public List<Election> electionsAtStartOf(int node, Collection<Integer> starting) {
    List<Integer> others = starting.stream().filter(other -> other != node).toList();
    return states()
        .flatMap(each -> each.reachable(others, this::wasShutdownClean).stream())
        .distinct()
        .filter(before -> !before.hasLeader())
        .map(before -> before.afterStart(node, wasShutdownClean(node)))
        .filter(Election::hasLeader)
        .toList();
  }

  /** The gravest truncation that follows one of some elections. */
  public Optional<Truncation> gravestOf(List<Election> elections) {
    return elections.stream()
        .flatMap(each -> after(each).stream())
        .min(Comparator.comparing(Truncation::stake));
  }

  /** Empty if no given replica truncates, or if the new leader was not given. */
  public Optional<Truncation> after(Election elected) {
    Log leader = logs.get(elected.leader());
    List<Integer> holders =
        logs.keySet().stream()
            .filter(node ->
                leader != null && keptUntil(logs.get(node), leader) < logs.get(node).endOffset)
            .toList();
    if (holders.isEmpty()) {
      return Optional.empty();
    }
    List<Log> held = holders.stream().map(logs::get).toList();
    long first = held.stream().mapToLong(log -> keptUntil(log, leader)).min().orElseThrow();
    long end = held.stream().mapToLong(Log::endOffset).max().orElseThrow();
    return Optional.of(
        new Truncation(
            elected,
            holders,
            new OffsetRange(first, end - 1),
            stake(elected, leader, held, first)));
  }

  private static Stake stake(Election elected, Log leader, List<Log> held, long firstOffset) {
    if (leader.committedOffset > leader.endOffset
        || held.stream().anyMatch(log -> log.committedOffset > keptUntil(log, leader))) {
      return Stake.COMMITTED;
    }
    if (elected.way() == Election.Way.UNCLEAN
        || held.stream()
            .anyMatch(
                log -> leader.ledEpochs.contains(log.epochs.epochAt(firstOffset).orElse(-1)))) {
      return Stake.LIKELY_COMMITTED;
    }
    return elected.way() == Election.Way.FROM_ISR_OR_ELR && leader.copy.wasStoppedCleanly()
        ? Stake.UNCOMMITTED
        : Stake.POSSIBLY_COMMITTED;
  }

  /**
   * Where a follower truncates ({@code AbstractFetcherThread.getOffsetTruncationState}). A tail
   * that an earlier election has already cut off is left to the comparison.
   */
  private static long keptUntil(Log follower, Log leader) {
    if (follower.lastEpoch() < 0 || leader.lastEpoch() < 0) {
      return leader.endOffset;
    }
    if (leader.lastEpoch() > follower.lastEpoch()) {
      return follower.endOffset;
    }
    return Math.min(
        leader.endOffset,
        follower
            .epochs
            .firstAfter(leader.lastEpoch())
            .map(LeaderEpochs.Entry::startOffset)
            .orElse(follower.endOffset));
  }

  /** Whether the new leader is known to have all committed records of the given replicas. */
  public boolean keepsCommittedRecords(Election elected) {
    return logs.containsKey(elected.leader())
        && after(elected).filter(each -> each.stake != Stake.UNCOMMITTED).isEmpty();
  }
}
