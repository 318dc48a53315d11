package org.logdiff.analysis.inspect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.format.batch.Record;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Samples;

class LogStepsTest {
  private Path partition;

  @BeforeEach
  void copySample(@TempDir Path folder) throws IOException {
    partition =
        Samples.named("lost-abort-marker-tv2-killed")
            .copyTo(folder)
            .brokers()
            .get(1)
            .resolve("foo-0");
  }

  private LogSteps steps() {
    return new LogSteps(new EvidenceView(), partition, () -> true);
  }

  @Test
  void theRecordsOfBatchesAreThoseOfAnInspection() {
    LogSteps steps = steps();
    List<Record> read = new ArrayList<>();
    for (Item.Batch batch : steps.batchesFrom(0, Integer.MAX_VALUE)) {
      RecordCursor records = steps.recordsOf(batch).orElseThrow();
      while (records.next()) {
        read.add(records.record());
      }
    }

    assertFalse(read.isEmpty());
    assertEquals(
        steps.from(0, Integer.MAX_VALUE).stream()
            .filter(LogEntry::isRecord)
            .map(entry -> ((Item.LogRecord) entry.item()).record())
            .toList(),
        read);
  }

  /** A running broker can truncate a segment, or swap a cleaned one in. */
  @ParameterizedTest
  @ValueSource(ints = {10, 100_000})
  void aSegmentThatHasChangedIsAFailure(int newSize) throws IOException {
    LogSteps steps = steps();
    Item.Batch batch = steps.batchesFrom(0, 1).getFirst();
    byte[] other = new byte[newSize];
    Arrays.fill(other, (byte) 2);
    Files.write(batch.file(), other);

    assertTrue(steps.recordsOf(batch).isEmpty());
    assertEquals(List.of(batch.file() + ": it has changed while it was read"), steps.failures());
  }
}
