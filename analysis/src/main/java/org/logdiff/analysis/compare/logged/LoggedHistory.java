package org.logdiff.analysis.compare.logged;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.analysis.brokerlog.BrokerLogs;
import org.logdiff.analysis.brokerlog.LogLine;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.report.Words;
import org.logdiff.analysis.witness.PartitionEvent;
import org.logdiff.format.TopicPartition;

/**
 * What the brokers' text logs show of one partition, continued by a trimmed metadata log if there
 * is one.
 */
public final class LoggedHistory {
  private static final int GAPS_SHOWN = 3;

  private final List<LoggedState> states;
  private final LoggedElections elections;
  private final Clocks clocks;
  private final IsrBounds isr;
  private final LoggedRetention retention;
  private final LoggedRetention brokerRetention;
  private final List<PartitionEvent> events;
  private final Passes passes;

  /** Reads the cleaners' lines, which only a finding needs. */
  public interface Passes {
    List<LogLine> read() throws IOException;
  }

  private LoggedHistory(
      List<LoggedState> all,
      List<LogLine> lines,
      List<LogLine> settings,
      List<LogLine> brokerSettings,
      Set<Integer> given,
      Passes passes) {
    this.passes = passes;
    states = all.stream().filter(LoggedHistory::isWhole).toList();
    Returns returns = new Returns(lines);
    elections = new LoggedElections(all);
    clocks = new Clocks(all, returns.all());
    isr = new IsrBounds(states, given, clocks, returns, elections);
    retention =
        new LoggedRetention(settings, line -> clocks.of(line).filter(any -> isr.hasOneClock()));
    brokerRetention =
        new LoggedRetention(
            brokerSettings, line -> clocks.of(line).filter(any -> isr.hasOneClock()));
    events = isr.states();
  }

  private static boolean isWhole(LoggedState state) {
    return state.leader != null && state.isr != null;
  }

  /**
   * @param topicId of the replicas; null if it is unknown
   * @param noted the partition's events in a metadata log that reaches to the present
   * @return empty if no line shows a leader and an ISR of the partition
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
    if (states.stream().noneMatch(state -> isWhole(state) && !state.lines.isEmpty())) {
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
    Set<Integer> given =
        replicas.stream().flatMap(replica -> replica.nodeId().stream()).collect(Collectors.toSet());
    return Optional.of(
        new LoggedHistory(
            states,
            lines,
            logs.settings(partition.topic()),
            logs.brokerSettings(),
            given,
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
   * unknown.
   */
  public OptionalLong clockErrorMs() {
    return isr.hasOneClock() && states.stream().allMatch(state -> clocks.of(state).isPresent())
        ? clocks.errorMs()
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
        : Optional.ofNullable(states.get(index).recovering).or(states.get(index)::line);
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

  /**
   * What the logs cover and what is missing, as a clause.
   *
   * @param latestEpoch the latest leader epoch in the replicas' files
   */
  public String coverage(int latestEpoch) {
    List<String> gaps = new ArrayList<>();
    if (states.get(0).partitionEpoch != 0) {
      gaps.add("all before " + place(states.get(0)));
    }
    for (int i = 1; i < states.size(); i++) {
      if (!states.get(i).follows(states.get(i - 1))) {
        gaps.add("changes between " + place(states.get(i - 1)) + " and " + place(states.get(i)));
      }
    }
    if (last().leaderEpoch < latestEpoch) {
      gaps.add("all after " + place(last()) + ", up to leader epoch " + latestEpoch);
    }
    if (gaps.isEmpty() && elections.knownAfterEpoch() > 0) {
      gaps.add(
          "whether the election of leader epoch " + elections.knownAfterEpoch() + " was clean");
    }
    int first = states.get(0).leaderEpoch;
    return "show leader epoch"
        + (first == last().leaderEpoch ? " " + first : "s " + first + " to " + last().leaderEpoch)
        + (gaps.isEmpty()
            ? " without a gap" + (isr.isOpenEnded() ? ", and no change after " + place(last()) : "")
            : ", and lack " + Words.some(gaps, GAPS_SHOWN));
  }

  private static String place(LoggedState state) {
    return state.line().map(LogLine::place).orElse("the metadata log's snapshot");
  }
}
