package org.logdiff.analysis.diagnosis.compare.logged;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.brokerlog.LinePattern;
import org.logdiff.analysis.evidence.brokerlog.LogLine;
import org.logdiff.analysis.evidence.brokerlog.LogMessage;

/** The delete.retention.ms of a topic or of brokers over time, by the lines that show settings. */
public final class LoggedRetention {
  /** Brokers log and apply a change at slightly different times. */
  public static final long MOST_DELAY_MS = 10_000;

  /**
   * @param valueMs empty if the topic took the brokers' value
   */
  public record Period(long fromMs, long untilMs, OptionalLong valueMs) {}

  /** A time in which the value is unknown, because of a line that could not be read. */
  public record Unknown(long fromMs, long untilMs, LogLine line) {}

  private final List<LogLine> all;

  /** Those that could be read. */
  private final List<LogLine> lines;

  private final Function<LogLine, Optional<Clocks.Moment>> clock;
  private final TreeMap<Long, List<LogLine>> dated = new TreeMap<>();
  private final List<LogLine> undated = new ArrayList<>();

  LoggedRetention(List<LogLine> all, Function<LogLine, Optional<Clocks.Moment>> clock) {
    this.all = all;
    lines = all.stream().filter(line -> !line.message().isUnread()).toList();
    this.clock = clock;
    for (LogLine line : lines) {
      timeMs(line)
          .map(ms -> dated.computeIfAbsent(ms, any -> new ArrayList<>()))
          .orElse(undated)
          .add(line);
    }
  }

  private Optional<Long> timeMs(LogLine line) {
    return clock.apply(line).filter(moment -> moment.group() == 0).map(Clocks.Moment::ms);
  }

  /**
   * An unread line counts until its broker lists the settings again, or another broker that has had
   * time to apply the change. One without a time counts at all times.
   */
  public List<Unknown> unknown() {
    return all.stream()
        .filter(line -> line.message().isUnread())
        .map(line ->
            timeMs(line)
                .map(ms -> new Unknown(ms - MOST_DELAY_MS, knownAgainMs(line, ms), line))
                .orElse(new Unknown(Long.MIN_VALUE, Long.MAX_VALUE, line)))
        .toList();
  }

  private long knownAgainMs(LogLine unread, long ms) {
    for (Map.Entry<Long, List<LogLine>> later : dated.tailMap(ms, false).entrySet()) {
      if (later.getKey() > ms + MOST_DELAY_MS
          || later.getValue().stream()
              .anyMatch(line -> line.node() >= 0 && line.node() == unread.node())) {
        return later.getKey() + MOST_DELAY_MS;
      }
    }
    return Long.MAX_VALUE;
  }

  /** By the lines of one node; for -1, by those whose node is unknown. */
  public LoggedRetention of(int node) {
    return new LoggedRetention(all.stream().filter(line -> line.node() == node).toList(), clock);
  }

  public boolean isEmpty() {
    return lines.isEmpty();
  }

  public OptionalLong lowestMs() {
    return values(lines).flatMapToLong(OptionalLong::stream).min();
  }

  /**
   * Each value holds up to the next line, and one without a time may have held at any time.
   *
   * @param mayLackLines whether the line of a change can be missing, so that each value may have
   *     held since the line before it
   */
  public List<Period> periods(boolean mayLackLines) {
    List<Period> periods = new ArrayList<>();
    dated.forEach((ms, shown) -> {
      Long before = dated.lowerKey(ms);
      Long next = dated.higherKey(ms);
      long fromMs = before == null ? Long.MIN_VALUE : mayLackLines ? before : ms;
      long untilMs = next == null ? Long.MAX_VALUE : next + MOST_DELAY_MS;
      values(shown).forEach(value -> append(new Period(fromMs, untilMs, value), periods));
    });
    if (mayLackLines || dated.isEmpty()) {
      values(undated)
          .forEach(value -> periods.add(new Period(Long.MIN_VALUE, Long.MAX_VALUE, value)));
    }
    return periods;
  }

  /** Most lines repeat the value before them. */
  private static void append(Period next, List<Period> periods) {
    int last = periods.size() - 1;
    if (last >= 0 && periods.get(last).valueMs.equals(next.valueMs)) {
      periods.set(last, new Period(periods.get(last).fromMs, next.untilMs, next.valueMs));
    } else {
      periods.add(next);
    }
  }

  private static Stream<OptionalLong> values(List<LogLine> shown) {
    return shown.stream().map(LogLine::message).flatMap(LoggedRetention::values).distinct();
  }

  private static Stream<OptionalLong> values(LogMessage message) {
    if (message.pattern() == LinePattern.BROKER_RETENTION) {
      return Stream.of(message.offset("retentionMs"));
    }
    return message.listsBrokerDefaults()
        ? Stream.of(message.deleteRetentionMs(), OptionalLong.empty())
        : Stream.of(message.deleteRetentionMs());
  }

  /** The lines show nothing about the time before this one; MAX_VALUE if none has a time. */
  public long knownSinceMs() {
    return dated.isEmpty() ? Long.MAX_VALUE : dated.firstKey() - MOST_DELAY_MS;
  }

  /**
   * Whether a topic's first line only repeats its settings, as a broker on KRaft does at its start.
   * All running brokers log a change.
   *
   * @param startMs how long a start can take
   */
  public boolean beginsWithStart(LoggedRetention ofBrokers, long startMs) {
    Map.Entry<Long, List<LogLine>> first = dated.firstEntry();
    if (first == null) {
      return false;
    }
    long ms = first.getKey();
    int node = first.getValue().get(0).node();
    return !ofBrokers.of(node).dated.subMap(ms - startMs, ms + startMs).isEmpty()
        && dated.headMap(ms + MOST_DELAY_MS).values().stream()
            .flatMap(List::stream)
            .allMatch(line -> line.node() == node);
  }

  /** Of the last line; MIN_VALUE if there is none. */
  public long lastLineMs() {
    return dated.isEmpty() ? Long.MIN_VALUE : dated.lastKey();
  }
}
