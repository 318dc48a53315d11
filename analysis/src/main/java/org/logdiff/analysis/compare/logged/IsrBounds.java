package org.logdiff.analysis.compare.logged;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.brokerlog.LinePattern;
import org.logdiff.analysis.brokerlog.LogLine;
import org.logdiff.analysis.witness.PartitionEvent;
import org.logdiff.analysis.witness.RecordPoint;

/**
 * The partition's ISRs twice: as the lines prove them, and as bad as the gaps in the lines allow.
 * Both lists have an event for each logged state, and events for each gap, at the same indexes. In
 * a gap, every replica is in the ISR in the first list, and only the leader in the second.
 */
public final class IsrBounds {
  private static final int UNTIMED = -1;

  /** Two brokers log successive changes in the wrong order by at most so much. */
  private static final long MOST_DISORDER_MS = 1000;

  /**
   * @param state of the event, or for a gap the state next to it
   * @param moment its group is UNTIMED if the time is unknown
   * @param committedBelow all replicas that were in the ISR before the event had these offsets
   */
  private record Point(
      LoggedState state, boolean isGap, Clocks.Moment moment, long committedBelow) {}

  private final List<Point> points = new ArrayList<>();
  private final List<PartitionEvent> proven = new ArrayList<>();
  private final List<PartitionEvent> possible = new ArrayList<>();
  private final Map<Integer, List<LoggedAbsence>> absencesByNode = new ConcurrentHashMap<>();
  private final Map<Integer, Long> shiftsMs = new HashMap<>();
  private final Returns returns;
  private final boolean hasOnlyFirstGroup;
  private final long[] endOffsets;
  private final boolean isOpenEnded;
  private long highWatermark;

  /**
   * @param states those whose leader and ISR are known
   * @param given the nodes whose replicas are compared
   */
  IsrBounds(
      List<LoggedState> states,
      Set<Integer> given,
      Clocks clocks,
      Returns returns,
      LoggedElections elections) {
    this.returns = returns;
    List<List<Integer>> replicas = replicas(states);
    Clocks.Moment moment = untimed(2);
    for (int i = 0; i < states.size(); i++) {
      LoggedState state = states.get(i);
      Clocks.Moment before = moment;
      moment =
          clocks
              .of(state)
              .map(own -> after(before, own))
              .orElse(new Clocks.Moment(before.ms(), UNTIMED, false));
      if (i > 0 && !state.follows(states.get(i - 1))) {
        addGap(
            states.get(i - 1), before, state, moment, union(replicas.get(i - 1), replicas.get(i)));
      } else if (i == 0 && state.partitionEpoch != 0) {
        addGapBefore(state, union(replicas.get(0), given));
      }
      add(state, moment, replicas.get(i), elections);
    }
    LoggedState last = states.get(states.size() - 1);
    isOpenEnded = last.noted == null;
    if (isOpenEnded) {
      addInGap(last, last.leader, moment, union(replicas.get(states.size() - 1), given));
    }
    hasOnlyFirstGroup = points.stream().allMatch(point -> point.moment.group() <= 0);
    endOffsets = new long[points.size() + 1];
    endOffsets[points.size()] = Long.MAX_VALUE;
    for (int i = points.size() - 1; i >= 0; i--) {
      Point point = points.get(i);
      endOffsets[i] =
          Math.min(
              endOffsets[i + 1],
              point
                  .state
                  .leaderStart()
                  .filter(any -> !point.isGap)
                  .map(Returns::offset)
                  .orElse(Long.MAX_VALUE));
    }
  }

  /**
   * The events need rising times. Where a clock is behind the one before it, or was set back, all
   * its later times are moved too, so that no absence becomes shorter.
   */
  private Clocks.Moment after(Clocks.Moment before, Clocks.Moment own) {
    long behindMs = before.ms() - own.ms() - shiftsMs.getOrDefault(own.group(), 0L);
    if (behindMs > (own.group() == before.group() ? MOST_DISORDER_MS : 0)) {
      shiftsMs.merge(own.group(), behindMs, Long::sum);
    }
    long shiftMs = shiftsMs.getOrDefault(own.group(), 0L);
    return new Clocks.Moment(
        Math.max(before.ms(), own.ms() + shiftMs), own.group(), own.hasZone() && shiftMs == 0);
  }

  /** Whether the times of the events are those of the lines about the topic's settings. */
  boolean hasOneClock() {
    return shiftsMs.isEmpty() && hasOnlyFirstGroup;
  }

  /**
   * Older lines name only the replicas that are being added. A node counts as a replica until such
   * a line shows that it was none.
   */
  private static List<List<Integer>> replicas(List<LoggedState> states) {
    Set<Integer> nodes = new TreeSet<>();
    states.forEach(
        state -> {
          nodes.addAll(state.isr);
          state.lines(LinePattern.FOLLOWER_STARTS).forEach(line -> nodes.add(line.node()));
        });
    Set<Integer> addedLater = new HashSet<>();
    List<List<Integer>> all = new ArrayList<>();
    for (int i = states.size() - 1; i >= 0; i--) {
      LoggedState state = states.get(i);
      if (state.replicas != null) {
        nodes.clear();
        nodes.addAll(state.replicas);
      }
      if (state.adding != null) {
        if (state.replicas == null) {
          nodes.removeAll(addedLater);
        }
        addedLater = new HashSet<>(state.adding);
        nodes.addAll(state.adding);
      }
      nodes.addAll(state.isr);
      all.add(List.copyOf(nodes));
      if (i > 0 && (!state.follows(states.get(i - 1)))) {
        addedLater = new HashSet<>();
      }
    }
    Collections.reverse(all);
    return all;
  }

  private static List<Integer> union(Collection<Integer> some, Collection<Integer> others) {
    return Stream.concat(some.stream(), others.stream()).distinct().toList();
  }

  private void add(
      LoggedState state, Clocks.Moment moment, List<Integer> replicas, LoggedElections elections) {
    if (elections.isUnclean(state) || state.leaderEpoch == elections.knownAfterEpoch()) {
      highWatermark =
          state.leaderStart().isPresent() || elections.isUnclean(state) ? 0 : highWatermark;
    }
    // A leader logs other lines after it has advanced the high watermark under the new ISR.
    raiseHighWatermark(
        Stream.concat(
            state.lines(LinePattern.LEADER_STARTS), state.lines(LinePattern.FOLLOWER_STARTS)));
    points.add(new Point(state, false, moment, highWatermark));
    raiseHighWatermark(state.lines.stream());
    PartitionEvent event =
        event(state, state.leader, moment, replicas, state.isr, elections.isUnclean(state));
    proven.add(event);
    possible.add(event);
  }

  private void raiseHighWatermark(Stream<LogLine> lines) {
    lines.forEach(
        line ->
            highWatermark =
                Math.max(highWatermark, line.message().offset("highWatermark").orElse(0)));
  }

  private static Clocks.Moment untimed(long ms) {
    return new Clocks.Moment(ms, UNTIMED, false);
  }

  /**
   * In earlier leader epochs, any replica may have been away. The times only order these events.
   */
  private void addGapBefore(LoggedState first, List<Integer> replicas) {
    if (first.leaderEpoch > 0) {
      LoggedState earlier = new LoggedState(first.leaderEpoch - 1, LoggedState.UNKNOWN);
      addInGap(earlier, -1, untimed(0), replicas);
      addInGap(earlier, first.leader, untimed(1), replicas);
    }
    addInGap(first, first.leader, untimed(2), replicas);
  }

  private void addGap(
      LoggedState before,
      Clocks.Moment from,
      LoggedState after,
      Clocks.Moment until,
      List<Integer> replicas) {
    addInGap(before, before.leader, from, replicas);
    boolean hidesEpochs = after.leaderEpoch > before.leaderEpoch + 1;
    if (hidesEpochs || !before.leader.equals(after.leader)) {
      addInGap(before, -1, from, replicas);
      // Any replica may have led a hidden epoch, and have been copied from.
      for (int round = 0; hidesEpochs && round < 2; round++) {
        replicas.forEach(leader -> addInGap(before, leader, List.of(), from, replicas));
      }
      addInGap(after, after.leader, until, replicas);
    }
  }

  private void addInGap(
      LoggedState near, int leader, Clocks.Moment moment, List<Integer> replicas) {
    addInGap(near, leader, leader < 0 ? List.of() : List.of(leader), moment, replicas);
  }

  private void addInGap(
      LoggedState near,
      int leader,
      List<Integer> isr,
      Clocks.Moment moment,
      List<Integer> replicas) {
    points.add(new Point(near, true, moment, highWatermark));
    proven.add(event(near, leader, moment, replicas, replicas, false));
    possible.add(event(near, leader, moment, replicas, isr, false));
  }

  private static PartitionEvent event(
      LoggedState state,
      int leader,
      Clocks.Moment moment,
      List<Integer> replicas,
      List<Integer> isr,
      boolean isUnclean) {
    return new PartitionEvent(
        PartitionEvent.Kind.CHANGED,
        new RecordPoint(-1, moment.ms(), false, null),
        leader,
        state.leaderEpoch,
        replicas,
        isr,
        isUnclean,
        List.of(),
        List.of(),
        state.partitionEpoch);
  }

  public List<PartitionEvent> proven() {
    return proven;
  }

  public List<PartitionEvent> possible() {
    return possible;
  }

  /**
   * Whether changes of the ISR can be missing after the last line. Only a metadata log shows that
   * none is.
   */
  public boolean isOpenEnded() {
    return isOpenEnded;
  }

  public boolean isGap(int event) {
    return points.get(event).isGap;
  }

  /** Whether the time between two events is known. */
  public boolean isTimed(int from, int until) {
    return until < points.size()
        && points.get(from).moment.group() != UNTIMED
        && points.get(from).moment.group() == points.get(until).moment.group();
  }

  /** The leader's log ended at or below this offset at an event; MAX_VALUE if no line tells. */
  public long endOffset(int event) {
    return endOffsets[event];
  }

  /**
   * The lowest offset that a replica can have fetched while it was out of the ISR. The replica's
   * own word only lowers it, because the line of an earlier start can be missing.
   *
   * @param back the event with which it was back, or the number of events
   */
  public long firstOffset(int node, int left, int back) {
    int last = Math.min(back, points.size() - 1);
    long committed =
        points.subList(left, last + 1).stream()
            .mapToLong(Point::committedBelow)
            .min()
            .orElseThrow();
    boolean isOnlyInGap = IntStream.range(left, back).allMatch(i -> points.get(i).isGap);
    boolean isNew = left > 0 && !possible.get(left - 1).replicas().contains(node);
    return isNew
        ? 0
        : Math.min(
            committed,
            returns
                .lowest(node, points.get(left).state, points.get(last).state)
                .map(Returns::offset)
                .orElse(isOnlyInGap ? committed : 0));
  }

  /**
   * Those that a line shows; empty if some absence of the node touches a gap, since the others
   * would look like the only ones.
   */
  public List<LoggedAbsence> absences(int node) {
    return absencesByNode.computeIfAbsent(node, this::findAbsences);
  }

  private List<LoggedAbsence> findAbsences(int node) {
    List<LoggedAbsence> absences = new ArrayList<>();
    int end = points.size() - (isOpenEnded ? 1 : 0);
    int left = -1;
    for (int i = 0; i <= end; i++) {
      boolean isOut = i < end && proven.get(i).isOutOfSync(node);
      if (isOut && left < 0) {
        left = i;
      } else if (!isOut && left >= 0) {
        if ((left > 0 && points.get(left - 1).isGap) || (i < end && points.get(i).isGap)) {
          return List.of();
        }
        if (isTimed(left, Math.min(i, end - 1))) {
          absences.add(absence(node, left, i, end));
        }
        left = -1;
      }
    }
    return absences;
  }

  private LoggedAbsence absence(int node, int left, int back, int end) {
    Point from = points.get(left);
    Point until = points.get(Math.min(back, end - 1));
    Optional<LogLine> returned = returns.lowest(node, from.state, until.state);
    boolean isNew =
        (left > 0 && !proven.get(left - 1).replicas().contains(node))
            || returned
                .filter(line -> Returns.offset(line) == 0 && from.committedBelow > 0)
                .isPresent();
    return new LoggedAbsence(
        from.moment.ms(),
        back < end ? until.moment.ms() : null,
        from.moment.hasZone(),
        isNew,
        proven.get(back - 1).leader(),
        returned.map(Returns::offset).orElse(isNew ? 0 : from.committedBelow),
        back < end ? endOffsets[back] : Long.MAX_VALUE,
        from.state.line().orElse(null),
        returned.orElse(null),
        back < end ? until.state.line().orElse(null) : null);
  }

  /** The events of the logged states, as the metadata log has them where it does. */
  List<PartitionEvent> states() {
    return IntStream.range(0, points.size())
        .filter(i -> !points.get(i).isGap)
        .mapToObj(
            i -> {
              PartitionEvent noted = points.get(i).state.noted;
              return noted != null
                      && (noted.kind() != PartitionEvent.Kind.SNAPSHOT
                          || !proven.get(i).isUnclean())
                  ? noted
                  : proven.get(i);
            })
        .toList();
  }
}
