package org.logdiff.analysis.evidence.replica.slim;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Leads from positions in a segment to those in its slim copy, and back. Stored as two unsigned
 * varints for each span: its bytes in the original and in the copy.
 */
public final class SpanMap {
  private static final int SPANS_BETWEEN_MARKS = 64;

  private final byte[] stored;
  private final NavigableMap<Long, Mark> byOriginal = new TreeMap<>();
  private final NavigableMap<Long, Mark> bySlim = new TreeMap<>();

  private record Mark(int at, long original, long slim) {}

  public SpanMap(byte[] stored) {
    this.stored = stored;
    ByteBuffer in = ByteBuffer.wrap(stored);
    long original = 0;
    long slim = 0;
    for (int span = 0; in.hasRemaining(); span++) {
      if (span % SPANS_BETWEEN_MARKS == 0) {
        Mark mark = new Mark(in.position(), original, slim);
        byOriginal.put(original, mark);
        bySlim.put(slim, mark);
      }
      original += varint(in);
      slim += varint(in);
    }
  }

  /** Appends a span in the stored form. */
  public static void add(ByteArrayOutputStream stored, long originalBytes, long slimBytes) {
    for (long value : new long[] {originalBytes, slimBytes}) {
      long left = value;
      for (; left > 0x7f; left >>>= 7) {
        stored.write((int) left | 0x80);
      }
      stored.write((int) left);
    }
  }

  public long toSlim(long position) {
    return translate(position, true);
  }

  public long toOriginal(long position) {
    return translate(position, false);
  }

  /** What lies inside a span stays inside it, and what lies beyond the end stays as far beyond. */
  private long translate(long position, boolean isOriginal) {
    Map.Entry<Long, Mark> near = (isOriginal ? byOriginal : bySlim).floorEntry(position);
    if (near == null) {
      return position;
    }
    ByteBuffer in = ByteBuffer.wrap(stored).position(near.getValue().at);
    long left = position - near.getKey();
    long other = isOriginal ? near.getValue().slim : near.getValue().original;
    while (in.hasRemaining()) {
      long originalBytes = varint(in);
      long slimBytes = varint(in);
      long ownBytes = isOriginal ? originalBytes : slimBytes;
      long otherBytes = isOriginal ? slimBytes : originalBytes;
      if (left < ownBytes) {
        return other + Math.min(left, Math.max(0, otherBytes - 1));
      }
      left -= ownBytes;
      other += otherBytes;
    }
    return other + left;
  }

  private static long varint(ByteBuffer in) {
    long value = 0;
    int next = 0x80;
    for (int shift = 0; (next & 0x80) != 0 && in.hasRemaining(); shift += 7) {
      next = in.get();
      value |= (next & 0x7fL) << shift;
    }
    return value;
  }
}
