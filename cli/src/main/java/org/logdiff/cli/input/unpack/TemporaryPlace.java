package org.logdiff.cli.input.unpack;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.logdiff.cli.file.EvidenceGuard;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.cli.file.TemporaryFiles;
import org.logdiff.format.privacy.Shown;

/**
 * Where archives are unpacked to: a new directory in the folder for temporary files, for its owner
 * alone. It is removed when the program ends, also by Ctrl-C or SIGTERM.
 */
final class TemporaryPlace {
  /** At most this part of what is free there when the first file is unpacked. */
  static final int PART_OF_FREE = 2;

  /** Zeros take no room, but time. */
  static final long MOST_BYTES_WITH_ZEROS = 1L << 40;

  private static final int MOST_FILES = 1_000_000;
  private static final int BLOCK_BYTES = 4096;
  private static final int PIECE_BYTES = 16 * BLOCK_BYTES;

  private final Path folder;
  private Path root;
  private long leftBytes;
  private long leftWithZeros = MOST_BYTES_WITH_ZEROS;
  private int files;
  private boolean isReleased;
  private volatile boolean isClosed;

  /**
   * @param folder for temporary files
   */
  TemporaryPlace(Path folder) {
    this.folder = folder;
  }

  /** Makes a new empty directory in it. */
  synchronized Path directory() throws IOException {
    if (root == null) {
      String objection = EvidenceGuard.of(List.of()).objection(folder);
      if (objection != null) {
        throw new RefusedException(
            "cannot be unpacked to " + Shown.foreign(objection) + "; set TMPDIR to another folder");
      }
      if (!Files.isWritable(folder)) {
        throw new RefusedException(
            "cannot be unpacked, since "
                + Shown.path(folder)
                + " cannot be written to; set TMPDIR to another folder");
      }
      root = written(() -> TemporaryFiles.directory(folder.toRealPath()));
      leftBytes = Files.getFileStore(root).getUsableSpace() / PART_OF_FREE;
      Runtime.getRuntime().addShutdownHook(new Thread(this::remove, "remove what was unpacked"));
    }
    if (isReleased) {
      leftBytes = Files.getFileStore(root).getUsableSpace() / PART_OF_FREE;
      leftWithZeros = MOST_BYTES_WITH_ZEROS;
      files = 0;
      isReleased = false;
    }
    return written(() -> Files.createTempDirectory(root, ""));
  }

  private interface Writing<T> {
    T run() throws IOException;
  }

  /** A failure to write is this place's, and must not pass for damage to what is being read. */
  private <T> T written(Writing<T> writing) throws RefusedException {
    try {
      return writing.run();
    } catch (IOException e) {
      throw new RefusedException(
          "cannot be unpacked in "
              + Shown.path(folder)
              + " ("
              + Shown.foreign(OutputFile.reason(e))
              + "); make room there, or set TMPDIR to another folder");
    }
  }

  void createDirectories(Path directory) throws RefusedException {
    written(() -> Files.createDirectories(directory));
  }

  /** Writes a stream, to its end, to a new file. */
  void write(InputStream from, Path file) throws IOException {
    byte[] piece = new byte[PIECE_BYTES];
    try (Sparse to = create(file)) {
      for (int n = PIECE_BYTES; n == PIECE_BYTES; ) {
        n = from.readNBytes(piece, 0, PIECE_BYTES);
        to.add(piece, n);
      }
    }
  }

  /** Says whether so much still fits, before any of it is written. */
  synchronized void expect(long bytes) throws RefusedException {
    if (bytes > leftWithZeros) {
      throw full();
    }
  }

  /** Counts what is written, or left out as zeros. */
  private synchronized void take(long bytes, boolean areZeros) throws IOException {
    if (isClosed) {
      throw new RefusedException("interrupted");
    }
    leftWithZeros -= bytes;
    leftBytes -= areZeros ? 0 : bytes;
    if (leftBytes < 0 || leftWithZeros < 0) {
      throw full();
    }
  }

  private synchronized RefusedException full() {
    return new RefusedException(
        leftBytes < 0
            ? "does not fit: "
                + Shown.path(folder)
                + " is too full (logdiff uses at most half of the free space); make room, or set"
                + " TMPDIR to a larger disk"
            : "unpacks to more than 1 TiB; unpack it yourself, and give the directory");
  }

  /** A new file; blocks of zeros take no room in it, as in indexes that brokers preallocate. */
  Sparse create(Path file) throws IOException {
    synchronized (this) {
      if (isClosed || ++files > MOST_FILES) {
        throw new RefusedException("holds more than " + MOST_FILES + " files; unpack it yourself");
      }
    }
    return new Sparse(
        written(() ->
            FileChannel.open(
                file,
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.WRITE)));
  }

  /** A file that is written from its start to its end. */
  final class Sparse implements AutoCloseable {
    private final FileChannel channel;
    private long sizeBytes;

    private Sparse(FileChannel channel) {
      this.channel = channel;
    }

    /** Adds whole blocks; only the last piece may be shorter. */
    void add(byte[] bytes, int length) throws IOException {
      for (int at = 0; at < length; at += BLOCK_BYTES) {
        int n = Math.min(BLOCK_BYTES, length - at);
        boolean areZeros = areZeros(bytes, at, n);
        take(n, areZeros);
        if (!areZeros) {
          ByteBuffer block = ByteBuffer.wrap(bytes, at, n);
          while (block.hasRemaining()) {
            written(() -> channel.write(block, sizeBytes + n - block.remaining()));
          }
        }
        sizeBytes += n;
      }
    }

    @Override
    public void close() throws IOException {
      try (channel) {
        if (sizeBytes > channel.size()) {
          written(() -> channel.write(ByteBuffer.allocate(1), sizeBytes - 1));
        }
      }
    }

    private static boolean areZeros(byte[] bytes, int at, int length) {
      for (int i = at; i < at + length; i++) {
        if (bytes[i] != 0) {
          return false;
        }
      }
      return true;
    }
  }

  /** Removes all. Nothing can be unpacked after that. */
  synchronized void remove() {
    isClosed = true;
    if (root != null) {
      TemporaryFiles.remove(root);
    }
  }

  /** Removes one of its directories, by any path in it; the limits then count anew. */
  synchronized void release(Path path) {
    if (root != null && path.startsWith(root)) {
      TemporaryFiles.remove(root.resolve(root.relativize(path).getName(0)));
      isReleased = true;
    }
  }
}
