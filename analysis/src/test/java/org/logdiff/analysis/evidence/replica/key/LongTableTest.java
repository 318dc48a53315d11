package org.logdiff.analysis.evidence.replica.key;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.samples.Effort;

class LongTableTest {
  /** Few bits make many equal values, and all bits make differences that overflow. */
  @ParameterizedTest
  @ValueSource(ints = {1, 8, 50, 64})
  @Tag(Effort.SLOW)
  void sortsAsAListOfItsRowsDoes(int bits) {
    SplittableRandom random = new SplittableRandom(bits);
    for (int size : new int[] {0, 1, 2, 64, 67, 20_000, bits == 50 ? 600_000 : 300}) {
      long[][] rows = new long[size][];
      Arrays.setAll(
          rows, any -> new long[] {random.nextLong() >> (Long.SIZE - bits), random.nextLong()});
      try (LongTable table = new LongTable(new PagePool(1 << 20), 2)) {
        Arrays.stream(rows).forEach(table::addRow);
        table.sort();
        Arrays.sort(rows, Arrays::compare);
        for (int row = 0, firstEqual = 0; row < size; row++) {
          firstEqual = rows[row][0] == rows[firstEqual][0] ? firstEqual : row;
          assertArrayEquals(rows[row], new long[] {table.get(row, 0), table.get(row, 1)});
          assertEquals(firstEqual, table.firstAtOrAbove(rows[row][0]));
        }
      }
    }
  }
}
