package org.logdiff.format.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.logdiff.format.Internal;

/**
 * Shows evidence that lies in another file system, such as an object store, below a path of this
 * one. {@link ReadOnlyFile} asks here first. A mount belongs to the current {@code EvidenceView},
 * and to the runs that begin in that view.
 */
@Internal
public final class Mounts {

  private Mounts() {}

  /** Another file system. It is given paths below its root, and serves several threads. */
  public interface Store {
    /** Null if there is nothing. */
    DirectoryEntry describe(Path path) throws IOException;

    /**
     * @throws java.nio.file.NoSuchFileException if there is no such directory
     */
    List<DirectoryEntry> list(Path directory) throws IOException;

    Content open(Path file) throws IOException;
  }

  /** An open file in it. */
  public interface Content extends Closeable {
    /** Reads some of the bytes that the file has by its entry; gives their number. */
    int read(long position, byte[] into, int at, int length) throws IOException;
  }

  /**
   * @param root absolute
   */
  public static void mount(Path root, Store store) {
    DiskView.current().mounts.put(root, store);
  }

  public static boolean holds(Path path) {
    return storeOf(path) != null;
  }

  /** Null for a path of this file system. */
  static Store storeOf(Path path) {
    for (Map.Entry<Path, Store> mount : DiskView.current().mounts.entrySet()) {
      if (path.startsWith(mount.getKey())) {
        return mount.getValue();
      }
    }
    return null;
  }
}
