package org.logdiff.cli.input.unpack;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import net.jpountz.lz4.LZ4FrameInputStream;
import org.apache.commons.compress.archivers.tar.TarUtils;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;
import org.tukaani.xz.SingleXZInputStream;

/** How a file is packed, by its first bytes. */
public enum Packing {
  GZIP("1f8b"),
  /** pzstd begins with a skippable frame (RFC 8878, 3.1.2). */
  ZSTD("28b52ffd|5.2a4d18"),
  BZIP2("425a683.(314159|177245)"),
  XZ("fd377a585a00"),
  LZ4("04224d18"),
  ZIP("504b0304"),
  /** 7-Zip, and RAR. */
  OTHER("377abcaf271c|526172211a07"),
  /** Told by the checksum of its first header. */
  TAR(null),
  NONE(null);

  public static final int TAR_RECORD_BYTES = 512;

  static final int MAGIC_BYTES = 8;

  /** What {@code zstd --long=31} needs, the most there is. The library's default is 27. */
  private static final int ZSTD_WINDOW_LOG = 31;

  private final Pattern magic;

  /**
   * @param magic in hexadecimal digits
   */
  Packing(String magic) {
    this.magic = magic == null ? null : Pattern.compile(magic);
  }

  /** Of what begins at a position. */
  public static Packing of(byte[] start, int at) {
    if (isTar(start, at)) {
      return TAR;
    }
    String digits = HexFormat.of().formatHex(start, at, Math.min(start.length, at + MAGIC_BYTES));
    for (Packing packing : values()) {
      if (packing.magic != null && packing.magic.matcher(digits).lookingAt()) {
        return packing;
      }
    }
    return NONE;
  }

  private static boolean isTar(byte[] start, int at) {
    try {
      return start.length - at >= TAR_RECORD_BYTES
          && start[at] != 0
          && TarUtils.verifyCheckSum(Arrays.copyOfRange(start, at, at + TAR_RECORD_BYTES));
    } catch (IllegalArgumentException e) { // no number where the checksum would be
      return false;
    }
  }

  /** Where something packed begins behind text; empty if nothing does. */
  static OptionalInt behindText(byte[] start) {
    for (int at = 1; at < start.length && isText(start[at - 1]); at++) {
      if (of(start, at) != NONE) {
        return OptionalInt.of(at);
      }
    }
    return OptionalInt.empty();
  }

  /** With UTF-8, and with what terminals are sent: bell, tabs, line ends, escape. */
  private static boolean isText(byte b) {
    return b < 0 || b >= ' ' || (b >= 7 && b <= '\r') || b == 0x1b;
  }

  /**
   * Whoever reads it to its end has verified all checksums.
   *
   * @param packed supports marks
   */
  public InputStream decompressed(InputStream packed) throws IOException {
    return switch (this) {
      case GZIP -> new Members(packed, in -> new GzipCompressorInputStream(in));
      case BZIP2 -> new Members(packed, in -> new BZip2CompressorInputStream(in));
      case XZ -> new Members(packed, in -> new SingleXZInputStream(in));
      case LZ4 -> new Members(packed, in -> new LZ4FrameInputStream(in, true));
      case ZSTD -> new ZstdInputStreamNoFinalizer(packed).setLongMax(ZSTD_WINDOW_LOG);
      default -> throw new IllegalStateException(this + " is no compression");
    };
  }
}
