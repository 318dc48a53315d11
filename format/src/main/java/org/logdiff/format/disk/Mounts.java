package org.logdiff.format.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The types with which an {@link EvidenceView} shows another file system, such as an object store,
 * below a local path.
 */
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
}
