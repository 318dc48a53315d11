package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.ActionType;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.Planner;
import org.logdiff.analysis.advice.plan.RepairLeaders;
import org.logdiff.analysis.advice.repair.RepairScope;
import org.logdiff.analysis.diagnosis.assess.AssessedReplica;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.samples.Effort;

/** When a plan asks although the diagnosis calls a replica correct (semantics.md, 5.10). */
class SilenceTest {
  private static final String MISSED = "k=1 j=1 | kill 2 | k=- a=1 | clean | back 2";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "brokers 4 | " + MISSED,
        // The other replicas were restarted too.
        "brokers 4 | retention 1000 | k=1 j=1 | away 3 | b=1 | back 3 | kill 2 | k=- a=1 | clean | back 2",
        // The aborted transaction has a value and a tombstone.
        "brokers 4 | coordinator elsewhere | k=1 | p1: begin j=1 k=- | kill 2 | p1: abort | a=1 | clean | back 2 | p1: begin b=1 commit",
        // Broker 3 still has the tombstone that broker 1 has removed.
        "brokers 4 | k=1 j=1 | kill 2 | k=- a=1 | clean 1 | back 2 from 1"
      })
  void aShownReasonOrTwoReplicasNeedNoQuestion(String history) {
    Assessment partition = assess(history);

    assertEquals(List.of("kafka1", "kafka3"), partition.correctNames());
    assertEquals(partition.correct(), partition.provenSources());
    assertTrue(types(partition).contains(ClusterAction.REBUILD_BY_REASSIGNMENT));
    assertFalse(types(partition).contains(ClusterAction.DECIDE_KEYS));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "replicas 2 | brokers 4 | leader 2 | k=1 j=1 | kill 2 | k=- a=1 | clean | back 2 | leader 2",
        "brokers 4 | k=1 j=1 | kill 2 | kill 3 | k=- a=1 | clean | back 2 | back 3 | leader 2",
        // Only broker 2 lacks the values, which a faulty cleaner can have kept on the others.
        "brokers 4 | a=1 | roll | i=1 j=1 | roll | f=1 f=2 | roll | kill 2 | loses 2 1 | back 2 | f=3 | clean | leader 2",
        "brokers 4 | " + MISSED + " | replace 3 from 1 | leader 2",
        // Two replicas lack a run of values, although neither can have lost a segment.
        "brokers 4 | i=1 j=1 k=1 | kill 2 | i=- j=- k=- a=1 | clean | back 2 | leader 2"
      })
  void oneReplicasSilenceIsAskedAboutBeforeTheMove(String history) {
    Assessment partition = assess(history);
    List<ActionType> types = types(partition);

    assertFalse(partition.correct().isEmpty());
    assertEquals(List.of(), partition.deletedKeys());
    assertEquals(
        List.of(
            ClusterAction.PAUSE_COMPACTION,
            ClusterAction.DECIDE_KEYS,
            ClusterAction.MOVE_LEADERSHIP,
            ClusterAction.REBUILD_BY_REASSIGNMENT),
        types.stream()
            .filter(
                List.<ActionType>of(
                        ClusterAction.MOVE_LEADERSHIP,
                        ClusterAction.PAUSE_COMPACTION,
                        ClusterAction.DECIDE_KEYS,
                        ClusterAction.REBUILD_BY_REASSIGNMENT)
                    ::contains)
            .distinct()
            .toList());
    // The answer can clear the blamed replica, and the others are then rebuilt from it.
    assertEquals(partition.replicas(), partition.keyRepair().orElseThrow().eligible());
  }

  @Test
  void theLeadershipDoesNotGoToTheOnlyReplicaThatLacksValues() {
    Assessment partition =
        assess(
            "brokers 4 | a=1 | roll | i=1 h=1 | roll | f=1 f=2 | roll | loses 1 1 | f=3 | clean | "
                + MISSED
                + " | leader 2");

    assertEquals(
        List.of("kafka3"),
        new RepairLeaders(partition).candidates().stream().map(AssessedReplica::name).toList());
  }

  @Test
  void aMoveThatTwoReplicasJustifyComesFirst() {
    List<ActionType> types = types(assess("brokers 4 | " + MISSED + " | leader 2"));
    assertTrue(types.contains(ClusterAction.MOVE_LEADERSHIP));
    assertTrue(
        types.indexOf(ClusterAction.MOVE_LEADERSHIP)
            < types.indexOf(ClusterAction.PAUSE_COMPACTION));
  }

  /** Each record is a batch of its own, so chance leaves runs of several values. */
  @ParameterizedTest
  @CsvSource({"0.1, 0, false", "0.5, 0, false", "0.9, 0, false", "0.1, 12, true", "0.5, 40, true"})
  @Tag(Effort.SLOW)
  void aRunCountsIfScatteredDeletionsDoNotExplainIt(double share, int run, boolean asks) {
    SplittableRandom random = new SplittableRandom(1);
    List<String> keys = IntStream.range(0, 600).mapToObj(key -> "k" + key).toList();
    List<String> deleted =
        IntStream.range(0, keys.size())
            .filter(key -> random.nextDouble() < share || (300 <= key && key < 300 + run))
            .mapToObj(keys::get)
            .toList();
    Assessment partition =
        assess(
            "brokers 4 | %s=1 | kill 2 | %s=- a=1 | clean | back 2"
                .formatted(String.join("=1 ", keys), String.join("=- ", deleted)));

    assertEquals(asks, types(partition).contains(ClusterAction.DECIDE_KEYS));
  }

  @Test
  void aScriptLearnsOfACopyThatItsBackupWillNotShow() {
    assertTrue(scopeOf("brokers 4 | " + MISSED + " | replace 3 from 1").showsCopy());
    assertFalse(scopeOf("brokers 4 | " + MISSED).showsCopy());
  }

  private static RepairScope scopeOf(String history) {
    Assessment partition = assess(history);
    return RepairScope.of(Planner.resultOf(partition.facts()).plan(), partition);
  }

  private static List<ActionType> types(Assessment partition) {
    return Planner.resultOf(partition.facts()).plan().actions().stream().map(Action::type).toList();
  }

  private static Assessment assess(String history) {
    return new WrittenCase("history: " + history + "\ngiven: metadata log")
        .compare().partitions().stream()
            .filter(each -> !each.findings().isEmpty())
            .map(each -> Assessment.of(PartitionFacts.of(each)))
            .findFirst()
            .orElseThrow();
  }

  @Test
  void aBeginningThatOnlyOneReplicaHasIsAskedAbout() {
    String history = "brokers 4 | a=1 b=1 | roll | c=1 | roll | d=1 | loses 1 0";
    assertFalse(types(assess(history)).contains(ClusterAction.DECIDE_KEYS));
    assertTrue(types(assess(history + " | loses 2 0")).contains(ClusterAction.DECIDE_KEYS));
  }

  /** Both followers have missed an ABORT, and their cleaners have removed the committed value. */
  @Test
  void aLeaderThatTheAnswerMayClearKeepsLeadingUntilThen() {
    List<ActionType> types =
        types(
            assess(
                "brokers 4 | p1: protocol 1 | k=1 | p1: begin k=- | kill 2 | kill 3 | p1: abort | p1: begin a=1 commit | f=1 | clean | back 2 | back 3 | f=2 | clean | f=3 | clean"));
    assertTrue(types.contains(ClusterAction.DECIDE_KEYS), types::toString);
    assertFalse(
        types
            .subList(0, types.indexOf(ClusterAction.DECIDE_KEYS))
            .contains(ClusterAction.MOVE_LEADERSHIP),
        types::toString);
  }
}
