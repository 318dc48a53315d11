package org.logdiff.format.batch;

import java.io.EOFException;
import java.io.IOException;
import java.util.Arrays;
import java.util.zip.Checksum;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.privacy.Shown;

/**
 * The part of a {@code .log} file that is in memory: a block that moves along, replaced by a larger
 * array while a batch does not fit. A window for headers has two small blocks, the one it was asked
 * for last and the one before, so that a look at the next header and back reads nothing twice.
 * Fields rather than methods, since a cursor reads them for every batch.
 */
final class SegmentWindow {
  /**
   * Room for a batch as large as a broker's default allows (message.max.bytes, 1 MiB and 12 bytes)
   * with what follows it.
   */
  static final int BLOCK_BYTES = (1 << 20) + (64 << 10);

  /**
   * Read size, unless a batch is larger: so little that it is still in the processor's cache when
   * it is looked at, which makes reading a third faster. For the disk the system reads ahead by
   * itself.
   */
  private static final int READ_BYTES = 128 << 10;

  /** Read size of a window for headers: what a disk reads at least. */
  static final int HEADER_BLOCK_BYTES = 4 << 10;

  /**
   * While no more than this lies between the headers, as in batches of the size that producers make
   * by default, all is read in growing blocks: that costs less than to ask for each header.
   */
  private static final int CLOSE_BYTES = 16 << 10;

  /** What a window begins with; most files of a quiet partition need no more. */
  private static final int SMALLEST_BLOCK_BYTES = 16 << 10;

  /** From how many on the zeros in a row are counted by comparing blocks. */
  private static final int FEW_BYTES = 64;

  private static final byte[] ZEROS = new byte[SMALLEST_BLOCK_BYTES];

  private final boolean isForHeaders;
  private byte[] ownBlock;

  /** What was read last. */
  byte[] array;

  /** The array that was borrowed; else null. */
  private byte[] borrowed;

  /** Where in the array the bytes are that were wanted last. */
  int at;

  private ReadOnlyFile file;
  private long end;
  private long readAheadTo;
  private long position;
  private int length;
  private long bytesRead;
  private int readBytes;
  private long readableBytes;

  /** Where in the file ends what was read last. */
  private long readEnd;

  private byte[] otherBlock;
  private long otherPosition;
  private int otherLength;

  /**
   * @param isForHeaders whether little is wanted here and there, rather than all
   */
  SegmentWindow(boolean isForHeaders) {
    this.isForHeaders = isForHeaders;
    ownBlock = new byte[isForHeaders ? HEADER_BLOCK_BYTES : SMALLEST_BLOCK_BYTES];
    otherBlock = isForHeaders ? new byte[HEADER_BLOCK_BYTES] : null;
    array = ownBlock;
    readBytes = isForHeaders ? HEADER_BLOCK_BYTES : READ_BYTES;
  }

  /**
   * @param to up to where may be read
   * @param aheadTo up to where is read ahead; beyond, only what is asked for
   */
  void open(ReadOnlyFile log, long from, long to, long aheadTo) {
    file = log;
    end = to;
    readAheadTo = aheadTo;
    readableBytes = to - from + BatchSearch.PEEK_BYTES;
    array = ownBlock;
    at = 0;
    position = from;
    length = 0;
    otherLength = 0;
    readEnd = from - 2 * CLOSE_BYTES; // nothing was read near it
  }

  /**
   * To clear a whole block for each of many small files would take longer than to read them, and a
   * window that only borrows needs none.
   */
  private void growBlock() {
    if (ownBlock.length < blockBytes()) {
      ownBlock = new byte[Math.min(BLOCK_BYTES, Math.max(blockBytes(), 2 * ownBlock.length))];
    }
  }

  /** Takes what somebody else has read, until something else is wanted. */
  void borrow(VerifiedBlock block) {
    borrowed = block.bytes;
    array = borrowed;
    at = 0;
    position = block.position;
    length = block.length;
  }

  /** Lets go of what was borrowed, which may change from now on. */
  void giveBack() {
    if (array == borrowed) {
      array = ownBlock;
      at = 0;
      length = 0;
    }
    borrowed = null;
  }

  /** How much is read at once. */
  int blockBytes() {
    return isForHeaders
        ? ownBlock.length
        : (int) Math.max(ownBlock.length, Math.min(BLOCK_BYTES, readableBytes));
  }

  ReadOnlyFile file() {
    return file;
  }

  /** Up to where may be read. */
  long end() {
    return end;
  }

  long bytesRead() {
    return bytesRead;
  }

  /** Whether so many bytes can be had without a larger array. */
  boolean holds(long wanted) {
    return wanted <= array.length || wanted <= blockBytes();
  }

  /**
   * Makes bytes from a position on available and lets {@code at} point to them.
   *
   * @param wanted at most as many as there are before {@link #end}
   * @return {@code wanted}
   * @throws EOFException if the file has become shorter
   */
  int require(long from, int wanted) throws IOException {
    if (from < position || from + wanted > position + length) {
      if (isForHeaders) {
        turnToOtherBlock();
      }
      if (from < position || from + wanted > position + length) {
        load(from, wanted);
      }
    }
    at = (int) (from - position);
    return wanted;
  }

  /** As {@link #require}, and reads nothing ahead. */
  void probe(long from, int wanted) throws IOException {
    long ahead = readAheadTo;
    readAheadTo = 0;
    require(from, wanted);
    readAheadTo = ahead;
  }

  /** How many bytes are in memory from {@code at} on. */
  int available() {
    return length - at;
  }

  /** Whether so many bytes are zero, at least one, from {@code at} on. */
  boolean isZero(int wanted) {
    // A batch begins with an offset, of which some bytes are zero, and ends otherwise.
    return array[at + wanted - 1] == 0 && zeroRun(wanted) == wanted;
  }

  /** How many of so many bytes are zero, from {@code at} on. */
  int zeroRun(int wanted) {
    int few = Math.min(wanted, FEW_BYTES);
    int n = 0;
    while (n < few && array[at + n] == 0) {
      n++;
    }
    return n < few || n == wanted ? n : n + furtherZeros(at + n, wanted - n);
  }

  private int furtherZeros(int from, int wanted) {
    int n = 0;
    while (n < wanted) {
      int length = Math.min(wanted - n, ZEROS.length);
      int found = Arrays.mismatch(array, from + n, from + n + length, ZEROS, 0, length);
      if (found >= 0) {
        return n + found;
      }
      n += length;
    }
    return n;
  }

  /** Feeds a range to a checksum, in pieces; where {@code at} points afterwards is not defined. */
  void update(Checksum checksum, long from, long to) throws IOException {
    for (long p = from; p < to; ) {
      int n = require(p, (int) Math.min(to - p, blockBytes()));
      checksum.update(array, at, n);
      p += n;
    }
  }

  /** What is in an array larger than a block is let go. */
  private void turnToOtherBlock() {
    byte[] block = otherBlock;
    long blockPosition = otherPosition;
    int blockLength = otherLength;
    otherBlock = ownBlock;
    otherPosition = position;
    otherLength = array == ownBlock ? length : 0;
    ownBlock = block;
    array = block;
    position = blockPosition;
    length = blockLength;
  }

  private void settleHeaderBlock(long from) {
    boolean isClose = Math.abs(from - readEnd) <= CLOSE_BYTES;
    readBytes = isClose ? Math.min(READ_BYTES, 2 * readBytes) : HEADER_BLOCK_BYTES;
    if (ownBlock.length < readBytes) {
      ownBlock = new byte[readBytes];
      array = ownBlock;
      length = 0;
    }
  }

  private void load(long from, int wanted) throws IOException {
    if (isForHeaders) {
      settleHeaderBlock(from);
    } else {
      growBlock();
    }
    if (wanted > array.length && array.length > BLOCK_BYTES) {
      // The heap need not hold two very large batches at once; what was read is read again.
      array = ownBlock;
      length = 0;
    }
    byte[] target = array;
    if (wanted <= ownBlock.length) {
      target = ownBlock;
    } else if (wanted > array.length) {
      target = new byte[wanted];
    }
    int kept = 0;
    if (from >= position && from < position + length) {
      kept = (int) Math.min(position + length - from, target.length);
      System.arraycopy(array, (int) (from - position), target, 0, kept);
    }
    array = target;
    long ahead = Math.min(end, Math.max(readAheadTo, from + wanted)) - from - kept;
    int most = Math.min(target.length - kept, Math.max(readBytes, wanted - kept));
    int room = (int) Math.min(most, ahead);
    int n = file.read(target, kept, room, from + kept);
    bytesRead += n;
    readEnd = from + kept + n;
    position = from;
    length = kept + n;
    if (length < wanted) {
      throw new EOFException(
          Shown.path(file.path())
              + ": had "
              + file.sizeBytes()
              + " bytes when it was opened and now ends at position "
              + (from + length));
    }
  }
}
