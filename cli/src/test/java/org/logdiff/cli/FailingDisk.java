package org.logdiff.cli;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.Mounts;
import org.logdiff.format.disk.ReadOnlyFile;

/** The local disk with one path that cannot be read. Unlike a file mode, it also stops root. */
final class FailingDisk implements Mounts.Store {
  private static final String EIO = "Input/output error";

  enum Failure {
    OPEN,
    /** One byte in the middle of the file is on a bad sector. */
    READ,
    LIST
  }

  record Fault(Failure failure, Path path) implements Comparable<Fault> {
    @Override
    public int compareTo(Fault other) {
      return path.equals(other.path)
          ? failure.compareTo(other.failure)
          : path.compareTo(other.path);
    }
  }

  private final EvidenceView disk = new EvidenceView();
  private final Fault fault;
  private final Set<Fault> reached = new ConcurrentSkipListSet<>();

  /**
   * @param fault null for a sound disk
   */
  FailingDisk(Fault fault) {
    this.fault = fault;
  }

  /** All faults that the reads so far would have met. */
  List<Fault> reached() {
    return List.copyOf(reached);
  }

  private boolean fails(Failure failure, Path path) {
    Fault here = new Fault(failure, path.normalize());
    reached.add(here);
    return here.equals(fault);
  }

  @Override
  public DirectoryEntry describe(Path path) throws IOException {
    return disk.describe(path);
  }

  @Override
  public List<DirectoryEntry> list(Path directory) throws IOException {
    if (Files.isDirectory(directory) && fails(Failure.LIST, directory)) {
      throw new FileSystemException(directory.toString(), null, EIO);
    }
    return disk.listAsItLies(directory);
  }

  @Override
  public Mounts.Content open(Path path) throws IOException {
    if (fails(Failure.OPEN, path)) {
      throw new AccessDeniedException(path.toString());
    }
    ReadOnlyFile file = disk.open(path);
    long bad = file.sizeBytes() / 2;
    return new Mounts.Content() {
      @Override
      public int read(long position, byte[] into, int at, int length) throws IOException {
        if (position > bad || position + length <= bad || !fails(Failure.READ, path)) {
          return file.read(into, at, length, position);
        }
        if (position == bad) {
          throw new IOException(EIO);
        }
        return file.read(into, at, (int) (bad - position), position);
      }

      @Override
      public void close() throws IOException {
        file.close();
      }
    };
  }
}
