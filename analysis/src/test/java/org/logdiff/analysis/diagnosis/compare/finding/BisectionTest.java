package org.logdiff.analysis.diagnosis.compare.finding;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyGroups;
import org.logdiff.samples.Effort;

class BisectionTest {
  private static final int KEYS = 1000;

  @Test
  void aBoundOnAnyOffsetDividesTheKeysExactly() throws IOException {
    for (int seed = 0; seed < Effort.of(60, 2000); seed++) {
      Random random = new Random(seed);
      long[][] offsets =
          IntStream.range(0, KEYS)
              .mapToObj(key -> new long[] {key, random.nextInt(KEYS), random.nextInt(KEYS)})
              .toArray(long[][]::new);
      int kind = seed % 3;
      long bound = List.of(3, KEYS / 2, KEYS - 3).get(random.nextInt(3));
      Bisection.Question<Boolean> isBelow = key -> offsets[key][kind] < bound;

      Map<Boolean, List<KeyGroups.Range>> ranges = new HashMap<>();
      Bisection.divide(
          new KeyGroups.Range(0, KEYS - 1), KEYS / 8, key -> offsets[key], isBelow, ranges);

      int divided = 0;
      for (Map.Entry<Boolean, List<KeyGroups.Range>> answer : ranges.entrySet()) {
        for (KeyGroups.Range range : answer.getValue()) {
          for (int key = range.first(); key <= range.last(); key++, divided++) {
            assertEquals(isBelow.at(key), answer.getKey(), "seed " + seed + ", key " + key);
          }
        }
      }
      assertEquals(KEYS, divided);
    }
  }
}
