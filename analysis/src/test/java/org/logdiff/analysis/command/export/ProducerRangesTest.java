package org.logdiff.analysis.command.export;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.report.OffsetRange;

class ProducerRangesTest {
  /** Some producers have more ranges than a page holds, and many have one or none. */
  @Test
  void answersAsASortedMap() {
    SplittableRandom random = new SplittableRandom(1);
    ProducerRanges ranges = new ProducerRanges();
    Map<Long, TreeMap<Long, OffsetRange>> model = new HashMap<>();
    for (long offset = 0; offset < 100_000; offset += 1 + random.nextInt(3)) {
      long producer = random.nextLong(random.nextBoolean() ? 3 : 20_000);
      TreeMap<Long, OffsetRange> own = model.computeIfAbsent(producer, id -> new TreeMap<>());
      long asked = random.nextLong(offset + 1);
      assertEquals(
          Optional.ofNullable(own.ceilingEntry(asked)).map(Map.Entry::getValue),
          ranges.reaching(producer, asked));
      OffsetRange range = new OffsetRange(Math.max(0, offset - random.nextInt(5)), offset);
      own.put(offset, range);
      ranges.add(producer, range.first(), range.last());
    }
  }
}
