package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.samples.Effort;

/**
 * A new leader lacks committed records, after an unclean election or a power failure. The other
 * replicas' cleaners have acted on those records before they are truncated. The truncation can also
 * separate a transaction from its marker, as it did on Kafka 3.9.1. The new leader then has the
 * whole log, but not always the right keys. More histories: {@code -Dlogdiff.truncations=N}.
 */
class TruncatedRecordsTest {
  private static final int COUNT = Integer.getInteger("logdiff.truncations", Effort.of(40, 600));

  /** Compaction has removed an aborted tombstone that a later COMMIT had made visible. */
  private static final long RARE_SEED = 469;

  @ParameterizedTest
  @EnumSource(names = {"METADATA", "NO_METADATA"})
  void noReplicaIsJudgedAgainstWhatTheProducersWereTold(Knowledge knowledge) {
    List<String> problems = new ArrayList<>();
    int differing = 0;
    for (long seed :
        LongStream.concat(LongStream.range(0, COUNT), LongStream.of(RARE_SEED)).toArray()) {
      boolean cutsTransaction = seed % 2 == 1;
      AcknowledgedHistory drawn = draw(new SplittableRandom(seed), cutsTransaction, seed % 4 >= 2);
      RealLife life = new RealLife(drawn.history(), seed);
      Map<String, Set<String>> wrongKeys = drawn.wrongKeys(life.aftermath());
      if (Set.copyOf(wrongKeys.values()).size() > 1) {
        differing++;
        PartitionReport report = life.compare(knowledge).partitions().get(0);
        for (String problem :
            AcknowledgedHistory.falseClaims(
                report,
                wrongKeys,
                replica ->
                    cutsTransaction && AcknowledgedHistory.isSaidToLackMarker(report, replica))) {
          problems.add(
              "%nseed %d: %s: %s %s"
                  .formatted(seed, problem, ComparedHistory.findings(report), drawn));
        }
      }
    }
    assertEquals(List.of(), problems);
    assertTrue(differing > COUNT / 3);
  }

  private static AcknowledgedHistory draw(
      SplittableRandom random, boolean cutsTransaction, boolean losesPowerWithoutElr) {
    AcknowledgedHistory steps = new AcknowledgedHistory(random, 4);
    boolean hasElr = random.nextBoolean();
    boolean losesPower = hasElr ? random.nextBoolean() : losesPowerWithoutElr;
    steps.write(hasElr ? "brokers 4" : "brokers 3");
    if (!hasElr) {
      steps.write("p1: protocol 1");
    }
    steps.writeSome();
    if (cutsTransaction) {
      steps.write("p1: begin " + steps.record() + " " + steps.record());
    }

    long endOffset = steps.history().replay().replica(1).logEndOffset();
    if (!losesPower) {
      steps.happen("kill 1");
    }
    if (cutsTransaction) {
      steps.write("p1: " + steps.outcome());
    }
    steps.writeSome();
    steps.write("filler=1");
    steps.happen(random.nextBoolean() ? "clean 2 3" : "clean 2");
    steps.happen(losesPower ? "power " + endOffset : "unclean 1");
    steps.write("filler=2");
    steps.happen("back 2 3");
    steps.write("p1: begin own=1 " + steps.outcome());

    if (random.nextBoolean()) {
      missRecords(steps, random.nextInt(1, 4));
    }
    if (random.nextBoolean()) {
      steps.write("filler=4");
      steps.happen("clean");
    }
    return steps;
  }

  private static void missRecords(AcknowledgedHistory steps, int nodeId) {
    steps.write("late=1");
    steps.happen("away " + nodeId);
    steps.write("late=- | filler=3");
    steps.happen("clean | back " + nodeId);
  }
}
