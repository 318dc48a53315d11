package org.logdiff.format.disk;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import org.logdiff.format.privacy.Shown;

/**
 * The one door to the evidence. Every file is opened here, for reading only; directories are listed
 * here; nothing in {@code format} or {@code analysis} reaches the file system by another way (a
 * test forbids it). The static methods that take only a path read through the {@linkplain
 * EvidenceView#shared shared view}.
 *
 * <p>Reads are positional, so one open file serves several threads. A failing medium gives an
 * {@link IOException} that names the file and the position; memory maps, which would turn it into a
 * fault of the JVM, are not used.
 */
public final class ReadOnlyFile implements Closeable {
  private static final LongAdder BYTES_READ = new LongAdder();

  /**
   * Read at once. The JVM keeps a buffer off the heap for each thread, as large as the largest
   * read: without this bound, as large as the largest batch.
   */
  private static final int PIECE_BYTES = 2 << 20;

  private final Path path;

  /** The file that is read for the path; see {@link StandIns}. */
  private final Path real;

  /** Null if too many are open: then the file is opened for each read. */
  private final FileChannel channel;

  /** What tells the file from a later one of its name; null if it is kept open. */
  private final Object fileKey;

  /** Null unless it lies in one of the {@link Mounts}, or in memory. */
  private final Mounts.Content mounted;

  private final AtomicBoolean isClosed = new AtomicBoolean();
  private long sizeBytes;

  /** Null if it is read as fast as can be. */
  private final ReadingPace pace;

  /** Of the file system, if the channel gives whole blocks only, past the page cache; else 0. */
  private final int blockBytes;

  /** See {@link #zerosFrom}. */
  private volatile long zerosFrom = Long.MAX_VALUE;

  /** Null until the view hands the file out. */
  private volatile FailedReads failedReads;

  private ReadOnlyFile(Path path, Path real, FileChannel channel, ReadingPace pace, int blockBytes)
      throws IOException {
    this.path = path;
    this.real = real;
    this.pace = pace;
    this.blockBytes = blockBytes;
    sizeBytes = channel.size();
    mounted = null;
    boolean isKept = OpenFiles.keep();
    this.channel = isKept ? channel : null;
    fileKey = isKept ? null : attributes(real).fileKey();
    if (!isKept) {
      channel.close();
    }
  }

  private ReadOnlyFile(Path path, Path real, long sizeBytes, Mounts.Content content) {
    this.path = path;
    this.real = real;
    this.sizeBytes = sizeBytes;
    mounted = content;
    channel = null;
    fileKey = null;
    pace = null;
    blockBytes = 0;
  }

  /**
   * Opens a file for reading. Only a regular one: to open a pipe waits for a writer, and a device
   * may have no end or answer with a deed.
   *
   * @throws NoSuchFileException if there is nothing at the path
   * @throws IOException if it may not be read, is no regular file, or is a symbolic link that leads
   *     nowhere
   */
  public static ReadOnlyFile open(Path path) throws IOException {
    return EvidenceView.shared().open(path);
  }

  static ReadOnlyFile inStore(Path path, Path real, Mounts.Store store) throws IOException {
    DirectoryEntry entry = store.describe(real);
    if (entry == null) {
      throw new NoSuchFileException(path.toString());
    }
    return new ReadOnlyFile(path, real, entry.sizeBytes(), store.open(real));
  }

  static ReadOnlyFile inMemory(Path path, byte[] content) {
    return new ReadOnlyFile(
        path,
        path,
        content.length,
        new Mounts.Content() {
          @Override
          public int read(long position, byte[] into, int at, int length) {
            System.arraycopy(content, (int) position, into, at, length);
            return length;
          }

          @Override
          public void close() {}
        });
  }

  /** All bytes of the file; null if there are more than so many, or if they cannot be read. */
  byte[] contentUpTo(int mostBytes) {
    if (sizeBytes > mostBytes) {
      return null;
    }
    byte[] content = new byte[(int) sizeBytes];
    try {
      readFully(content, 0, content.length, 0);
      return content;
    } catch (IOException e) {
      return null; // whoever reads the file meets the same error, and reports it
    }
  }

  /**
   * @param pace null for full speed
   */
  static ReadOnlyFile onDisk(Path path, Path real, ReadingPace pace) throws IOException {
    FileChannel channel = openChannel(real);
    try {
      ReadOnlyFile pastCache = pace == null ? null : openPastCache(path, real, pace);
      if (pastCache != null) {
        channel.close();
        return pastCache;
      }
      return new ReadOnlyFile(path, real, channel, pace, 0);
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  /** Null if the file system cannot do it, which some say only when something is read. */
  private static ReadOnlyFile openPastCache(Path path, Path real, ReadingPace pace) {
    try {
      long blockBytes = Files.getFileStore(real).getBlockSize();
      if (Long.bitCount(blockBytes) == 1 && blockBytes <= AlignedReader.LARGEST_BLOCK_BYTES) {
        FileChannel channel = FileChannel.open(real, StandardOpenOption.READ, DirectIo.OPTION);
        ReadOnlyFile file = null;
        try {
          file = new ReadOnlyFile(path, real, channel, pace, (int) blockBytes);
          file.readSome(ByteBuffer.allocate(1), 0);
          return file;
        } catch (IOException e) {
          (file == null ? channel : file).close();
        }
      }
    } catch (IOException | UnsupportedOperationException e) {
      // As good as a file system that refuses: it is read the ordinary way, and that is counted.
    }
    pace.openedThroughCache();
    return null;
  }

  private static FileChannel openChannel(Path path) throws IOException {
    BasicFileAttributes attributes = attributes(path);
    if (!attributes.isRegularFile()) {
      throw new IOException(
          Shown.path(path)
              + (attributes.isDirectory()
                  ? ": expected a file, found a directory"
                  : ": expected a file, found a pipe, a socket or a device; it was not opened"));
    }
    try {
      return FileChannel.open(path, StandardOpenOption.READ);
    } catch (NoSuchFileException e) {
      throw Files.isSymbolicLink(path) ? leadsNowhere(path, e) : e;
    }
  }

  /** Of what a path leads to. */
  private static BasicFileAttributes attributes(Path path) throws IOException {
    try {
      return Files.readAttributes(path, BasicFileAttributes.class);
    } catch (AccessDeniedException e) {
      throw e;
    } catch (FileSystemException e) {
      throw Files.isSymbolicLink(path) ? leadsNowhere(path, e) : e;
    }
  }

  static List<DirectoryEntry> listOnDisk(Path directory, Path real) throws IOException {
    List<DirectoryEntry> entries = new ArrayList<>();
    try (DirectoryStream<Path> stream = Files.newDirectoryStream(real)) {
      for (Path found : stream) {
        Path child = real == directory ? found : directory.resolve(found.getFileName());
        DirectoryEntry entry = listed(child, found);
        if (entry != null) {
          entries.add(entry);
        }
        FileLimit.requireRoom(directory, entries.size());
      }
    } catch (java.nio.file.DirectoryIteratorException e) {
      throw e.getCause();
    }
    return entries;
  }

  private static DirectoryEntry listed(Path child, Path real) throws IOException {
    try {
      return entry(child, Files.readAttributes(real, BasicFileAttributes.class), false);
    } catch (FileSystemException e) {
      if (Files.isSymbolicLink(real)) {
        return entry(
            child,
            Files.readAttributes(real, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS),
            true);
      }
      if (e instanceof NoSuchFileException) {
        return null;
      }
      throw e;
    }
  }

  void recordFailuresIn(FailedReads reads) {
    failedReads = reads;
  }

  static boolean isFileOnDisk(Path real) {
    return Files.isRegularFile(real);
  }

  /** Such a path is absent, but Java has no exception type for ENOTDIR. */
  static boolean liesBelowFile(Path real) {
    Path parent = real.getParent();
    return parent != null
        && (Files.exists(parent) ? !Files.isDirectory(parent) : liesBelowFile(parent));
  }

  static long lastModifiedMsOnDisk(Path real) {
    try {
      return Files.getLastModifiedTime(real).toMillis();
    } catch (IOException e) {
      return 0; // whoever reads the path reports why
    }
  }

  static DirectoryEntry describeOnDisk(Path path, Path real) throws IOException {
    try {
      return entry(path, attributes(real), false);
    } catch (NoSuchFileException e) {
      return null;
    }
  }

  static boolean hasSeveralNamesOnDisk(Path file) throws IOException {
    if (!file.getFileSystem().supportedFileAttributeViews().contains("unix")) {
      return false;
    }
    return Files.isSymbolicLink(file) || (int) Files.getAttribute(file, "unix:nlink") > 1;
  }

  static Map<String, Object> ownerAndModeOnDisk(Path path) throws IOException {
    try {
      return Files.readAttributes(path, "unix:uid,gid,mode");
    } catch (NoSuchFileException | UnsupportedOperationException e) {
      return Map.of();
    }
  }

  private static DirectoryEntry entry(
      Path path, BasicFileAttributes attributes, boolean isBrokenLink) {
    return new DirectoryEntry(
        path,
        attributes.isDirectory(),
        attributes.isDirectory() || isBrokenLink ? 0 : attributes.size(),
        attributes.lastModifiedTime().toMillis(),
        String.valueOf(attributes.fileKey()),
        isBrokenLink);
  }

  private static IOException leadsNowhere(Path path, FileSystemException e) {
    return new IOException(
        Shown.path(path)
            + (e instanceof NoSuchFileException
                ? ": a broken symbolic link"
                : ": a symbolic link that cannot be followed: " + e.getReason()),
        e);
  }

  static boolean isSameOnDisk(Path a, Path b) throws IOException {
    return Files.isSameFile(a, b);
  }

  static Path realPathOnDisk(Path real) throws IOException {
    return real.toRealPath();
  }

  public Path path() {
    return path;
  }

  /** The size in bytes when the file was opened, unless {@link #endAt} has lowered it. */
  public long sizeBytes() {
    return sizeBytes;
  }

  /**
   * Lowers {@link #sizeBytes()}, as if the file had been opened before its last append. Call this
   * before other threads get the file.
   */
  public void endAt(long position) {
    sizeBytes = Math.min(sizeBytes, position);
  }

  /**
   * From which position on there is nothing but zeros, as far as somebody has found out who read
   * them: nobody needs to do so again. {@link Long#MAX_VALUE} if nobody has.
   */
  public long zerosFrom() {
    return zerosFrom;
  }

  /** Notes that there is nothing but zeros from a position on. */
  public synchronized void foundZerosFrom(long position) {
    zerosFrom = Math.min(zerosFrom, position);
  }

  /**
   * The size in bytes now; another value than {@link #sizeBytes()} means that a broker is at work.
   */
  public long currentSizeBytes() throws IOException {
    if (mounted != null) {
      return sizeBytes;
    }
    return channel == null ? attributes(real).size() : channel.size();
  }

  /**
   * Reads up to {@code length} bytes at a position.
   *
   * @return the number of bytes read, less than {@code length} only at the end of the file, 0 there
   * @throws IOException if the medium fails; the message names the file and the position
   */
  public int read(byte[] into, int at, int length, long position) throws IOException {
    ByteBuffer buffer = ByteBuffer.wrap(into, at, length);
    while (buffer.hasRemaining()) {
      int done = buffer.position() - at;
      int n;
      try {
        buffer.limit(Math.min(at + length, buffer.position() + PIECE_BYTES));
        n = readSome(buffer, position + done);
        buffer.limit(at + length);
      } catch (java.nio.channels.ClosedChannelException e) {
        throw e;
      } catch (IOException e) {
        if (failedReads != null) {
          failedReads.add(path, e, true);
        }
        throw new IOException(
            Shown.path(path)
                + ": cannot read at position "
                + (position + done)
                + ": "
                + Shown.message(e),
            e);
      }
      if (n < 0) {
        break;
      }
    }
    BYTES_READ.add(buffer.position() - at);
    return buffer.position() - at;
  }

  private int readSome(ByteBuffer buffer, long position) throws IOException {
    if (mounted != null) {
      int n =
          position >= sizeBytes
              ? -1
              : mounted.read(
                  position,
                  buffer.array(),
                  buffer.position(),
                  (int) Math.min(buffer.remaining(), sizeBytes - position));
      buffer.position(buffer.position() + Math.max(0, n));
      return n;
    }
    return blockBytes == 0
        ? readAtPace(buffer, position)
        : pace.pastCache().read(this::readAtPace, blockBytes, buffer, position);
  }

  private int readAtPace(ByteBuffer buffer, long position) throws IOException {
    int n = channel == null ? readOpenedAgain(buffer, position) : channel.read(buffer, position);
    if (pace != null && n > 0) {
      pace.spent(n);
    }
    return n;
  }

  private int readOpenedAgain(ByteBuffer buffer, long position) throws IOException {
    if (isClosed.get()) {
      throw new java.nio.channels.ClosedChannelException();
    }
    try (FileChannel again =
        blockBytes == 0
            ? openChannel(real)
            : FileChannel.open(real, StandardOpenOption.READ, DirectIo.OPTION)) {
      if (!Objects.equals(fileKey, attributes(real).fileKey())) {
        throw new NoSuchFileException(path.toString());
      }
      return again.read(buffer, position);
    } catch (NoSuchFileException e) {
      throw new IOException(
          "a running broker has replaced it, and there were too many files to keep it open; raise ulimit -n, or read a copy",
          e);
    }
  }

  /** As Linux tells them. */
  static String limitsOfProcess() throws IOException {
    try (FileChannel limits = openChannel(Path.of("/proc/self/limits"))) {
      ByteBuffer text = ByteBuffer.allocate(4096);
      limits.read(text);
      return new String(text.array(), 0, text.position(), StandardCharsets.US_ASCII);
    }
  }

  /** Bytes that have been read through this class, by all, since the program started. */
  public static long totalBytesRead() {
    return BYTES_READ.sum();
  }

  /**
   * Reads exactly {@code length} bytes.
   *
   * @throws EOFException if the file ends before, as when it shrinks while it is read
   */
  public void readFully(byte[] into, int at, int length, long position) throws IOException {
    int n = read(into, at, length, position);
    if (n < length) {
      throw new EOFException(
          Shown.path(path)
              + ": ends at position "
              + (position + n)
              + ", wanted "
              + length
              + " bytes at "
              + position);
    }
  }

  @Override
  public void close() throws IOException {
    if (mounted != null) {
      mounted.close();
    }
    if (!isClosed.getAndSet(true) && channel != null) {
      OpenFiles.release();
      channel.close();
    }
  }
}
