package org.logdiff.analysis.diagnosis.cleaner.obstacle;

import java.time.Duration;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.cleaner.CleaningRange;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.Obstacle.Kind;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ConfigOrigin;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.evidence.words.Figures;

/**
 * The broker's settings that stop or delay the cleaner for all its partitions. Source: {@code
 * LogManager.startup}, {@code LogCleaner.startup} and {@code CleanerThread.doWork}, Kafka 4.2.1.
 */
public final class CleanerSettings {
  /** A shorter delay is what people expect of compaction anyway. */
  private static final long NOTABLE_DELAY_MS = Duration.ofMinutes(10).toMillis();

  /** At this rate, the cleaner sleeps for 15 seconds after reading from a disk of 500 MB/s. */
  private static final double LOW_BYTES_PER_SECOND = 10_000_000;

  private CleanerSettings() {}

  /**
   * The throttle, if a change of the cleaner's settings would block the broker for long. {@code
   * LogCleaner.reconfigure} waits for the cleaner's threads, on the thread that applies metadata. A
   * cleaner reads at full speed for 300 ms, and {@code Throttler.maybeThrottle} then sleeps until
   * those bytes fit the old rate (Kafka 4.4.0).
   */
  public static Optional<ConfigValue> lowThrottle(ReplicaConfig config) {
    return Optional.of(config.value(ConfigKey.LOG_CLEANER_IO_MAX_BYTES_PER_SECOND))
        .filter(rate -> rate.asDouble() < LOW_BYTES_PER_SECOND);
  }

  /**
   * The setting that leaves the broker without a cleaner thread. Only its properties file can do
   * that: {@code LogCleaner.validateReconfiguration} refuses a dynamic change to 0 threads.
   */
  public static Optional<ConfigValue> switchedOffBy(ReplicaConfig config) {
    ConfigValue enable = config.value(ConfigKey.LOG_CLEANER_ENABLE);
    ConfigValue threads = config.value(ConfigKey.LOG_CLEANER_THREADS);
    return (enable.asBoolean()
            ? Optional.of(threads).filter(value -> value.asLong() == 0)
            : Optional.of(enable))
        .filter(value -> value.origin() == ConfigOrigin.GIVEN);
  }

  /**
   * @param bytes that are not compacted yet
   */
  public static Optional<Obstacle> disabled(ReplicaConfig config, long bytes) {
    return switchedOffBy(config)
        .map(setting ->
            new Obstacle(
                Kind.CLEANER_DISABLED,
                bytes,
                "%s=%s stops all compaction on this broker%s."
                    .formatted(
                        setting.key().kafkaName(),
                        setting.text(),
                        config.isDeleted()
                            ? ", and also the retention of topics that are compacted"
                            : ""),
                "Nothing is compacted until the broker is restarted without that setting.",
                setting));
  }

  /** What delays a pass that is due. A pass reads the dirty bytes twice and the clean ones once. */
  static Optional<Obstacle> slow(ReplicaConfig config, CleaningRange range) {
    ConfigValue backoff = config.value(ConfigKey.LOG_CLEANER_BACKOFF_MS);
    ConfigValue rate = config.value(ConfigKey.LOG_CLEANER_IO_MAX_BYTES_PER_SECOND);
    long passMs = (long) (1000.0 * (range.cleanBytes() + 2 * range.dirtyBytes()) / rate.asDouble());
    if (Math.max(passMs, backoff.asLong()) <= NOTABLE_DELAY_MS) {
      return Optional.empty();
    }
    return Optional.of(
        passMs > backoff.asLong()
            ? new Obstacle(
                Kind.SLOW_CLEANER,
                range.dirtyBytes(),
                "A pass is due, but %s=%s throttles the cleaner."
                    .formatted(rate.key().kafkaName(), rate.text()),
                "The pass takes at least " + Figures.duration(passMs) + " at that rate.",
                rate)
            : new Obstacle(
                Kind.SLOW_CLEANER,
                range.dirtyBytes(),
                "A pass is due, but an idle cleaner sleeps for " + backoff.readable() + ".",
                "The pass begins when the cleaner wakes up.",
                backoff));
  }
}
