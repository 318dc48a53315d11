package org.logdiff.live;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.HexFormat;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ControllerStartTest {
  /** A RegisterControllerRecord of node 9 without endpoints or features, in its frame. */
  private static final byte[] REGISTRATION =
      HexFormat.of().parseHex("011b00" + "00000009" + "11".repeat(16) + "00" + "0101" + "00");

  private static final byte[] NO_OP = HexFormat.of().parseHex("01140000");

  @ParameterizedTest
  @CsvSource({"9, 10, true", "9, 120, false", "8, 10, false"})
  void onlyARecentStartOfTheActiveControllerCounts(int active, int minutesAgo, boolean isRecent) {
    MemoryRecords records =
        MemoryRecords.withRecords(
            0,
            Compression.NONE,
            1,
            new SimpleRecord(1, null, REGISTRATION),
            new SimpleRecord(Duration.ofMinutes(minutesAgo).toMillis(), null, NO_OP));
    WholeBatches batches = new WholeBatches(records.buffer().slice(), 0, false, 2);
    ControllerStart start = new ControllerStart(active);
    while (batches.next()) {
      start.note(batches);
    }
    assertEquals(isRecent, start.isRecent());
  }
}
