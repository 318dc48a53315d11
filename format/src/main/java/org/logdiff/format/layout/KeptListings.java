package org.logdiff.format.layout;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;

/**
 * The listings of log dirs that no broker uses, and of their partition directories with the small
 * files in them. Many independent rules look at each directory, and listing it for each rule takes
 * longer than reading a small log. Threads may share it.
 *
 * <p>A listing is used again only while its directory and its log dir have the same modification
 * times. Those change when a file is created, renamed or deleted, and so whenever a broker writes a
 * checkpoint. Only {@link PartitionDirectory#listAgain} notices a write to an existing file.
 */
final class KeptListings implements EvidenceView.Listings {
  /** Some file systems round times to 2 s, so a change may not show in a more recent time. */
  private static final long SETTLED_MS = 3_000;

  private static final long MOST_BYTES = Math.min(Runtime.getRuntime().maxMemory() / 16, 128 << 20);

  /** An upper estimate of the heap that an entry takes, with its path and its parsed name. */
  private static final int ENTRY_BYTES = 1 << 10;

  private final Map<Path, KeptLogDir> logDirs = new ConcurrentHashMap<>();
  private final AtomicLong keptBytes = new AtomicLong();

  private record KeptLogDir(
      LogDirectory listing, long modifiedMs, Map<Path, KeptPartition> partitions) {}

  private record KeptPartition(
      PartitionDirectory listing, long modifiedMs, Map<Path, byte[]> smallFiles) {}

  /** Null if the view keeps none. Stand-ins and mounts change a listing without changing a time. */
  static KeptListings of(EvidenceView view) {
    return view.showsOnlyDisk() && view.listings() instanceof KeptListings kept ? kept : null;
  }

  LogDirectory logDir(EvidenceView view, Path path) throws IOException {
    long nowMs = System.currentTimeMillis();
    long modifiedMs = view.lastModifiedMs(path);
    KeptLogDir kept = logDirs.get(path);
    if (kept != null && kept.modifiedMs() == modifiedMs) {
      return kept.listing();
    }
    logDirs.remove(path);
    LogDirectory listing = new LogDirectory(view, path, view.list(path));
    if (listing.hasMetaProperties() && isSettled(modifiedMs, nowMs) && !listing.isInUse(nowMs)) {
      logDirs.put(path, new KeptLogDir(listing, modifiedMs, new ConcurrentHashMap<>()));
    }
    return listing;
  }

  PartitionDirectory partition(EvidenceView view, Path path) throws IOException {
    KeptLogDir logDir = logDirOf(path);
    if (logDir == null || logDir.modifiedMs() != view.lastModifiedMs(logDir.listing().path())) {
      forgetPartition(path);
      return new PartitionDirectory(view, path, view.list(path));
    }
    long nowMs = System.currentTimeMillis();
    long modifiedMs = view.lastModifiedMs(path);
    KeptPartition kept = logDir.partitions().get(path);
    if (kept != null && kept.modifiedMs() == modifiedMs) {
      return kept.listing();
    }
    forgetPartition(path);
    PartitionDirectory listing = new PartitionDirectory(view, path, view.list(path));
    boolean isSettled = isSettled(modifiedMs, nowMs);
    for (DirectoryEntry entry : listing.entries()) {
      isSettled &= isSettled(entry.lastModifiedMs(), nowMs);
    }
    if (isSettled) {
      makeRoom(listing);
      listing.keepStateFiles();
      logDir
          .partitions()
          .put(path, new KeptPartition(listing, modifiedMs, new ConcurrentHashMap<>()));
    }
    return listing;
  }

  @Override
  public Map<Path, byte[]> smallFilesIn(Path directory) {
    KeptLogDir logDir = logDirOf(directory);
    KeptPartition kept = logDir == null ? null : logDir.partitions().get(directory);
    return kept == null ? null : kept.smallFiles();
  }

  void forgetPartition(Path path) {
    KeptLogDir logDir = logDirOf(path);
    if (logDir != null) {
      logDir.partitions().remove(path);
    }
  }

  private KeptLogDir logDirOf(Path partition) {
    Path parent = partition.getParent();
    return parent == null ? null : logDirs.get(parent);
  }

  /** Most questions about a partition follow each other closely, so old listings matter least. */
  private void makeRoom(PartitionDirectory listing) {
    long bytes = 0;
    for (DirectoryEntry entry : listing.entries()) {
      bytes += ENTRY_BYTES + (entry.sizeBytes() <= SMALL_FILE_BYTES ? entry.sizeBytes() : 0);
    }
    if (keptBytes.addAndGet(bytes) > MOST_BYTES) {
      logDirs.values().forEach(logDir -> logDir.partitions().clear());
      keptBytes.set(bytes);
    }
  }

  private static boolean isSettled(long modifiedMs, long nowMs) {
    return modifiedMs > 0 && nowMs - modifiedMs >= SETTLED_MS;
  }
}
