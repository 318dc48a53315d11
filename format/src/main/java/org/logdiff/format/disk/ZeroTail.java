package org.logdiff.format.disk;

import java.io.IOException;
import java.util.Arrays;
import java.util.OptionalLong;

/** Finds the zeros that a broker has preallocated at the end of an offset index or a time index. */
public final class ZeroTail {
  /** A whole number of entries of both kinds of index, and of pages. */
  private static final byte[] ZEROS = new byte[12 << 10];

  /** A smaller file is read to its end, because that costs next to nothing. */
  private static final int LEAST_SKIPPED_BYTES = 1 << 20;

  /** A whole number of entries of both kinds too. */
  private static final int KEPT_BYTES = 240;

  private ZeroTail() {}

  /** A position from which all bytes are zero, less than 12 KiB after the last other byte. */
  public static long start(ReadOnlyFile file) throws IOException {
    byte[] block = new byte[(int) Math.min(ZEROS.length, file.sizeBytes())];
    long end = file.sizeBytes();
    while (end >= ZEROS.length && isZero(file, end - ZEROS.length, block)) {
      end -= ZEROS.length;
    }
    return end;
  }

  /**
   * Where the entries end in an index that a broker appends to, which leaves no gap between them
   * ({@code OffsetIndex.append} and {@code TimeIndex.maybeAppend}, Kafka 4.4.0). That is at the
   * first block of zeros, if the last block is zero too. The bytes between the two are not read.
   *
   * @return a multiple of both entry sizes; empty if the whole file should be read
   */
  public static OptionalLong presumedStart(ReadOnlyFile file) throws IOException {
    long limit = file.sizeBytes() - LEAST_SKIPPED_BYTES;
    if (limit <= 0) {
      return OptionalLong.empty();
    }
    byte[] block = new byte[ZEROS.length];
    if (isZero(file, file.sizeBytes() - block.length, block)) {
      for (long at = 0; at < limit; at += block.length) {
        if (isZero(file, at, block)) {
          return OptionalLong.of(at);
        }
      }
    }
    return OptionalLong.empty();
  }

  /**
   * The file with only a few of the zeros that begin at a position. It still looks preallocated,
   * and still ends within an entry if it did. A broker may have trimmed it since it was opened.
   */
  public static byte[] shortened(ReadOnlyFile file, long zerosFrom) throws IOException {
    long spareBytes = Math.max(0, file.sizeBytes() - zerosFrom - KEPT_BYTES);
    byte[] bytes = new byte[(int) (file.sizeBytes() - spareBytes / KEPT_BYTES * KEPT_BYTES)];
    int read = file.read(bytes, 0, (int) zerosFrom, 0);
    return read == zerosFrom ? bytes : Arrays.copyOf(bytes, read);
  }

  private static boolean isZero(ReadOnlyFile file, long position, byte[] block) throws IOException {
    int read = file.read(block, 0, block.length, position);
    return Arrays.equals(block, 0, read, ZEROS, 0, read);
  }
}
