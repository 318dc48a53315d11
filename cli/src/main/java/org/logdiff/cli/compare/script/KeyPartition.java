package org.logdiff.cli.compare.script;

/**
 * The partition that Kafka's default partitioner gives a key (BuiltInPartitioner.partitionForKey
 * and Utils.murmur2 of kafka-clients): {@code hash % partitions}.
 */
final class KeyPartition {
  private static final int SEED = 0x9747b28c;
  private static final int MULTIPLIER = 0x5bd1e995;
  private static final int SHIFT = 24;

  private KeyPartition() {}

  /** Not negative. */
  static int hash(byte[] key) {
    return murmur2(key) & 0x7fffffff;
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
