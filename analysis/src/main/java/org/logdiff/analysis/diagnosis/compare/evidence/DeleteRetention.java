package org.logdiff.analysis.diagnosis.compare.evidence;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntPredicate;
import org.logdiff.analysis.diagnosis.assess.FactSource;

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

  /** When causes are ranked, an outage up to this length is taken for a restart. */
  public static final long LONGEST_RESTART_MS = 600_000;

  /**
   * The shortest value of some time.
   *
   * @param ms the most likely one, which may only rank causes; 0 if nothing is known
   * @param provenMs a shorter absence has cost nothing
   * @param restartMs a shorter absence is taken for a restart. It has cost nothing unless the value
   *     was raised before it was seen, so this may only rank causes
   */
  record Shortest(long ms, boolean isCertain, long provenMs, long restartMs) {}

  /**
   * A value that may have been in force between two times, both included.
   *
   * @param node the broker that went by it, or {@link #ANY_NODE}
   */
  public record Period(long fromMs, long untilMs, long valueMs, FactSource source, int node) {
    private static final int ANY_NODE = -1;

    public Period(long fromMs, long untilMs, long valueMs, FactSource source) {
      this(fromMs, untilMs, valueMs, source, ANY_NODE);
    }

    public Period on(int broker) {
      return new Period(fromMs, untilMs, valueMs, source, broker);
    }

    boolean isCertain() {
      return source.provesThePast();
    }

    long restartMs(long byHorizonsMs) {
      return isCertain()
          ? valueMs
          : Math.min(
              source == FactSource.PRESENT_SETTING ? valueMs : byHorizonsMs, LONGEST_RESTART_MS);
    }
  }

  private final List<Period> periods;

  /** The least that the present value can be, by {@link DeleteHorizons}. */
  private final long byHorizonsMs;

  public DeleteRetention(List<Period> periods) {
    this(periods.stream().distinct().toList(), 0);
  }

  private DeleteRetention(List<Period> periods, long byHorizonsMs) {
    this.periods = periods;
    this.byHorizonsMs = byHorizonsMs;
  }

  DeleteRetention withHorizons(long leastMs) {
    return new DeleteRetention(periods, leastMs);
  }

  /** Between two times by the controller's clock, both included. */
  Shortest between(long fromMs, long untilMs) {
    return between(fromMs, untilMs, node -> true);
  }

  /** The same on some brokers. */
  Shortest between(long fromMs, long untilMs, IntPredicate nodes) {
    List<Period> inForce =
        periods.stream()
            .filter(each -> each.fromMs <= untilMs && fromMs <= each.untilMs)
            .filter(each -> each.node == Period.ANY_NODE || nodes.test(each.node))
            .toList();
    return new Shortest(
        inForce.stream().mapToLong(Period::valueMs).min().orElse(0),
        !inForce.isEmpty() && inForce.stream().allMatch(Period::isCertain),
        inForce.stream().mapToLong(each -> each.isCertain() ? each.valueMs : 0).min().orElse(0),
        inForce.stream().mapToLong(each -> each.restartMs(byHorizonsMs)).min().orElse(0));
  }

  Shortest during(ClusterWord.Absence absence) {
    return between(
        absence.isLeftBefore() ? Long.MIN_VALUE : absence.fromMs(),
        absence.isOver() ? absence.untilMs() : Long.MAX_VALUE);
  }

  /** Whether a tombstone that was written after one time is certainly still there at another. */
  public boolean keepsAllBetween(long fromMs, long untilMs) {
    return untilMs - fromMs < between(fromMs, untilMs).provenMs();
  }

  /** The most likely value between two times; empty if no history of the topic is given. */
  public OptionalLong likelyMs(long fromMs, long untilMs) {
    return periods.isEmpty()
        ? OptionalLong.empty()
        : OptionalLong.of(between(fromMs, untilMs).ms());
  }

  /** Whether the metadata shows that an absence ended before anything could be removed in it. */
  public boolean rulesOut(ClusterWord.Absence absence) {
    return absence.isShorterThan(during(absence).provenMs());
  }

  /**
   * Whether an absence may have outlasted the value, and was more than a restart if that is
   * unknown.
   */
  public boolean mayBeLong(ClusterWord.Absence absence) {
    Shortest kept = during(absence);
    return !absence.isShorterThan(
        kept.isCertain() ? kept.ms() : Math.min(kept.ms(), LONGEST_RESTART_MS));
  }

  /** Whether a value from this source may be needed to rule an absence out. */
  public boolean rulesOutBy(FactSource source, ClusterWord.Absence absence) {
    return periods.stream()
        .anyMatch(each ->
            each.source == source
                && absence.isShorterThan(each.valueMs)
                && each.fromMs <= absence.untilMs()
                && absence.fromMs() <= each.untilMs);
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

  /** Empty if the value changed between two times, or is not certain. */
  public OptionalLong onlyValueMs(long fromMs, long untilMs) {
    Shortest shortest = between(fromMs, untilMs);
    return shortest.isCertain()
            && periods.stream()
                .allMatch(each ->
                    each.fromMs > untilMs || fromMs > each.untilMs || each.valueMs == shortest.ms())
        ? OptionalLong.of(shortest.ms())
        : OptionalLong.empty();
  }
}
