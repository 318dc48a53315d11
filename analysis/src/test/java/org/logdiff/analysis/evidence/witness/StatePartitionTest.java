package org.logdiff.analysis.evidence.witness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.internal.TransactionLogRecord;
import org.logdiff.format.internal.TransactionStatus;

/** The entries come back as they were written, however they are skipped, shared and packed. */
class StatePartitionTest {
  private static final String PARTITION = "__transaction_state-0";
  private static final int PRODUCERS = 6;

  @TempDir Path dir;

  @ParameterizedTest
  @CsvSource({"1, 40", "2, 300", "3, 900", "4, 1500", "5, 3000", "6, 3000"})
  void copiesWithTheirOwnSegmentsAndEndsGiveEveryEntry(long seed, int count) throws IOException {
    Random random = new Random(seed);
    List<Coordinator.Written> all = written(random, count);
    Map<Path, Integer> ends = new LinkedHashMap<>();
    for (int node = 0; node < 4; node++) {
      int end = node == 1 ? count : count - random.nextInt(3) * 5;
      int roll = count / (2 + random.nextInt(2));
      write(node, all.subList(0, roll));
      ends.put(write(node, all.subList(roll, end)), end);
    }
    TransactionCoordinatorLog log =
        TransactionCoordinatorLog.readAll(EvidenceView.shared(), List.copyOf(ends.keySet()), 1);
    List<CoordinatorEntry> entries =
        LongStream.range(0, PRODUCERS)
            .boxed()
            .flatMap(id -> log.of(id).stream())
            .sorted(Comparator.comparingLong(CoordinatorEntry::offset))
            .toList();
    assertEquals(
        all,
        entries.stream()
            .map(each ->
                new Coordinator.Written(
                    each.offset(), each.timestampMs(), each.state(), each.leaderEpoch()))
            .toList());
    for (CoordinatorEntry entry : entries) {
      assertEquals(
          ends.keySet().stream().filter(each -> entry.offset() < ends.get(each)).toList(),
          entry.sightings().stream().map(Sighting::logDir).toList());
    }
    CoordinatorEntry late = entries.get(count - 7);
    for (Sighting each : late.sightings()) {
      assertTrue(each.file().startsWith(each.logDir()));
      assertEquals(
          late.offset(),
          ByteBuffer.wrap(Files.readAllBytes(each.file())).getLong((int) each.position()));
    }
    assertEquals(List.of(), log.notes());
  }

  @Test
  void whatReplicasHaveInCommonIsDecodedOnce() {
    List<Coordinator.Written> all = written(new Random(1), 100);
    List<TransactionLogRecord.State> decoded = new ArrayList<>();
    TransactionCoordinatorLog.read(
        EvidenceView.shared(),
        List.of(write(1, all), write(2, all.subList(0, 90)), write(3, all)),
        any -> false,
        decoded::add);
    assertEquals(all.stream().map(Coordinator.Written::state).toList(), decoded);
  }

  @Test
  void aLogThatIsCutBeforeItsSuspectIsReadLeavesTheVerdictOpen() {
    List<Coordinator.Written> all = written(new Random(1), 2000);
    TransactionCoordinatorLog log =
        TransactionCoordinatorLog.readAll(EvidenceView.shared(), List.of(write(1, all)), 1);
    write(1, all.subList(0, 100));
    assertFalse(log.of(0).isEmpty());
    assertFalse(log.coverage().get(0).isIntact());
    assertTrue(log.notes().get(0).leavesVerdictOpen());
  }

  private Path write(int node, List<Coordinator.Written> segment) {
    InternalLog log = new InternalLog().states(segment);
    return log.write(
        dir.resolve("kafka" + node),
        PARTITION,
        "%020d.log".formatted(segment.get(0).offset()),
        log.bytes());
  }

  private static List<Coordinator.Written> written(Random random, int count) {
    return IntStream.range(0, count)
        .mapToObj(
            offset -> new Coordinator.Written(offset, random.nextLong(1L << 60), state(random), 0))
        .toList();
  }

  /** Many states differ in only one field. All are complete, so that none is a failed append. */
  private static TransactionLogRecord.State state(Random random) {
    int producer = random.nextInt(PRODUCERS);
    int version = random.nextInt(2);
    return new TransactionLogRecord.State(
        "id-" + producer,
        (short) version,
        producer,
        -1,
        -1,
        (short) random.nextInt(),
        (short) -1,
        random.nextInt(2),
        (byte)
            (random.nextBoolean()
                    ? TransactionStatus.COMPLETE_COMMIT
                    : TransactionStatus.COMPLETE_ABORT)
                .id(),
        Stream.generate(() -> new TopicPartition("t".repeat(1 + 40 * producer), random.nextInt(2)))
            .limit(random.nextInt(3))
            .toList(),
        random.nextLong(),
        random.nextLong(),
        (short) (version * random.nextInt(3)),
        List.of());
  }
}
