package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.ActionType;
import org.logdiff.analysis.advice.plan.ApplicationAction;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.Planner;
import org.logdiff.analysis.advice.plan.Precondition;
import org.logdiff.analysis.advice.plan.Relief;
import org.logdiff.analysis.advice.plan.SpaceAction;
import org.logdiff.analysis.advice.plan.SpacePlanner;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Effort;

/** Plans, carried out on the model. {@link RepairsCampaign} shows and shortens what fails here. */
class RepairsTest {
  private static final String ONE_WRONG = "k=1 | away 2 | k=- | clean 1 3 | back 2 | leader 2";
  private static final String TWO_WRONG =
      "replicas 4 | k=1 | away 2 | away 3 | k=- | clean 1 4 | back 2 | back 3";
  private static final String PROVEN_BY_A_TOMBSTONE = "k=1 | away 2 | k=- | clean 1";

  /** The files also fit a tombstone of k that broker 2 has missed. */
  static final String VALUE_LOST_TO_ABORTED_TOMBSTONE =
      "replicas 2 | brokers 4 | k=1 | p1: begin k=- | kill 1 | p1: abort | f=2 | clean | back 1 | p1: begin f=3 commit | kill 2 | f=4 | f=5 | clean | back 2 | f=6 | clean";

  private static final String ABORT_MISSED =
      "p1: begin k=1 | away 2 | p1: abort | f=1 | clean 1 3 | back 2 | p1: begin j=1 commit";

  /** The files also fit a deletion of the group that broker 2 has missed. */
  private static final String OFFSET_LOST_IN_ELECTION =
      "replicas 3 | brokers 4 | offset/g/0=1 | cut 2 | offset/g/0=2 | clean | unclean 2 at once | back 1 3 | meanwhile | offset/f/0=1 | cut 2 | offset/f/0=2 | offset/f/0=3 | clean | back 2 | offset/f/0=4 | clean";

  private static final int SEEDS = 12;

  @Test
  @Tag(Effort.SLOW)
  void everyAlternativeRepairsAndDoesNoHarm() {
    RepairsCampaign campaign = RepairsCampaign.of(0, 200);
    assertEquals(Map.of(), campaign.failures());
    assertTrue(campaign.decided() > 50, campaign::toString);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void noTombstoneIsOfferedForAKeyWhoseValueMayHaveExpired(boolean hasExpired) {
    History history =
        History.history(
            "k=0 | policy compact,delete | roll | "
                + (hasExpired ? "start 1 | " : "")
                + ABORT_MISSED
                + " | leader 2");
    RealLife life = new RealLife(history, 0);
    RepairCheck check = new RepairCheck(life, 0, Knowledge.METADATA);
    List<ActionType> types = check.plan().actions().stream().map(Action::type).toList();
    assertEquals(hasExpired, types.contains(ApplicationAction.RESEND_KEYS), types::toString);
    assertEquals(!hasExpired, types.contains(ClusterAction.WRITE_FOR_CONSUMERS), types::toString);
    assertEquals(Set.of(), check.problems(0, Operator.Mishap.NONE, null));
    Assessment partition = check.plan().actions().get(0).assessments().get(0);
    assertEquals(hasExpired, life.savedKeys(partition).get(0).proposal().isEmpty());
  }

  /** Its COMMIT is only on a replica that an earlier transaction holds up. */
  @Test
  void nothingIsAbortedWhileTheReplicasDiffer() {
    assertEquals(Map.of(), RepairsCampaign.of(3656, 1).failures());
  }

  @ParameterizedTest
  @ValueSource(
      longs = {
        // The replica with the ABORT has missed a tombstone, which the aborted record hides.
        41564,
        52754,
        85925,
        89564,
        // All replicas are stuck, except one that ends before the transaction.
        16440442,
        16440525,
        // The answer contradicts the source of two rebuilds, so the keys are written.
        16440530,
        // Every replica lacks some marker, so the rebuilds copy the loss of their source.
        18020193,
        // Tombstones would leave a marker missing that only a note speaks of.
        42212,
        // After the rebuild, only a producer's wrong clock speaks for a COMMIT.
        92392,
        // A replica that is behind would fetch from one that has removed the tombstone.
        36783,
        // Beside the one that is rebuilt, another is behind and can no longer get a marker.
        55096,
        71832,
        89632,

        // All replicas take a later ABORT for the lost marker, whose type is not known.
        16323077,
        // The key is written again, and its old value stays on one replica.
        56521128,
        56521862,
        // Retention or DeleteRecords has removed the committed value of a key with an aborted
        // record.
        26160109,
        26160396,
        26161750,
        // Two replicas share a missed ABORT, and the third ends before that transaction.
        56521600
      })
  void rareLivesAreRepaired(long seed) {
    assertEquals(Map.of(), RepairsCampaign.of(seed, 1).failures());
  }

  @Test
  void aLaggingReplicaDoesNotMakeASharedLossLookRepairable() {
    long seed = 56521600;
    History history =
        History.history(
            RealLife.of(seed).history().config(),
            """
            replicas 3 | brokers 4 | cut 2 | reassign 3 4 | reassign 4 3 | p5: begin | p5: k3=v38
            kill 3 | p5: fence | roll 1 | pass 1 | filler=v2 | roll 1 | pass 1 | wait 1000
            filler=v1 | roll 1 | pass 1 | back 3 | leader 3 | reassign 3 4 | rebuild 1 from 4
            p5: commit
            """);
    RepairCheck.Outcome outcome =
        new RepairCheck(new RealLife(history, seed), seed, Knowledge.LITERAL_ANSWERS)
            .carryOut(0, Operator.Mishap.NONE, null);

    assertEquals(Set.of(), outcome.problems());
    assertTrue(outcome.doAllServeTheTruth());
  }

  /** Only a replica that was away has the value, and the tombstone is gone from the leader. */
  @Test
  void theLastComparisonFindsWhatAFalseStatementHasLeft() {
    assertEquals(
        Set.of("a new comparison finds lost-abort-marker, after a false statement"),
        RepairsCampaign.of(16322707, 1).failures().keySet());
  }

  @ParameterizedTest
  @CsvSource({
    // what is not checked, the alternative, the mishap, what comes of it, the history
    "SAME_TOPIC_ID, 2, OTHER_CLUSTER, a living key was deleted, " + ONE_WRONG,
    "REPLICAS_AS_LISTED, 0, REASSIGNED_SINCE, the partition is on other brokers, " + ONE_WRONG,
    "NEW_LEADER_IN_ISR, 0, BROKER_STOPS, the leadership was not moved, replicas 2 | k=1 | away 2 | k=- | clean 1 | back 2 | leader 2",
    "ALL_REPLICAS_IN_ISR, 2, BROKER_STOPS, a replica has missed the tombstones again, " + ONE_WRONG,
    "COPIES_SAVED, 0, COPYING_PUT_OFF, committed records were truncated without a copy, k=1 | kill 2 | j=1 | unclean 2 | x=1",
    "SOURCE_LEADS, 0, LEADER_CHANGES, a new comparison finds lost-tombstone, " + TWO_WRONG,
    "MIN_ISR_HOLDS, 0, BROKER_STOPS, producers with acks=all have failed, " + ONE_WRONG,
    "BROKER_RUNS, 0, BROKER_STOPS, the broker has kept its old log, " + ONE_WRONG,
    "DIRECTORY_DROPPED, 0, DIRECTORY_IS_DROPPED_LATE, a new comparison finds lost-abort-marker, "
        + ABORT_MISSED,
    "NOT_IN_ISR_OR_ELR, 1, OTHERS_STOP_MEANWHILE, a replica with an empty log was elected, "
        + ONE_WRONG,
    "BROKER_STOPPED, 1, NONE, the log dir of a running broker has gone offline, " + ONE_WRONG,
    "WRITERS_STOPPED, 2, KEYS_ARE_BEING_WRITTEN, a living key was deleted, " + ONE_WRONG,
    "KEYS_NOT_WRITTEN_SINCE, 2, KEYS_WRITTEN_SINCE, a living key was deleted, " + ONE_WRONG,
    "KEYS_NOT_WRITTEN_SINCE, 0, KEYS_WRITTEN_SINCE, a living key was deleted, " + ONE_WRONG,
    "KEYS_DECIDED, 0, OWNER_DOES_NOT_ANSWER, a living key was deleted, "
        + VALUE_LOST_TO_ABORTED_TOMBSTONE,
    "SOURCE_HAS_DECIDED_KEYS, 0, NONE, a living key was deleted, brokers 4 | k=1 | p1: begin k=- | kill 1 | kill 3 | p1: abort | f=2 | clean | back 1 3 | p1: begin f=3 commit | kill 2 | f=4 | f=5 | clean | back 2 | f=6 | clean",
    "ASKED_KEYS_DELETED, 0, NONE, a committed record is on no replica any more, "
        + OFFSET_LOST_IN_ELECTION,
    "DISPUTED_VALUES_SAVED, 0, OWNER_IS_WRONG_AND_SAVING_FAILS, a committed record is on no replica any more, "
        + OFFSET_LOST_IN_ELECTION,
    "COMPARISON_CLEAN, 0, REASSIGNED_SINCE, compaction has removed what a replica still needs, replicas 4 | "
        + PROVEN_BY_A_TOMBSTONE
  })
  @Tag(Effort.SLOW)
  void withoutAPreconditionSomeHistoryBreaks(
      Precondition ignored, int way, Operator.Mishap mishap, String harm, String history) {
    Set<String> heeded = new TreeSet<>();
    Set<String> notHeeded = new TreeSet<>();
    RealLife life = new RealLife(History.history(history), 0);
    for (long seed = 0; seed < SEEDS; seed++) {
      RepairCheck check = new RepairCheck(life, seed, Knowledge.METADATA);
      heeded.addAll(check.problems(way, mishap, null));
      notHeeded.addAll(check.problems(way, mishap, ignored));
    }
    assertEquals(Set.of(), heeded);
    assertTrue(notHeeded.contains(harm), notHeeded::toString);
  }

  /** As check and txns plan for broker 2 alone. */
  @ParameterizedTest
  @CsvSource({
    "SOURCE_COMPARED, UNEXPLAINED_LOSS, a deleted key is back on a replica, k=1 | away 3 | k=- | clean 1 2 | back 3 | leader 3",
    "LISTED_AS_HANGING, HANGING_TRANSACTION, a transaction was aborted that is committed or running, p1: begin k=1",
    "OPEN_ON_ALL_REPLICAS, HANGING_TRANSACTION, a transaction was aborted that is committed or running, p1: begin k=1 | away 2 | p1: commit | k=2 | p1: forgotten | wait 90000000 | expire 1 3 | clean 1 3 | back 2"
  })
  void withoutTheChecksOfAPlanForOneReplicaSomeHistoryBreaks(
      Precondition ignored, FindingKind kind, String harm, String history) {
    Finding finding =
        new FindingBuilder(kind, "1", "kafka2", "")
            .at(0)
            .detail(
                FindingDetail.of(it -> {
                  it.open.wasOutcomeSought = true;
                  it.open.isAbandoned = true;
                }))
            .build();
    RepairCheck check =
        new RepairCheck(
            new RealLife(History.history(history), 0),
            0,
            Knowledge.METADATA,
            Planner.resultOf(
                    PartitionFacts.ofDirectory(
                        SlimCopies.none(),
                        "foo-0",
                        new Broker("kafka2", 2),
                        null,
                        List.of(finding),
                        Placement.UNKNOWN))
                .plan());
    int onDisk = 1;
    assertTrue(
        check.problems(onDisk, Operator.Mishap.NONE, null).stream()
            .allMatch(problem -> problem.startsWith("it cannot be carried out")));
    Set<String> notHeeded = check.problems(onDisk, Operator.Mishap.NONE, ignored);
    assertTrue(notHeeded.contains(harm), notHeeded::toString);
  }

  @ParameterizedTest
  @CsvSource({
    "QUORUM_RUNS_WITHOUT_NODE, NONE, the quorum has no majority, k=1 | away 3",
    "RECORDS_NOT_NEEDED, CONSUMERS_LAG, a record was deleted before it was read, k=1 | j=1 | x=1"
  })
  void withoutTheChecksOfPlansForTheMetadataLogAndForRoomSomeHistoryBreaks(
      Precondition ignored, Operator.Mishap mishap, String harm, String history) {
    Broker broker = new Broker("kafka2", 2);
    Finding damage =
        new FindingBuilder(FindingKind.UNEXPLAINED_LOSS, "1", "kafka2", "").at(0).build();
    Plan plan =
        ignored == Precondition.RECORDS_NOT_NEEDED
            ? SpacePlanner.of(
                EvidenceView.shared(),
                broker,
                List.of(
                    new SpacePlanner.Need(
                        SpaceAction.DELETE_RECORDS,
                        "foo-0",
                        Path.of("kafka2"),
                        List.of(),
                        Relief.of(1).deleting(2, 2, 2))),
                1)
            : Planner.resultOf(
                    PartitionFacts.ofDirectory(
                        SlimCopies.none(),
                        "__cluster_metadata-0",
                        broker,
                        null,
                        List.of(damage),
                        Placement.UNKNOWN))
                .plan();
    RepairCheck check =
        new RepairCheck(new RealLife(History.history(history), 0), 0, Knowledge.METADATA, plan);
    assertEquals(Set.of(), check.problems(0, mishap, null));
    assertEquals(Set.of(harm), check.problems(0, mishap, ignored));
  }

  @Test
  void everyPreconditionIsTried() {
    Set<Precondition> untried = EnumSet.allOf(Precondition.class);
    // The model has one partition; WholeBrokerPlanTest and the drills have several.
    untried.remove(Precondition.START_SIMULATED);
    // The model's copies are whole; RunningCopyLawTest and LostRangeTest have the others.
    untried.remove(Precondition.FAULT_CONFIRMED);
    // The model has no marker by hand, and no plan that frees a disk.
    untried.removeAll(Set.of(Precondition.OUTCOME_CONFIRMED, Precondition.NO_DAMAGED_BATCH));
    for (Method test : RepairsTest.class.getDeclaredMethods()) {
      CsvSource rows = test.getAnnotation(CsvSource.class);
      for (String row : rows == null ? new String[0] : rows.value()) {
        untried.remove(Precondition.valueOf(row.substring(0, row.indexOf(','))));
      }
    }
    assertEquals(Set.of(), untried);
  }
}
