package org.logdiff.analysis.command.start;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.check.start.LoadedLog;

/**
 * How much a start reads to recover logs, and how long that may take. Log dirs are recovered side
 * by side; with one thread for each, the slowest decides.
 *
 * @param cachedMs if the files are in the page cache, or the disk is as fast
 * @param estimatedMs if they come from a slow disk
 * @param largest the directories with the most bytes to recover, the largest first
 */
public record Recovery(
    int partitions,
    int segments,
    long bytes,
    long cachedMs,
    long estimatedMs,
    List<OfLog> largest) {
  /** Assumed: the files do not tell how fast their disk is. */
  public static final long DISK_BYTES_PER_SECOND = 100_000_000;

  /** Measured on whole brokers, as the next two; docs/internals/trials.md has the figures. */
  private static final long CACHED_BYTES_PER_SECOND = 1_300_000_000;

  private static final long BATCHES_PER_SECOND = 270_000;

  /** Recovery of a segment ends with a producer snapshot that is forced to the disk. */
  private static final long MS_PER_SEGMENT = 10;

  private static final int LISTED = 3;

  /** What is recovered of one directory. */
  public record OfLog(Path directory, int segments, long batches, long bytes) {
    private long ms(long bytesPerSecond) {
      return bytes / (bytesPerSecond / 1000)
          + batches / (BATCHES_PER_SECOND / 1000)
          + segments * MS_PER_SEGMENT;
    }
  }

  public static Recovery of(List<LoadedLog> logs) {
    List<OfLog> recovered =
        logs.stream()
            .map(Recovery::of)
            .filter(log -> log.segments() > 0)
            .sorted(Comparator.comparingLong(OfLog::bytes).reversed())
            .toList();
    return new Recovery(
        recovered.size(),
        recovered.stream().mapToInt(OfLog::segments).sum(),
        recovered.stream().mapToLong(OfLog::bytes).sum(),
        slowestMs(recovered, CACHED_BYTES_PER_SECOND),
        slowestMs(recovered, DISK_BYTES_PER_SECOND),
        recovered.stream().limit(LISTED).toList());
  }

  private static long slowestMs(List<OfLog> logs, long bytesPerSecond) {
    Map<Path, Long> msByLogDir =
        logs.stream()
            .collect(
                Collectors.groupingBy(
                    log -> log.directory().resolveSibling(""),
                    Collectors.summingLong(log -> log.ms(bytesPerSecond))));
    return msByLogDir.values().stream().mapToLong(Long::longValue).max().orElse(0);
  }

  private static OfLog of(LoadedLog log) {
    List<LoadedLog.LoadedSegment> recovered =
        log.segments().stream().filter(LoadedLog.LoadedSegment::isRecovered).toList();
    return new OfLog(
        log.directory(),
        recovered.size(),
        recovered.stream().mapToLong(LoadedLog.LoadedSegment::recoveredBatches).sum(),
        recovered.stream().mapToLong(LoadedLog.LoadedSegment::keptBytes).sum());
  }
}
