package org.logdiff.analysis.compare.logged;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.logdiff.analysis.brokerlog.LinePattern;
import org.logdiff.analysis.brokerlog.LogLine;
import org.logdiff.analysis.witness.PartitionEvent;

/** Sorts the lines of all brokers into the partition's states, by epochs alone. */
final class LoggedStates {
  private static final Set<LinePattern> OF_CONTROLLER =
      EnumSet.of(LinePattern.ELECTED, LinePattern.REMOVED_FROM_ISR, LinePattern.EPOCH_RAISED);

  /** A leader logs that it recovers in the same call in which it begins to lead. */
  private static final long MOST_RECOVERY_MS = 10_000;

  private final TreeMap<Long, LoggedState> states = new TreeMap<>();

  private LoggedStates() {}

  /**
   * @param noted the partition's events in a metadata log that reaches to the present
   * @return in order
   */
  static List<LoggedState> of(List<LogLine> lines, List<PartitionEvent> noted) throws UnusableLogs {
    LoggedStates all = new LoggedStates();
    all.addWithLeaderEpochs(lines);
    for (PartitionEvent event : noted) {
      all.state(event.leaderEpoch(), event.partitionEpoch()).add(event);
    }
    all.addWithoutLeaderEpochs(lines);
    List<LoggedState> states = new ArrayList<>(all.states.values());
    countPartitionEpochs(states);
    for (int i = 1; i < states.size(); i++) {
      carryOver(states.get(i - 1), states.get(i));
    }
    return states;
  }

  static boolean isOfController(LogLine line) {
    return OF_CONTROLLER.contains(line.message().pattern());
  }

  private LoggedState state(int leaderEpoch, int partitionEpoch) {
    return states.computeIfAbsent(
        ((long) leaderEpoch << 32) + partitionEpoch,
        any -> new LoggedState(leaderEpoch, partitionEpoch));
  }

  /**
   * Before Kafka 3.3, only the controller logs the partition epoch in which a leader epoch begins.
   */
  private void addWithLeaderEpochs(List<LogLine> lines) throws UnusableLogs {
    Map<Integer, Integer> firstPartitionEpochs = new HashMap<>(Map.of(0, 0));
    for (LogLine line : lines) {
      if (isOfController(line)) {
        line.message()
            .integer("partitionEpoch")
            .ifPresent(
                epoch ->
                    firstPartitionEpochs.merge(
                        line.message().integer("leaderEpoch").orElseThrow(), epoch, Math::min));
      }
    }
    for (LogLine line : lines) {
      int leaderEpoch = line.message().integer("leaderEpoch").orElse(-1);
      if (leaderEpoch >= 0) {
        state(
                leaderEpoch,
                line.message()
                    .integer("partitionEpoch")
                    .orElse(firstPartitionEpochs.getOrDefault(leaderEpoch, LoggedState.UNKNOWN)))
            .add(line);
      }
    }
  }

  private void addWithoutLeaderEpochs(List<LogLine> lines) throws UnusableLogs {
    TreeMap<Integer, LoggedState> byPartitionEpoch = new TreeMap<>();
    Map<Integer, Integer> leaders = new HashMap<>();
    Map<LogLine, LoggedState> ofStarts = new HashMap<>();
    for (LoggedState state : states.values()) {
      byPartitionEpoch.put(state.partitionEpoch, state);
      state.lines(LinePattern.LEADER_STARTS).forEach(line -> ofStarts.put(line, state));
      if (state.leader != null) {
        leaders.put(state.leaderEpoch, state.leader);
      }
    }
    byPartitionEpoch.remove(LoggedState.UNKNOWN);
    Map<Integer, Integer> ledEpochs = new HashMap<>();
    Map<Integer, LogLine> recovering = new HashMap<>();
    for (LogLine line : lines) {
      if (line.is(LinePattern.RECOVERING)) {
        recovering.put(line.node(), line);
      } else if (line.is(LinePattern.LEADER_STARTS)) {
        LogLine before = recovering.remove(line.node());
        if (before != null
            && before.time() != null
            && line.time() != null
            && line.time().ms() - before.time().ms() < MOST_RECOVERY_MS) {
          ofStarts.get(line).recovering = before;
        }
        if (line.time() != null && line.message().integer("partitionEpoch").isEmpty()) {
          ledEpochs.put(line.node(), ofStarts.get(line).leaderEpoch);
        }
      } else if (line.is(LinePattern.ISR_UPDATED)) {
        int partitionEpoch = line.message().integer("partitionEpoch").orElseThrow();
        Map.Entry<Integer, LoggedState> below = byPartitionEpoch.floorEntry(partitionEpoch);
        int leaderEpoch =
            below != null && below.getKey() == partitionEpoch
                ? below.getValue().leaderEpoch
                : Math.max(
                    below == null ? -1 : below.getValue().leaderEpoch,
                    ledEpochs.getOrDefault(line.node(), -1));
        // Otherwise the lines of its leader epoch are missing, and the epochs show a gap.
        if (Objects.equals(leaders.get(leaderEpoch), line.node())) {
          state(leaderEpoch, partitionEpoch).add(line);
        }
      }
    }
  }

  /**
   * States without a partition epoch get one if they fill the range between two known ones exactly.
   */
  private static void countPartitionEpochs(List<LoggedState> states) throws UnusableLogs {
    int known = -1;
    for (int i = 0; i < states.size(); i++) {
      int epoch = states.get(i).partitionEpoch;
      if (epoch == LoggedState.UNKNOWN) {
        continue;
      }
      int before = known < 0 ? Integer.MIN_VALUE : states.get(known).partitionEpoch;
      if (epoch <= before) {
        throw new UnusableLogs("they have partition epoch " + epoch + " in two leader epochs");
      }
      for (int between = known + 1; between < i && epoch == before + i - known; between++) {
        states.get(between).partitionEpoch = before + between - known;
      }
      known = i;
    }
  }

  /** A leader epoch has one leader. Raising the epoch in a reassignment changes nothing else. */
  private static void carryOver(LoggedState before, LoggedState state) {
    boolean isRaised =
        state.follows(before) && state.lines(LinePattern.EPOCH_RAISED).findAny().isPresent();
    if (state.leader == null && (isRaised || state.leaderEpoch == before.leaderEpoch)) {
      state.leader = before.leader;
    }
    if (state.isr == null && (isRaised || (state.leader != null && state.leader < 0))) {
      state.isr = before.isr;
    }
  }
}
