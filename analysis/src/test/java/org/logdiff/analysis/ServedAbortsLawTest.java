package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.model.Aftermath;
import org.logdiff.analysis.model.ConsumerView;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.model.IsolationLevel;
import org.logdiff.analysis.model.ReplicaState;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.samples.Effort;

/** An aborted record that one replica serves is reported, even if all keys end alike. */
class ServedAbortsLawTest {
  private static final int LIVES = Integer.getInteger("logdiff.histories", Effort.of(24, 200));

  @Test
  void anAbortedValueIsFoundWhileItsKeyIsOnlyWrittenAgainBeyondTheCleaners() {
    for (int seed = 0; seed < LIVES; seed++) {
      Random random = new Random(new SplittableRandom(seed).nextLong());
      boolean hasTwoReplicas = random.nextBoolean();
      boolean hasOlderValue = random.nextBoolean();
      String life =
          (hasTwoReplicas ? "replicas 2 | " : "")
              + "p1: protocol 1"
              + traffic(random)
              + (hasOlderValue ? " | k=old" : "")
              + " | p1: begin k=aborted | kill 2 | p1: abort | p1: begin a=1 commit"
              + traffic(random).replace("=-", "=0")
              + " | f=1 | clean | back 2 | clean | k=new"
              + traffic(random);
      // Without metadata, a third replica's cleaner may have superseded the value.
      for (String given :
          hasTwoReplicas && !hasOlderValue
              ? List.of("metadata log")
              : List.of("metadata log", "")) {
        WrittenCase written = new WrittenCase("history: " + life + "\ngiven: " + given);
        assertEquals(Set.of("kafka2"), serving("aborted", written.aftermath()), life);
        // Without an older value, a missed tombstone leaves the same files.
        assertEquals(
            hasOlderValue ? Set.of("lost-abort-marker on kafka2") : Set.of(),
            findings(written),
            given + life);
        assertEquals(
            !hasOlderValue,
            written.compare().partitions().getFirst().notExamined().stream()
                .anyMatch(note -> note.what().endsWith("was aborted or deleted")),
            given + life);
      }
    }
  }

  @Test
  void theCoordinatorShowsAnAbortThatNoKeyShows() {
    for (String aborted : List.of("k=- j=-", "n=aborted")) {
      WrittenCase written =
          new WrittenCase(
              """
              history: brokers 3 | p1: protocol 1 | k=1 j=1 | k=- j=- | f=1 | clean | wait 5000 | p1: begin %s
              history: wait 5000 | kill 2 | wait 5000 | p1: abort | wait 5000 | p1: begin a=1 commit
              history: n=2 | f=2 | clean | back 2
              given: metadata log
              """
                  .formatted(aborted));
      assertFalse(written.aftermath().truth().isHealthy());
      assertEquals(Set.of("lost-abort-marker on kafka2"), findings(written), aborted);
    }
  }

  @Test
  void aTombstoneThatRepairsAMissedOneIsNoSignOfAnAbort() {
    String life =
        "history: p1: protocol 1 | p1: begin k=1 h=1 h=2 commit | cut 2 | k=- | f=1 | clean | back 2 | clean";
    assertFalse(findings(new WrittenCase(life)).isEmpty());
    assertEquals(Set.of(), findings(new WrittenCase(life + " | k=-")));
    assertEquals(Set.of(), findings(new WrittenCase(life + " | k=1")));
  }

  /** No time passes, so no cleaner removes a marker or a tombstone that a replica still needs. */
  @Test
  void healthyReplicasAgreeAtAnyCheckpoints() {
    int differingPairs = 0;
    for (int seed = 0; seed < 3 * LIVES; seed++) {
      Random random = new Random(new SplittableRandom(seed).nextLong());
      StringBuilder life =
          new StringBuilder(
              (random.nextBoolean() ? "brokers 3 | " : "")
                  + "p1: protocol 1"
                  + traffic(random)
                  + " | clean");
      for (int round = random.nextInt(2, 7); round > 0; round--) {
        int follower = random.nextInt(2, 4);
        boolean isAway = random.nextInt(3) == 0;
        life.append(isAway ? " | kill " + follower : "").append(traffic(random));
        for (int replica = 1; replica <= 3; replica++) {
          if (!isAway || replica != follower) {
            life.append(random.nextInt(4) > 0 ? " | roll " + replica : "")
                .append(random.nextBoolean() ? " | fullpass " + replica : "");
          }
        }
        life.append(isAway ? " | back " + follower : "")
            .append(random.nextInt(6) == 0 ? " | rebuild " + follower : "")
            .append(round > 2 && random.nextBoolean() ? " | clean" : "");
      }
      life.append(traffic(random));
      History history = History.history(life.toString());
      Aftermath aftermath = history.replay();
      assertTrue(aftermath.truth().isHealthy(), life.toString());
      for (String given : List.of("metadata log", "")) {
        assertEquals(
            Set.of(),
            findings(new WrittenCase("history: " + life + "\ngiven: " + given)),
            given + life);
      }
      for (int leftOut = 0; leftOut < 3; leftOut++) {
        int without = leftOut;
        List<ReplicaState> two =
            IntStream.range(0, 3)
                .filter(r -> r != without)
                .mapToObj(aftermath.replicas()::get)
                .toList();
        PartitionReport report =
            ComparedHistory.report(
                new Aftermath(two, aftermath.truth(), aftermath.transactions(), aftermath.nowMs()));
        assertEquals(List.of(), ComparedHistory.findings(report), without + ": " + life);
        differingPairs += two.get(0).records().equals(two.get(1).records()) ? 0 : 1;
      }
    }
    assertTrue(differingPairs > LIVES, "only " + differingPairs + " pairs differ");
  }

  private static String traffic(Random random) {
    StringBuilder steps = new StringBuilder();
    for (int step = random.nextInt(1, 5); step > 0; step--) {
      String write = "k" + random.nextInt(4) + "=" + (random.nextInt(8) == 0 ? "-" : step);
      steps.append(
          switch (random.nextInt(4)) {
            case 0 -> " | " + write;
            case 1 -> " | p1: begin " + write + " | k4=" + step + " | p1: commit";
            case 2 -> " | p1: begin " + write + " commit";
            default -> " | p1: begin k5=gone abort | p1: begin " + write + " commit";
          });
    }
    return steps.toString();
  }

  private static Set<String> serving(String value, Aftermath aftermath) {
    return aftermath.replicas().stream()
        .filter(replica ->
            ConsumerView.of(replica, IsolationLevel.READ_COMMITTED).stream()
                .anyMatch(record -> value.equals(record.value())))
        .map(replica -> "kafka" + replica.nodeId())
        .collect(Collectors.toSet());
  }

  private static Set<String> findings(WrittenCase written) {
    return written.compare().partitions().get(0).findings().stream()
        .map(finding -> finding.kind().id() + " on " + finding.replica())
        .collect(Collectors.toSet());
  }
}
