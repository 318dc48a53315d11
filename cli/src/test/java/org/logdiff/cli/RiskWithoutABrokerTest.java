package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** The first line of {@code risk} gives the reason for an undetermined verdict. */
class RiskWithoutABrokerTest {
  @Test
  void theVerdictAsksForTheMissingBroker() {
    TestConsole test = TestConsole.pipe();
    String sample = "samples/captured/healthy/";
    assertEquals(3, Program.run(test.console, "risk", sample + "kafka1", sample + "kafka3"));
    assertTrue(
        test.out().lines().findFirst().orElseThrow().contains("add the other brokers"), test.out());
  }
}
