package org.logdiff.analysis.evidence.replica.key;

import java.util.zip.CRC32;
import org.logdiff.format.Bytes;

/** The hashes by which the common clients choose a key's partition. None is negative. */
public final class ClientHashes {
  private static final int SEED = 0x9747b28c;
  private static final int MULTIPLIER = 0x5bd1e995;
  private static final int SHIFT = 24;
  private static final int FNV_OFFSET_BASIS = 0x811c9dc5;
  private static final int FNV_PRIME = 0x01000193;

  private ClientHashes() {}

  public static long java(Bytes key) {
    return murmur2(key.toArray()) & 0x7fffffff;
  }

  public static long librdkafka(Bytes key) {
    return crc32(key.toArray());
  }

  public static long sarama(Bytes key) {
    return Math.abs((long) fnv1a(key.toArray()));
  }

  private static long crc32(byte[] data) {
    CRC32 crc = new CRC32();
    crc.update(data);
    return crc.getValue();
  }

  private static int fnv1a(byte[] data) {
    int hash = FNV_OFFSET_BASIS;
    for (byte each : data) {
      hash = (hash ^ (each & 0xff)) * FNV_PRIME;
    }
    return hash;
  }

  private static int murmur2(byte[] data) {
    int h = SEED ^ data.length;
    int whole = data.length / 4 * 4;
    for (int i = 0; i < whole; i += 4) {
      int k =
          (data[i] & 0xff)
              | (data[i + 1] & 0xff) << 8
              | (data[i + 2] & 0xff) << 16
              | (data[i + 3] & 0xff) << 24;
      k *= MULTIPLIER;
      k ^= k >>> SHIFT;
      k *= MULTIPLIER;
      h *= MULTIPLIER;
      h ^= k;
    }
    for (int i = data.length - 1; i >= whole; i--) {
      h ^= (data[i] & 0xff) << 8 * (i - whole);
    }
    if (whole < data.length) {
      h *= MULTIPLIER;
    }
    h ^= h >>> 13;
    h *= MULTIPLIER;
    h ^= h >>> 15;
    return h;
  }
}
