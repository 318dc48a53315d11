package org.logdiff.analysis.diagnosis.cleaner.obstacle;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.evidence.replica.EvidenceKind;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;

/**
 * Since when a pass has been due on a replica: by the first closed segments that together were
 * dirty enough, or by a record that {@code max.compaction.lag.ms} wants cleaned. A segment counts
 * from when it was closed, which is when the next one began: until then no pass takes it, however
 * old it is. Ratio and ages are the cleaner's own, see {@code CleaningRange}.
 *
 * @param closedSegments how many closed segments were dirty then
 * @param sinceMs milliseconds since 1970
 * @param cleanBytes of the segments that begin below the first dirty offset
 * @param setting what makes it due
 */
public record DuePass(
    int closedSegments, long sinceMs, long cleanBytes, long dirtyBytes, ConfigValue setting) {

  /** So long after a segment could have been cleaned, its cleaner does not only take its time. */
  public static final long PATIENCE_MS = Duration.ofDays(1).toMillis();

  public double dirtyRatio() {
    return (double) dirtyBytes / (cleanBytes + dirtyBytes);
  }

  /**
   * The one that was due first, if the log went on for more than a day after that.
   *
   * @param times of the replica's segments
   * @throws IOException if the medium fails
   */
  public static Optional<DuePass> missed(
      Replica replica, int r, ReplicaConfig config, SegmentTimes times) throws IOException {
    return replica.inventory().knows(EvidenceKind.CLEANER_CHECKPOINT)
        ? of(replica, r, config, times)
            .filter(pass -> times.latestMs(r) - pass.sinceMs() > PATIENCE_MS)
        : Optional.empty();
  }

  /** The one that was due first. */
  static Optional<DuePass> of(Replica replica, int r, ReplicaConfig config, SegmentTimes times)
      throws IOException {
    int first = FirstDirty.segment(replica);
    long cleanBytes = bytesBelow(replica, FirstDirty.offset(replica));
    long minLagMs = config.longValue(ConfigKey.MIN_COMPACTION_LAG_MS);
    long maxLagMs = config.longValue(ConfigKey.MAX_COMPACTION_LAG_MS);
    double leastRatio = config.doubleValue(ConfigKey.MIN_CLEANABLE_DIRTY_RATIO);
    Optional<DuePass> earliest = Optional.empty();
    long dirtyBytes = 0;
    for (int s = first; s + 1 < replica.segments().size(); s++) {
      dirtyBytes += replica.segments().get(s).originalBytes();
      long writtenMs = times.latestMs(r, s);
      long closedMs = firstTimestampMs(replica.segments().get(s + 1));
      if (dirtyBytes == 0 || writtenMs < 0 || closedMs < 0) {
        continue;
      }
      if (times.latestMs(r) - writtenMs < minLagMs) {
        break;
      }
      long cleanableMs = Math.max(closedMs, writtenMs + minLagMs);
      int closed = s + 1 - first;
      long firstMs = firstTimestampMs(replica.segments().get(s));
      if (firstMs > 0 && times.latestMs(r) - firstMs > maxLagMs) {
        DuePass byAge =
            new DuePass(
                closed,
                Math.max(cleanableMs, firstMs + maxLagMs),
                cleanBytes,
                dirtyBytes,
                config.value(ConfigKey.MAX_COMPACTION_LAG_MS));
        earliest = earlier(earliest, byAge);
      }
      DuePass byRatio =
          new DuePass(
              closed,
              cleanableMs,
              cleanBytes,
              dirtyBytes,
              config.value(ConfigKey.MIN_CLEANABLE_DIRTY_RATIO));
      if (byRatio.dirtyRatio() > leastRatio) {
        return Optional.of(earlier(earliest, byRatio).orElseThrow());
      }
    }
    return earliest;
  }

  private static Optional<DuePass> earlier(Optional<DuePass> one, DuePass other) {
    return one.isPresent() && one.get().sinceMs <= other.sinceMs ? one : Optional.of(other);
  }

  /** When a segment began; -1 if nothing says. */
  static long firstTimestampMs(Segment segment) throws IOException {
    SegmentCursor batch = SegmentCursor.ofHeaders();
    batch.open(segment.log(), segment.baseOffset());
    return batch.next() == SpanKind.BATCH ? batch.maxTimestamp() : SegmentTimes.NO_TIMESTAMP;
  }

  static long bytesBelow(Replica replica, long offset) {
    return replica.segments().stream()
        .filter(segment -> segment.baseOffset() < offset)
        .mapToLong(Segment::originalBytes)
        .sum();
  }
}
