package org.logdiff.analysis;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.Mounts;

/**
 * Files on the heap that logdiff reads as it reads an object store. Of small logs, even in a file
 * system in memory, the calls to the system cost half of a comparison.
 */
final class MemoryDirectory implements AutoCloseable {
  private static final Path ROOT = Path.of("/logdiff-memory");
  private static final Map<Path, MemoryDirectory> OPEN = new ConcurrentHashMap<>();
  private static final AtomicLong NUMBERS = new AtomicLong();

  static {
    EvidenceView.shared().mount(ROOT, new Store());
  }

  private final Path path;
  private final Map<Path, DirectoryEntry> entries = new HashMap<>();
  private final Map<Path, List<DirectoryEntry>> children = new HashMap<>();
  private final Map<Path, byte[]> contents = new HashMap<>();
  private final long modifiedMs;

  /**
   * @param files by their relative paths
   */
  MemoryDirectory(Map<String, byte[]> files, long modifiedMs) {
    this(ROOT.resolve(Long.toString(NUMBERS.incrementAndGet())), files, modifiedMs);
  }

  /** Opens a closed directory again, so that the paths of a report lead to files. */
  MemoryDirectory(Path path, Map<String, byte[]> files, long modifiedMs) {
    this.path = path;
    this.modifiedMs = modifiedMs;
    files.forEach((name, bytes) -> {
      Path file = path.resolve(name);
      contents.put(file, bytes);
      add(file, false, bytes.length);
    });
    OPEN.put(path.getFileName(), this);
  }

  private void add(Path at, boolean isDirectory, long sizeBytes) {
    DirectoryEntry entry =
        new DirectoryEntry(at, isDirectory, sizeBytes, modifiedMs, at.toString(), false);
    entries.put(at, entry);
    if (!at.equals(path)) {
      Path parent = at.getParent();
      if (!entries.containsKey(parent)) {
        add(parent, true, 0);
      }
      children.computeIfAbsent(parent, any -> new ArrayList<>()).add(entry);
    }
  }

  Path path() {
    return path;
  }

  @Override
  public void close() {
    OPEN.remove(path.getFileName());
  }

  private static final class Store implements Mounts.Store {
    /** Null if there is none. */
    private static MemoryDirectory holding(Path path) {
      return path.getNameCount() < 2 ? null : OPEN.get(path.getName(1));
    }

    @Override
    public DirectoryEntry describe(Path path) {
      MemoryDirectory directory = holding(path);
      return directory == null ? null : directory.entries.get(path);
    }

    @Override
    public List<DirectoryEntry> list(Path path) throws IOException {
      MemoryDirectory directory = holding(path);
      if (directory == null || !directory.children.containsKey(path)) {
        throw new NoSuchFileException(path.toString());
      }
      return directory.children.get(path);
    }

    @Override
    public Mounts.Content open(Path file) {
      byte[] bytes = holding(file).contents.get(file);
      return new Mounts.Content() {
        @Override
        public int read(long position, byte[] into, int at, int length) {
          int count = (int) Math.min(length, bytes.length - position);
          System.arraycopy(bytes, (int) position, into, at, count);
          return count;
        }

        @Override
        public void close() {}
      };
    }
  }
}
