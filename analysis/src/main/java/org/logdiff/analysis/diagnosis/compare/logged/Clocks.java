package org.logdiff.analysis.diagnosis.compare.logged;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.logdiff.analysis.evidence.brokerlog.LogLine;
import org.logdiff.analysis.evidence.witness.PartitionEvent;

/**
 * Sets the brokers' clocks by each other: two brokers log the same change of a partition at about
 * the same moment. So neither time zones nor skew make an outage look short. Times are compared
 * only within one group of clocks that are linked in this way.
 *
 * <p>The time of a marker rules an outage out only if the clocks of all replicas are linked,
 * because any of them can have dated that marker.
 */
final class Clocks {
  private static final int METADATA = -2;

  /** Lines that name no broker are placed in time only if the clocks differ by less. */
  private static final long MOST_UNNAMED_SKEW_MS = 10_000;

  /** A time by the first clock of a group. */
  record Moment(long ms, int group, boolean hasZone) {}

  private record Clock(int node, boolean hasZone) {}

  private record Setting(long aheadMs, int group, boolean hasZone) {}

  private final Map<Clock, Setting> settings = new HashMap<>();
  private final Set<LogLine> late;
  private int groups;

  /**
   * @param late lines that a starting broker has logged about an earlier change
   */
  Clocks(List<LoggedState> states, Set<LogLine> late) {
    this.late = late;
    Map<Clock, Map<Clock, List<Long>>> differences =
        new TreeMap<>(
            Comparator.comparing((Clock clock) -> !clock.hasZone).thenComparingInt(Clock::node));
    for (LoggedState state : states) {
      Map<Clock, Long> times = timesOf(state);
      times.forEach((one, oneMs) ->
          times.forEach((other, otherMs) ->
              differences
                  .computeIfAbsent(one, any -> new LinkedHashMap<>())
                  .computeIfAbsent(other, any -> new ArrayList<>())
                  .add(otherMs - oneMs)));
    }
    for (Clock first : differences.keySet()) {
      if (settings.putIfAbsent(first, new Setting(0, groups, first.hasZone)) == null) {
        groups++;
        link(first, differences);
      }
    }
  }

  private void link(Clock first, Map<Clock, Map<Clock, List<Long>>> differences) {
    for (Deque<Clock> next = new ArrayDeque<>(List.of(first)); !next.isEmpty(); ) {
      Clock known = next.remove();
      Setting setting = settings.get(known);
      differences
          .get(known)
          .forEach((other, all) -> {
            long medianMs = all.stream().sorted().toList().get(all.size() / 2);
            if (settings.putIfAbsent(
                    other, new Setting(setting.aheadMs + medianMs, setting.group, setting.hasZone))
                == null) {
              next.add(other);
            }
          });
    }
  }

  private Map<Clock, Long> timesOf(LoggedState state) {
    Map<Clock, Long> times = new LinkedHashMap<>();
    if (state.noted != null && state.noted.kind() != PartitionEvent.Kind.SNAPSHOT) {
      times.put(new Clock(METADATA, true), state.noted.timestampMs());
    }
    state.lines.stream()
        .filter(line -> line.time() != null && !late.contains(line) && isInTouch(state, line))
        .sorted(Comparator.comparing(line -> state.leader == null || line.node() != state.leader))
        .forEach(line ->
            times.merge(
                new Clock(line.node(), line.time().hasZone()), line.time().ms(), Math::min));
    return times;
  }

  /** A broker that was cut off logs a change only when it is connected again. */
  private static boolean isInTouch(LoggedState state, LogLine line) {
    return LoggedStates.isOfController(line) || state.isOfIsr(line);
  }

  /** By the metadata log, or else by the leader, or else by any broker. */
  Optional<Moment> of(LoggedState state) {
    return timesOf(state).entrySet().stream()
        .findFirst()
        .flatMap(time -> moment(time.getKey(), time.getValue()));
  }

  Optional<Moment> of(LogLine line) {
    if (line.time() == null) {
      return Optional.empty();
    }
    if (line.node() < 0
        && groups == 1
        && skewMs() < MOST_UNNAMED_SKEW_MS
        && settings.keySet().stream().allMatch(clock -> clock.hasZone == line.time().hasZone())) {
      return Optional.of(new Moment(line.time().ms(), 0, line.time().hasZone()));
    }
    return moment(new Clock(line.node(), line.time().hasZone()), line.time().ms());
  }

  private Optional<Moment> moment(Clock clock, long ms) {
    return Optional.ofNullable(settings.get(clock))
        .map(setting -> new Moment(ms - setting.aheadMs, setting.group, setting.hasZone));
  }

  /**
   * By how much a moment can differ from a timestamp that one of some brokers has put into a
   * record; empty if that is unknown, as it is if the lines do not show the clock of each of them.
   */
  OptionalLong errorMs(Set<Integer> nodes) {
    return groups == 1
            && settings.keySet().stream().allMatch(Clock::hasZone)
            && nodes.stream().allMatch(node -> settings.containsKey(new Clock(node, true)))
        ? OptionalLong.of(skewMs())
        : OptionalLong.empty();
  }

  private long skewMs() {
    return settings.values().stream()
        .mapToLong(setting -> Math.abs(setting.aheadMs))
        .max()
        .orElse(0);
  }
}
