package org.logdiff.cli.file;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.logdiff.analysis.evidence.bulk.LossOptions;
import org.logdiff.analysis.evidence.bulk.MemoryScratch;
import org.logdiff.analysis.evidence.bulk.Scratch;

/**
 * Scratch space in a temporary file that only this process can reach: the file is for its owner
 * alone, and loses its name as soon as it is open. It is created when the first block comes, and
 * the system frees it when no list refers to it any more. Blocks that the folder does not take stay
 * in direct memory.
 */
public final class ScratchFile implements Scratch {
  /** Later partitions get another file, so that a long run can free the earlier ones. */
  private static final long FULL_BYTES = 64L << 20;

  /** A broker may share the disk. */
  private static final long LEFT_FREE_BYTES = 256L << 20;

  private static final long CHECKED_EVERY_BYTES = 8L << 20;
  private static final long IN_MEMORY = 1L << 62;

  private static final int PAGE_BYTES = 16 << 10;
  private static final int KEPT_PAGES = 16;

  private static WeakReference<ScratchFile> latest = new WeakReference<>(null);

  private final Path folder;
  private final Scratch overflow = new MemoryScratch();

  /** Unlike a channel, it stays open when a thread is interrupted. */
  private RandomAccessFile file;

  /** The pages that were read last, because small blocks are mostly read in their order. */
  private final byte[][] pages = new byte[KEPT_PAGES][0];

  private final long[] pageStarts = new long[KEPT_PAGES];
  private long writtenBytes;
  private volatile long sizeBytes;
  private long checkedToBytes;
  private boolean hasFailed;

  ScratchFile(Path folder) {
    this.folder = folder;
  }

  /**
   * @param storesFindings see {@link LossOptions#storesFindings}
   */
  public static LossOptions forLosses(boolean storesFindings) {
    return LossOptions.DEFAULT.in(ScratchFile::next).storingFindings(storesFindings);
  }

  public static synchronized Scratch next() {
    ScratchFile next = latest.get();
    if (next == null || next.sizeBytes >= FULL_BYTES) {
      next = new ScratchFile(Path.of(System.getProperty("java.io.tmpdir")));
      latest = new WeakReference<>(next);
    }
    return next;
  }

  @Override
  public synchronized long put(byte[] block) {
    long address = sizeBytes;
    sizeBytes = address + Integer.BYTES + block.length;
    hasFailed = hasFailed || !write(address, block);
    return hasFailed ? IN_MEMORY | overflow.put(block) : address;
  }

  private boolean write(long address, byte[] block) {
    try {
      if (sizeBytes > checkedToBytes) {
        if (Files.getFileStore(folder).getUsableSpace() < LEFT_FREE_BYTES + block.length) {
          return false;
        }
        checkedToBytes = sizeBytes + CHECKED_EVERY_BYTES;
      }
      if (file == null) {
        open();
      }
      file.seek(address);
      file.write(
          ByteBuffer.allocate(Integer.BYTES + block.length)
              .putInt(block.length)
              .put(block)
              .array());
      writtenBytes = sizeBytes;
      return true;
    } catch (IOException e) {
      return false; // the block stays in memory, so nothing is lost
    }
  }

  private void open() throws IOException {
    Path path = TemporaryFiles.file(folder, true);
    try {
      file = new RandomAccessFile(path.toFile(), "rw");
    } finally {
      TemporaryFiles.remove(path);
    }
  }

  @Override
  public synchronized byte[] get(long address) {
    if (address >= IN_MEMORY) {
      return overflow.get(address - IN_MEMORY);
    }
    try {
      int length = ByteBuffer.wrap(read(address, Integer.BYTES)).getInt();
      return read(address + Integer.BYTES, length);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the temporary file in " + folder, e);
    }
  }

  private byte[] read(long position, int length) throws IOException {
    int at = (int) (position % PAGE_BYTES);
    if (length > PAGE_BYTES - at) {
      return readFromFile(position, length);
    }
    int place = (int) (position / PAGE_BYTES % KEPT_PAGES);
    long start = position - at;
    if (pageStarts[place] != start || pages[place].length < at + length) {
      pages[place] = readFromFile(start, (int) Math.min(PAGE_BYTES, writtenBytes - start));
      pageStarts[place] = start;
    }
    return Arrays.copyOfRange(pages[place], at, at + length);
  }

  private byte[] readFromFile(long position, int length) throws IOException {
    byte[] bytes = new byte[length];
    file.seek(position);
    file.readFully(bytes);
    return bytes;
  }
}
