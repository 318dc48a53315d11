package org.logdiff.analysis.diagnosis.cleaner;

import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.evidence.config.TopicConfiguration;

/**
 * Whether a replica's cleaner can have left a committed tombstone out of its offset map, and later
 * have removed that tombstone without its value (KAFKA-21410).
 *
 * <p>After a pass with a full offset map, the next one begins inside a segment. {@code
 * UnifiedLog.collectAbortedTransactions} gives it all aborted transactions of that segment, but
 * {@code Cleaner.buildOffsetMapForSegment} reads only the ABORT markers from the dirty offset on.
 * So it takes a producer's later transactions for aborted. Kafka 3.9.1, 4.0.2, 4.2.1 and 4.4.0 all
 * do that ({@code FullOffsetMapOracleTest}).
 *
 * <p>The tombstone must therefore be transactional, which the caller checks. Below it, the cleaner
 * must have removed an aborted batch, and the log must have had a map full of keys. The aborted
 * transaction may be older than the value.
 *
 * @param firstRemovedOffset the lowest offset at which the replica can have had an aborted batch
 * @param keysPerPass of the smallest offset map that the broker is known or assumed to have had
 */
public record TombstoneSkipping(long firstRemovedOffset, long keysPerPass, boolean isMapSizeKnown) {
  private static final List<ConfigKey> SETTINGS =
      List.of(
          ConfigKey.LOG_CLEANER_DEDUPE_BUFFER_SIZE,
          ConfigKey.LOG_CLEANER_THREADS,
          ConfigKey.LOG_CLEANER_IO_BUFFER_LOAD_FACTOR);

  /** The answer for one tombstone, the most likely first. */
  public enum Chance {
    POSSIBLE,
    /** The broker's properties file was not given, and would have to set a small offset map. */
    ONLY_WITH_SMALLER_MAP,
    RULED_OUT
  }

  public static TombstoneSkipping of(
      TopicConfiguration configuration, Optional<Integer> nodeId, long firstRemovedOffset) {
    ReplicaConfig last = configuration.last(nodeId);
    return new TombstoneSkipping(
        firstRemovedOffset,
        SETTINGS.stream()
            .flatMap(key -> configuration.history(key, nodeId).stream())
            .mapToLong(
                each -> CleanerConfig.of(configuration.at(nodeId, each.fromMs())).keysPerPass())
            .min()
            .orElseThrow(),
        SETTINGS.stream().allMatch(key -> last.value(key).isKnown()));
  }

  /** For a transactional tombstone at or below an offset. */
  public Chance upTo(long offset) {
    // The aborted batch and its marker each had an offset.
    if (offset < 2 || firstRemovedOffset > offset - 2) {
      return Chance.RULED_OUT;
    } else if (offset >= keysPerPass) {
      return Chance.POSSIBLE;
    }
    return isMapSizeKnown ? Chance.RULED_OUT : Chance.ONLY_WITH_SMALLER_MAP;
  }
}
