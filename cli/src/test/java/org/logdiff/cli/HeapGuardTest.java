package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HeapGuardTest {
  @Test
  void aFullHeapThatIsOnlyCollectedIsExhaustedWithinSeconds() {
    assertEquals(5, firstExhaustedSecond(800, 0.97));
  }

  @Test
  void aBusyCollectorThatLeavesTimeOrRoomIsNot() {
    assertEquals(-1, firstExhaustedSecond(600, 0.97));
    assertEquals(-1, firstExhaustedSecond(950, 0.5));
  }

  @Test
  void theComparisonStopsAndNamesTheOption() {
    TestConsole test = new TestConsole();
    test.console.interruption().setHeapExhausted(true);
    assertEquals(2, Program.run(test.console, "samples/captured/lost-tombstone"));
    assertTrue(
        test.err().matches("logdiff: out of memory: .*LOGDIFF_OPTS=-Xmx\\d+g\n"), test.err());
  }

  @Test
  void theAdvisedHeapIsLargerThanTheOneThatFailed() {
    assertEquals(2, Main.largerHeapGib(64L << 20));
    assertEquals(16, Main.largerHeapGib(8L << 30));
  }

  private static int firstExhaustedSecond(long collectingMsPerSecond, double usedShare) {
    HeapGuard guard = new HeapGuard();
    return IntStream.range(0, 60)
        .filter(second ->
            guard.isExhausted(
                new HeapGuard.Reading(1000L * second, collectingMsPerSecond * second, usedShare)))
        .findFirst()
        .orElse(-1);
  }
}
