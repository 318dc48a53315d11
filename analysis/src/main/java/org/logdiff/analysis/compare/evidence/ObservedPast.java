package org.logdiff.analysis.compare.evidence;

import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.logdiff.analysis.fetched.ObservedPeriod;

/**
 * Which brokers can lack something, by a series of observations of the ISR
 * (docs/internals/semantics.md, 5.7). All replicas are complete when the series begins. Between two
 * observations anything can have happened that the leader epoch does not exclude: any replica can
 * have left the ISR, and can have been rebuilt from the leader.
 */
final class ObservedPast {
  /** Every set of brokers is followed, so the work doubles with each. */
  private static final int MOST_NODES = 10;

  /** For the age of a broker's metadata and for the clocks; less where tombstones go sooner. */
  private static final long MOST_MARGIN_MS = 45_000;

  private final List<ObservedPeriod> periods;
  private final List<Integer> nodes;

  /** The sets of nodes that can lack a tombstone or a marker in the end, as masks. */
  private final Set<Integer> afterAbsences = new HashSet<>(Set.of(0));

  /** The sets of nodes that can lack a value because a truncated record has superseded it. */
  private final Set<Integer> afterElections = new HashSet<>(Set.of(0));

  private ObservedPast(List<ObservedPeriod> periods, List<Integer> nodes) {
    this.periods = periods;
    this.nodes = nodes;
    long[] inSyncMs = new long[nodes.size()];
    long[] retentionMs = new long[nodes.size()];
    Arrays.fill(inSyncMs, periods.get(0).firstMs());
    Arrays.fill(retentionMs, Long.MAX_VALUE);
    for (int i = 0; i < periods.size(); i++) {
      ObservedPeriod period = periods.get(i);
      int missing = 0;
      for (int n = 0; n < nodes.size(); n++) {
        retentionMs[n] = Math.min(retentionMs[n], period.deleteRetentionMs());
        // A broker that is no replica at two observations can have been one in between.
        boolean lacksNothingNew = !period.isOutOfSync(nodes.get(n));
        if (lacksNothingNew
            ? isLong(period.firstMs() - inSyncMs[n], retentionMs[n])
                || isLong(period.longestGapMs(), period.deleteRetentionMs())
            : i == periods.size() - 1 || isLong(period.lastMs() - inSyncMs[n], retentionMs[n])) {
          missing |= 1 << n;
        }
        if (lacksNothingNew) {
          inSyncMs[n] = period.lastMs();
          retentionMs[n] = period.deleteRetentionMs();
        }
      }
      follow(i == 0 ? period : periods.get(i - 1), period, missing);
    }
  }

  /** Empty if the partition was on too many brokers. */
  static Optional<ObservedPast> of(List<ObservedPeriod> periods) {
    List<Integer> nodes =
        periods.stream().flatMap(period -> period.replicas().stream()).distinct().toList();
    return nodes.size() > MOST_NODES
        ? Optional.empty()
        : Optional.of(new ObservedPast(periods, nodes));
  }

  /** An unknown delete.retention.ms is negative, so any time is long then. */
  private static boolean isLong(long absentMs, long retentionMs) {
    return absentMs + Math.min(MOST_MARGIN_MS, retentionMs / 4) >= retentionMs;
  }

  /**
   * From the end of one period to the end of the next.
   *
   * @param missing the nodes that can have missed something by an absence of their own by then
   */
  private void follow(ObservedPeriod before, ObservedPeriod period, int missing) {
    int elections = period.leaderEpoch() - before.leaderEpoch();
    boolean areLeadersKnown =
        elections <= 1
            && period.leader() != ObservedPeriod.SEVERAL_LEADERS
            && before.leader() != ObservedPeriod.SEVERAL_LEADERS;
    if (!areLeadersKnown) {
      // Each broker can have been elected, cleanly or not, and each can have copied from it.
      if (missing != 0 || afterAbsences.size() > 1) {
        addEverySet(afterAbsences);
      }
      addEverySet(afterElections);
      return;
    }
    addLosses(afterAbsences, missing);
    copyFrom(before.leader());
    if (period.leader() != before.leader() && period.leader() >= 0 && !isClean(before, period)) {
      addLosses(afterElections, ((1 << nodes.size()) - 1) & ~bit(period.leader()));
    }
    addLosses(afterAbsences, missing);
    copyFrom(period.leader());
    addLosses(afterAbsences, missing);
  }

  /**
   * The controller elects from outside the ISR only if no broker of the ISR is running ({@code
   * PartitionChangeBuilder.electAnyLeader}, Kafka 4.4.0; {@code
   * PartitionLeaderElectionAlgorithms.offlinePartitionLeaderElection}, Kafka 3.9.1). A leader whose
   * log dir has failed is not back in the ISR without a restart.
   */
  private static boolean isClean(ObservedPeriod before, ObservedPeriod after) {
    return after.hasEarlierLeaderRun() && after.isr().contains(before.leader());
  }

  private void addEverySet(Set<Integer> states) {
    IntStream.range(0, 1 << nodes.size()).forEach(states::add);
  }

  private void addLosses(Set<Integer> states, int losers) {
    for (int n = 0; n < nodes.size(); n++) {
      int loser = losers & 1 << n;
      if (loser != 0) {
        widen(states, state -> state | loser);
      }
    }
  }

  private void copyFrom(int leader) {
    int source = bit(leader);
    for (int n = 0; n < nodes.size() && source != 0; n++) {
      int copy = 1 << n;
      for (Set<Integer> states : List.of(afterAbsences, afterElections)) {
        widen(states, state -> (state & source) == 0 ? state & ~copy : state | copy);
      }
    }
  }

  private static void widen(Set<Integer> states, IntUnaryOperator change) {
    List.copyOf(states).forEach(state -> states.add(change.applyAsInt(state)));
  }

  /** Whether some nodes can lack a tombstone or a marker that others have received. */
  boolean allowsMiss(Collection<Integer> lacking, Collection<Integer> having) {
    return allows(afterAbsences, lacking, having);
  }

  /** Whether an unclean election can have cost some nodes a value that others still have. */
  boolean allowsCutOff(Collection<Integer> lacking, Collection<Integer> having) {
    return allows(afterElections, lacking, having);
  }

  /** Nothing is known of a node that is no replica now. */
  private boolean allows(
      Set<Integer> states, Collection<Integer> lacking, Collection<Integer> having) {
    List<Integer> replicas = periods.get(periods.size() - 1).replicas();
    int lack = mask(lacking.stream().filter(replicas::contains).toList());
    int have = mask(having.stream().filter(replicas::contains).toList());
    return states.stream().anyMatch(state -> (state & lack) == lack && (state & have) == 0);
  }

  private int mask(Collection<Integer> some) {
    return some.stream().mapToInt(this::bit).reduce(0, (a, b) -> a | b);
  }

  private int bit(int node) {
    return nodes.contains(node) ? 1 << nodes.indexOf(node) : 0;
  }
}
