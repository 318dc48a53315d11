package org.logdiff.analysis.compare.logged;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import org.logdiff.analysis.brokerlog.LogLine;

/** A topic's delete.retention.ms over time, by the lines that show the topic's settings. */
public final class LoggedRetention {
  /** The brokers log a change at slightly different times. */
  private static final long MOST_DELAY_MS = 10_000;

  /**
   * @param valueMs empty if the topic did not set it, or if no line covers the period
   */
  public record Period(long fromMs, long untilMs, OptionalLong valueMs) {}

  private final TreeMap<Long, OptionalLong> values = new TreeMap<>();

  /** Of lines that cannot be placed in time. */
  private final List<OptionalLong> undated = new ArrayList<>();

  LoggedRetention(List<LogLine> lines, Function<LogLine, Optional<Clocks.Moment>> clock) {
    for (LogLine line : lines) {
      OptionalLong value = line.message().deleteRetentionMs();
      clock
          .apply(line)
          .filter(moment -> moment.group() == 0)
          .ifPresentOrElse(
              moment ->
                  values.merge(
                      moment.ms(),
                      value,
                      (one, other) -> one.orElse(-1) <= other.orElse(-1) ? one : other),
              () -> undated.add(value));
    }
  }

  public boolean isEmpty() {
    return values.isEmpty() && undated.isEmpty();
  }

  /** Each value holds from its line to the next one. */
  public List<Period> asLogged() {
    List<Period> periods = new ArrayList<>();
    values.forEach(
        (ms, value) ->
            periods.add(new Period(periods.isEmpty() ? Long.MIN_VALUE : ms, until(ms), value)));
    if (values.isEmpty()) {
      undated.stream()
          .max(Comparator.comparingLong(value -> value.orElse(Long.MAX_VALUE)))
          .ifPresent(value -> periods.add(new Period(Long.MIN_VALUE, Long.MAX_VALUE, value)));
    }
    return periods;
  }

  /**
   * The line of a change can be missing, so each value may have held since the line before it.
   * Nothing is known before the first line.
   */
  public List<Period> atWorst() {
    List<Period> periods = new ArrayList<>();
    periods.add(
        new Period(
            Long.MIN_VALUE,
            values.isEmpty() ? Long.MAX_VALUE : values.firstKey() - MOST_DELAY_MS,
            OptionalLong.empty()));
    values.forEach(
        (ms, value) ->
            periods.add(
                new Period(
                    Objects.requireNonNullElse(values.lowerKey(ms), Long.MIN_VALUE),
                    until(ms),
                    value)));
    undated.stream()
        .distinct()
        .forEach(value -> periods.add(new Period(Long.MIN_VALUE, Long.MAX_VALUE, value)));
    return periods;
  }

  private long until(long ms) {
    Long next = values.higherKey(ms);
    return next == null ? Long.MAX_VALUE : next + MOST_DELAY_MS;
  }

  /** Of the last line; MIN_VALUE if there is none. */
  public long lastLineMs() {
    return values.isEmpty() ? Long.MIN_VALUE : values.lastKey();
  }
}
