package org.logdiff.analysis.evidence.replica;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.SegmentFiles;

/**
 * Where a node's own copy of the metadata log ends.
 *
 * @param timestampMs of the last batch, by the controller's clock
 * @param modifiedMs of the file with that batch, by the node's clock
 */
public record MetadataLogEnd(long offset, long timestampMs, long modifiedMs) {
  public static final MetadataLogEnd NONE = new MetadataLogEnd(-1, -1, -1);
  public static final String DIRECTORY = "__cluster_metadata-0";

  /** {@link #NONE} if the log dir has no batch of that log. */
  public static MetadataLogEnd in(EvidenceView view, Path logDir) throws IOException {
    Optional<PartitionDirectory> log = PartitionDirectory.list(view, logDir.resolve(DIRECTORY));
    List<SegmentFiles> segments = log.map(PartitionDirectory::segments).orElse(List.of());
    for (int s = segments.size() - 1; s >= 0; s--) {
      List<Segment> opened = new ArrayList<>();
      new SegmentOpener(log.get(), List.of(segments.get(s))).open(opened);
      for (Segment segment : opened) {
        try (segment) {
          LogEnd.Last last = LogEnd.lastOf(segment);
          if (last.timestampMs() >= 0) {
            return new MetadataLogEnd(
                last.offset(), last.timestampMs(), segments.get(s).log().entry().lastModifiedMs());
          }
        }
      }
    }
    return NONE;
  }
}
