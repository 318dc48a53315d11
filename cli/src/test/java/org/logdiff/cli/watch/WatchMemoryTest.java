package org.logdiff.cli.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.Test;

class WatchMemoryTest {
  private static final long MIB = 1 << 20;
  private static final OptionalLong NOT_GIVEN = OptionalLong.empty();

  @Test
  void allJvmsTogetherKeepToTheBudget() {
    Random random = new Random(1);
    for (int i = 0; i < 10_000; i++) {
      long budget = 1121 * MIB + random.nextLong(MIB << random.nextInt(1, 19));
      WatchMemory memory = WatchMemory.divide(budget, budget / 5, NOT_GIVEN, NOT_GIVEN);
      assertTrue(memory.totalBytes() <= budget, memory.toString());
      assertTrue(memory.totalBytes() > budget - MIB, memory.toString());
    }
  }

  @Test
  void aGivenSizeStaysAndTheOtherGetsTheRest() {
    WatchMemory tables = WatchMemory.divide(2808 * MIB, 400 * MIB, NOT_GIVEN, mib(500));
    assertEquals(List.of(132 * MIB, 500 * MIB), List.of(tables.heapBytes(), tables.tableBytes()));
    WatchMemory heap = WatchMemory.divide(2808 * MIB, 400 * MIB, mib(400), NOT_GIVEN);
    assertEquals(List.of(400 * MIB, 232 * MIB), List.of(heap.heapBytes(), heap.tableBytes()));
  }

  @Test
  void aComparisonCanStillStartIfTheBudgetIsTooSmall() {
    WatchMemory memory = WatchMemory.divide(256 * MIB, 50 * MIB, NOT_GIVEN, NOT_GIVEN);
    assertEquals(List.of(96 * MIB, 32 * MIB), List.of(memory.heapBytes(), memory.tableBytes()));
    assertTrue(memory.totalBytes() > memory.budgetBytes());
  }

  @Test
  void aComparisonGetsOneMemoryOption() {
    List<String> given = List.of("--memory=3m", "--budget=1G");
    assertEquals(List.of("--budget=1G", "--memory=3145728"), WatchMemory.of(given).limit(given));
    List<String> automatic = List.of("--memory=auto");
    WatchMemory memory = WatchMemory.of(automatic);
    assertEquals(List.of("--memory=" + memory.tableBytes()), memory.limit(automatic));
  }

  private static OptionalLong mib(long count) {
    return OptionalLong.of(count * MIB);
  }
}
