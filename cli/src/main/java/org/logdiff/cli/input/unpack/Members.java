package org.logdiff.cli.input.unpack;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdIOException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * Compressed members, one behind the other, as parallel compressors write them. Zeros may follow
 * each: bsdtar fills up what it writes to a pipe. The libraries' own readers of several members
 * take those zeros for damage, and the JDK's takes a damaged member for the end.
 */
final class Members extends InputStream {
  /** Reads one member, and not a byte more. */
  interface Decoder {
    InputStream open(InputStream packed) throws IOException;
  }

  /** What follows a whole member is no further one. */
  private static final class NoMemberException extends IOException {
    private static final long serialVersionUID = 1;

    NoMemberException() {
      super("there is extra data after its end");
    }
  }

  private final InputStream packed;
  private final Decoder decoder;
  private final Packing packing;
  private InputStream member;

  /**
   * @param packed supports marks
   */
  Members(InputStream packed, Decoder decoder) throws IOException {
    this.packed = packed;
    this.decoder = decoder;
    packing = Packing.of(Unpacker.peek(packed, Packing.MAGIC_BYTES), 0);
    member = openMember();
  }

  private InputStream openMember() throws IOException {
    return decoder.open(
        new FilterInputStream(packed) {
          @Override
          public void close() {} // further members may follow
        });
  }

  /** Whether a reader has failed only at what follows a whole and verified member or frame. */
  static boolean isBehindTheEnd(IOException e) {
    return e instanceof NoMemberException
        || (e instanceof ZstdIOException zstd && zstd.getErrorCode() == Zstd.errPrefixUnknown());
  }

  @Override
  public int read(byte[] into, int at, int length) throws IOException {
    while (member != null) {
      int n = member.read(into, at, length);
      if (n >= 0) {
        return n;
      }
      member.close();
      member = null;
      if (skipZeros()) {
        if (Packing.of(Unpacker.peek(packed, Packing.MAGIC_BYTES), 0) != packing) {
          throw new NoMemberException();
        }
        member = openMember();
      }
    }
    return -1;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return readNBytes(one, 0, 1) == 0 ? -1 : Byte.toUnsignedInt(one[0]);
  }

  /** Returns whether anything is left. */
  private boolean skipZeros() throws IOException {
    int next;
    do {
      packed.mark(1);
      next = packed.read();
    } while (next == 0);
    packed.reset();
    return next > 0;
  }

  @Override
  public void close() throws IOException {
    if (member != null) {
      member.close();
    }
  }
}
