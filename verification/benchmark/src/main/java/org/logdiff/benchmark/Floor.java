package org.logdiff.benchmark;

import com.github.luben.zstd.ZstdDecompressCtx;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.lz4.LZ4SafeDecompressor;
import org.xerial.snappy.Snappy;

/**
 * The floor: what any program must do that verifies and decompresses a log. Reads each file once,
 * computes the CRC-32C of each batch by the JDK and decompresses it by the libraries that logdiff
 * uses, into one buffer, in one thread. It judges nothing, survives no damage, and knows magic 2
 * only.
 */
public final class Floor {
  private static final int BLOCK_BYTES = 1 << 20;
  private static final int LENGTH_AT = 8;
  private static final int OVERHEAD_BYTES = 12;
  private static final int CRC_AT = 17;
  private static final int ATTRIBUTES_AT = 21;
  private static final int HEADER_BYTES = 61;
  private static final int CODEC_MASK = 7;
  private static final int GZIP = 1;
  private static final int SNAPPY = 2;
  private static final int LZ4 = 3;
  private static final int ZSTD = 4;
  private static final int GZIP_HEADER_BYTES = 10;
  private static final int XERIAL_HEADER_BYTES = 16;

  private final CRC32C crc = new CRC32C();
  private final Inflater inflater = new Inflater(true);
  private final ZstdDecompressCtx zstd = new ZstdDecompressCtx();
  private final LZ4SafeDecompressor lz4 = LZ4Factory.fastestInstance().safeDecompressor();
  private byte[] block = new byte[2 * BLOCK_BYTES];
  private final byte[] decompressed = new byte[16 * BLOCK_BYTES];
  private long batches;
  private long decompressedBytes;

  private Floor() {}

  /**
   * Runs it over files and prints what it counted.
   *
   * @throws IllegalStateException at the first batch that is not intact
   */
  public static void main(String[] files) throws IOException {
    Floor floor = new Floor();
    for (String file : files) {
      floor.read(Path.of(file));
    }
    System.out.println(floor.batches + " batches, " + floor.decompressedBytes + " bytes");
  }

  private void read(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file)) {
      int length = 0;
      int at = 0;
      while (true) {
        int n = channel.read(ByteBuffer.wrap(block, length, block.length - length));
        if (n < 0) {
          return;
        }
        length += n;
        at = batches(length);
        System.arraycopy(block, at, block, 0, length - at);
        length -= at;
        if (length >= OVERHEAD_BYTES && sizeAt(0, length) > block.length) {
          block = java.util.Arrays.copyOf(block, 2 * sizeAt(0, length));
        }
      }
    }
  }

  /** Works off the whole batches in memory; returns where the first that is not whole starts. */
  private int batches(int length) {
    int at = 0;
    int size = sizeAt(at, length);
    while (size <= length - at) {
      batch(at, size);
      at += size;
      size = sizeAt(at, length);
    }
    return at;
  }

  private int sizeAt(int at, int length) {
    return length - at < OVERHEAD_BYTES
        ? Integer.MAX_VALUE
        : ByteBuffer.wrap(block).getInt(at + LENGTH_AT) + OVERHEAD_BYTES;
  }

  private void batch(int at, int size) {
    crc.reset();
    crc.update(block, at + ATTRIBUTES_AT, size - ATTRIBUTES_AT);
    if ((int) crc.getValue() != ByteBuffer.wrap(block).getInt(at + CRC_AT)) {
      throw new IllegalStateException("checksum");
    }
    batches++;
    int codec = block[at + ATTRIBUTES_AT + 1] & CODEC_MASK;
    if (codec == 0) {
      decompressedBytes += size - HEADER_BYTES;
      return;
    }
    try {
      decompressedBytes += decompress(codec, at + HEADER_BYTES, size - HEADER_BYTES);
    } catch (IOException | DataFormatException e) {
      throw new IllegalStateException(e);
    }
  }

  private int decompress(int codec, int from, int size) throws IOException, DataFormatException {
    return switch (codec) {
      case GZIP -> gzip(from, size);
      case SNAPPY -> snappy(from, size);
      case LZ4 -> lz4(from, size);
      case ZSTD ->
          zstd.decompressByteArray(decompressed, 0, decompressed.length, block, from, size);
      default -> throw new IllegalStateException("codec " + codec);
    };
  }

  private int gzip(int from, int size) throws DataFormatException {
    inflater.reset();
    inflater.setInput(block, from + GZIP_HEADER_BYTES, size - GZIP_HEADER_BYTES);
    int n = inflater.inflate(decompressed);
    if (!inflater.finished()) {
      throw new IllegalStateException("gzip");
    }
    return n;
  }

  private int snappy(int from, int size) throws IOException {
    int n = 0;
    int at = from + XERIAL_HEADER_BYTES;
    while (at < from + size) {
      int chunk = ByteBuffer.wrap(block).getInt(at);
      n += Snappy.uncompress(block, at + Integer.BYTES, chunk, decompressed, n);
      at += Integer.BYTES + chunk;
    }
    return n;
  }

  /** Kafka's frames: no content size, no checksums of blocks. */
  private int lz4(int from, int size) {
    int n = 0;
    int at = from + 7;
    int word = Integer.reverseBytes(ByteBuffer.wrap(block).getInt(at));
    while (word != 0) {
      int length = word & Integer.MAX_VALUE;
      at += Integer.BYTES;
      if (word < 0) {
        System.arraycopy(block, at, decompressed, n, length);
        n += length;
      } else {
        n += lz4.decompress(block, at, length, decompressed, n);
      }
      at += length;
      word = Integer.reverseBytes(ByteBuffer.wrap(block).getInt(at));
    }
    return n;
  }
}
