package org.logdiff.format.batch;

import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import org.logdiff.format.BigEndian;

/**
 * The checksum of a batch of magic 2: CRC-32C over what follows the field {@code crc}. Who verifies
 * many keeps one of these, which is not for use by several threads.
 */
public final class BatchChecksum {
  private final CRC32C crc = new CRC32C();

  /**
   * Computes it.
   *
   * @param batch the whole batch, at least a header
   * @return an unsigned 32-bit value
   */
  public static long of(byte[] batch) {
    return new BatchChecksum().of(batch, 0, batch.length);
  }

  /** Computes it of a batch that lies in an array. */
  long of(byte[] bytes, int at, int sizeBytes) {
    crc.reset();
    crc.update(
        bytes,
        at + RecordBatchHeader.ATTRIBUTES_POSITION,
        sizeBytes - RecordBatchHeader.ATTRIBUTES_POSITION);
    return crc.getValue();
  }

  /** Whether it is what the header says, of a batch that is there as a whole. */
  boolean holds(byte[] bytes, int at, int sizeBytes) {
    return (int) of(bytes, at, sizeBytes)
        == BigEndian.getInt(bytes, at + RecordBatchHeader.CRC_POSITION);
  }

  /** The checksum of a batch of any magic that is read piece by piece. */
  public static final class InPieces {
    private final boolean isLegacy;
    private final long stored;
    private final java.util.zip.Checksum computed;

    /**
     * @param header read as one of magic 2; older messages have their checksum in the place of the
     *     leader epoch
     */
    public InPieces(RecordBatchHeader header) {
      isLegacy = header.magic() < RecordBatchHeader.MAGIC;
      stored = isLegacy ? Integer.toUnsignedLong(header.partitionLeaderEpoch()) : header.crc();
      computed = isLegacy ? new CRC32() : new CRC32C();
    }

    /** Where in the batch the first piece begins. */
    public int firstPosition() {
      return isLegacy ? RecordBatchHeader.MAGIC_POSITION : RecordBatchHeader.ATTRIBUTES_POSITION;
    }

    public void add(byte[] bytes, int at, int length) {
      computed.update(bytes, at, length);
    }

    /** Whether all pieces together have the checksum that is stored. */
    public boolean holds() {
      return computed.getValue() == stored;
    }
  }
}
