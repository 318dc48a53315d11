package org.logdiff.analysis.diagnosis.cleaner.obstacle;

import java.io.IOException;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ReplicaConfig;

/**
 * What a check of retention deletes. Source: {@code UnifiedLog.deleteOldSegments}, Kafka 4.4.0.
 *
 * @param retentionMs negative for no limit, as {@code retentionBytes}
 */
public record RetentionRule(long retentionMs, long retentionBytes) {
  /** The default of {@code message.timestamp.after.max.ms} since Kafka 4.0. */
  public static final long TOLERATED_SKEW_MS = Duration.ofHours(1).toMillis();

  private static final long YEAR_MS = Duration.ofDays(365).toMillis();

  /** The segments of a log, by their number; the last is the active one. */
  public interface Segments {
    int count();

    long sizeBytes(int segment);

    /** The base offset of the next one, or the log end. */
    long endOffset(int segment);

    /** Without timestamps, the time of its file. */
    long largestTimestampMs(int segment) throws IOException;
  }

  /** Of a topic whose segments are not uploaded to tiered storage. */
  public static RetentionRule of(ReplicaConfig config) {
    return config.isDeleted()
        ? new RetentionRule(
            config.longValue(ConfigKey.RETENTION_MS), config.longValue(ConfigKey.RETENTION_BYTES))
        : new RetentionRule(-1, -1);
  }

  /**
   * How many of the first segments go: by the log start, then by size, then by time.
   *
   * @param keptFromOffset no segment goes that reaches it: the high watermark, or the first offset
   *     that is not uploaded
   * @throws IOException if the medium fails
   */
  public int expired(Segments log, long logStartOffset, long keptFromOffset, long atMs)
      throws IOException {
    int count = 0;
    while (count + 1 < log.count() && log.endOffset(count) <= logStartOffset) {
      count++;
    }
    long bytes = IntStream.range(count, log.count()).mapToLong(log::sizeBytes).sum();
    while (retentionBytes >= 0
        && canGo(log, count, keptFromOffset)
        && bytes - log.sizeBytes(count) >= retentionBytes) {
      bytes -= log.sizeBytes(count++);
    }
    while (retentionMs >= 0
        && canGo(log, count, keptFromOffset)
        && isOld(log.largestTimestampMs(count), atMs)) {
      count++;
    }
    return count;
  }

  private static boolean canGo(Segments log, int i, long keptFromOffset) {
    return i < log.count()
        && log.endOffset(i) <= keptFromOffset
        && (i + 1 < log.count() || log.sizeBytes(i) > 0);
  }

  public boolean isOld(long timestampMs, long atMs) {
    return retentionMs >= 0 && atMs - timestampMs > retentionMs;
  }

  /** The first moment at which a timestamp is old; empty for never. */
  public OptionalLong oldFromMs(long timestampMs) {
    OptionalLong last =
        retentionMs < 0 ? OptionalLong.empty() : Ages.reachedAtMs(timestampMs, retentionMs);
    return last.isEmpty() ? last : OptionalLong.of(last.getAsLong() + 1);
  }

  /**
   * Whether a timestamp lies so far ahead that its segment stays twice as long as it should, or a
   * year longer.
   */
  public boolean isFarAhead(long timestampMs, long atMs) {
    return retentionMs >= 0
        && timestampMs > atMs
        && timestampMs - atMs > Math.max(TOLERATED_SKEW_MS, Math.min(retentionMs, YEAR_MS));
  }
}
