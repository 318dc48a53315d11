package org.logdiff.analysis.diagnosis.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.logdiff.analysis.check.CheckLevel;
import org.logdiff.analysis.check.CheckReport;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.index.OffsetIndex;

/** A quick check reads headers, indexes and small files, and decompresses nothing. */
@Isolated("counts what the whole program reads")
class QuickCheckTest {
  private static final int BATCHES = 48;
  private static final int PAYLOAD_BYTES = 1 << 20;
  private static final String SEGMENT = "00000000000000000000";
  private static final int CRC = 17;
  private static final int ATTRIBUTES = 21;
  private static final int ZSTD = 4;

  @TempDir Path temporary;

  @Test
  void readsHardlyAnythingOfLargeBatches() throws IOException {
    Path partition = Files.createDirectories(temporary.resolve("foo-0"));
    ByteBuffer index = ByteBuffer.allocate(BATCHES * OffsetIndex.ENTRY_SIZE_BYTES);
    try (OutputStream log = Files.newOutputStream(partition.resolve(SEGMENT + ".log"))) {
      for (int i = 0; i < BATCHES; i++) {
        byte[] batch = batch(i);
        log.write(batch);
        index.putInt(i + 1).putInt((i + 1) * batch.length);
      }
    }
    index.limit(index.capacity() - OffsetIndex.ENTRY_SIZE_BYTES);
    byte[] entries = new byte[index.limit()];
    index.get(0, entries);
    Files.write(partition.resolve(SEGMENT + ".index"), entries);
    Files.createFile(partition.resolve(SEGMENT + ".timeindex"));
    Files.writeString(partition.resolve("leader-epoch-checkpoint"), "0\n1\n0 0\n");

    assertEquals(
        Collections.nCopies(BATCHES, "undecodable-batch"),
        CheckedPaths.lines(partition).stream().map(line -> line.split(" ")[2]).toList());

    long before = ReadOnlyFile.totalBytesRead();
    CheckReport report = CheckedPaths.report(CheckLevel.QUICK, partition);
    long read = ReadOnlyFile.totalBytesRead() - before;
    assertEquals(List.of(), CheckedPaths.lines(report));
    assertEquals(BATCHES, report.partitions().get(0).replica().logEndOffset());
    // The log's end is found from the last indexed batch, which is read whole.
    assertTrue(read < 2 * PAYLOAD_BYTES, read + " bytes");
  }

  /** Compressed by its own word, and not in truth: to decompress it fails. */
  private static byte[] batch(int offset) {
    byte[] payload = new byte[PAYLOAD_BYTES];
    new Random(offset).nextBytes(payload);
    ByteBuffer batch = ByteBuffer.allocate(RecordBatchHeader.SIZE_BYTES + PAYLOAD_BYTES);
    batch.putLong(offset).putInt(batch.capacity() - RecordBatchHeader.LOG_OVERHEAD_BYTES);
    batch.putInt(0).put(RecordBatchHeader.MAGIC).putInt(0).putShort((short) ZSTD).putInt(0);
    batch.putLong(0).putLong(0).putLong(-1).putShort((short) -1).putInt(-1).putInt(1);
    batch.put(payload);
    CRC32C crc = new CRC32C();
    crc.update(batch.array(), ATTRIBUTES, batch.capacity() - ATTRIBUTES);
    return batch.putInt(CRC, (int) crc.getValue()).array();
  }
}
