package org.logdiff.analysis.diagnosis.compare.evidence;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.evidence.fetched.ObservedPeriod;

/**
 * Which brokers can lack something, by a series of observations of the ISR
 * (docs/internals/semantics.md, 5.7). All replicas are complete when the series begins. Between two
 * observations anything can have happened that the leader epoch does not exclude: any replica can
 * have left the ISR, and can have been rebuilt from the leader.
 *
 * <p>So this follows every set of replicas that can lack something, and a cause must fit one:
 *
 * <ul>
 *   <li>A replica can miss a record if it was last seen in the ISR {@code delete.retention.ms} ago,
 *       less a quarter of that or 45 s, whichever is shorter, or if that setting is unknown.
 *   <li>If the leader changed and its epoch rose by one, the election may have been unclean, unless
 *       the earlier leader is still in the ISR and its broker has led some partition in one leader
 *       epoch throughout.
 *   <li>If the epoch rose by more, any replica may have been elected uncleanly.
 * </ul>
 */
final class ObservedPast {

  /** For the age of a broker's metadata and for the clocks; less where tombstones go sooner. */
  private static final long MOST_MARGIN_MS = 45_000;

  private final List<ObservedPeriod> periods;
  private final List<Integer> nodes;

  /** The sets of nodes that can lack a tombstone or a marker in the end. */
  private final PossibleLosers afterAbsences;

  /** The sets of nodes that can lack a value because a truncated record has superseded it. */
  private final PossibleLosers afterElections;

  private ObservedPast(List<ObservedPeriod> periods, List<Integer> nodes) {
    this.periods = periods;
    this.nodes = nodes;
    afterAbsences = new PossibleLosers(nodes);
    afterElections = new PossibleLosers(nodes);
    long[] inSyncMs = new long[nodes.size()];
    long[] retentionMs = new long[nodes.size()];
    Arrays.fill(inSyncMs, periods.get(0).firstMs());
    Arrays.fill(retentionMs, Long.MAX_VALUE);
    for (int i = 0; i < periods.size(); i++) {
      ObservedPeriod period = periods.get(i);
      List<Integer> missing = new ArrayList<>();
      for (int n = 0; n < nodes.size(); n++) {
        retentionMs[n] = Math.min(retentionMs[n], period.deleteRetentionMs());
        // A broker that is no replica at two observations can have been one in between.
        boolean lacksNothingNew = !period.isOutOfSync(nodes.get(n));
        if (lacksNothingNew
            ? isLong(period.firstMs() - inSyncMs[n], retentionMs[n])
                || isLong(period.longestGapMs(), period.deleteRetentionMs())
            : i == periods.size() - 1 || isLong(period.lastMs() - inSyncMs[n], retentionMs[n])) {
          missing.add(nodes.get(n));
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
    return nodes.size() > PossibleLosers.MOST_NODES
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
  private void follow(ObservedPeriod before, ObservedPeriod period, List<Integer> missing) {
    int elections = period.leaderEpoch() - before.leaderEpoch();
    boolean areLeadersKnown =
        elections <= 1
            && period.leader() != ObservedPeriod.SEVERAL_LEADERS
            && before.leader() != ObservedPeriod.SEVERAL_LEADERS;
    if (!areLeadersKnown) {
      // Each broker can have been elected, cleanly or not, and each can have copied from it.
      if (!missing.isEmpty() || afterAbsences.allowsAnyLoss()) {
        afterAbsences.addEverySet();
      }
      afterElections.addEverySet();
      return;
    }
    missing.forEach(afterAbsences::mayLose);
    copyFrom(before.leader());
    if (period.leader() != before.leader() && period.leader() >= 0 && !isClean(before, period)) {
      nodes.stream().filter(node -> node != period.leader()).forEach(afterElections::mayLose);
    }
    missing.forEach(afterAbsences::mayLose);
    copyFrom(period.leader());
    missing.forEach(afterAbsences::mayLose);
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

  private void copyFrom(int leader) {
    for (int node : nodes) {
      afterAbsences.mayCopy(node, leader);
      afterElections.mayCopy(node, leader);
    }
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
      PossibleLosers losers, Collection<Integer> lacking, Collection<Integer> having) {
    List<Integer> replicas = periods.get(periods.size() - 1).replicas();
    return losers.allows(
        lacking.stream().filter(replicas::contains).toList(),
        having.stream().filter(replicas::contains).toList());
  }
}
