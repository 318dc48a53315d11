package org.logdiff.analysis.compare.evidence;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.analysis.compare.logged.LoggedRetention;
import org.logdiff.analysis.config.ConfigKey;
import org.logdiff.analysis.config.TopicConfiguration;

/**
 * The values that a topic's {@code delete.retention.ms} had over time, on any broker with a
 * replica.
 *
 * <p>Only the values in force during an absence from the ISR decide what that absence can lose. A
 * cleaner does not pass the high watermark, so it reaches a record that a replica lacks only after
 * the replica has left the ISR, and it stamps the delete horizon with the value of that moment.
 * Source: {@code LogCleanerManager.cleanableOffsets}, {@code Cleaner.cleanSegments}, Kafka 4.4.0.
 */
public final class DeleteRetention {
  static final DeleteRetention UNKNOWN = new DeleteRetention(List.of());

  /** For so long after a change, a broker is assumed to be able to use the old value still. */
  private static final long MOST_DELAY_MS = 10_000;

  /**
   * The shortest value of some time; Kafka's default where none was set, and 0 if nothing is known.
   *
   * @param isCertain whether the metadata sets it, so that no properties file can have set less
   */
  record Shortest(long ms, boolean isCertain) {}

  private record Period(long fromMs, long untilMs, long valueMs, boolean isCertain) {}

  private final List<Period> periods;

  private DeleteRetention(List<Period> periods) {
    this.periods = periods;
  }

  /**
   * @param nodeIds of the brokers with a replica
   */
  public static DeleteRetention of(TopicConfiguration configuration, List<Integer> nodeIds) {
    List<Period> periods = new ArrayList<>();
    for (int nodeId : nodeIds) {
      List<TopicConfiguration.InForce> values =
          configuration.history(ConfigKey.DELETE_RETENTION_MS, Optional.of(nodeId));
      for (int i = 0; i < values.size(); i++) {
        periods.add(
            new Period(
                i == 0 ? Long.MIN_VALUE : values.get(i).fromMs(),
                i + 1 == values.size()
                    ? Long.MAX_VALUE
                    : values.get(i + 1).fromMs() + MOST_DELAY_MS,
                values.get(i).value().asLong(),
                values.get(i).value().setting().isPresent()));
      }
    }
    return new DeleteRetention(periods);
  }

  /** Between two times by the controller's clock, both included. */
  Shortest between(long fromMs, long untilMs) {
    List<Period> inForce =
        periods.stream().filter(each -> each.fromMs <= untilMs && fromMs <= each.untilMs).toList();
    return new Shortest(
        inForce.stream().mapToLong(Period::valueMs).min().orElse(0),
        !inForce.isEmpty() && inForce.stream().allMatch(Period::isCertain));
  }

  Shortest during(ClusterWord.Absence absence) {
    return between(
        absence.isLeftBefore() ? Long.MIN_VALUE : absence.fromMs(),
        absence.isOver() ? absence.untilMs() : Long.MAX_VALUE);
  }

  /** Whether the metadata shows that an absence ended before anything could be removed in it. */
  public boolean rulesOut(ClusterWord.Absence absence) {
    Shortest retention = during(absence);
    return retention.isCertain() && absence.isShorterThan(retention.ms());
  }

  Shortest ever() {
    return between(Long.MIN_VALUE, Long.MAX_VALUE);
  }

  /** The lowest value of all times; empty if a properties file may have set a lower one. */
  public Optional<Long> certainLowestMs() {
    return Optional.of(ever()).filter(Shortest::isCertain).map(Shortest::ms);
  }

  /** Whether an absence outlasted the value that is known, or else Kafka's default. */
  public boolean isProbablyLong(ClusterWord.Absence absence) {
    return !absence.isShorterThan(during(absence).ms());
  }

  /**
   * By the brokers' text logs. From the last line on, the values of the metadata log count too.
   *
   * @param defaultMs holds where the topic sets no value
   */
  public DeleteRetention withLogged(
      List<LoggedRetention.Period> logged, long lastLineMs, long defaultMs) {
    List<Period> all = new ArrayList<>();
    logged.forEach(
        each ->
            all.add(
                new Period(
                    each.fromMs(),
                    each.untilMs(),
                    each.valueMs().orElse(defaultMs),
                    each.valueMs().isPresent())));
    periods.stream()
        .filter(each -> each.isCertain && each.untilMs >= lastLineMs)
        .forEach(
            each ->
                all.add(
                    new Period(
                        Math.max(each.fromMs, lastLineMs), each.untilMs, each.valueMs, true)));
    return new DeleteRetention(all);
  }

  /** Empty if the value changed between two times, or is not certain. */
  public OptionalLong onlyValueMs(long fromMs, long untilMs) {
    Shortest shortest = between(fromMs, untilMs);
    return shortest.isCertain()
            && periods.stream()
                .allMatch(
                    each ->
                        each.fromMs > untilMs
                            || fromMs > each.untilMs
                            || each.valueMs == shortest.ms())
        ? OptionalLong.of(shortest.ms())
        : OptionalLong.empty();
  }
}
