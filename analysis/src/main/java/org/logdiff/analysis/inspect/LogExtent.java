package org.logdiff.analysis.inspect;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.analysis.evidence.replica.LogEnd;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.index.OffsetIndexLookup;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.SegmentFiles;

/**
 * From where to where a replica's log goes.
 *
 * @param startOffset the first offset
 * @param endOffset the offset after the last batch
 */
public record LogExtent(long startOffset, long endOffset) {

  /**
   * Looks at the names of segments and, led by the index, at the end of the last one.
   *
   * @param directory of the partition
   * @param storedLogStart of the checkpoint, if there is an entry
   * @return empty if there is no segment
   * @throws IOException if the directory or the last segment cannot be read
   */
  public static Optional<LogExtent> of(
      EvidenceView view, Path directory, OptionalLong storedLogStart) throws IOException {
    List<SegmentFiles> segments =
        PartitionDirectory.list(view, directory)
            .map(PartitionDirectory::segments)
            .orElse(List.of());
    if (segments.isEmpty()) {
      return Optional.empty();
    }
    long first = segments.get(0).baseOffset();
    return Optional.of(
        new LogExtent(
            Math.max(first, storedLogStart.orElse(first)),
            end(view, segments.get(segments.size() - 1))));
  }

  /**
   * Whether the log has offsets below its first segment, as with tiered storage. Retention would
   * have raised the checkpoint, or removed the entry.
   *
   * @param storedLogStart of the checkpoint, if there is an entry
   */
  public boolean isLocal(OptionalLong storedLogStart) {
    return storedLogStart.orElse(startOffset) < startOffset;
  }

  private static long end(EvidenceView view, SegmentFiles last) throws IOException {
    try (ReadOnlyFile log = view.open(last.log().path())) {
      if (last.offsetIndex().isEmpty()) {
        return LogEnd.of(log, last.baseOffset(), Optional.empty());
      }
      try (OffsetIndexLookup index =
          OffsetIndexLookup.open(view, last.offsetIndex().get().path())) {
        return LogEnd.of(log, last.baseOffset(), Optional.of(index));
      }
    }
  }

  public boolean covers(long offset) {
    return startOffset <= offset && offset < endOffset;
  }
}
