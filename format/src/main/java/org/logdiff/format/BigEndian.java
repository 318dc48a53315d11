package org.logdiff.format;

/**
 * Big-endian fields in an array, as everywhere in Kafka's files. Put together byte by byte: the
 * JVM's first compiler, which is all that a short run sees, takes twenty times as long for a {@link
 * java.lang.invoke.VarHandle}.
 */
public final class BigEndian {
  private static final int LOW_BYTE = 0xff;
  private static final int LOW_SHORT = 0xffff;
  private static final long LOW_INT = 0xffffffffL;

  private BigEndian() {}

  public static short getShort(byte[] bytes, int at) {
    return (short) (bytes[at] << Byte.SIZE | bytes[at + 1] & LOW_BYTE);
  }

  public static int getInt(byte[] bytes, int at) {
    return getShort(bytes, at) << Short.SIZE | getShort(bytes, at + Short.BYTES) & LOW_SHORT;
  }

  public static long getLong(byte[] bytes, int at) {
    return (long) getInt(bytes, at) << Integer.SIZE | getInt(bytes, at + Integer.BYTES) & LOW_INT;
  }
}
