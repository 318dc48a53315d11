package org.logdiff.live.state;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedOutputStream;
import java.io.CharConversionException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import org.logdiff.live.file.DurableFiles;
import tools.jackson.core.JacksonException;

/**
 * The file of {@code --state}. Each change reads the file, changes the content and replaces the
 * file, under a lock on {@code FILE.lock}. So a run that takes hours never overwrites what other
 * runs have added meanwhile, and holds the lock only for moments. Readers need no lock.
 */
public final class StateFile {
  private static final long LONGEST_WAIT_MS = 120_000;
  private static final long PAUSE_MS = 20;
  private static final int END_BYTES = end(0).length();
  private static final String START_AGAIN =
      ". Restore it from a backup, or move it away: logdiff then starts a new one, and compares every partition again";

  /** A process loses its lock on a file when it closes any channel of that file. */
  private static final Object IN_THIS_PROCESS = new Object();

  private final Path given;

  public StateFile(Path given) {
    this.given = given;
  }

  public Path path() {
    return given;
  }

  /**
   * The content; an empty state if the file does not exist.
   *
   * @throws IOException if the file is damaged or belongs to another cluster, with the way out
   */
  public ClusterState read(String clusterId) throws IOException {
    ClusterState state = read().orElseGet(() -> new ClusterState(clusterId));
    if (!Objects.equals(state.clusterId(), clusterId)) {
      throw problem(
          "belongs to cluster %s, but the brokers are of cluster %s. Check --bootstrap-server, and give each cluster its own state file. If the cluster was created again, move the file away"
              .formatted(state.clusterId(), clusterId));
    }
    return state;
  }

  /**
   * The content, of whatever cluster; empty if the file does not exist.
   *
   * @throws IOException if the file is damaged, with the way out
   */
  public Optional<ClusterState> read() throws IOException {
    if (Files.exists(given) && !Files.isRegularFile(given)) {
      throw problem("is not a regular file; name a file, which logdiff creates if it is absent");
    }
    try (FileChannel file = FileChannel.open(given)) {
      return Optional.of(read(file));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (AccessDeniedException e) {
      throw denied(e);
    }
  }

  private ClusterState read(FileChannel file) throws IOException {
    Optional<Integer> version;
    try {
      version = StateJson.version(fromStart(file));
    } catch (JacksonException | CharConversionException e) {
      version = Optional.empty();
    }
    if (version.isEmpty()) {
      throw problem(
          (file.size() == 0 ? "is empty" : "is damaged, or is not a state file of logdiff")
              + START_AGAIN);
    }
    if (version.get() > StateJson.VERSION) {
      throw problem(
          "has version %d, and this logdiff reads versions up to %d. Use the later logdiff for all runs that share the file, or name another file"
              .formatted(version.get(), StateJson.VERSION));
    }
    if (!hasRightChecksum(file)) {
      throw problem(
          "is damaged: it is cut off or was changed, so its checksum is wrong" + START_AGAIN);
    }
    try {
      return StateJson.read(fromStart(file));
    } catch (JacksonException e) {
      throw problem("is damaged in line " + e.getLocation().getLineNr() + START_AGAIN);
    }
  }

  /** A stream whose closing leaves the file open. */
  private static InputStream fromStart(FileChannel file) throws IOException {
    return new FilterInputStream(Channels.newInputStream(file.position(0))) {
      @Override
      public void close() {}
    };
  }

  private static boolean hasRightChecksum(FileChannel file) throws IOException {
    CRC32C crc = new CRC32C();
    ByteBuffer buffer = ByteBuffer.allocate(1 << 16);
    file.position(0);
    for (long left = file.size() - END_BYTES; left > 0; left -= buffer.limit()) {
      if (file.read(buffer.clear().limit((int) Math.min(buffer.capacity(), left))) < 0) {
        return false;
      }
      crc.update(buffer.flip());
    }
    return end(crc.getValue())
        .equals(new String(Channels.newInputStream(file).readNBytes(END_BYTES), US_ASCII));
  }

  private static String end(long checksum) {
    return "\n,\"crc32c\":\"%08x\"}\n".formatted(checksum);
  }

  /**
   * Changes the file, and creates it if it does not exist.
   *
   * @return the new content, which includes what other runs have added
   * @throws IOException as {@link #read}, or if the file cannot be written; it is still whole then
   */
  public ClusterState update(String clusterId, Consumer<ClusterState> change) throws IOException {
    if (Files.exists(given) && !Files.isRegularFile(given)) {
      return read(clusterId); // refuses it, before a lock file is created beside it
    }
    synchronized (IN_THIS_PROCESS) {
      try {
        Path file = DurableFiles.target(given);
        try (FileChannel lock = openLock(file)) {
          acquire(lock);
          ClusterState state = read(clusterId);
          change.accept(state);
          replace(file, state);
          return state;
        }
      } catch (AccessDeniedException e) {
        throw denied(e);
      } catch (NoSuchFileException e) {
        throw problem("cannot be created, because its directory does not exist");
      }
    }
  }

  /** A run as root must not leave a lock file that the owner of the state file cannot open. */
  private static FileChannel openLock(Path file) throws IOException {
    Path lock = beside(file, ".lock");
    try {
      DurableFiles.create(lock, false);
      DurableFiles.imitate(file, lock);
      lock.toFile().setWritable(true); // a state file is replaced, so it may be read-only itself
    } catch (FileAlreadyExistsException e) {
      // an earlier run has created it
    }
    return FileChannel.open(lock, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
  }

  private void acquire(FileChannel lock) throws IOException {
    long giveUpNanos = System.nanoTime() + LONGEST_WAIT_MS * 1_000_000;
    while (!tryLock(lock)) {
      if (System.nanoTime() - giveUpNanos > 0) {
        throw problem(
            "has been locked by another run for two minutes. End that run if it hangs; the lock ends with its process");
      }
      try {
        Thread.sleep(PAUSE_MS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("interrupted");
      }
    }
  }

  private boolean tryLock(FileChannel lock) throws IOException {
    try {
      return lock.tryLock() != null;
    } catch (IOException e) {
      throw problem(
          "cannot be locked ("
              + e.getMessage()
              + "); put it on a file system that has POSIX locks");
    }
  }

  /** The lock makes one temporary name enough, and the next change removes what a kill left. */
  private void replace(Path file, ClusterState state) throws IOException {
    Path temporary = beside(file, ".tmp");
    Files.deleteIfExists(temporary);
    try {
      DurableFiles.create(temporary, true); // the symptoms of a loss are hashes of keys
      try (OutputStream out =
          new BufferedOutputStream(
              Files.newOutputStream(temporary, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS),
              1 << 16)) {
        CRC32C crc = new CRC32C();
        StateJson.writeUpToChecksum(state, new CheckedOutputStream(out, crc));
        out.write(end(crc.getValue()).getBytes(US_ASCII));
      }
      DurableFiles.publish(temporary, file, true);
    } catch (AccessDeniedException e) {
      throw e;
    } catch (IOException e) {
      throw problem("cannot be written: " + e.getMessage());
    } finally {
      Files.deleteIfExists(temporary);
    }
  }

  private static Path beside(Path file, String suffix) {
    return file.resolveSibling(file.getFileName() + suffix);
  }

  private IOException denied(AccessDeniedException e) {
    return problem(
        "cannot be used: permission denied for %s. All runs that share the file must be able to write to its directory and its lock file"
            .formatted(e.getFile()));
  }

  private IOException problem(String clause) {
    return new IOException("the state file " + given + " " + clause);
  }
}
