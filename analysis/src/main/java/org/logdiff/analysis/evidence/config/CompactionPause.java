package org.logdiff.analysis.evidence.config;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The compaction lags with which logdiff's plans pause compaction. They hold the lags that the
 * topic had before: each is added to a base of thousands of years, as -1 if the topic had none. So
 * the cluster itself remembers how to end the pause, also without a metadata log.
 *
 * <p>Both lags are set, since the minimum may not exceed the maximum, wherever that is set
 * (LogConfig.validateValues, Kafka 3.9.1).
 */
public final class CompactionPause {
  public static final String MIN_LAG = "min.compaction.lag.ms";
  public static final String MAX_LAG = "max.compaction.lag.ms";
  public static final long MIN_LAG_BASE_MS = 100_000_000_000_000L;
  public static final long MAX_LAG_BASE_MS = 2 * MIN_LAG_BASE_MS;

  /** Both lags of a topic that had none of its own, or whose lags were not known. */
  private static final long PLAIN_MS = MIN_LAG_BASE_MS - 1;

  private static final long NONE = -1;

  /** A century. Above this, a maximum with two bases may be a round number that a person chose. */
  private static final long LONGEST_DOUBLED_MS = Duration.ofDays(36_500).toMillis();

  private CompactionPause() {}

  /**
   * The settings that pause compaction. A lag that is left of an earlier pause counts as the value
   * that it holds.
   *
   * @param before by name, the lags that the topic itself has
   */
  public static Map<String, String> settings(Map<String, String> before) {
    long min = unpaused(MIN_LAG, before.get(MIN_LAG));
    long max = unpaused(MAX_LAG, before.get(MAX_LAG));
    Map<String, String> settings = new LinkedHashMap<>();
    settings.put(MIN_LAG, Long.toString(MIN_LAG_BASE_MS + min));
    if (min == NONE && max == NONE) {
      settings.put(MAX_LAG, Long.toString(PLAIN_MS));
    } else if (max < MIN_LAG_BASE_MS + Math.max(0, min)) {
      settings.put(MAX_LAG, Long.toString(MAX_LAG_BASE_MS + max));
    }
    return settings;
  }

  /**
   * Whether a setting only pauses compaction, and so is no value to go back to. Any minimum lag of
   * 3,000 years or more does that, whoever has set it.
   */
  public static boolean isPause(String name, String value) {
    return name.equals(MIN_LAG)
        ? value.matches("\\d+") && Double.parseDouble(value) >= PLAIN_MS
        : isOwn(name, value);
  }

  /** Whether a setting is part of such a pause. */
  public static boolean isOwn(String name, String value) {
    return held(name, value).isPresent();
  }

  /** The earlier value that a setting of such a pause holds. */
  public static Optional<String> earlier(String name, String value) {
    return held(name, value).filter(lag -> lag != NONE).map(Object::toString);
  }

  private static long unpaused(String name, String value) {
    return held(name, value).orElse(number(value));
  }

  /** Empty unless the setting is part of a pause; {@link #NONE} if the topic had no such lag. */
  private static Optional<Long> held(String name, String value) {
    if (!name.equals(MIN_LAG) && !name.equals(MAX_LAG)) {
      return Optional.empty();
    }
    long lag = number(value);
    long rest = lag - base(name);
    if (lag == PLAIN_MS) {
      return Optional.of(NONE);
    } else if (rest >= NONE && rest < PLAIN_MS) {
      return Optional.of(rest);
    }
    return name.equals(MAX_LAG) ? heldByDoubled(rest) : Optional.empty();
  }

  /**
   * If only the minimum had been reverted, earlier releases added the base to the paused maximum,
   * for as long as that was below 300,000,000,000,000.
   *
   * @param rest the maximum without one base
   */
  private static Optional<Long> heldByDoubled(long rest) {
    long lag = rest - MAX_LAG_BASE_MS;
    if (rest == PLAIN_MS || lag == PLAIN_MS || lag == NONE) {
      return Optional.of(NONE);
    }
    return Optional.of(lag).filter(each -> each > 0 && each < LONGEST_DOUBLED_MS);
  }

  private static long base(String name) {
    return name.equals(MIN_LAG) ? MIN_LAG_BASE_MS : MAX_LAG_BASE_MS;
  }

  private static long number(String value) {
    try {
      return Math.max(NONE, Long.parseLong(value));
    } catch (NumberFormatException e) {
      return NONE;
    }
  }
}
