package org.logdiff.analysis.diagnosis.compare.logged;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.brokerlog.LinePattern;
import org.logdiff.analysis.evidence.brokerlog.LogLine;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.evidence.witness.RecordPoint;

/**
 * The partition's ISRs twice: as the lines prove them, and as bad as the gaps in the lines allow.
 * Both lists have an event for each logged state, and events for each gap, at the same indexes. In
 * a gap, every replica is in the ISR in the first list, and only the leader in the second. A state
 * of which only the leader is known counts as a gap.
 */
public final class IsrBounds {
  private static final int UNTIMED = -1;

  /** Two brokers log successive changes in the wrong order by at most so much. */
  private static final long MOST_DISORDER_MS = 1000;

  /**
   * @param state of the event, or for a gap the state next to it
   * @param moment its group is UNTIMED if the time is unknown
   * @param committedBelow all replicas that were in the ISR before the event had these offsets
   * @param endOffset no cleaner had reached this offset at the event; MAX_VALUE if nothing tells
   */
  record Point(
      LoggedState state,
      boolean isGap,
      Clocks.Moment moment,
      long committedBelow,
      long endOffset) {}

  private final List<Point> points = new ArrayList<>();
  private final List<PartitionEvent> proven = new ArrayList<>();
  private final List<PartitionEvent> possible = new ArrayList<>();
  private final Map<Integer, LoggedAbsences> absencesByNode = new ConcurrentHashMap<>();
  private final Map<Integer, Long> shiftsMs = new HashMap<>();
  private final Returns returns;
  private final IntToLongFunction startOfEpoch;
  private final boolean hasOnlyFirstGroup;
  private final long[] endOffsets;
  private final boolean isOpenEnded;
  private final boolean hasUnreadEnd;
  private long highWatermark;

  /**
   * @param states those whose leader is known
   * @param startOfEpoch by the segments: where a leader epoch, or else the next one, begins
   * @param given the nodes whose replicas are compared
   * @param hasUnreadEnd whether a line that could not be read may show a change after the last
   *     state
   */
  IsrBounds(
      List<LoggedState> states,
      IntToLongFunction startOfEpoch,
      Set<Integer> given,
      Clocks clocks,
      Returns returns,
      LoggedElections elections,
      boolean hasUnreadEnd) {
    this.returns = returns;
    this.startOfEpoch = startOfEpoch;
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
        addGapBefore(
            state,
            moment,
            union(replicas.get(0), given),
            hasOnlyShrunk(state, replicas.get(0), elections));
      }
      add(
          state,
          moment,
          state.isr == null ? union(replicas.get(i), given) : replicas.get(i),
          elections);
    }
    LoggedState last = states.get(states.size() - 1);
    isOpenEnded = last.noted == null;
    this.hasUnreadEnd = hasUnreadEnd && isOpenEnded;
    if (isOpenEnded) {
      addInGap(last, last.leader, moment, union(replicas.get(states.size() - 1), given));
    }
    hasOnlyFirstGroup = points.stream().allMatch(point -> point.moment.group() <= 0);
    endOffsets = new long[points.size() + 1];
    endOffsets[points.size()] = Long.MAX_VALUE;
    for (int i = points.size() - 1; i >= 0; i--) {
      endOffsets[i] = Math.min(endOffsets[i + 1], points.get(i).endOffset);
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
    states.forEach(state -> {
      nodes.addAll(knownIsr(state));
      Stream.concat(
              state.lines(LinePattern.FOLLOWER_STARTS), state.lines(LinePattern.FETCHER_ADDED))
          .forEach(line -> nodes.add(line.node()));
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
      nodes.addAll(knownIsr(state));
      all.add(List.copyOf(nodes));
      if (i > 0 && (!state.follows(states.get(i - 1)))) {
        addedLater = new HashSet<>();
      }
    }
    Collections.reverse(all);
    return all;
  }

  private static List<Integer> knownIsr(LoggedState state) {
    return Objects.requireNonNullElse(
        state.isr, state.leader < 0 ? List.of() : List.of(state.leader));
  }

  private static List<Integer> union(Collection<Integer> some, Collection<Integer> others) {
    return Stream.concat(some.stream(), others.stream()).distinct().toList();
  }

  private void add(
      LoggedState state, Clocks.Moment moment, List<Integer> replicas, LoggedElections elections) {
    if (elections.mayFollowLoss(state)) {
      highWatermark = 0;
    }
    // A leader logs other lines after it has advanced the high watermark under the new ISR.
    raiseHighWatermark(
        Stream.concat(
                state.lines(LinePattern.LEADER_STARTS), state.lines(LinePattern.FOLLOWER_STARTS))
            .filter(state::isOfIsr));
    // A cleaner stays below the high watermark. A new leader's can lag, so its log end counts.
    long endOffset =
        state
            .leaderStart()
            .map(Returns::offset)
            .orElse(
                state.leadersHighWatermark().stream()
                    .filter(offset -> offset >= highWatermark)
                    .findAny()
                    .orElse(Long.MAX_VALUE));
    points.add(
        new Point(
            state,
            state.isr == null,
            moment,
            highWatermark,
            Math.min(endOffset, startOfEpoch.applyAsLong(state.leaderEpoch + 1))));
    raiseHighWatermark(state.lines.stream().filter(state::isOfIsr));
    List<Integer> largestIsr =
        state.isr != null
            ? state.isr
            : replicas.stream().filter(node -> !returns.isIn(node, state)).toList();
    proven.add(
        event(state, state.leader, moment, replicas, largestIsr, elections.isUnclean(state)));
    possible.add(
        event(state, state.leader, moment, replicas, knownIsr(state), elections.isUnclean(state)));
  }

  private void raiseHighWatermark(Stream<LogLine> lines) {
    lines.forEach(line ->
        highWatermark = Math.max(highWatermark, line.message().offset("highWatermark").orElse(0)));
  }

  private static Clocks.Moment untimed(long ms) {
    return new Clocks.Moment(ms, UNTIMED, false);
  }

  /**
   * Whether the partition epoch leaves no room for a replica's return to the ISR. A return needs an
   * earlier change, and raises the partition epoch without the leader epoch.
   */
  private static boolean hasOnlyShrunk(
      LoggedState first, List<Integer> replicas, LoggedElections elections) {
    return first.isr != null
        && (first.leaderEpoch == 0
            ? first.partitionEpoch == 1 && !first.isr.containsAll(replicas)
            : first.partitionEpoch == first.leaderEpoch
                && elections.knownAfterEpoch() < first.leaderEpoch);
  }

  /**
   * Before the first line, a replica is known to have been in the ISR only while it led. The first
   * of these events has the earliest time that is possible, and the others have the latest.
   */
  private void addGapBefore(
      LoggedState first, Clocks.Moment moment, List<Integer> replicas, boolean hasOnlyShrunk) {
    LoggedState creation = new LoggedState(0, LoggedState.UNKNOWN);
    int leader = first.previousLeader().orElse(first.leader);
    int epoch = first.leaderEpoch - (first.previousLeader().isPresent() ? 1 : 0);
    if (hasOnlyShrunk) {
      List<Integer> before = new ArrayList<>(replicas);
      before.removeAll(Objects.requireNonNullElse(first.adding, List.<Integer>of()));
      addInGap(
          creation, leader, first.partitionEpoch == 1 ? before : first.isr, untimed(0), before, 0);
      return;
    }
    addInGap(creation, epoch == 0 ? leader : -1, untimed(0), replicas);
    if (epoch > 0) {
      addElection(
          new LoggedState(epoch, LoggedState.UNKNOWN), leader, untimed(moment.ms()), replicas);
    }
  }

  /** The segments show at which offset a leader began whose election is not in the lines. */
  private void addElection(
      LoggedState near, int leader, Clocks.Moment moment, List<Integer> replicas) {
    addInGap(
        near,
        leader,
        leader < 0 ? List.of() : List.of(leader),
        moment,
        replicas,
        startOfEpoch.applyAsLong(near.leaderEpoch));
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
        replicas.forEach(
            leader -> addInGap(before, leader, List.of(), from, replicas, Long.MAX_VALUE));
      }
      addElection(after, after.leader, until, replicas);
    }
  }

  private void addInGap(
      LoggedState near, int leader, Clocks.Moment moment, List<Integer> replicas) {
    addInGap(
        near, leader, leader < 0 ? List.of() : List.of(leader), moment, replicas, Long.MAX_VALUE);
  }

  private void addInGap(
      LoggedState near,
      int leader,
      List<Integer> isr,
      Clocks.Moment moment,
      List<Integer> replicas,
      long endOffset) {
    points.add(new Point(near, true, moment, highWatermark, endOffset));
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
        state.partitionEpoch,
        List.of());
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

  /** Whether a later leader epoch in the segments, or an unread line, shows a further change. */
  public boolean endsEarly() {
    return hasUnreadEnd || hasLaterEpoch();
  }

  boolean hasUnreadEnd() {
    return hasUnreadEnd;
  }

  boolean hasLaterEpoch() {
    return startOfEpoch.applyAsLong(points.get(points.size() - 1).state.leaderEpoch + 1)
        != Long.MAX_VALUE;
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

  /** No cleaner had reached this offset at an event; MAX_VALUE if nothing tells. */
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

  public LoggedAbsences absences(int node) {
    return absencesByNode.computeIfAbsent(node, any -> new LoggedAbsences(this, returns, node));
  }

  Point point(int event) {
    return points.get(event);
  }

  /** The events of the logged states, as the metadata log has them where it does. */
  List<PartitionEvent> states() {
    return IntStream.range(0, points.size())
        .filter(i -> !points.get(i).isGap)
        .mapToObj(i -> {
          PartitionEvent noted = points.get(i).state.noted;
          return noted != null
                  && (noted.kind() != PartitionEvent.Kind.SNAPSHOT || !proven.get(i).isUnclean())
              ? noted
              : proven.get(i);
        })
        .toList();
  }
}
