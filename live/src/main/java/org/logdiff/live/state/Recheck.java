package org.logdiff.live.state;

import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.evidence.fetched.ObservedAbsence;
import org.logdiff.analysis.evidence.fetched.ObservedHistory;
import org.logdiff.analysis.evidence.fetched.ObservedPeriod;

/**
 * What has happened to a partition since all its replicas were last read, so that its verdict no
 * longer counts. The most urgent reason comes first. The rows are those of
 * docs/reference/monitoring.md.
 */
public enum Recheck {
  /** A replica is back in the ISR after an absence in which it can have missed something. */
  LONG_OUTAGE,
  /** {@code risk --metadata-only} has found a stuck transaction. */
  STUCK_TRANSACTION,
  /** No run observed the partition for so long that it can have had such an outage. */
  UNOBSERVED,
  /** A broker got a replica, which has copied the faults of the leader of that time. */
  NEW_REPLICA,
  /** The leader epoch rose in a way that the observed ISRs do not explain. */
  UNEXPLAINED_ELECTION,
  /** A long outage, but nothing was written while the replica was seen outside the ISR. */
  LONG_OUTAGE_WHILE_IDLE,
  /** A replica is still outside the ISR, although the warning's time is up. It cannot be read. */
  STILL_OUT_OF_ISR;

  /** Empty if the verdict still counts. */
  static Optional<Recheck> whyOutdated(PartitionState state, Cadence cadence) {
    return of(state, cadence)
        .or(() -> Optional.of(STILL_OUT_OF_ISR).filter(any -> isOverdue(state, cadence)));
  }

  private static boolean isOverdue(PartitionState state, Cadence cadence) {
    return !state.absentReplicas().isEmpty()
        && state.absences().stream()
            .filter(each -> !each.isOver() && each.lastMs() > state.verdict().readAtMs())
            .anyMatch(each -> state.mayHaveMissed(each) && cadence.canWarn(state.horizonMs(each)));
  }

  /** The reasons that a comparison can settle, which are all but {@link #STILL_OUT_OF_ISR}. */
  static Optional<Recheck> of(PartitionState state, Cadence cadence) {
    ObservedHistory history = state.history();
    long readAtMs = state.verdict().readAtMs();
    if (history.periods().size() == 1 && state.verdict().findings().isEmpty()) {
      return Optional.empty();
    }
    List<ObservedAbsence> outages = outagesSinceRead(state);
    if (outages.stream().anyMatch(each -> !each.wasIdle())) {
      return Optional.of(LONG_OUTAGE);
    }
    if (state.verdict().findings().stream()
        .anyMatch(each -> each.foundAtMs() > state.verdict().triedAtMs() && each.isOfProbe())) {
      return Optional.of(STUCK_TRANSACTION);
    }
    if (Gap.sinceRead(state, cadence).isPresent()) {
      return Optional.of(UNOBSERVED);
    }
    boolean hasElection = false;
    for (int i = 1; i < history.periods().size(); i++) {
      ObservedPeriod before = history.periods().get(i - 1);
      ObservedPeriod after = history.periods().get(i);
      boolean isMerged = after.leader() == ObservedPeriod.SEVERAL_LEADERS;
      if ((isMerged ? after.lastMs() : after.firstMs()) > readAtMs) {
        if (!before.replicas().containsAll(after.replicas())) {
          return Optional.of(NEW_REPLICA);
        }
        hasElection |= isMerged || !isExplained(before, after);
      }
    }
    if (state.absences().stream().anyMatch(each -> each.isNewReplica() && ended(each, readAtMs))) {
      return Optional.of(NEW_REPLICA);
    }
    return hasElection
        ? Optional.of(UNEXPLAINED_ELECTION)
        : outages.isEmpty() ? Optional.empty() : Optional.of(LONG_OUTAGE_WHILE_IDLE);
  }

  /** The long absences that have ended since all replicas were last read. */
  static List<ObservedAbsence> outagesSinceRead(PartitionState state) {
    return state.absences().stream()
        .filter(each -> ended(each, state.verdict().readAtMs()) && state.mayHaveMissed(each))
        .toList();
  }

  private static boolean ended(ObservedAbsence absence, long afterMs) {
    return absence.isOver() && absence.endedMs().getAsLong() > afterMs;
  }

  /**
   * A new leader from the ISR takes one epoch. On ZooKeeper and before Kafka 3.6, so does each
   * replica that the controller takes out of the ISR, and a reassignment takes up to two.
   */
  static boolean isExplained(ObservedPeriod before, ObservedPeriod after) {
    boolean hasOtherLeader = after.leader() != before.leader();
    if (hasOtherLeader && after.leader() >= 0 && !before.isr().contains(after.leader())) {
      return false;
    }
    long explained =
        (hasOtherLeader ? 1 : 0)
            + before.isr().stream().filter(node -> !after.isr().contains(node)).count()
            + (after.replicas().containsAll(before.replicas()) ? 0 : 2);
    return after.leaderEpoch() - before.leaderEpoch() <= explained;
  }
}
