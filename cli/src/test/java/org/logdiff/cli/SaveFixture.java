package org.logdiff.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.format.layout.LogFileName;

/** Hand-made logs, and runs of {@code export} that save from them. */
abstract class SaveFixture {
  @TempDir Path folder;

  /** The folder of the latest run. */
  Path out;

  /** Returns what the run printed, on one line. */
  String export(int status, Object... arguments) throws IOException {
    out = Files.createTempDirectory(folder, "out");
    TestConsole test = TestConsole.pipe();
    int actual =
        Program.run(
            test.console,
            Stream.concat(
                    Stream.of("export", "--out=" + out + "/"),
                    Stream.of(arguments).map(Object::toString))
                .toArray(String[]::new));
    String text = (test.out() + test.err()).replaceAll("\\s+", " ");
    assertEquals(status, actual, text);
    return text;
  }

  static void assertSays(String expected, String text) {
    assertTrue(text.contains(expected), text);
  }

  List<String> files() throws IOException {
    try (Stream<Path> files = Files.list(out)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }

  List<Integer> offsets(String file) throws IOException {
    return Pattern.compile("\"offset\":(\\d+)")
        .matcher(Files.readString(out.resolve(file)))
        .results()
        .map(found -> Integer.valueOf(found.group(1)))
        .toList();
  }

  /** Writes a segment into a partition directory, such as {@code logs/b1/foo-0}. */
  Path segment(String directory, long baseOffset, byte[]... batches) throws IOException {
    Path file =
        Files.createDirectories(folder.resolve(directory))
            .resolve(LogFileName.of(LogFileName.Kind.LOG, baseOffset).toString());
    try (OutputStream log = Files.newOutputStream(file)) {
      for (byte[] batch : batches) {
        log.write(batch);
      }
    }
    return file;
  }

  /** Producer 0 writes outside of transactions. */
  static byte[] data(long offset, long producer, String... keys) {
    SimpleRecord[] records =
        Stream.of(keys)
            .map(key -> new SimpleRecord(1000, key.getBytes(UTF_8), new byte[] {'v'}))
            .toArray(SimpleRecord[]::new);
    return bytes(
        producer == 0
            ? MemoryRecords.withRecords(offset, Compression.NONE, 0, records)
            : MemoryRecords.withTransactionalRecords(
                offset, Compression.NONE, producer, (short) 0, 0, 0, records));
  }

  static byte[] marker(long offset, long producer, boolean commits) {
    return bytes(
        MemoryRecords.withEndTransactionMarker(
            offset,
            1000,
            0,
            producer,
            (short) 0,
            new EndTransactionMarker(
                commits ? ControlRecordType.COMMIT : ControlRecordType.ABORT, 0)));
  }

  static byte[] damaged(byte[] batch) {
    batch[batch.length - 2] ^= 1;
    return batch;
  }

  private static byte[] bytes(MemoryRecords records) {
    byte[] bytes = new byte[records.sizeInBytes()];
    records.buffer().get(bytes);
    return bytes;
  }
}
