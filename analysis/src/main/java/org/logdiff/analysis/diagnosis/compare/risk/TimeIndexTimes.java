package org.logdiff.analysis.diagnosis.compare.risk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.SegmentTimes;
import org.logdiff.analysis.evidence.replica.ActiveSegmentTime;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.index.TimeIndex;
import org.logdiff.format.index.TimeIndexEntry;
import org.logdiff.format.layout.LogFileName;

/**
 * Times as the {@code .timeindex} files have them in their last entries. The active segment's last
 * batches count too. An index that cannot be read tells no time.
 */
final class TimeIndexTimes implements SegmentTimes {
  private final List<Replica> replicas;

  /** A replica's row is null until somebody asks about that replica. */
  private final long[][] latestMs;

  private TimeIndexTimes(List<Replica> replicas) {
    this.replicas = replicas;
    latestMs = new long[replicas.size()][];
  }

  static TimeIndexTimes read(List<Replica> replicas) {
    return new TimeIndexTimes(replicas);
  }

  private long[] of(int r) {
    if (latestMs[r] == null) {
      Replica replica = replicas.get(r);
      latestMs[r] =
          replica.segments().stream()
              .mapToLong(segment ->
                  // A closed segment's entry was read when the segment was opened.
                  segment
                      .extent()
                      .lastTimed()
                      .map(TimeIndexEntry::timestamp)
                      .orElseGet(() -> lastTimestamp(replica, segment)))
              .toArray();
    }
    return latestMs[r];
  }

  private static long lastTimestamp(Replica replica, Segment segment) {
    EvidenceView view = replica.view();
    Path directory = replica.directory();
    Path log = file(directory, LogFileName.Kind.LOG, segment);
    try {
      // Beside a .log.swap, a time index without its own log is a leftover.
      if (!log.equals(segment.log().path()) && view.describe(log) == null) {
        return NO_TIMESTAMP;
      }
      Path index = file(directory, LogFileName.Kind.TIME_INDEX, segment);
      if (replica.segmentOf(segment.baseOffset()) + 1 == replica.segments().size()) {
        return ActiveSegmentTime.largestMs(
            view, segment, view.describe(index) == null ? Optional.empty() : Optional.of(index));
      }
      return TimeIndex.lastEntry(view, index).map(TimeIndexEntry::timestamp).orElse(NO_TIMESTAMP);
    } catch (IOException e) {
      return NO_TIMESTAMP;
    }
  }

  private static Path file(Path directory, LogFileName.Kind kind, Segment segment) {
    return directory.resolve(LogFileName.of(kind, segment.baseOffset()).name());
  }

  @Override
  public long latestMs(int replica, int segment) {
    return of(replica)[segment];
  }

  @Override
  public long latestMs(int replica) {
    return Arrays.stream(of(replica)).max().orElse(NO_TIMESTAMP);
  }
}
