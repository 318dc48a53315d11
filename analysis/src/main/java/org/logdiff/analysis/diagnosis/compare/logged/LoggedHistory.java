package org.logdiff.analysis.diagnosis.compare.logged;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.brokerlog.BrokerLogs;
import org.logdiff.analysis.evidence.brokerlog.LogLine;
import org.logdiff.analysis.evidence.replica.LeaderEpochs;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.format.TopicPartition;

/**
 * What the brokers' text logs show of one partition, continued by a trimmed metadata log if there
 * is one.
 */
public final class LoggedHistory {
  private static final int GAPS_SHOWN = 3;

  /** Those whose leader is known. */
  private final List<LoggedState> states;

  /** Those whose ISR is known too. */
  private final List<LoggedState> whole;

  private final Set<Integer> nodes;
  private final int latestEpoch;
  private final LoggedElections elections;
  private final Clocks clocks;
  private final IsrBounds isr;
  private final LoggedRetention retention;
  private final LoggedRetention brokerRetention;
  private final List<PartitionEvent> events;
  private final Passes passes;
  private final Optional<LogLine> unreadAtEnd;

  /** Reads the cleaners' lines, which only a finding needs. */
  public interface Passes {
    List<LogLine> read() throws IOException;
  }

  private LoggedHistory(
      List<LoggedState> all,
      List<LogLine> lines,
      List<LogLine> settings,
      List<LogLine> brokerSettings,
      List<Replica> replicas,
      Passes passes) {
    this.passes = passes;
    nodes = nodes(replicas);
    states = all.stream().filter(state -> state.leader != null).toList();
    whole = states.stream().filter(state -> state.isr != null).toList();
    latestEpoch =
        replicas.stream()
            .mapToInt(replica -> replica.leaderEpochs().latest().orElse(0))
            .max()
            .orElse(0);
    unreadAtEnd = unreadAtEnd(lines, whole);
    Returns returns = new Returns(lines);
    elections = new LoggedElections(all);
    clocks = new Clocks(all, returns.all());
    isr =
        new IsrBounds(
            states,
            epoch -> LeaderEpochs.startOf(epoch, replicas),
            nodes,
            clocks,
            returns,
            elections,
            unreadAtEnd.isPresent());
    retention =
        new LoggedRetention(settings, line -> clocks.of(line).filter(any -> isr.hasOneClock()));
    brokerRetention =
        new LoggedRetention(
            brokerSettings, line -> clocks.of(line).filter(any -> isr.hasOneClock()));
    events = isr.states();
  }

  /**
   * The first unread line that no state in its broker's log follows. For the other unread lines,
   * the partition epochs show whether a change is missing.
   */
  private static Optional<LogLine> unreadAtEnd(List<LogLine> lines, List<LoggedState> states) {
    Map<Integer, LogLine> lastRead = new HashMap<>();
    states.stream()
        .flatMap(state -> state.lines.stream())
        .forEach(line -> lastRead.merge(line.node(), line, BinaryOperator.maxBy(LogLine.IN_ORDER)));
    return lines.stream()
        .filter(line -> line.message().isUnread())
        .filter(line -> !isBefore(line, lastRead.get(line.node())))
        .findFirst();
  }

  private static boolean isBefore(LogLine line, LogLine other) {
    return other != null
        && line.time() != null
        && other.time() != null
        && line.time().ms() < other.time().ms();
  }

  private static Set<Integer> nodes(List<Replica> replicas) {
    return replicas.stream()
        .flatMap(replica -> replica.nodeId().stream())
        .collect(Collectors.toSet());
  }

  /**
   * @param topicId of the replicas; null if it is unknown
   * @param noted the partition's events in a metadata log that reaches to the present
   * @return empty if no line shows a leader of the partition
   */
  public static Optional<LoggedHistory> of(
      BrokerLogs logs,
      TopicPartition partition,
      String topicId,
      List<Replica> replicas,
      List<PartitionEvent> noted)
      throws IOException, UnusableLogs {
    List<LogLine> lines = OwnLines.of(logs.states(partition), topicId);
    List<LoggedState> states = LoggedStates.of(lines, noted);
    if (states.stream().noneMatch(state -> state.leader != null && !state.lines.isEmpty())) {
      return Optional.empty();
    }
    for (int i = 1; i < states.size(); i++) {
      LoggedState state = states.get(i);
      Optional<LogLine> start =
          state
              .leaderStart()
              .filter(line -> line.message().integer("previousEpoch").orElseThrow() >= 0);
      if (start.isPresent() && state.leaderEpoch > states.get(i - 1).leaderEpoch) {
        OwnLines.holdAgainst(replicas, start.get());
      }
    }
    return Optional.of(
        new LoggedHistory(
            states,
            lines,
            logs.settings(partition.topic()),
            logs.brokerSettings(),
            replicas,
            () -> logs.passes(partition)));
  }

  public IsrBounds isr() {
    return isr;
  }

  public LoggedRetention retention() {
    return retention;
  }

  /** The brokers' log.cleaner.delete.retention.ms. */
  public LoggedRetention brokerRetention() {
    return brokerRetention;
  }

  /**
   * By how much the times of events can differ from the timestamps of markers; empty if that is
   * unknown. The leader dates a marker ({@code KafkaApis.handleWriteTxnMarkersRequest}, Kafka
   * 4.4.0), and any replica can have been the leader.
   */
  public OptionalLong clockErrorMs() {
    return isr.hasOneClock() && states.stream().allMatch(state -> clocks.of(state).isPresent())
        ? clocks.errorMs(nodes)
        : OptionalLong.empty();
  }

  /** The states that are known, in order. */
  public List<PartitionEvent> events() {
    return events;
  }

  /** Whether all elections are known after one leader epoch, up to that of another. */
  public boolean knowsElections(int afterEpoch, int untilEpoch) {
    return elections.knownAfterEpoch() <= afterEpoch && last().leaderEpoch >= untilEpoch;
  }

  /** The line that shows one of the {@link #events}; empty if that event is the metadata log's. */
  public Optional<LogLine> lineOf(PartitionEvent event) {
    int index = events.indexOf(event);
    return index < 0 || event.at().sighting() != null
        ? Optional.empty()
        : Optional.ofNullable(whole.get(index).recovering).or(whole.get(index)::line);
  }

  /** The passes of one broker's cleaner, in order. */
  public List<LogLine> passesOf(int node) throws IOException {
    return passes.read().stream()
        .filter(line -> line.node() == node && line.time() != null)
        .toList();
  }

  private LoggedState last() {
    return states.get(states.size() - 1);
  }

  /** Whether the lines lack a change of the partition that can have followed an offset. */
  public boolean hasGapAbove(long offset) {
    return isr.endsEarly()
        || last().isr == null
        || IntStream.range(1, isr.possible().size())
            .anyMatch(i ->
                isr.isGap(i - 1)
                    && isr.endOffset(i) > offset
                    && !isr.possible()
                        .get(i - 1)
                        .isr()
                        .containsAll(isr.possible().get(i - 1).replicas()));
  }

  /** What the logs cover and what is missing, as a clause. */
  public String coverage(BrokerLogs logs) {
    int first = states.get(0).leaderEpoch;
    String epochs =
        "leader epoch"
            + (first == last().leaderEpoch
                ? " " + first
                : "s " + first + " to " + last().leaderEpoch);
    if (whole.stream().allMatch(state -> state.lines.isEmpty())) {
      return "show only the leaders that followers fetched from, in " + epochs;
    }
    List<String> gaps = gaps();
    return "show "
        + epochs
        + (gaps.isEmpty()
            ? " without a gap"
                + (isr.isOpenEnded() ? ", up to the last change at " + place(last()) : "")
            : ", and lack " + Words.some(gaps, GAPS_SHOWN))
        + aboutTimes(logs)
        + aboutUnreadSettings();
  }

  private String aboutUnreadSettings() {
    return Stream.concat(retention.unknown().stream(), brokerRetention.unknown().stream())
        .findFirst()
        .map(each ->
            ". They do not show delete.retention.ms after "
                + each.line().place()
                + ", because that line is about settings and could not be read")
        .orElse("");
  }

  private String aboutTimes(BrokerLogs logs) {
    List<LogLine> lines = whole.stream().flatMap(state -> state.lines.stream()).toList();
    if (lines.stream().anyMatch(line -> line.time() == null)) {
      return ". They have lines without a usable time, so the length of outages is unknown";
    }
    if (whole.stream()
        .flatMap(state -> clocks.of(state).stream())
        .noneMatch(Clocks.Moment::hasZone)) {
      return ". They show no time zone, so only --verbose gives the outages, in local time";
    }
    return logs.mayBeAnHourOff(lines.get(0)) || logs.mayBeAnHourOff(lines.get(lines.size() - 1))
        ? ". They do not show whether summer time began or ended meanwhile, so times may be an hour off"
        : "";
  }

  private List<String> gaps() {
    List<String> gaps = new ArrayList<>();
    LoggedState first = whole.get(0);
    if (first.partitionEpoch != 0) {
      gaps.add(
          "the changes before "
              + clocks
                  .of(first)
                  .filter(Clocks.Moment::hasZone)
                  .map(moment -> Times.readable(moment.ms()) + " (" + place(first) + ")")
                  .orElse(place(first)));
    }
    for (int i = 1; i < whole.size(); i++) {
      if (!whole.get(i).follows(whole.get(i - 1))) {
        gaps.add("changes between " + place(whole.get(i - 1)) + " and " + place(whole.get(i)));
      }
    }
    if (isr.hasLaterEpoch() || last().isr == null) {
      gaps.add(
          "the changes after "
              + place(whole.get(whole.size() - 1))
              + ", up to leader epoch "
              + Math.max(latestEpoch, last().leaderEpoch));
    } else if (isr.hasUnreadEnd()) {
      gaps.add(
          "the changes from "
              + unreadAtEnd.orElseThrow().place()
              + " on, because that line could not be read");
    }
    if (gaps.isEmpty() && elections.knownAfterEpoch() > 0) {
      gaps.add(
          "proof that the election of leader epoch " + elections.knownAfterEpoch() + " was clean");
    }
    return gaps;
  }

  /** Names the brokers whose state-change.log was not given, as a further sentence; else empty. */
  public static String missingFiles(BrokerLogs logs, List<Replica> replicas) {
    List<String> without =
        nodes(replicas).stream()
            .filter(node -> !logs.nodesWithStateChanges().contains(node))
            .sorted()
            .map(node -> "broker " + node)
            .toList();
    return without.isEmpty()
        ? ""
        : ". The lines of state-change.log (logger state.change.logger, level INFO) are missing"
            + (logs.nodesWithStateChanges().isEmpty()
                ? "; by default, Kafka writes them neither to server.log nor to standard output"
                : " for " + Words.and(without));
  }

  private static String place(LoggedState state) {
    return state.line().map(LogLine::place).orElse("the metadata log's snapshot");
  }
}
