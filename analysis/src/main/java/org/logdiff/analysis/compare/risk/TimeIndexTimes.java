package org.logdiff.analysis.compare.risk;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.cleaner.obstacle.SegmentTimes;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.format.index.TimeIndex;
import org.logdiff.format.index.TimeIndexEntry;
import org.logdiff.format.layout.LogFile;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.SegmentFiles;

/**
 * Times as the {@code .timeindex} files have them in their last entries, without reading the logs.
 * That of a closed segment is its latest; a running broker's active segment may lack its own. An
 * index that cannot be read tells no time.
 */
final class TimeIndexTimes implements SegmentTimes {
  private final long[][] latestMs;

  private TimeIndexTimes(long[][] latestMs) {
    this.latestMs = latestMs;
  }

  /**
   * Reads them.
   *
   * @throws IOException if the medium fails
   */
  static TimeIndexTimes read(List<Replica> replicas) throws IOException {
    long[][] latestMs = new long[replicas.size()][];
    for (int r = 0; r < latestMs.length; r++) {
      Replica replica = replicas.get(r);
      latestMs[r] = new long[replica.segments().size()];
      Arrays.fill(latestMs[r], NO_TIMESTAMP);
      Optional<PartitionDirectory> directory = PartitionDirectory.list(replica.directory());
      if (directory.isPresent()) {
        for (SegmentFiles files : directory.get().segments()) {
          read(replica, files, latestMs[r]);
        }
      }
    }
    return new TimeIndexTimes(latestMs);
  }

  private static void read(Replica replica, SegmentFiles files, long[] latestMs) {
    Optional<LogFile> timeIndex = files.timeIndex();
    int segment = replica.segmentOf(files.baseOffset());
    if (timeIndex.isPresent()
        && replica.segments().get(segment).baseOffset() == files.baseOffset()) {
      latestMs[segment] = lastTimestamp(timeIndex.get());
    }
  }

  private static long lastTimestamp(LogFile timeIndex) {
    try {
      return TimeIndex.lastEntry(timeIndex.path())
          .map(TimeIndexEntry::timestamp)
          .orElse(NO_TIMESTAMP);
    } catch (IOException e) {
      return NO_TIMESTAMP;
    }
  }

  @Override
  public long latestMs(int replica, int segment) {
    return latestMs[replica][segment];
  }

  @Override
  public long latestMs(int replica) {
    return Arrays.stream(latestMs[replica]).max().orElse(NO_TIMESTAMP);
  }
}
