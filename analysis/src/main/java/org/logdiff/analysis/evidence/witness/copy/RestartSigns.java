package org.logdiff.analysis.evidence.witness.copy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.replica.BrokerCopy;
import org.logdiff.analysis.evidence.replica.LogDir;
import org.logdiff.analysis.evidence.replica.MetadataLogEnd;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.format.checkpoint.CleanShutdownMarker;
import org.logdiff.format.checkpoint.LeaderEpochCheckpoint;
import org.logdiff.format.checkpoint.MetaProperties;
import org.logdiff.format.checkpoint.OffsetCheckpoint;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.LogFile;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;
import org.logdiff.format.layout.SegmentFiles;

/**
 * Whether a partition directory was copied while its broker ran, and the clean shutdown file at
 * another moment. A shutdown trims the indexes ({@code AbstractIndex.close}, Kafka 4.4.0).
 */
final class RestartSigns {
  private static final long SAME_TIME_MS = 2_000;

  /** One entry of a time index. */
  private static final int TAIL_BYTES = 12;

  private RestartSigns() {}

  /**
   * Whether a checkpoint was copied after the broker had started again. Such a checkpoint does not
   * fit the partitions that were copied earlier either. A late time alone can come from a copy that
   * has not kept the times, so some partition must show the start too.
   */
  static boolean areInCheckpoints(LogDirectory listing, Supplier<LogDir> files) throws IOException {
    EvidenceView view = listing.view();
    DirectoryEntry cleanShutdown =
        view.describe(listing.path().resolve(CleanShutdownMarker.FILE_NAME));
    if (cleanShutdown == null || !hasCheckpointAfter(listing, cleanShutdown.lastModifiedMs())) {
      return false;
    }
    for (PartitionDirectoryName name : listing.partitions()) {
      Path directory = listing.path().resolve(name.name());
      if (name.state() == PartitionDirectoryName.State.CURRENT
          && areIn(
              new ReplicaSource("", files.get(), directory, name.partition()), cleanShutdown)) {
        return true;
      }
    }
    return false;
  }

  private static boolean hasCheckpointAfter(LogDirectory listing, long stoppedMs)
      throws IOException {
    for (OffsetCheckpoint.Kind kind : OffsetCheckpoint.Kind.values()) {
      DirectoryEntry file = listing.view().describe(listing.path().resolve(kind.fileName()));
      if (file != null && file.lastModifiedMs() > stoppedMs + SAME_TIME_MS) {
        return true;
      }
    }
    return false;
  }

  static boolean areIn(ReplicaSource source, DirectoryEntry cleanShutdown) throws IOException {
    EvidenceView view = source.view();
    List<SegmentFiles> segments =
        PartitionDirectory.list(view, source.directory())
            .map(PartitionDirectory::segments)
            .orElse(List.of());
    if (segments.isEmpty()) {
      return false;
    }
    SegmentFiles active = segments.get(segments.size() - 1);
    if (!isPreallocated(view, active.timeIndex())) {
      return false;
    }
    long stoppedMs = cleanShutdown.lastModifiedMs();
    if (!(source.directory().endsWith(MetadataLogEnd.DIRECTORY)
        ? isIndexOfNextRun(active, stoppedMs)
        : isOpened(source, active, stoppedMs))) {
      return false;
    }
    long writtenMs =
        Math.max(
            active.log().entry().lastModifiedMs(),
            active.timeIndex().orElseThrow().entry().lastModifiedMs());
    // A shutdown writes the recovery points just before that file, unlike somebody who wants to
    // skip the recovery.
    DirectoryEntry recoveryPoints =
        view.describe(
            cleanShutdown.path().resolveSibling(OffsetCheckpoint.Kind.RECOVERY_POINT.fileName()));
    DirectoryEntry meta =
        view.describe(cleanShutdown.path().resolveSibling(MetaProperties.FILE_NAME));
    return recoveryPoints != null
        && meta != null
        && meta.lastModifiedMs() < stoppedMs - SAME_TIME_MS
        && Math.abs(recoveryPoints.lastModifiedMs() - stoppedMs) <= SAME_TIME_MS
        && writtenMs > stoppedMs - BrokerCopy.ONE_COPYING_MS;
  }

  /**
   * A start can come between the copies of the two indexes, and it also rewrites the leader epochs.
   */
  private static boolean isOpened(ReplicaSource source, SegmentFiles active, long stoppedMs)
      throws IOException {
    DirectoryEntry epochs =
        source.view().describe(source.directory().resolve(LeaderEpochCheckpoint.FILE_NAME));
    return isPreallocated(source.view(), active.offsetIndex())
        || (epochs != null && epochs.lastModifiedMs() > stoppedMs + SAME_TIME_MS);
  }

  /**
   * A shutdown does not trim the indexes of the metadata log, and a combined node appends to that
   * log after its broker has stopped.
   */
  private static boolean isIndexOfNextRun(SegmentFiles active, long stoppedMs) {
    long endedMs = Math.max(stoppedMs, active.log().entry().lastModifiedMs());
    return Stream.of(active.offsetIndex(), active.timeIndex())
        .flatMap(Optional::stream)
        .anyMatch(index -> index.entry().lastModifiedMs() > endedMs + SAME_TIME_MS);
  }

  private static boolean isPreallocated(EvidenceView view, Optional<LogFile> index)
      throws IOException {
    if (index.isEmpty() || index.get().sizeBytes() <= 2 * TAIL_BYTES) {
      return false;
    }
    try (ReadOnlyFile file = view.open(index.get().path())) {
      byte[] tail = new byte[TAIL_BYTES];
      file.readFully(tail, 0, TAIL_BYTES, Math.max(0, file.sizeBytes() - TAIL_BYTES));
      return Arrays.equals(tail, new byte[TAIL_BYTES]);
    }
  }
}
