package org.logdiff.analysis.replica;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.SegmentFiles;

/** When a node last wrote to its copy of the metadata log, by the controller's clock. */
public final class MetadataLogEnd {
  private MetadataLogEnd() {}

  /** The timestamp of the last batch; -1 if the log dir has none. */
  public static long timestampMs(EvidenceView view, Path logDir) throws IOException {
    Optional<PartitionDirectory> log =
        PartitionDirectory.list(view, logDir.resolve("__cluster_metadata-0"));
    return log.isEmpty() ? -1 : lastBatchMs(view, log.get().segments());
  }

  private static long lastBatchMs(EvidenceView view, List<SegmentFiles> segments)
      throws IOException {
    long lastMs = -1;
    SegmentCursor batch = SegmentCursor.ofHeaders();
    for (int s = segments.size() - 1; s >= 0 && lastMs < 0; s--) {
      Optional<ReadOnlyFile> log = segments.get(s).log().open(view);
      if (log.isPresent()) {
        try (ReadOnlyFile file = log.get()) {
          batch.open(file, segments.get(s).baseOffset());
          for (SpanKind kind = batch.next(); kind != null; kind = batch.next()) {
            lastMs = kind == SpanKind.BATCH ? batch.maxTimestamp() : lastMs;
          }
        }
      }
    }
    return lastMs;
  }
}
