package org.logdiff.cli;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;

/**
 * Gives the records of the applications' topics other keys and values of the same sizes. Equal ones
 * stay equal. Compressed batches would change their sizes, so their partitions stay as they are.
 */
final class OtherBytes {
  private static final int CRC_POSITION = 17;

  private OtherBytes() {}

  /** Returns whether it has changed any partition. */
  static boolean writeInto(Path cluster) throws IOException {
    List<Path> segments;
    try (Stream<Path> files = Files.walk(cluster)) {
      segments =
          files
              .filter(file -> file.getFileName().toString().matches("\\d{20}\\.log"))
              .filter(file -> !partitionOf(file).matches("__.*|.*connect.*"))
              .toList();
    }
    Set<String> compressed = new HashSet<>();
    for (Path segment : segments) {
      for (MutableRecordBatch batch : batchesOf(Files.readAllBytes(segment))) {
        if (batch.isCompressed() || !(batch instanceof DefaultRecordBatch)) {
          compressed.add(partitionOf(segment));
        }
      }
    }
    boolean isChanged = false;
    for (Path segment : segments) {
      if (!compressed.contains(partitionOf(segment))) {
        isChanged |= change(segment);
      }
    }
    return isChanged;
  }

  private static boolean change(Path segment) throws IOException {
    byte[] bytes = Files.readAllBytes(segment);
    int position = 0;
    for (MutableRecordBatch batch : batchesOf(bytes)) {
      if (!batch.isControlBatch()) {
        for (Record record : batch) {
          flip(record.key());
          flip(record.value());
        }
        CRC32C crc = new CRC32C();
        int covered = CRC_POSITION + Integer.BYTES;
        crc.update(bytes, position + covered, batch.sizeInBytes() - covered);
        ByteBuffer.wrap(bytes).putInt(position + CRC_POSITION, (int) crc.getValue());
      }
      position += batch.sizeInBytes();
    }
    FileTime time = Files.getLastModifiedTime(segment);
    Files.write(segment, bytes);
    Files.setLastModifiedTime(segment, time);
    return position > 0;
  }

  /** Kafka's records are views of the array. */
  private static void flip(ByteBuffer content) {
    for (int i = 0; content != null && i < content.remaining(); i++) {
      int at = content.position() + i;
      content.put(at, (byte) (content.get(at) ^ 1));
    }
  }

  private static Iterable<MutableRecordBatch> batchesOf(byte[] bytes) {
    return MemoryRecords.readableRecords(ByteBuffer.wrap(bytes)).batches();
  }

  private static String partitionOf(Path segment) {
    return segment.getParent().getFileName().toString();
  }
}
