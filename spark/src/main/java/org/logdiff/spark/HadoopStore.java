package org.logdiff.spark;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.Mounts;

/**
 * Evidence on one of Hadoop's file systems, read in place: {@code s3a://bucket/a} is shown as
 * {@code /s3a:/bucket/a}.
 */
final class HadoopStore implements Mounts.Store {
  /**
   * Of the task, whose threads inherit it. A comparison goes on without a witness or an index that
   * it cannot read; a task must not, while it has tries left.
   */
  static final InheritableThreadLocal<AtomicReference<IOException>> TROUBLE =
      new InheritableThreadLocal<>();

  private static final int KEPT_LISTINGS = 4096;

  private final FileSystem files;
  private final org.apache.hadoop.fs.Path base;
  private final Path root;

  /** A directory is listed several times, and each time would be a request. */
  private final Map<Path, Map<Path, DirectoryEntry>> listings = new ConcurrentHashMap<>();

  private HadoopStore(FileSystem files, org.apache.hadoop.fs.Path base, Path root) {
    this.files = files;
    this.base = base;
    this.root = root;
  }

  /**
   * The path under which a place can be read. Local files are read as they are: Hadoop would start
   * a process to list each.
   */
  static Path mounted(EvidenceView view, String place, Configuration configuration)
      throws IOException {
    org.apache.hadoop.fs.Path base = new org.apache.hadoop.fs.Path(place);
    URI uri = base.toUri();
    if (uri.getScheme().equals("file")) {
      return Path.of(uri.getPath());
    }
    Path root =
        Path.of(
            "/" + uri.getScheme() + ":", Objects.toString(uri.getAuthority(), ""), uri.getPath());
    view.mount(root, new HadoopStore(base.getFileSystem(configuration), base, root));
    return root;
  }

  @Override
  public DirectoryEntry describe(Path path) throws IOException {
    try {
      return path.equals(root)
          ? entry(path, watched(path, () -> files.getFileStatus(base)))
          : listing(path.getParent()).get(path);
    } catch (NoSuchFileException e) {
      return null;
    }
  }

  @Override
  public List<DirectoryEntry> list(Path directory) throws IOException {
    return List.copyOf(listing(directory).values());
  }

  @Override
  public Mounts.Content open(Path file) throws IOException {
    FSDataInputStream in = watched(file, () -> files.open(remote(file)));
    return new Mounts.Content() {
      @Override
      public int read(long position, byte[] into, int at, int length) throws IOException {
        return watched(
            file,
            () -> {
              in.readFully(position, into, at, length);
              return length;
            });
      }

      @Override
      public void close() throws IOException {
        in.close();
      }
    };
  }

  private Map<Path, DirectoryEntry> listing(Path directory) throws IOException {
    Map<Path, DirectoryEntry> entries = listings.get(directory);
    if (entries == null) {
      entries =
          Stream.of(watched(directory, () -> files.listStatus(remote(directory))))
              .map(status -> entry(directory.resolve(status.getPath().getName()), status))
              .collect(
                  Collectors.toMap(DirectoryEntry::path, entry -> entry, (first, second) -> first));
      if (listings.size() >= KEPT_LISTINGS) {
        listings.clear();
      }
      listings.put(directory, entries);
    }
    return entries;
  }

  private org.apache.hadoop.fs.Path remote(Path path) {
    return path.equals(root)
        ? base
        : new org.apache.hadoop.fs.Path(
            base, new org.apache.hadoop.fs.Path(null, null, root.relativize(path).toString()));
  }

  private static DirectoryEntry entry(Path path, FileStatus status) {
    return new DirectoryEntry(
        path,
        status.isDirectory(),
        status.isDirectory() ? 0 : status.getLen(),
        status.getModificationTime(),
        path.toString(),
        false);
  }

  private interface Call<T> {
    T make() throws IOException;
  }

  private static <T> T watched(Path path, Call<T> call) throws IOException {
    try {
      return call.make();
    } catch (FileNotFoundException e) {
      throw new NoSuchFileException(path.toString(), null, e.getMessage());
    } catch (IOException | RuntimeException e) {
      IOException trouble = new IOException(path + ": " + e.getMessage(), e);
      if (TROUBLE.get() != null) {
        TROUBLE.get().set(trouble);
      }
      throw trouble;
    }
  }
}
