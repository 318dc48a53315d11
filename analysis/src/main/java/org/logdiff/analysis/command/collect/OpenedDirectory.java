package org.logdiff.analysis.command.collect;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.logdiff.analysis.evidence.replica.ReplicaOpener;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.LogFile;
import org.logdiff.format.layout.LogFileName;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;
import org.logdiff.format.layout.SegmentFiles;

/**
 * A partition directory with all its files open, so that a running broker takes nothing away.
 *
 * @param files snapshots of the metadata first, then logs, then the others: what tells of a log
 *     must not be older than it
 * @param isSteady false if its segments changed at every try
 */
record OpenedDirectory(
    PartitionDirectoryName name,
    PartitionDirectory listing,
    List<Opened> files,
    boolean isSteady,
    boolean wasStoppedCleanly)
    implements Closeable {
  private static final int TRIES = 10;

  record Opened(LogFileName name, ReadOnlyFile file, long lastModifiedMs) {}

  /**
   * Empty if it has vanished.
   *
   * @param kinds of the files that are wanted beside logs
   */
  static Optional<OpenedDirectory> of(
      LogDirectory logDir, PartitionDirectoryName name, Predicate<LogFileName.Kind> kinds)
      throws IOException {
    for (int attempt = 1; ; attempt++) {
      List<Opened> files = new ArrayList<>();
      boolean isKept = false;
      try {
        Optional<PartitionDirectory> before = logDir.partition(name);
        open(logDir.view(), before, LogFileName.Kind.KRAFT_SNAPSHOT::equals, files);
        open(logDir.view(), before, LogFileName.Kind.LOG::equals, files);
        open(
            logDir.view(),
            logDir.partition(name),
            kinds.and(kind -> !holdsBatches(kind) && kind != LogFileName.Kind.UNRECOGNISED),
            files);
        Optional<PartitionDirectory> after = logDir.partition(name);
        if (before.isEmpty() || after.isEmpty()) {
          return Optional.empty();
        }
        boolean isSteady = ReplicaOpener.hasSameSegments(before.get(), after.get());
        isKept = isSteady || attempt == TRIES;
        if (isKept) {
          return Optional.of(
              new OpenedDirectory(
                  name, after.get(), files, isSteady, logDir.stoppedCleanly().orElse(false)));
        }
      } finally {
        if (!isKept) {
          close(files);
        }
      }
    }
  }

  static boolean holdsBatches(LogFileName.Kind kind) {
    return kind == LogFileName.Kind.LOG || kind == LogFileName.Kind.KRAFT_SNAPSHOT;
  }

  /** Whether a file belongs to the active segment of a broker that runs or has crashed. */
  boolean isAppendedTo(Opened file) {
    List<SegmentFiles> segments = listing.segments();
    return !wasStoppedCleanly
        && !segments.isEmpty()
        && file.name.offset().equals(segments.get(segments.size() - 1).log().name().offset());
  }

  long logBytes() {
    return files.stream()
        .filter(each -> holdsBatches(each.name.kind()))
        .mapToLong(each -> each.file.sizeBytes())
        .sum();
  }

  private static void open(
      EvidenceView view,
      Optional<PartitionDirectory> listing,
      Predicate<LogFileName.Kind> kinds,
      List<Opened> files)
      throws IOException {
    for (DirectoryEntry entry : listing.map(PartitionDirectory::entries).orElse(List.of())) {
      LogFileName name = LogFileName.parse(entry.name());
      if (!entry.isDirectory() && kinds.test(name.kind())) {
        new LogFile(name, entry)
            .open(view)
            .ifPresent(file -> files.add(new Opened(name, file, entry.lastModifiedMs())));
      }
    }
  }

  @Override
  public void close() throws IOException {
    close(files);
  }

  private static void close(List<Opened> files) throws IOException {
    for (Opened each : files) {
      each.file.close();
    }
  }
}
