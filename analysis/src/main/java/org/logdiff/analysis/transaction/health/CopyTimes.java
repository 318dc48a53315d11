package org.logdiff.analysis.transaction.health;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.witness.ClusterMetadataLog;
import org.logdiff.analysis.witness.PartitionEvent;
import org.logdiff.analysis.witness.PartitionHistory;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.SegmentFiles;

/**
 * When each broker was copied, by the end of its own copy of the metadata log. Another broker's
 * copy may have been taken much later. Serves several threads.
 */
public final class CopyTimes {
  private final EvidenceView view;
  private final List<Path> logDirs;
  private final Map<Integer, Long> byNode = new ConcurrentHashMap<>();

  public CopyTimes(EvidenceView view, List<Path> logDirs) {
    this.view = view;
    this.logDirs = List.copyOf(logDirs);
  }

  /** When a replica's broker was copied, if the replica was in the ISR then; otherwise -1. */
  public long inSyncUntilMs(
      Replica replica, TopicPartition partition, ClusterMetadataLog metadata) {
    Optional<PartitionHistory> history = metadata.partition(partition);
    // A checkpoint beyond the log end shows that the partition was copied before other files were.
    if (history.isEmpty()
        || replica.nodeId().isEmpty()
        || replica.highWatermark().orElse(0) > replica.logEndOffset()) {
      return -1;
    }
    int nodeId = replica.nodeId().get();
    long copiedMs = byNode.computeIfAbsent(nodeId, this::metadataEndMs);
    return history.get().events().stream()
            .filter(event -> event.timestampMs() <= copiedMs)
            .reduce((earlier, later) -> later)
            .map(PartitionEvent::isr)
            .filter(isr -> isr.contains(nodeId))
            .isPresent()
        ? copiedMs
        : -1;
  }

  private long metadataEndMs(int nodeId) {
    long endMs = -1;
    for (Path logDir : logDirs) {
      try {
        if (LogDirectory.nodeIdOf(view, logDir).orElse(-1) == nodeId) {
          Optional<PartitionDirectory> log =
              PartitionDirectory.list(view, logDir.resolve("__cluster_metadata-0"));
          endMs = log.isEmpty() ? endMs : Math.max(endMs, lastBatchMs(view, log.get().segments()));
        }
      } catch (IOException e) {
        return -1; // whoever reads the metadata log says why
      }
    }
    return endMs;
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
