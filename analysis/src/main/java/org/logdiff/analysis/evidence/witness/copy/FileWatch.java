package org.logdiff.analysis.evidence.witness.copy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.logdiff.analysis.evidence.replica.MetadataLogEnd;
import org.logdiff.format.checkpoint.MetaProperties;
import org.logdiff.format.checkpoint.OffsetCheckpoint;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.SegmentFiles;

/**
 * Sees a broker at work by the changes of its files. Taking the lock of its log dir would keep a
 * broker from starting.
 */
public final class FileWatch {
  /**
   * The controller appends a record every metadata.max.idle.interval.ms, which is 500 by default.
   */
  private static final long METADATA_MS = 3_000;

  /** replica.high.watermark.checkpoint.interval.ms is 5000 by default. */
  static final long CHECKPOINT_MS = 7_000;

  private static final long POLL_MS = 50;

  private FileWatch() {}

  /**
   * Whether a broker writes to some log dirs. This waits for the next write only if the last one
   * was seconds ago.
   */
  public static boolean seesWrites(EvidenceView view, List<LogDirectory> logDirs)
      throws IOException {
    List<DirectoryEntry> watched = new ArrayList<>();
    long waitMs = CHECKPOINT_MS;
    for (LogDirectory listing : logDirs) {
      Path logDir = listing.path();
      DirectoryEntry meta = view.describe(logDir.resolve(MetaProperties.FILE_NAME));
      if (meta == null || view.isMounted(logDir) || !view.real(logDir).equals(logDir)) {
        continue;
      }
      if (hasCheckpointedSince(listing)) {
        return true;
      }
      List<DirectoryEntry> own = new ArrayList<>();
      checkpointIn(listing).ifPresent(own::add);
      List<SegmentFiles> segments =
          PartitionDirectory.listAgain(view, logDir.resolve(MetadataLogEnd.DIRECTORY))
              .map(PartitionDirectory::segments)
              .orElse(List.of());
      if (!segments.isEmpty()) {
        own.add(segments.get(segments.size() - 1).log().entry());
        waitMs = METADATA_MS;
      }
      // In a copy without the files' times, all files are new.
      own.stream()
          .filter(file -> file.lastModifiedMs() > meta.lastModifiedMs() + CHECKPOINT_MS)
          .forEach(watched::add);
    }
    long writtenMs = watched.stream().mapToLong(DirectoryEntry::lastModifiedMs).max().orElse(0);
    while (Math.abs(System.currentTimeMillis() - writtenMs) < waitMs) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MS));
      for (DirectoryEntry file : watched) {
        if (hasChanged(view, file)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Whether a broker has written its high watermarks since its log dir was listed. */
  private static boolean hasCheckpointedSince(LogDirectory listing) throws IOException {
    Optional<DirectoryEntry> file = checkpointIn(listing);
    return file.isPresent() && hasChanged(listing.view(), file.get());
  }

  static Optional<DirectoryEntry> checkpointIn(LogDirectory listing) {
    return listing.brokerFiles().stream()
        .filter(file -> file.name().equals(OffsetCheckpoint.Kind.HIGH_WATERMARK.fileName()))
        .findFirst();
  }

  private static boolean hasChanged(EvidenceView view, DirectoryEntry file) throws IOException {
    DirectoryEntry now = view.describe(file.path());
    return now != null && now.lastModifiedMs() > file.lastModifiedMs();
  }
}
