package org.logdiff.analysis.start;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * How much a start reads to recover logs, and how long that may take. Log dirs are recovered side
 * by side; with one thread for each, the slowest decides.
 *
 * @param largest the directories with the most bytes to recover, the largest first
 */
public record Recovery(
    int partitions, int segments, long bytes, long estimatedMs, List<OfLog> largest) {
  /** Assumed, as the next: the files do not tell how fast their disk is. */
  public static final long BYTES_PER_SECOND = 100_000_000;

  /** Recovery of a segment ends with a producer snapshot that is forced to the disk. */
  public static final long MS_PER_SEGMENT = 20;

  private static final int LISTED = 3;

  /** What is recovered of one directory. */
  public record OfLog(Path directory, int segments, long bytes) {
    private long estimatedMs() {
      return bytes / (BYTES_PER_SECOND / 1000) + segments * MS_PER_SEGMENT;
    }
  }

  public static Recovery of(List<LoadedLog> logs) {
    List<OfLog> recovered =
        logs.stream()
            .map(Recovery::of)
            .filter(log -> log.segments() > 0)
            .sorted(Comparator.comparingLong(OfLog::bytes).reversed())
            .toList();
    Map<Path, Long> msByLogDir =
        recovered.stream()
            .collect(
                Collectors.groupingBy(
                    log -> log.directory().resolveSibling(""),
                    Collectors.summingLong(OfLog::estimatedMs)));
    return new Recovery(
        recovered.size(),
        recovered.stream().mapToInt(OfLog::segments).sum(),
        recovered.stream().mapToLong(OfLog::bytes).sum(),
        msByLogDir.values().stream().mapToLong(Long::longValue).max().orElse(0),
        recovered.stream().limit(LISTED).toList());
  }

  private static OfLog of(LoadedLog log) {
    List<LoadedLog.LoadedSegment> recovered =
        log.segments().stream().filter(LoadedLog.LoadedSegment::isRecovered).toList();
    return new OfLog(
        log.directory(),
        recovered.size(),
        recovered.stream().mapToLong(LoadedLog.LoadedSegment::keptBytes).sum());
  }
}
