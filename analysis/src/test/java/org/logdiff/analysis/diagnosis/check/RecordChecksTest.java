package org.logdiff.analysis.diagnosis.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.analysis.check.CheckLevel;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.model.WrittenLog;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/** Checks that look at records, or need a large log. */
class RecordChecksTest {
  private static final int CRC = 17;
  private static final int ATTRIBUTES = 21;

  @TempDir Path temporary;

  private static List<String> partitionLines(CheckLevel level, Path logDir) {
    // The metadata log comes from a sample, so it knows other leaders than the written log does.
    return CheckedPaths.lines(CheckedPaths.report(level, logDir)).stream()
        .filter(line -> !line.endsWith("open: whether the log is complete"))
        .map(line -> line.substring(line.indexOf(' ') + 1))
        .toList();
  }

  @Test
  void recordsWithoutAKeyInATopicThatTheMetadataCallsCompacted() throws IOException {
    Path logDir = WrittenLog.of("0-2 plain n0\n3 plain").write(temporary.resolve("written"));
    assertEquals(List.of(), partitionLines(CheckLevel.NORMAL, logDir));
    copyMetadata("healthy", logDir);
    assertEquals(
        List.of("foo-0 null-key-in-compacted-topic 0"), partitionLines(CheckLevel.NORMAL, logDir));
    assertEquals(List.of(), partitionLines(CheckLevel.QUICK, logDir));
  }

  @Test
  void recordsWithoutAKeyInATopicThatIsNotCompacted() throws IOException {
    Path logDir = WrittenLog.of("0-2 plain n0").write(temporary.resolve("written"));
    copyMetadata("not-compacted", logDir);
    assertEquals(List.of(), partitionLines(CheckLevel.NORMAL, logDir));
  }

  @Test
  void aRecordOfTheCoordinatorThatCannotBeDecoded() throws IOException {
    Sample sample = Samples.named("stuck-lso-tv2-killed").copyTo(temporary.resolve("sample"));
    Path log = sample.broker("kafka1").resolve("__transaction_state-1/00000000000000000000.log");
    byte[] bytes = Files.readAllBytes(log);
    int keyAt = indexOf(bytes, "payments".getBytes(StandardCharsets.UTF_8));
    bytes[keyAt - 2] = 0x7f; // the length of the transactional id
    int size = ByteBuffer.wrap(bytes).getInt(8) + 12;
    CRC32C crc = new CRC32C();
    crc.update(bytes, ATTRIBUTES, size - ATTRIBUTES);
    ByteBuffer.wrap(bytes).putInt(CRC, (int) crc.getValue());
    Files.write(log, bytes);
    Path partition = log.getParent();
    assertEquals(List.of(), partitionLines(CheckLevel.NORMAL, partition));
    assertEquals(
        List.of("__transaction_state-1 undecodable-payload 0"),
        partitionLines(CheckLevel.DEEP, partition));
  }

  private static int indexOf(byte[] bytes, byte[] wanted) {
    for (int at = 0; at <= bytes.length - wanted.length; at++) {
      if (ByteBuffer.wrap(bytes, at, wanted.length).equals(ByteBuffer.wrap(wanted))) {
        return at;
      }
    }
    throw new IllegalArgumentException("not there");
  }

  /** The cleaner's checkpoint says that the transaction had ended here. */
  @Test
  void aCleanerThatHasPassedAnOpenTransaction() throws IOException {
    Sample sample = Samples.named("stuck-lso-tv2-killed").copyTo(temporary.resolve("sample"));
    Path logDir = sample.broker("kafka2");
    Path checkpoint = logDir.resolve("cleaner-offset-checkpoint");
    assertEquals(
        List.of("foo-0 hanging-transaction 5 of 1001"), partitionLines(CheckLevel.NORMAL, logDir));
    Files.writeString(checkpoint, "0\n1\nfoo 0 5\n");
    assertEquals(
        List.of("foo-0 hanging-transaction 5 of 1001"), partitionLines(CheckLevel.NORMAL, logDir));
    Files.writeString(checkpoint, "0\n1\nfoo 0 6\n");
    assertEquals(
        List.of("foo-0 hanging-transaction 5 of 1001", "foo-0 cleaned-beyond-open-transaction 5"),
        partitionLines(CheckLevel.NORMAL, logDir));
  }

  /** Three megabytes without an entry; older brokers note one for each fetch that they append. */
  @Test
  void anOffsetIndexWithoutEntriesOverALongStretch() throws Exception {
    Path logDir = WrittenLog.of("0 plain").write(temporary.resolve("written"));
    Path log = logDir.resolve("foo-0/00000000000000000000.log");
    ByteBuffer large = ByteBuffer.allocate(3 << 20);
    large.put(Files.readAllBytes(log));
    for (long offset = 1; large.remaining() > 70_000; offset++) {
      MemoryRecords batch =
          MemoryRecords.withRecords(
              offset,
              Compression.NONE,
              0,
              new SimpleRecord(1_700_000_000_000L, new byte[1], new byte[64_000]));
      large.put(batch.buffer());
    }
    byte[] bytes = new byte[large.position()];
    large.flip().get(bytes);
    Files.write(log, bytes);
    assertEquals(
        List.of("foo-0 sparse-index 34"),
        partitionLines(CheckLevel.NORMAL, logDir).stream()
            .filter(line -> line.contains("index"))
            .toList());
    assertEquals(
        List.of(),
        CheckedPaths.lines(
                CheckedPaths.report(
                    CheckLevel.NORMAL,
                    GivenConfig.of(List.of("index.interval.bytes=1048576")),
                    logDir))
            .stream()
            .filter(line -> line.contains("index"))
            .toList());
  }

  /** With the id that it has for topic foo. */
  private static void copyMetadata(String sample, Path logDir) throws IOException {
    Path broker = Samples.named(sample).broker("kafka1");
    copyDirectory(broker.resolve("__cluster_metadata-0"), logDir.resolve("__cluster_metadata-0"));
    Files.copy(
        broker.resolve("foo-0/partition.metadata"),
        logDir.resolve("foo-0/partition.metadata"),
        StandardCopyOption.REPLACE_EXISTING);
  }

  private static void copyDirectory(Path from, Path to) throws IOException {
    Files.createDirectories(to);
    try (Stream<Path> files = Files.list(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(file.getFileName()));
      }
    }
  }
}
