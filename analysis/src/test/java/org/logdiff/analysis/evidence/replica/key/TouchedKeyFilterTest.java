package org.logdiff.analysis.evidence.replica.key;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TouchedKeyFilterTest {
  private static final long MEMORY_BYTES = 64 << 20;
  private static final int OTHERS = 10_000;

  private static KeyHash hash(String key) {
    byte[] bytes = key.getBytes(java.nio.charset.StandardCharsets.UTF_8);
    return KeyHash.of(bytes, 0, bytes.length);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 100, 200_000, 600_000})
  void hasAllKeysOfTheTableAndFewOthers(int keys) {
    KeyTable table = new KeyTable(new PagePool(MEMORY_BYTES));
    IntStream.range(0, keys).forEach(key -> SingleKeys.add(table, hash("key-" + key)));
    TouchedKeyFilter filter = TouchedKeyFilter.of(table);
    assertEquals(keys, passed(filter, "key-", keys));
    long others = passed(filter, "other-", OTHERS);
    assertTrue(others < OTHERS / 10, others + " of " + OTHERS);
  }

  /** How many of some keys it lets through, asked for 1 to 64 at a time. */
  private static long passed(TouchedKeyFilter filter, String prefix, int keys) {
    long passed = 0;
    int atOnce = 1;
    for (int from = 0; from < keys; from += atOnce) {
      atOnce = Math.min(from % Long.SIZE + 1, keys - from);
      int first = from;
      long[] highs =
          IntStream.range(0, atOnce).mapToLong(i -> hash(prefix + (first + i)).high()).toArray();
      passed += Long.bitCount(filter.mayHave(highs, atOnce));
    }
    return passed;
  }

  @Test
  void tellsWhichOfSeveralKeysThereMayBe() {
    KeyTable table = new KeyTable(new PagePool(MEMORY_BYTES));
    SingleKeys.add(table, hash("b"));
    long[] highs = {hash("a").high(), hash("b").high(), hash("c").high(), hash("b").high()};
    assertEquals(0b1010, TouchedKeyFilter.of(table).mayHave(highs, highs.length));
    assertEquals(0b010, TouchedKeyFilter.of(table).mayHave(highs, 3));
    assertEquals(0b1111, TouchedKeyFilter.NONE.mayHave(highs, highs.length));
  }
}
