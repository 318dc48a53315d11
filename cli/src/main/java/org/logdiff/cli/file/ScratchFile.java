package org.logdiff.cli.file;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.logdiff.analysis.bulk.LossOptions;
import org.logdiff.analysis.bulk.MemoryScratch;
import org.logdiff.analysis.bulk.Scratch;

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

  private static WeakReference<ScratchFile> latest = new WeakReference<>(null);

  private final Path folder;
  private final Scratch overflow = new MemoryScratch();

  /** Unlike a channel, it stays open when a thread is interrupted. */
  private RandomAccessFile file;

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
      byte[] length = new byte[Integer.BYTES];
      file.seek(address);
      file.readFully(length);
      byte[] block = new byte[ByteBuffer.wrap(length).getInt()];
      file.readFully(block);
      return block;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the temporary file in " + folder, e);
    }
  }
}
