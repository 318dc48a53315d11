package org.logdiff.cli.output.record;

import java.util.Arrays;
import java.util.Base64;

/**
 * Gives a range of an array to the JDK's encoder, for which the JVM has vector instructions. That
 * takes only whole arrays, so the bytes are copied into one of a few that are used again and again.
 * For one thread.
 */
final class Base64Pieces {
  /** What AVX-512 encodes at once; a multiple of three, which needs no padding. */
  private static final int STEP_BYTES = 48;

  private static final int MOST_STEPS = 64;

  /** By their length in steps. */
  private final byte[][] pieces = new byte[MOST_STEPS + 1][];

  private final byte[] text = new byte[MOST_STEPS * STEP_BYTES / 3 * 4];

  void append(byte[] source, int from, int count, ByteBuilder out) {
    for (int done = 0; done < count; ) {
      int length = Math.min(count - done, MOST_STEPS * STEP_BYTES);
      int steps = (length + STEP_BYTES - 1) / STEP_BYTES;
      if (pieces[steps] == null) {
        pieces[steps] = new byte[steps * STEP_BYTES];
      }
      System.arraycopy(source, from + done, pieces[steps], 0, length);
      // The last group is filled up with zeros, and has a "=" for each of them (RFC 4648).
      int groups = (length + 2) / 3;
      Arrays.fill(pieces[steps], length, 3 * groups, (byte) 0);
      Base64.getEncoder().encode(pieces[steps], text);
      Arrays.fill(text, groups + length, 4 * groups, (byte) '=');
      out.add(text, 0, 4 * groups);
      done += length;
    }
  }
}
