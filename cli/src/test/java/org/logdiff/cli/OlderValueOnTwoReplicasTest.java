package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/**
 * The trial {@code repair} has left these replicas of {@code __consumer_offsets-0} on Kafka 3.9.1.
 * Broker 2 has missed the tombstone of offset 14, and the ABORT marker of offset 31. Brokers 1 and
 * 3 have no batch at offsets 1 to 14, and an older value for the key of offset 31.
 */
class OlderValueOnTwoReplicasTest {
  @Test
  void twoReplicasHaveNotLostTheSameRange() {
    SlimRuns.Run run =
        SlimRuns.run(
            "cli/src/test/resources/captured/older-value-on-two-replicas.tar.zst",
            "--away",
            "kafka2",
            "--no-unclean-election",
            "--verbose");

    assertEquals(1, run.status(), run.err());
    assertTrue(run.out().contains("error: lost-abort-marker on broker 2"), run.out());
    assertFalse(run.out().contains("disputed-value"), run.out());
  }
}
