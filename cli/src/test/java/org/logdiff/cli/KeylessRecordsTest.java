package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;

/** Broker 2 has the last copy of a record without a key, which the other cleaners have removed. */
class KeylessRecordsTest {
  private static final String WORDS = "has 1 record without a key";

  @TempDir Path folder;
  private List<String> brokers;

  @BeforeEach
  void putTheRecordIntoAGapOfAllReplicas() throws IOException {
    List<Path> logDirs = Samples.named("healthy").copyTo(folder.resolve("copy")).brokers();
    brokers = logDirs.stream().map(Path::toString).toList();
    Files.move(logDirs.get(2).resolve("foo-0"), folder.resolve("never-compacted"));
    Path third = Files.createDirectory(logDirs.get(2).resolve("foo-0"));
    try (Stream<Path> files = Files.list(logDirs.get(0).resolve("foo-0"))) {
      for (Path file : files.toList()) {
        Files.copy(file, third.resolve(file.getFileName()));
      }
    }
    Path segment = logDirs.get(1).resolve("foo-0/%020d.log".formatted(0));
    byte[] log = Files.readAllBytes(segment);
    int position = 0;
    RecordBatch before = null;
    for (RecordBatch batch : MemoryRecords.readableRecords(ByteBuffer.wrap(log)).batches()) {
      if (before != null && batch.baseOffset() > before.nextOffset()) {
        break;
      }
      position += batch.sizeInBytes();
      before = batch;
    }
    ByteBuffer keyless =
        MemoryRecords.withRecords(
                before.nextOffset(),
                Compression.NONE,
                before.partitionLeaderEpoch(),
                new SimpleRecord(before.maxTimestamp(), null, new byte[1]))
            .buffer();
    ByteArrayOutputStream changed = new ByteArrayOutputStream();
    changed.write(log, 0, position);
    changed.write(keyless.array(), 0, keyless.limit());
    changed.write(log, position, log.length - position);
    Files.write(segment, changed.toByteArray());
    Files.write(segment.resolveSibling("%020d.index".formatted(0)), new byte[0]);
  }

  @Test
  void theComparisonWarnsAndBlamesNobody() {
    String screen = run(0, brokers.get(0), brokers.get(1), brokers.get(2), "-p", "foo-0");
    assertTrue(screen.contains(WORDS), screen);
    assertFalse(screen.contains("Rebuild"), screen);
  }

  @Test
  @Tag(Effort.SLOW)
  void theStartOfThatBrokerIsWarnedOf() {
    String screen = run(0, "start", brokers.get(1), "--beside", brokers.get(0), brokers.get(2));
    assertTrue(screen.contains(WORDS), screen);
    assertTrue(screen.contains("Save the records of foo-0 from broker 2"), screen);
  }

  @Test
  void theExportTakesTheReplicaWithTheRecord() {
    String out = folder.resolve("out").toString();
    String screen = run(0, "export", brokers.get(0), brokers.get(1), "-p", "foo-0", "--out", out);
    assertTrue(screen.contains("from kafka2"), screen);
  }

  @Test
  @Tag(Effort.SLOW)
  void theExportOfALongerReplicaSaysWhatItLacks() throws IOException {
    Path active = Path.of(brokers.get(0), "foo-0", "%020d.log".formatted(686));
    RecordBatch last =
        MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(active)))
            .lastBatch()
            .orElseThrow();
    ByteBuffer newer =
        MemoryRecords.withRecords(
                last.nextOffset(),
                Compression.NONE,
                last.partitionLeaderEpoch(),
                new SimpleRecord(last.maxTimestamp(), new byte[1], new byte[1]))
            .buffer();
    Files.write(active, Arrays.copyOf(newer.array(), newer.limit()), StandardOpenOption.APPEND);
    String out = folder.resolve("out").toString();
    String screen = run(3, "export", brokers.get(0), brokers.get(1), "-p", "foo-0", "--out", out);
    assertTrue(screen.contains(WORDS), screen);
  }

  private static String run(int status, String... arguments) {
    TestConsole test = TestConsole.pipe();
    assertEquals(status, Program.run(test.console, arguments), () -> test.out() + test.err());
    return (test.out() + test.err()).replaceAll("\\s+", " ");
  }
}
