package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.util.KafkaScheduler;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import org.apache.kafka.storage.internals.log.ProducerStateManagerConfig;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.check.CheckRequest;
import org.logdiff.analysis.check.Checkup;
import org.logdiff.analysis.diagnosis.check.core.ComparedSegments;
import org.logdiff.analysis.evidence.replica.LogDir;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.ReplicaOpener;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.samples.Effort;

/** The indexes that Kafka's own log has written, in the comparison and in {@code check}. */
@Isolated
class ComparedIndexesTest {
  private static final long TIME_MS = 1_700_000_000_000L;
  private static final long WHOLE = 1 << 30;

  @TempDir Path folder;

  @Test
  @Tag(Effort.SLOW)
  void theComparisonFindsWhatCheckFindsWhereverItsChunksEnd() throws IOException {
    Random random = new Random(Long.getLong("logdiff.seed", 1));
    writeLongLogs(random);
    List<Path> indexes;
    try (Stream<Path> files = Files.list(folder.resolve("kafka2/foo-0"))) {
      indexes = files.filter(file -> file.toString().endsWith("index")).sorted().toList();
    }
    int faults = 0;
    for (int i = 0; i < Effort.of(160, 2000); i++) {
      Path index = indexes.get(random.nextInt(indexes.size()));
      byte[] intact = Files.readAllBytes(index);
      byte[] changed = intact.clone();
      switch (random.nextInt(4)) {
        case 0 -> changed = Arrays.copyOf(intact, random.nextInt(intact.length) / 24 * 24);
        case 1 ->
            changed =
                Files.readAllBytes(
                    indexes.get(
                        2 * random.nextInt(indexes.size() / 2) + indexes.indexOf(index) % 2));
        default -> changed[random.nextInt(intact.length) | 3] ^= (byte) (1 << random.nextInt(8));
      }
      Files.write(index, changed);
      List<String> checked = ofIndexes(check());
      PartitionReport compared =
          compare(random.nextBoolean() ? WHOLE : 5000 + random.nextInt(50_000));
      assertEquals(checked, ofIndexes(compared.findings()), "mishap " + i);
      if (checked.stream().anyMatch(each -> each.contains("WRONG_ENTRY"))) {
        boolean isOfOffsets =
            checked.stream().anyMatch(each -> each.contains("OFFSET_INDEX_WRONG_ENTRY"));
        assertEquals(
            isOfOffsets ? Verdict.INCONSISTENT : Verdict.UNDETERMINED,
            compared.verdict(),
            "mishap " + i);
        faults++;
      }
      Files.write(index, intact);
    }
    assertNotEquals(0, faults);
  }

  /** A cleaner that replaces one record by another leaves a segment of the same size. */
  @ParameterizedTest
  @CsvSource({"log index timeindex, false", "index timeindex, true"})
  void theIndexesOfASegmentThatHasReplacedTheOpenedOneAreNotJudged(String moved, boolean isFault)
      throws IOException {
    for (int step : List.of(1, 2)) {
      try (UnifiedLog log = open("kafka" + step)) {
        for (int i = 0; i < 200; i++) {
          append(
              log,
              List.of(MemoryRecords.withRecords((long) i * step, Compression.NONE, 0, record(i))),
              0);
        }
        log.roll();
      }
    }
    Path directory = folder.resolve("kafka1/foo-0");
    ReplicaSource source =
        new ReplicaSource(
            "kafka1",
            LogDir.unknown(EvidenceView.shared(), directory),
            directory,
            new TopicPartition("foo", 0));
    try (Replica replica =
        ReplicaOpener.open(source, new ArrayList<>(), new ArrayList<>()).orElseThrow()) {
      for (String suffix : moved.split(" ", -1)) {
        String name = "00000000000000000000." + suffix;
        Files.move(
            folder.resolve("kafka2/foo-0").resolve(name),
            directory.resolve(name),
            StandardCopyOption.ATOMIC_MOVE);
      }

      List<Finding> findings =
          new ComparedSegments(List.of(replica))
              .findings("foo-0", null, true, List.of(), new ArrayList<>());

      assertEquals(isFault, !findings.isEmpty(), findings.toString());
    }
  }

  @Test
  void aTimeIndexThatEndsInZerosMisleadsKafka() throws IOException {
    writeLongLogs(new Random(3));
    Path index = folder.resolve("kafka2/foo-0/00000000000000000000.timeindex");
    Files.write(index, new byte[120], StandardOpenOption.APPEND);
    assertEquals(Verdict.UNDETERMINED, compare(WHOLE).verdict());
    try (UnifiedLog sound = open("kafka1");
        UnifiedLog misled = open("kafka2")) {
      assertNotEquals(offsetAt(sound, TIME_MS + 500), offsetAt(misled, TIME_MS + 500));
    }
  }

  private static long offsetAt(UnifiedLog log, long timestampMs) {
    return log.fetchOffsetByTimestamp(timestampMs, Optional.empty())
        .timestampAndOffsetOpt()
        .orElseThrow()
        .offset;
  }

  @Test
  void aHealthyLogIsReadOnce() throws IOException {
    long logBytes = writeLongLogs(new Random(2));
    long before = ReadOnlyFile.totalBytesRead();
    PartitionReport compared = compare(WHOLE);
    long readBytes = ReadOnlyFile.totalBytesRead() - before;
    assertEquals(List.of(), compared.findings());
    assertTrue(readBytes < logBytes * 3 / 2, readBytes + " of " + logBytes);
    assertEquals(List.of(), compare(7000).findings());
  }

  @Test
  void anEntryCanNameATransactionThatWasTruncated() throws IOException {
    writeTruncatedLogs(5, marker(5, 1, 1000, ControlRecordType.COMMIT), data(6, 1, 1002));
    assertEquals(List.of(), ofIndexes(check()));
    assertEquals(List.of(), ofIndexes(compare(WHOLE).findings()));
  }

  /** {@code TransactionIndex.collectAbortedTxns} ends its search at the first entry. */
  @Test
  void butNotIfItHidesALaterAbortedTransaction() throws IOException {
    writeTruncatedLogs(4, data(4, 1, 1002), marker(5, 1, 1002, ControlRecordType.ABORT));
    assertEquals(
        List.of(FindingKind.TRANSACTION_INDEX_WRONG_ENTRY),
        compare(WHOLE).findings().stream().map(Finding::kind).toList());
  }

  /** Broker 2 gets an ABORT and the start of two transactions in one fetch, and then truncates. */
  private void writeTruncatedLogs(long end, MemoryRecords... later) throws IOException {
    MemoryRecords plain = MemoryRecords.withRecords(0, Compression.NONE, 0, record(0), record(0));
    List<MemoryRecords> fetch =
        List.of(marker(3, 0, 1000, ControlRecordType.ABORT), data(4, 0, 1000), data(5, 0, 1001));
    for (String broker : List.of("kafka1", "kafka2")) {
      try (UnifiedLog log = open(broker)) {
        append(log, List.of(plain, data(2, 0, 1000)), 0);
        append(log, broker.equals("kafka2") ? fetch : fetch.subList(0, (int) end - 3), 0);
        log.truncateTo(end);
        append(log, List.of(later), 1);
      }
    }
  }

  /** The replicas have other segment borders and other fetches. Returns the size of both. */
  private long writeLongLogs(Random random) throws IOException {
    List<MemoryRecords> batches = new ArrayList<>();
    for (int offset = 0; offset < 24_000; ) {
      SimpleRecord[] records = new SimpleRecord[1 + random.nextInt(3)];
      int now = offset;
      Arrays.setAll(records, any -> record(now + random.nextInt(300)));
      batches.add(MemoryRecords.withRecords(offset, Compression.NONE, 0, records));
      offset += records.length;
    }
    long bytes = 0;
    for (String broker : List.of("kafka1", "kafka2")) {
      try (UnifiedLog log = open(broker)) {
        for (int from = 0; from < batches.size(); ) {
          int to = Math.min(batches.size(), from + 1 + random.nextInt(60));
          if (log.activeSegment().size() > 300_000 && to < batches.size() - 200) {
            log.roll();
          }
          append(log, batches.subList(from, to), 0);
          from = to;
        }
        bytes += log.size();
      }
    }
    return bytes;
  }

  private static SimpleRecord record(long ms) {
    return new SimpleRecord(TIME_MS + ms, new byte[4], new byte[20]);
  }

  private static MemoryRecords data(long offset, int epoch, long producerId) {
    return MemoryRecords.withTransactionalRecords(
        offset, Compression.NONE, producerId, (short) 0, 0, epoch, record(offset));
  }

  private static MemoryRecords marker(
      long offset, int epoch, long producerId, ControlRecordType type) {
    return MemoryRecords.withEndTransactionMarker(
        offset, TIME_MS + offset, epoch, producerId, (short) 0, new EndTransactionMarker(type, 0));
  }

  private static void append(UnifiedLog log, List<MemoryRecords> fetch, int epoch) {
    ByteBuffer all = ByteBuffer.allocate(fetch.stream().mapToInt(MemoryRecords::sizeInBytes).sum());
    fetch.forEach(batch -> all.put(batch.buffer()));
    log.appendAsFollower(MemoryRecords.readableRecords(all.flip()), epoch);
  }

  private UnifiedLog open(String broker) throws IOException {
    Path directory = Files.createDirectories(folder.resolve(broker).resolve("foo-0"));
    Files.writeString(directory.resolveSibling(".kafka_cleanshutdown"), "");
    Files.writeString(directory.resolveSibling("recovery-point-offset-checkpoint"), "0\n0\n");
    return UnifiedLog.create(
        directory.toFile(),
        new LogConfig(Map.of("segment.index.bytes", 8192)),
        0,
        0,
        new KafkaScheduler(1), // never started, so it runs no task
        new BrokerTopicStats(),
        Time.SYSTEM,
        Integer.MAX_VALUE,
        new ProducerStateManagerConfig(Integer.MAX_VALUE, false),
        Integer.MAX_VALUE,
        new LogDirFailureChannel(1),
        true,
        Optional.of(new Uuid(7, 7)));
  }

  private static List<String> ofIndexes(List<Finding> findings) {
    return findings.stream()
        .filter(each -> each.kind().name().matches("DAMAGED_INDEX|.*INDEX.*ENTRY"))
        .map(each -> each.kind().name() + " " + each.fingerprint() + " " + each.reasoning())
        .sorted()
        .toList();
  }

  private List<Finding> check() {
    return Checkup.run(
            CheckRequest.builder().broker(folder.resolve("kafka2")).build(), Progress.NONE)
        .partitions()
        .get(0)
        .findings();
  }

  private PartitionReport compare(long chunkBytes) {
    ComparisonRequest request =
        ComparisonRequest.builder()
            .brokers(List.of(List.of(folder.resolve("kafka1")), List.of(folder.resolve("kafka2"))))
            .threads(2)
            .build();
    return Comparison.run(EvidenceView.shared(), request, Progress.NONE, chunkBytes)
        .partitions()
        .get(0);
  }
}
