package org.logdiff.analysis.diagnosis.cleaner;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.model.RamDirectory;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.index.OffsetIndex;
import org.logdiff.format.index.TimeIndex;

/** A copy of a replica that Kafka's own cleaner works on, and that Kafka's own classes read. */
final class BrokersCopy implements AutoCloseable {
  private final RamDirectory logDir = new RamDirectory();
  private final BrokerVersion version;
  private final TopicPartition partition;
  private final CleanerConfig config;
  private final Path directory;

  BrokersCopy(BrokerVersion version, Path original, TopicPartition partition, CleanerConfig config)
      throws IOException {
    this.version = version;
    this.partition = partition;
    this.config = config;
    ComparedPasses.copy(original, logDir.path(), partition);
    directory = logDir.path().resolve(partition.toString());
  }

  /** Appends a record with a new key and rolls, so that a pass has something to do. */
  void writeAndRoll(long nowMs) throws IOException {
    long end;
    try (Replica replica = ComparedPasses.open(logDir.path(), partition)) {
      end = replica.logEndOffset();
    }
    trimIndexes();
    // Like a roll, closing the log writes a producer snapshot.
    open(nowMs).close();
    trimIndexes(); // Kafka 4.4.0 has preallocated them again
    byte[] key = ("unrelated key " + end).getBytes(StandardCharsets.UTF_8);
    ByteBuffer batch =
        MemoryRecords.withRecords(end, Compression.NONE, new SimpleRecord(1, key, key)).buffer();
    writeSegment(end, Arrays.copyOf(batch.array(), batch.limit()));
    writeSegment(end + 1, new byte[0]);
  }

  private void writeSegment(long baseOffset, byte[] batches) throws IOException {
    String name = "%020d".formatted(baseOffset);
    Files.setLastModifiedTime(
        Files.write(directory.resolve(name + ".log"), batches), FileTime.fromMillis(1));
    Files.write(directory.resolve(name + ".index"), new byte[0]);
    Files.write(directory.resolve(name + ".timeindex"), new byte[0]);
  }

  /** Kafka would read the zeros of a preallocated index as entries. */
  private void trimIndexes() throws IOException {
    trimLast(".index", OffsetIndex.ENTRY_SIZE_BYTES);
    trimLast(".timeindex", TimeIndex.ENTRY_SIZE_BYTES);
  }

  private void trimLast(String ending, int entryBytes) throws IOException {
    Path index = ComparedPasses.files(directory, ending).lastEntry().getValue();
    byte[] bytes = Files.readAllBytes(index);
    int used = bytes.length;
    while (used > 0 && bytes[used - 1] == 0) {
      used--;
    }
    Files.write(index, Arrays.copyOf(bytes, (used + entryBytes - 1) / entryBytes * entryBytes));
  }

  private BrokerVersion.Cleaner open(long nowMs) throws IOException {
    try (Replica replica = ComparedPasses.open(logDir.path(), partition)) {
      LogState log = LogStateReader.read(replica, config, nowMs);
      return version.open(
          logDir.path(),
          partition.topic(),
          partition.partition(),
          log,
          ComparedPasses.opensAtSnapshot(replica, log, config),
          config,
          nowMs);
    }
  }

  /** Lets the cleaner make a pass if it wants to, and returns the offsets that are left. */
  Set<Long> pass(long nowMs) throws IOException {
    try (BrokerVersion.Cleaner cleaner = open(nowMs)) {
      assertTrue(cleaner.pass(nowMs).isPresent());
    }
    return offsets();
  }

  Set<Long> offsets() throws IOException {
    Set<Long> offsets = new TreeSet<>();
    for (Path log : ComparedPasses.files(directory, ".log").values()) {
      MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(log)))
          .records()
          .forEach(record -> offsets.add(record.offset()));
    }
    return offsets;
  }

  @Override
  public void close() throws IOException {
    logDir.close();
  }
}
