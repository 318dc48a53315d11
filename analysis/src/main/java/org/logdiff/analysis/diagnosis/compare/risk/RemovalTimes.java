package org.logdiff.analysis.diagnosis.compare.risk;

import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ReplicaConfig;

/**
 * When at the earliest a replica's cleaner can remove what it has: what is stamped, with the first
 * pass after its horizon; what is not, {@code delete.retention.ms} after the first pass that can
 * stamp it. A pass needs a segment to clean that is older than {@code min.compaction.lag.ms}.
 *
 * <p>Tombstones of magic 0 and 1 may go with the next pass, for brokers up to 3.9 go by the files'
 * times. A marker does not go as long as a value of its transaction is the latest record of its key
 * on that replica (the marker law). If that holds for all copies it is not at risk; such are
 * counted. A removal that is a thousand years away counts as never: while compaction is paused,
 * what is needed is kept, and not at risk unless a replica that is behind could follow one that
 * lacks it already.
 */
final class RemovalTimes {
  /** Not as long as the configuration stays as it is. */
  static final long NEVER = Long.MAX_VALUE;

  /** What waits for a thousand years never comes. */
  private static final long MILLENNIUM_MS = Duration.ofDays(365_000).toMillis();

  private final List<ReplicaConfig> configs;
  private final long[] firstPassMs;

  /**
   * @param configs per replica
   * @param dirtySegmentMs per replica: the latest timestamp in the first segment that is dirty
   */
  RemovalTimes(long atMs, List<ReplicaConfig> configs, long[] dirtySegmentMs) {
    this.configs = configs;
    firstPassMs = new long[configs.size()];
    for (int r = 0; r < firstPassMs.length; r++) {
      long lagMs = configs.get(r).longValue(ConfigKey.MIN_COMPACTION_LAG_MS);
      firstPassMs[r] = lagMs == 0 ? atMs : Math.max(atMs, sum(dirtySegmentMs[r], lagMs));
    }
  }

  /**
   * The earliest time at which a tombstone of magic 0 or 1 may go: brokers up to 3.9 go by the
   * files' times and not by horizons, so that it may be with the next pass.
   */
  long earliestOfLegacyMs(int replica) {
    return firstPassMs[replica];
  }

  /** The earliest time at which a batch may lose its tombstones or marker on a replica. */
  long earliestMs(int replica, OptionalLong deleteHorizonMs) {
    return deleteHorizonMs.isPresent()
        ? Math.max(deleteHorizonMs.getAsLong(), firstPassMs[replica])
        : sum(firstPassMs[replica], configs.get(replica).longValue(ConfigKey.DELETE_RETENTION_MS));
  }

  /** The earliest time at which a tombstone or marker that is written at some time may go. */
  static long earliestOfWrittenAt(long writtenMs, ReplicaConfig config) {
    return sum(
        sum(writtenMs, config.longValue(ConfigKey.MIN_COMPACTION_LAG_MS)),
        config.longValue(ConfigKey.DELETE_RETENTION_MS));
  }

  private static long sum(long ms, long more) {
    return ms == NEVER || more >= MILLENNIUM_MS ? NEVER : ms + more;
  }
}
