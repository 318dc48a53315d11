package org.logdiff.analysis.diagnosis.cleaner;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.model.RamDirectory;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.samples.Samples;

/**
 * A running broker's own cleaner, one replica in one run: from the copy taken before a pass the
 * replay predicts, byte by byte, the copy taken after it. The time of the pass is what the broker
 * wrote into new delete horizons.
 */
class CapturedPassesTest {
  private static final TopicPartition PARTITION = new TopicPartition("foo", 0);
  private static final long RETENTION_MS = 1500;

  /** As the scenario sets it; the rest are Kafka's defaults. */
  private static final CleanerConfig CONFIG =
      new CleanerConfig(
          true,
          RETENTION_MS,
          0.001,
          0,
          Long.MAX_VALUE,
          1 << 20,
          8192,
          128,
          86_400_000L,
          8 << 20,
          0.9,
          RecordLimit.NONE.bytes());

  @ParameterizedTest
  @CsvSource({
    "cleaned-between-captures-tv2, first",
    "cleaned-between-captures-tv2, second",
    "cleaned-between-captures-tv0, first",
    "cleaned-between-captures-tv0, second"
  })
  void predictsTheBytesThatTheBrokersCleanerLeft(String sample, String which) throws IOException {
    MetDecisions met = new MetDecisions();
    try (RamDirectory directory = new RamDirectory()) {
      Path stages = Samples.named(sample).copyTo(directory.path()).directory().resolve("stages");
      Path before = stages.resolve(which + "-pass-before/kafka2");
      Path after = stages.resolve(which + "-pass-after/kafka2");
      long passedMs = timeOfPass(before.resolve("foo-0"), after.resolve("foo-0"));
      long checkpointMs =
          Files.getLastModifiedTime(after.resolve("cleaner-offset-checkpoint")).toMillis();
      assertTrue(passedMs <= checkpointMs, passedMs + " after " + checkpointMs);
      compare(before, after, passedMs, directory.path(), met);
    }
    Set<RecordCase> expected =
        which.equals("first")
            ? EnumSet.of(RecordCase.SUPERSEDED, RecordCase.NEW_TOMBSTONE, RecordCase.DISCARDED)
            : EnumSet.of(RecordCase.EXPIRED_TOMBSTONE);
    assertTrue(met.rows.containsAll(expected), met.rows::toString);
  }

  private static void compare(
      Path before, Path after, long passedMs, Path scratch, PassListener met) throws IOException {
    Path ours = Files.createDirectory(scratch.resolve("ours"));
    List<Closeable> reopened = new ArrayList<>();
    try (Replica replica = ComparedPasses.open(before, PARTITION);
        Replica cleaned = ComparedPasses.open(after, PARTITION)) {
      LogState state = LogStateReader.read(replica, CONFIG, passedMs);
      PassResult pass =
          new CleanerReplay(CONFIG, CleanerProfile.V4_4, bytes -> {})
              .pass(state, passedMs, met, new SegmentFilesOutput(ours));
      assertTrue(pass.isPass());
      assertEquals(cleaned.cleanedTo().orElseThrow(), pass.cleanedTo(), "checkpoint");
      LogState predicted = LogStateReader.after(EvidenceView.shared(), state, pass, ours, reopened);
      assertEquals(
          cleaned.segments().stream().map(segment -> segment.baseOffset()).toList(),
          predicted.segments().stream().map(LogSegment::baseOffset).toList(),
          "segments");
      for (Path file : files(ours)) {
        Path theirs = after.resolve("foo-0").resolve(file.getFileName());
        assertArrayEquals(
            Files.readAllBytes(theirs), Files.readAllBytes(file), file.getFileName().toString());
      }
    } finally {
      for (Closeable each : reopened) {
        each.close();
      }
    }
  }

  /** By the delete horizons that are there after it only: all of one pass. */
  private static long timeOfPass(Path before, Path after) throws IOException {
    Set<Long> horizonsMs = horizonsMs(after);
    horizonsMs.removeAll(horizonsMs(before));
    assertEquals(1, horizonsMs.size(), horizonsMs::toString);
    return horizonsMs.iterator().next() - RETENTION_MS;
  }

  private static Set<Long> horizonsMs(Path partition) throws IOException {
    Set<Long> horizonsMs = new TreeSet<>();
    SegmentCursor batches = new SegmentCursor();
    for (Path path : files(partition)) {
      if (path.toString().endsWith(".log")) {
        try (ReadOnlyFile file = ReadOnlyFile.open(path)) {
          batches.openUnnamed(file);
          for (SpanKind kind = batches.next(); kind != null; kind = batches.next()) {
            assertEquals(SpanKind.BATCH, kind);
            batches.header().deleteHorizonMs().ifPresent(horizonsMs::add);
          }
        }
      }
    }
    return horizonsMs;
  }

  private static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.sorted().toList();
    }
  }

  /** The rows by which records were decided. */
  private static final class MetDecisions implements PassListener {
    private final Set<RecordCase> rows = EnumSet.noneOf(RecordCase.class);

    @Override
    public void record(
        org.logdiff.format.batch.RecordCursor record, RecordCase row, long latestOffset) {
      rows.add(row);
    }
  }
}
