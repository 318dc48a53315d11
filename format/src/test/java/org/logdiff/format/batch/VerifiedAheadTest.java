package org.logdiff.format.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.index.OffsetIndex;
import org.logdiff.format.index.OffsetIndexLookup;
import org.logdiff.samples.Effort;

/** A cursor says the same whoever reads ahead of it, and whatever the index says. */
class VerifiedAheadTest {
  private static final int LOGS = Effort.of(500, 1500);

  @TempDir Path directory;
  private final ExecutorService executor = Executors.newFixedThreadPool(2);
  private final RecordCursor records = new RecordCursor();
  private long vouchedFor;
  private long passed;
  private long passedByHeaders;

  @AfterEach
  void stop() {
    executor.shutdownNow();
  }

  @Test
  void damageAndLyingIndexesChangeNothing() throws IOException {
    Path index = directory.resolve("00000000000000000000.index");
    try (ScratchLog one = new ScratchLog(directory);
        ScratchLog two = new ScratchLog(directory)) {
      for (int seed = 0; seed < LOGS; seed++) {
        Random random = new Random(seed);
        List<Integer> starts = new ArrayList<>();
        one.write(log(random, starts));
        two.write(log(random, new ArrayList<>()));
        Files.write(index, index(random, starts));
        try (ReadOnlyFile first = ReadOnlyFile.open(one.path());
            ReadOnlyFile second = ReadOnlyFile.open(two.path());
            OffsetIndexLookup lookup = OffsetIndexLookup.open(EvidenceView.shared(), index)) {
          List<VerifiedAhead.Log> logs =
              List.of(
                  new VerifiedAhead.Log(
                      first, random.nextBoolean() ? Optional.of(lookup) : Optional.empty()),
                  new VerifiedAhead.Log(second, Optional.of(lookup)));
          assertSame(seed, logs, 100 + random.nextInt(900));
        }
      }
    }
    assertTrue(vouchedFor > 10 * LOGS && passed > LOGS, vouchedFor + " " + passed);
    assertTrue(passedByHeaders > LOGS, () -> "by headers only " + passedByHeaders);
  }

  private void assertSame(int seed, List<VerifiedAhead.Log> logs, int blockBytes)
      throws IOException {
    List<String> expected = walk(new SegmentCursor(), logs, false);
    for (int threads = 1; threads <= 3; threads++) {
      Predicate<Runnable> spare =
          threads == 1
              ? task -> false
              : task -> {
                executor.execute(task);
                return true;
              };
      for (boolean passesAlike : new boolean[] {false, true}) {
        VerifiedAhead ahead = new VerifiedAhead(logs, threads, spare, true, true, blockBytes);
        assertEquals(
            expected, walk(SegmentCursor.behind(ahead), logs, passesAlike), "seed " + seed);
      }
    }
    List<String> byHeaders = walk(SegmentCursor.ofHeaders(), logs, false);
    long before = passed;
    assertEquals(byHeaders, walk(SegmentCursor.ofHeaders(), logs, true), "headers, seed " + seed);
    passedByHeaders += passed - before;
  }

  /** What a cursor says of each span; of those that it passes over, what it is told. */
  private List<String> walk(SegmentCursor cursor, List<VerifiedAhead.Log> logs, boolean passesAlike)
      throws IOException {
    List<String> said = new ArrayList<>();
    for (VerifiedAhead.Log log : logs) {
      cursor.open(log.file(), 0);
      for (SpanKind kind = cursor.next(); kind != null; kind = cursor.next()) {
        said.add(kind == SpanKind.BATCH ? cursor.header().toString() : cursor.span().toString());
        if (kind == SpanKind.BATCH && cursor.isReadable()) {
          vouchedFor++;
          assertTrue(hasReadableRecordsWithKeys(cursor));
        }
        if (passesAlike) {
          boolean isAny =
              cursor.passAscending(
                  (array, at) -> said.add(RecordBatchHeader.read(array, at).toString()));
          passed += isAny ? 1 : 0;
        }
      }
      said.add("next " + cursor.expectedOffset());
    }
    return said;
  }

  private boolean hasReadableRecordsWithKeys(SegmentCursor cursor) {
    boolean areFine = records.open(cursor.array(), cursor.at());
    while (areFine && records.next()) {
      areFine = records.hasKey();
    }
    return areFine && records.trouble() == null;
  }

  private static byte[] log(Random random, List<Integer> starts) {
    List<byte[]> batches = new ArrayList<>();
    int offset = 0;
    int position = 0;
    int epoch = 1;
    boolean isOld = random.nextInt(8) == 0;
    for (int i = 0; i < 30; i++) {
      offset += random.nextInt(4) == 0 ? random.nextInt(5) : 0;
      epoch += random.nextInt(15) == 0 ? 1 : 0;
      BatchWriter batch = BatchWriter.batch(offset);
      if (isOld && i < 10) {
        batch.magic(1);
      } else {
        batch.leaderEpoch(epoch).producer(random.nextInt(3), 1, 0);
      }
      int count = 1 + random.nextInt(3);
      for (int r = 0; r < count; r++) {
        batch.record(random.nextInt(40) == 0 ? null : "key", "v".repeat(random.nextInt(60)));
      }
      byte[] written = batch.build();
      starts.add(position);
      batches.add(written);
      position += written.length;
      offset += count;
    }
    byte[] log = ScratchLog.concat(batches);
    for (int n = random.nextInt(3); n > 0; n--) {
      log[random.nextInt(log.length)] ^= (byte) (1 << random.nextInt(8));
    }
    return log;
  }

  /** True entries, and sometimes false ones in between. */
  private static byte[] index(Random random, List<Integer> starts) {
    boolean isLying = random.nextInt(3) == 0;
    ByteBuffer entries = ByteBuffer.allocate(starts.size() * OffsetIndex.ENTRY_SIZE_BYTES);
    for (int i = 1; i < starts.size(); i++) {
      if (random.nextBoolean()) {
        int lie = isLying && random.nextBoolean() ? random.nextInt(20) : 0;
        entries.putInt(i).putInt(starts.get(i) + lie);
      }
    }
    byte[] written = new byte[entries.position()];
    entries.flip().get(written);
    return written;
  }
}
