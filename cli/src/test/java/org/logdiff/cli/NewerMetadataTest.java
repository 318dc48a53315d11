package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/** The metadata log of a sample goes on with a PartitionChangeRecord of an unknown version. */
class NewerMetadataTest {
  /** The frame's version, the api key, the record's version, and content that cannot be read. */
  private static final byte[] NEWER = {1, 5, 3, 42};

  private static final Sample ORIGINAL = Samples.named("stuck-lso-aborted-tv2-killed");
  private static Sample sample;

  @BeforeAll
  static void appendTheRecord(@TempDir Path folder) throws IOException {
    sample = ORIGINAL.copyTo(folder.resolve("newer"));
    for (Path broker : sample.brokers()) {
      try (Stream<Path> files = Files.list(broker.resolve("__cluster_metadata-0"))) {
        append(files.filter(file -> file.toString().endsWith(".log")).sorted().toList().getLast());
      }
    }
  }

  /** Each copy gets the record at its own end, so all that was there can still be read. */
  private static void append(Path segment) throws IOException {
    byte[] log = Files.readAllBytes(segment);
    MutableRecordBatch last = null;
    for (MutableRecordBatch batch : MemoryRecords.readableRecords(ByteBuffer.wrap(log)).batches()) {
      last = batch;
    }
    MemoryRecords newer =
        MemoryRecords.withRecords(
            last.nextOffset(),
            Compression.NONE,
            last.partitionLeaderEpoch(),
            new SimpleRecord(last.maxTimestamp(), null, NEWER));
    ByteBuffer both = ByteBuffer.allocate(log.length + newer.sizeInBytes());
    Files.write(segment, both.put(log).put(newer.buffer()).array());
  }

  private static String run(Sample on, String command) {
    TestConsole test = TestConsole.pipe();
    Program.run(
        test.console,
        Stream.of(command.split(" "))
            .map(word -> word.startsWith("/") ? on.directory() + word : word)
            .toArray(String[]::new));
    return (test.out() + test.err()).replaceAll("\\s+", " ");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "compare / -v",
        "check / -v",
        "txns / -v",
        "risk / -v",
        "start /kafka1 --beside /kafka2 /kafka3 -v"
      })
  @Tag(Effort.SLOW)
  void theRecordIsCalledNewerAndNotDamaged(String command) {
    String said = run(sample, command);
    assertTrue(said.contains("written by a newer Kafka"), said);
    assertEquals(
        List.of(), Stream.of("damaged", "Undecoded").filter(said::contains).toList(), said);
  }

  @Test
  void theRecordMayHaveChangedTheLeader() {
    assertTrue(run(ORIGINAL, "compare / -p foo-0").contains("Not happening now"));
    String said = run(sample, "compare / -p foo-0 --plan");
    assertFalse(said.contains("Not happening now"), said);
    assertTrue(said.contains("The evidence does not tell who leads foo-0."), said);
  }
}
