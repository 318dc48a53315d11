package org.logdiff.analysis.diagnosis.check.start;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.zip.CRC32C;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.snapshot.ProducerSnapshot;

/** What disks, tools and people do to one file. */
record FileChanges(Random random) {
  private static final List<String> ACTS =
      List.of(
          "cut",
          "emptied",
          "zeroed",
          "padded",
          "flipped",
          "flipped",
          "flipped",
          "missing",
          "swapped",
          "doubled",
          "rewritten",
          "rewritten",
          ".swap",
          ".cleaned");
  private static final int SNAPSHOT_CRC_POSITION = 2;
  private static final int SNAPSHOT_ENTRIES_POSITION = 10;

  /** Changes one of some files, and says how. */
  String toOneOf(List<Path> files) throws IOException {
    Path file = random.nextBoolean() ? files.get(files.size() - 1) : any(files);
    byte[] bytes = Files.readAllBytes(file);
    int span =
        random.nextBoolean() ? bytes.length : Math.min(bytes.length, RecordBatchHeader.SIZE_BYTES);
    int at = random.nextInt(Math.max(1, span));
    String act = any(ACTS);
    switch (act) {
      case "cut" -> Files.write(file, Arrays.copyOf(bytes, at));
      case "emptied" -> Files.write(file, new byte[0]);
      case "zeroed" -> Files.write(file, Arrays.copyOf(Arrays.copyOf(bytes, at), bytes.length));
      case "padded" ->
          Files.write(file, new byte[any(List.of(5, 12, 24, 4096))], StandardOpenOption.APPEND);
      case "missing" -> Files.delete(file);
      case "doubled" -> Files.write(file, bytes, StandardOpenOption.APPEND);
      case "swapped" -> {
        Path other = any(files);
        Files.write(file, Files.readAllBytes(other));
        Files.write(other, bytes);
      }
      case "flipped" -> {
        byte[] flipped = Arrays.copyOf(bytes, Math.max(1, bytes.length));
        flipped[at] ^= (byte) (1 << random.nextInt(Byte.SIZE));
        Files.write(file, flipped);
      }
      case "rewritten" -> {
        at = file.toString().endsWith(".snapshot") ? openATransaction(bytes) : changeAFlag(bytes);
        Files.write(file, bytes);
      }
      default -> Files.write(file.resolveSibling(file.getFileName() + act), bytes);
    }
    return file.getFileName() + " " + act + " " + at;
  }

  /** The positions of the batches of magic 2 at the beginning of a file, and that of their end. */
  static List<Integer> borders(byte[] bytes) {
    List<Integer> borders = new ArrayList<>(List.of(0));
    for (int at = 0; bytes.length - at >= RecordBatchHeader.SIZE_BYTES; ) {
      RecordBatchHeader header = RecordBatchHeader.read(bytes, at);
      int size = header.sizeBytes();
      if (header.isLegacy() || size < RecordBatchHeader.SIZE_BYTES || size > bytes.length - at) {
        break;
      }
      at += size;
      borders.add(at);
    }
    return borders;
  }

  /** Codec, transactional or control, under a checksum that fits; -1 if there is no batch. */
  private int changeAFlag(byte[] bytes) {
    List<Integer> borders = borders(bytes);
    if (borders.size() < 2) {
      return -1;
    }
    int batch = random.nextInt(borders.size() - 1);
    int at = borders.get(batch);
    int attributes = at + RecordBatchHeader.ATTRIBUTES_POSITION;
    bytes[attributes + 1] ^= (byte) any(List.of(1, 2, 4, 16, 32)).intValue();
    seal(bytes, at + RecordBatchHeader.CRC_POSITION, borders.get(batch + 1));
    return at;
  }

  /** Of a producer snapshot, under a checksum that fits; -1 if it has no entry. */
  private int openATransaction(byte[] bytes) {
    int entries = (bytes.length - SNAPSHOT_ENTRIES_POSITION) / ProducerSnapshot.ENTRY_SIZE_BYTES;
    if (entries <= 0) {
      return -1;
    }
    int end =
        SNAPSHOT_ENTRIES_POSITION
            + (1 + random.nextInt(entries)) * ProducerSnapshot.ENTRY_SIZE_BYTES;
    ByteBuffer.wrap(bytes).putLong(end - Long.BYTES, random.nextInt(3));
    seal(bytes, SNAPSHOT_CRC_POSITION, bytes.length);
    return end - Long.BYTES;
  }

  private static void seal(byte[] bytes, int crcPosition, int end) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, crcPosition + Integer.BYTES, end - crcPosition - Integer.BYTES);
    ByteBuffer.wrap(bytes).putInt(crcPosition, (int) crc.getValue());
  }

  <T> T any(List<T> among) {
    return among.get(random.nextInt(among.size()));
  }
}
