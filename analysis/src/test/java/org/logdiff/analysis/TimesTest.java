package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.evidence.words.Times;

class TimesTest {
  @Test
  void aTimeReadsAsJavasFormatterWritesIt() {
    DateTimeFormatter formatter =
        DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'").withZone(ZoneOffset.UTC);
    long lastMs = Instant.parse("9999-12-31T23:59:59.999Z").toEpochMilli();
    Random random = new Random(1);

    LongStream.concat(LongStream.of(0, 59_999, 60_000, lastMs), random.longs(1000, 0, lastMs))
        .flatMap(ms -> LongStream.of(ms, Math.max(0, ms - random.nextInt(90_000))))
        .forEach(ms -> assertEquals(formatter.format(Instant.ofEpochMilli(ms)), Times.of(ms)));
  }
}
