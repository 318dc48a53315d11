package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.misdiagnosis.Fates;
import org.logdiff.samples.Effort;

/**
 * Even if the diagnosis is wrong, a committed value leaves the logs only after the plan has saved
 * it. The fixed seeds make each kind of step remove a value, so the law cannot hold by doing
 * nothing.
 */
class WrongDiagnosisLawTest {

  /**
   * In 95 and 155, a wrong COMMIT replaces a record of another producer's running transaction. In
   * 204995, a stopped replica also has that producer's earlier transaction open.
   */
  @Test
  void noWrongMarkerCostsAValue() {
    holds(
        "transactions",
        LongStream.of(16, 26, 28, 45, 60, 95, 155, 390, 489, 966, 204995),
        Effort.of(32),
        "abort-transaction",
        "commit-transaction",
        "commit-later-transaction",
        "find-outcome",
        "decide-before-coordinator",
        "hold-producer",
        "stop-producer",
        "restore-isr",
        "wait-for-transaction",
        "a timeout",
        "the producer's next marker",
        "a marker before the plan");
  }

  /**
   * In 17 and 87, a step needs stopped replicas in the ISR. In 175, nothing shows the ISR, and a
   * log ends below the others' high watermarks. In 79, 147 and 402211, all brokers have crashed,
   * and the first step needs them.
   */
  @Test
  void noRebuildWriteOrStartCostsAValue() {
    holds(
        "replicas",
        LongStream.of(3, 9, 17, 35, 42, 60, 79, 87, 91, 110, 147, 159, 175, 216, 353, 402211),
        Effort.of(16),
        "rebuild-on-disk",
        "write-tombstones",
        "write-keys",
        "write-for-consumers",
        "choose-values",
        "start-broker",
        "start-in-order",
        "move-leadership",
        "pause-compaction",
        "a start after the plan");
  }

  private static void holds(String model, LongStream fixedSeeds, int seeds, String... steps) {
    Fates fates =
        WrongDiagnosisCampaign.of(
            model, LongStream.concat(fixedSeeds, LongStream.range(0, seeds)).distinct());
    assertEquals(List.of(), fates.losses());
    assertEquals(
        List.of(),
        Stream.of(steps).filter(step -> !fates.stepsThatNeededSaves().contains(step)).toList(),
        "these steps have removed no value in " + fates);
  }
}
