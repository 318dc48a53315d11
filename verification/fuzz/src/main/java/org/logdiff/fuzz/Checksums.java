package org.logdiff.fuzz;

import java.nio.ByteBuffer;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/** Makes checksums hold. No fuzzer guesses one, and so it would never get behind them. */
final class Checksums {
  static final int LOG_OVERHEAD_BYTES = 12;
  private static final int MAGIC_POSITION = 16;
  private static final int BATCH_CRC_POSITION = 17;
  private static final int SNAPSHOT_CRC_POSITION = 2;

  private Checksums() {}

  /** Of the batches of any magic in a segment, as far as their lengths lead. */
  static byte[] ofBatches(byte[] segment) {
    byte[] sealed = segment.clone();
    int at = 0;
    while (at + MAGIC_POSITION < sealed.length) {
      int length = ByteBuffer.wrap(sealed).getInt(at + Long.BYTES);
      if (length < LOG_OVERHEAD_BYTES || length > sealed.length - at - LOG_OVERHEAD_BYTES) {
        break;
      }
      int end = at + LOG_OVERHEAD_BYTES + length;
      if (sealed[at + MAGIC_POSITION] < 2) {
        put(new CRC32(), sealed, at + LOG_OVERHEAD_BYTES, end);
      } else {
        put(new CRC32C(), sealed, at + BATCH_CRC_POSITION, end);
      }
      at = end;
    }
    return sealed;
  }

  static byte[] ofSnapshot(byte[] snapshot) {
    byte[] sealed = snapshot.clone();
    if (sealed.length >= SNAPSHOT_CRC_POSITION + Integer.BYTES) {
      put(new CRC32C(), sealed, SNAPSHOT_CRC_POSITION, sealed.length);
    }
    return sealed;
  }

  /** Each of Kafka's checksums covers what follows it. */
  private static void put(Checksum checksum, byte[] bytes, int at, int end) {
    checksum.update(bytes, at + Integer.BYTES, end - at - Integer.BYTES);
    ByteBuffer.wrap(bytes).putInt(at, (int) checksum.getValue());
  }
}
