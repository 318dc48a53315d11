package org.logdiff.analysis.diagnosis.compare.logged;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.evidence.brokerlog.LinePattern;
import org.logdiff.analysis.evidence.witness.PartitionEvent;

/**
 * Which leader elections the lines show to be clean or unclean.
 *
 * <p>Elections are known from the last leader epoch that is missing or unknown:
 *
 * <ul>
 *   <li>Recovering: the leader was marked as RECOVERING, so the election was unclean.
 *   <li>Same leader: the last leader leads again, which is clean.
 *   <li>Several in the ISR: clean, because an unclean election leaves only the leader there.
 *   <li>From the ISR or ELR: the new leader was in the last ISR under a leader, or in the ELR, and
 *       no partition epoch is missing in between. That is clean.
 *   <li>From outside the ISR: it was in neither, on ZooKeeper. That is unclean.
 *   <li>Orderly handover: the previous leader became a follower with a high watermark at or below
 *       the new leader's log end, or a ZooKeeper controller elected the leader while the partition
 *       was online. That is clean.
 *   <li>Leader lost data: it begins below an earlier high watermark. A clean election is then
 *       unknown.
 *   <li>Not shown: any other election is unknown.
 * </ul>
 *
 * <p>Only the two cases about the last ISR need a line of the leader epoch before.
 */
final class LoggedElections {
  private enum Election {
    CLEAN,
    UNCLEAN,
    UNKNOWN
  }

  private final Set<LoggedState> unclean = new HashSet<>();
  private final Set<LoggedState> afterUnknown = new HashSet<>();
  private final boolean isOnZooKeeper;
  private int knownAfterEpoch;

  /** The last state that had a leader. */
  private LoggedState led;

  /** Whether no state that had a leader is missing after it. */
  private boolean isLedLast;

  /** Of all states since the last election that was not clean. */
  private long highWatermark;

  private List<Integer> elr = List.of();

  LoggedElections(List<LoggedState> states) {
    isOnZooKeeper =
        states.stream()
            .flatMap(state -> state.lines.stream())
            .anyMatch(LoggedStates::isOfController);

    for (int i = 0; i < states.size(); i++) {
      LoggedState state = states.get(i);
      if (i > 0) {
        take(states.get(i - 1), state);
      } else {
        takeAfterUnknownEpoch(state);
      }
      if (state.leader != null && state.leader >= 0) {
        led = state;
        isLedLast = state.isr != null;
        elr = List.of();
      }
      elr = Objects.requireNonNullElse(state.elr, elr);
      highWatermark =
          Math.max(
              highWatermark,
              state.lines.stream()
                  .filter(line -> unclean.isEmpty() || state.isOfIsr(line))
                  .mapToLong(line -> line.message().offset("highWatermark").orElse(0))
                  .max()
                  .orElse(0));
    }
  }

  /** All elections after this leader epoch are known. */
  int knownAfterEpoch() {
    return knownAfterEpoch;
  }

  boolean isUnclean(LoggedState state) {
    return unclean.contains(state);
  }

  /** The lines of an election can show how it went, without those of the leader epoch before. */
  private void takeAfterUnknownEpoch(LoggedState state) {
    led = null;
    isLedLast = false;
    Election election = state.leaderEpoch == 0 ? Election.UNKNOWN : election(state);
    if (election == Election.UNCLEAN) {
      unclean.add(state);
    }
    knownAfterEpoch =
        state.leaderEpoch - (election == Election.CLEAN && !hasLostData(state) ? 1 : 0);
    highWatermark = 0;
    afterUnknown.add(state);
  }

  /** Whether the high watermark may have fallen before a state, by an election that lost data. */
  boolean mayFollowLoss(LoggedState state) {
    return unclean.contains(state) || afterUnknown.contains(state);
  }

  /** A leader that begins below an earlier high watermark has lost data. */
  private boolean hasLostData(LoggedState state) {
    return state.noted == null
        && state.leaderStart().filter(line -> Returns.offset(line) < highWatermark).isPresent();
  }

  private void take(LoggedState before, LoggedState state) {
    if (state.leaderEpoch > before.leaderEpoch + 1) {
      takeAfterUnknownEpoch(state);
      return;
    }
    boolean isStillLeaderless =
        state.leaderEpoch == before.leaderEpoch && state.leader != null && state.leader < 0;
    boolean wasLeaderless = before.leader != null && before.leader < 0;
    isLedLast &= state.follows(before) || isStillLeaderless || wasLeaderless;
    Election election = state.leaderEpoch == before.leaderEpoch ? Election.CLEAN : election(state);
    if (election == Election.UNCLEAN) {
      unclean.add(state);
    }
    if (election == Election.UNKNOWN || (election == Election.CLEAN && hasLostData(state))) {
      afterUnknown.add(state);
      knownAfterEpoch = state.leaderEpoch;
      highWatermark = 0;
    } else if (election == Election.UNCLEAN) {
      highWatermark = 0;
    }
  }

  private Election election(LoggedState state) {
    if (state.noted != null && state.noted.kind() != PartitionEvent.Kind.SNAPSHOT) {
      return state.noted.isUnclean() && state.leader >= 0 ? Election.UNCLEAN : Election.CLEAN;
    }
    if (state.leader == null) {
      return Election.UNKNOWN;
    }
    if (state.leader < 0) {
      return Election.CLEAN;
    }
    if (state.recovering != null) { // recovering
      return Election.UNCLEAN;
    }
    if ((led != null && state.leader.equals(led.leader))
        || state.previousLeader().equals(Optional.of(state.leader))) { // same leader
      return Election.CLEAN;
    }
    boolean isAsElected =
        state.lines(LinePattern.ELECTED).findAny().isPresent()
            || state
                .leaderStart()
                .filter(line -> line.message().integer("previousEpoch").orElseThrow() >= 0)
                .isPresent();
    if (isAsElected && state.isr.size() > 1) { // several in the ISR
      return Election.CLEAN;
    }
    if (isLedLast && (led.isr.contains(state.leader) || elr.contains(state.leader))) {
      // from the ISR or ELR
      return Election.CLEAN;
    }
    if (state.isHandedOver()
        || state
            .lines(LinePattern.ELECTED)
            .anyMatch(
                line -> line.message().text("from").orElseThrow().equals("OnlinePartition"))) {
      // orderly handover
      return Election.CLEAN;
    }
    return isLedLast && isOnZooKeeper ? Election.UNCLEAN : Election.UNKNOWN;
  }
}
