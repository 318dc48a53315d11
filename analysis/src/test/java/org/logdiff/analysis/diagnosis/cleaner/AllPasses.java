package org.logdiff.analysis.diagnosis.cleaner;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.index.TransactionIndex;

/**
 * What one replica's own cleaner can take away: a replica as it would be once it has caught up, all
 * of it closed that may be cleaned, and what is left after all the passes that change anything.
 */
final class AllPasses {
  private static final int MOST = 5;
  private static final long STEP_MS = 2 * 86_400_000L;

  /** Later than any capture or history. */
  private static final long AFTER_ALL_MS = 4_000_000_000_000L;

  /** Behind version, producer id and first offset. */
  private static final int LAST_OFFSET_POSITION = Short.BYTES + 2 * Long.BYTES;

  private final TopicPartition partition;
  private final Path logDir;
  private final List<Batch> batches = new ArrayList<>();
  private final List<byte[]> abortedTransactions = new ArrayList<>();

  private record Batch(long baseOffset, byte[] bytes) {}

  private AllPasses(Path scratch, TopicPartition partition) throws IOException {
    this.partition = partition;
    logDir = Files.createDirectories(scratch.resolve("copy"));
    Files.createDirectories(logDir.resolve(partition.toString()));
  }

  /**
   * Data records that stay on a replica, by offset.
   *
   * @param logEndOffset of the replica; what a source has from there on is copied first
   * @param scratch an empty directory
   */
  static Set<Long> recordsLeft(
      Path logDir, long logEndOffset, Path sourceLogDir, TopicPartition partition, Path scratch)
      throws IOException {
    AllPasses passes = new AllPasses(scratch, partition);
    passes.take(logDir, 0, logEndOffset);
    passes.take(sourceLogDir, logEndOffset, Long.MAX_VALUE);
    passes.copyOtherFiles(logDir);
    passes.write(Long.MAX_VALUE);
    return passes.left(scratch);
  }

  private void take(Path from, long first, long end) throws IOException {
    for (Path file : files(from.resolve(partition.toString()))) {
      if (file.toString().endsWith(".log")) {
        takeBatches(file, first, end);
      } else if (file.toString().endsWith(".txnindex")) {
        takeEntries(Files.readAllBytes(file), first, end);
      }
    }
  }

  private void takeBatches(Path file, long first, long end) throws IOException {
    SegmentCursor cursor = new SegmentCursor();
    try (ReadOnlyFile log = ReadOnlyFile.open(file)) {
      cursor.openUnnamed(log);
      for (SpanKind kind = cursor.next(); kind != null; kind = cursor.next()) {
        if (kind == SpanKind.BATCH) {
          long base = cursor.header().baseOffset();
          if (base >= first && base < end) {
            int at = cursor.at();
            batches.add(
                new Batch(
                    base, Arrays.copyOfRange(cursor.array(), at, at + (int) cursor.length())));
          }
        }
      }
    }
  }

  private void takeEntries(byte[] index, long first, long end) {
    int size = TransactionIndex.ENTRY_SIZE_BYTES;
    for (int at = 0; at + size <= index.length; at += size) {
      byte[] entry = Arrays.copyOfRange(index, at, at + size);
      if (lastOffset(entry) >= first && lastOffset(entry) < end) {
        abortedTransactions.add(entry);
      }
    }
  }

  private static long lastOffset(byte[] entry) {
    return ByteBuffer.wrap(entry).getLong(LAST_OFFSET_POSITION);
  }

  private void copyOtherFiles(Path from) throws IOException {
    for (Path file : files(from)) {
      if (Files.isRegularFile(file)) {
        Files.copy(file, logDir.resolve(file.getFileName()));
      }
    }
    for (Path file : files(from.resolve(partition.toString()))) {
      if (file.toString().endsWith(".snapshot")) {
        Files.copy(file, directory().resolve(file.getFileName()));
      }
    }
  }

  private Path directory() {
    return logDir.resolve(partition.toString());
  }

  /** One closed segment below an offset, and an active one from there on. */
  private void write(long closedBelow) throws IOException {
    for (Path file : files(directory())) {
      if (!file.toString().endsWith(".snapshot")) {
        Files.delete(file);
      }
    }
    ByteArrayOutputStream closed = new ByteArrayOutputStream();
    ByteArrayOutputStream active = new ByteArrayOutputStream();
    ByteArrayOutputStream aborted = new ByteArrayOutputStream();
    batches.forEach(b -> (b.baseOffset < closedBelow ? closed : active).writeBytes(b.bytes));
    abortedTransactions.forEach(aborted::writeBytes);
    if (closed.size() > 0) {
      segment(batches.get(0).baseOffset, closed.toByteArray(), aborted.toByteArray());
    }
    if (closedBelow < Long.MAX_VALUE) {
      segment(closedBelow, active.toByteArray(), new byte[0]);
    }
  }

  private void segment(long base, byte[] log, byte[] abortedEntries) throws IOException {
    String name = directory().resolve(String.format("%020d", base)).toString();
    Files.write(Path.of(name + ".log"), log);
    Files.write(Path.of(name + ".txnindex"), abortedEntries);
    Files.write(Path.of(name + ".index"), new byte[0]);
    Files.write(Path.of(name + ".timeindex"), new byte[0]);
  }

  private Set<Long> left(Path scratch) throws IOException {
    CleanerConfig config = CapturedLogsOracleTest.CONFIG;
    if (batches.isEmpty()) {
      return new TreeSet<>();
    }
    long nowMs = AFTER_ALL_MS;
    try (Replica replica = ComparedPasses.open(logDir, partition)) {
      LogState all = LogStateReader.read(replica, config, nowMs);
      write(Math.min(all.lastStableOffset(), all.logEndOffset()));
    }
    List<Closeable> reopened = new ArrayList<>();
    try (Replica replica = ComparedPasses.open(logDir, partition)) {
      LogState state = LogStateReader.read(replica, config, nowMs).withoutCheckpoint();
      for (int i = 0; i < MOST; i++) {
        nowMs += STEP_MS;
        Path output = Files.createDirectory(scratch.resolve("pass" + i));
        PassResult pass =
            new CleanerReplay(config, CleanerProfile.V4_4, bytes -> {})
                .pass(state, nowMs, PassListener.NOBODY, new SegmentFilesOutput(output));
        if (pass.isPass()) {
          state =
              LogStateReader.after(EvidenceView.shared(), state, pass, output, reopened)
                  .withoutCheckpoint();
        }
      }
      return records(state.segments().stream().map(segment -> segment.log().path()).toList());
    } finally {
      for (Closeable each : reopened) {
        each.close();
      }
    }
  }

  /** The data records of a partition, by offset. */
  static Set<Long> records(Path logDir, TopicPartition partition) throws IOException {
    return records(
        files(logDir.resolve(partition.toString())).stream()
            .filter(file -> file.toString().endsWith(".log"))
            .toList());
  }

  private static Set<Long> records(List<Path> logs) throws IOException {
    Set<Long> offsets = new TreeSet<>();
    SegmentCursor batches = new SegmentCursor();
    RecordCursor records = new RecordCursor();
    for (Path log : logs) {
      try (ReadOnlyFile file = ReadOnlyFile.open(log)) {
        batches.openUnnamed(file);
        for (SpanKind kind = batches.next(); kind != null; kind = batches.next()) {
          if (kind == SpanKind.BATCH && !batches.isControl()) {
            records.open(batches.array(), batches.at());
            while (records.next()) {
              offsets.add(records.offset());
            }
          }
        }
      }
    }
    return offsets;
  }

  private static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.sorted().toList();
    }
  }
}
