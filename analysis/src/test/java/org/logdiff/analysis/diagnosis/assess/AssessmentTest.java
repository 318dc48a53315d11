package org.logdiff.analysis.diagnosis.assess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.analysis.diagnosis.assess.StatedPartition.finding;
import static org.logdiff.analysis.diagnosis.assess.StatedPartition.ofKey;
import static org.logdiff.analysis.diagnosis.assess.StatedPartition.orBlaming;
import static org.logdiff.analysis.report.FindingKind.LOST_TOMBSTONE;
import static org.logdiff.analysis.report.FindingKind.TOMBSTONE_GONE_BEFORE_CATCH_UP;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.evidence.config.CompactionPause;
import org.logdiff.analysis.report.Premises;

/** The answers by which the planners allow or guard a destructive step. */
class AssessmentTest {
  @Test
  void onlyTheAssignmentShowsThatThereIsNoOtherReplica() {
    assertTrue(new StatedPartition().logs("0-20").ledBy(1, 1).assess().hasOneReplica());
    assertFalse(new StatedPartition().logs("0-20").assess().hasOneReplica());
  }

  @Test
  void aReplicaIsStoppedIfItIsOutOfTheIsrOrAboutToStart() {
    Assessment running = new StatedPartition().assess();
    AssessedReplica second = running.replica("k2").orElseThrow();
    assertFalse(running.isStopped(second));
    assertTrue(new StatedPartition().ledBy(0, 0, 1).assess().isStopped(second));
    assertTrue(
        Assessment.of(running.facts().withAboutToStart(List.of(second.broker())))
            .isStopped(second));
  }

  @Test
  void aReplicaIsStuckOnlyIfAnotherHasAHigherLso() {
    assertTrue(new StatedPartition().logs("0-4-20 0-20").assess().hasStuckReplica());
    assertFalse(new StatedPartition().logs("0-4-20 0-4-20").assess().hasStuckReplica());
    assertFalse(new StatedPartition().logs("0-4 0-20").assess().hasStuckReplica());
  }

  @Test
  void aLossIsOnlyProbableIfACauseBlamesAnother() {
    Assessment probable =
        new StatedPartition(orBlaming("k1", finding(LOST_TOMBSTONE, "k2"))).assess();
    assertTrue(probable.replicas(ReplicaState.WRONG).isEmpty());
    assertFalse(probable.lacking().isEmpty());
    Assessment certain = new StatedPartition(finding(LOST_TOMBSTONE, "k2")).assess();
    assertFalse(certain.replicas(ReplicaState.WRONG).isEmpty());
  }

  @Test
  void aStatementAndAQuestionReachThePlan() {
    Premises.Question question =
        new Premises.Question("Who was away?", List.of(), List.of("--away"));
    Assessment asked =
        new StatedPartition()
            .with(new Premises(List.of("no election was unclean"), List.of(), question))
            .assess();
    Assessment plain = new StatedPartition().assess();
    assertTrue(asked.restsOnStatement() && asked.awaitsAnswer());
    assertFalse(plain.restsOnStatement() || plain.awaitsAnswer());
  }

  @Test
  void aPauseOfCompactionIsToldFromAnOrdinaryLag() {
    Map<String, String> lag = Map.of(CompactionPause.MIN_LAG, "5");
    StatedPartition paused = new StatedPartition();
    CompactionPause.settings(lag).forEach(paused::withSetting);
    Assessment ordinary = new StatedPartition().withSetting(CompactionPause.MIN_LAG, "5").assess();
    assertTrue(paused.assess().isCompactionPaused() && paused.assess().isPausedByPlan());
    assertFalse(ordinary.isCompactionPaused() || ordinary.isPausedByPlan());
    assertEquals(lag, paused.assess().lagsBeforePause());
  }

  @Test
  void theIdsThatGuardAStepAreThoseOfTheEvidence() {
    Assessment partition = new StatedPartition().assess();
    assertEquals(
        List.of("foo-0", "topic id", "cluster id"),
        List.of(partition.partition(), partition.topicId(), partition.clusterId()));
  }

  @Test
  void provenKeysAreWrittenOnlyIfConsumersCanHaveReadTheWrongFollower() {
    StatedPartition lost = new StatedPartition(ofKey("a", LOST_TOMBSTONE, "k2")).withValue("a", 2);
    StatedPartition behind =
        new StatedPartition(ofKey("a", TOMBSTONE_GONE_BEFORE_CATCH_UP, "k2")).withValue("a", 2);
    FollowerReads anywhere = new FollowerReads(FollowerReads.Selector.CUSTOM, Map.of());
    assertTrue(lost.onFollowers(anywhere).assess().mayHaveServedWrongKeys());
    assertFalse(lost.onFollowers(FollowerReads.NONE).assess().mayHaveServedWrongKeys());
    assertFalse(behind.onFollowers(anywhere).assess().mayHaveServedWrongKeys());
  }

  @ParameterizedTest
  @CsvSource({"1, 0, false", "2, 2, true"})
  void theSettingsThatEndangerARebuildAreRead(String minIsr, int toKeep, boolean isUnclean) {
    Assessment partition =
        new StatedPartition()
            .withSetting("min.insync.replicas", minIsr)
            .withSetting("unclean.leader.election.enable", Boolean.toString(isUnclean))
            .assess();
    assertEquals(toKeep, partition.minInSyncReplicas().orElse(0));
    assertEquals(isUnclean, partition.allowsUncleanElection());
  }
}
