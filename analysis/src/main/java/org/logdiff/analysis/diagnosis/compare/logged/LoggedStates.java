package org.logdiff.analysis.diagnosis.compare.logged;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.logdiff.analysis.evidence.brokerlog.LinePattern;
import org.logdiff.analysis.evidence.brokerlog.LogLine;
import org.logdiff.analysis.evidence.witness.PartitionEvent;

/**
 * Sorts the lines of all brokers into the partition's states, by epochs alone.
 *
 * <p>The lines are not used if two of them disagree about a state, if they name another cluster id
 * or topic id, or if a leader epoch begins elsewhere in the segments.
 */
final class LoggedStates {
  private static final Set<LinePattern> OF_CONTROLLER =
      EnumSet.of(LinePattern.ELECTED, LinePattern.REMOVED_FROM_ISR, LinePattern.EPOCH_RAISED);

  /** A leader logs that it recovers in the same call in which it begins to lead. */
  private static final long MOST_RECOVERY_MS = 10_000;

  private static final long MOST_RECOVERY_LINES = 20;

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
    all.addFetchers(lines);
    lines.stream().filter(line -> line.is(LinePattern.RECOVERING)).forEach(all::addRecovery);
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
            .ifPresent(epoch ->
                firstPartitionEpochs.merge(
                    line.message().integer("leaderEpoch").orElseThrow(), epoch, Math::min));
      }
    }
    for (LogLine line : lines) {
      int leaderEpoch = line.message().integer("leaderEpoch").orElse(-1);
      if (leaderEpoch >= 0 && !line.is(LinePattern.FETCHER_ADDED)) {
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

    for (LogLine line : lines) {
      if (line.is(LinePattern.LEADER_STARTS)) {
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
   * These lines have no partition epoch, so they count only for leader epochs without other lines.
   */
  private void addFetchers(List<LogLine> lines) throws UnusableLogs {
    Set<Integer> known = new HashSet<>();
    states.values().forEach(state -> known.add(state.leaderEpoch));
    for (LogLine line : lines) {
      int leaderEpoch = line.message().integer("leaderEpoch").orElse(-1);
      if (leaderEpoch >= 0 && !known.contains(leaderEpoch)) {
        state(leaderEpoch, LoggedState.UNKNOWN).add(line);
      }
    }
  }

  /**
   * The line has no epoch. It belongs to the nearest start of its broker as the only one in the
   * ISR.
   */
  private void addRecovery(LogLine line) {
    ToLongFunction<LoggedState> distance =
        state ->
            state
                .lines(LinePattern.LEADER_STARTS)
                .filter(start -> start.node() == line.node() && state.isr.size() == 1)
                .mapToLong(start -> distance(line, start))
                .min()
                .orElse(Long.MAX_VALUE);
    states.values().stream()
        .filter(state ->
            distance.applyAsLong(state)
                < (line.time() == null ? MOST_RECOVERY_LINES : MOST_RECOVERY_MS))
        .min(Comparator.comparingLong(distance))
        .ifPresent(state -> state.recovering = line);
  }

  /** In milliseconds, or in lines if the first has no time. */
  private static long distance(LogLine line, LogLine other) {
    if (line.time() == null) {
      return line.file().equals(other.file())
          ? Math.abs(line.number() - other.number())
          : Long.MAX_VALUE;
    }
    return other.time() == null ? Long.MAX_VALUE : Math.abs(line.time().ms() - other.time().ms());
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
