package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.Operation;
import org.logdiff.analysis.advice.plan.Planner;
import org.logdiff.analysis.advice.plan.Provision;
import org.logdiff.analysis.advice.plan.StartOrder;
import org.logdiff.analysis.advice.plan.Target;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.analysis.advice.plan.words.SaveWords;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.diagnosis.assess.ReportedSettings;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.ReplicaEvidence;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.format.disk.EvidenceView;

/** The order in which a plan starts a cluster that is wholly down. */
class StartOrderTest {
  private static final String FIRST_IS_WRONG = "k=1 | away 1 | k=- | clean 2 3 | back 1";
  private static final String SECOND_IS_BEHIND = "k=1 | away 2 | j=1";
  private static final Placement STOPPED_WITHOUT_ISR = Placement.UNKNOWN.withAllStopped(true);

  @Test
  void aWrongReplicaThatCanBeElectedStartsLast() {
    assertEquals(List.of(2, 3, 1), order(facts(FIRST_IS_WRONG, offline(1, 2, 3))));
  }

  @Test
  void thereIsNoOrderIfOnlyOneReplicaCanBeElected() {
    assertEquals(List.of(), order(facts(FIRST_IS_WRONG, offline(1))));
  }

  /** Without eligible leader replicas, the last member of the ISR stays in it. */
  @Test
  void aStoppedBrokerIsStartedAlthoughItIsInTheIsr() {
    for (int leader : List.of(-1, 2)) {
      Placement placement =
          new Placement(
              List.of(1, 2, 3), List.of(2), List.of(), leader, null, null, Set.of(), Map.of());
      List<Action> starts =
          Planner.resultOf(facts(FIRST_IS_WRONG, placement)).plan().actions().stream()
              .filter(action ->
                  PlanWords.of(action).title().startsWith("Start kafka2 and kafka3, so that"))
              .filter(action ->
                  action.operations().stream()
                      .anyMatch(each -> each.type() == Operation.Type.START_WHEN_SAFE))
              .toList();

      assertEquals(leader < 0 ? 1 : 0, starts.size());
    }
  }

  /** Whichever replicas can be elected, and whether or not somebody asks about the wrong one. */
  @Test
  void aPlanStartsABrokerThatCanLeadAndReassignsOnlyBrokersThatItHasStarted() {
    for (int set = 1; set < 8; set++) {
      int bits = set;
      List<Integer> electable =
          Stream.of(1, 2, 3).filter(node -> ((bits >> (node - 1)) & 1) == 1).toList();
      PartitionFacts facts = facts(FIRST_IS_WRONG, offline(electable.toArray(Integer[]::new)));
      for (List<Broker> asked : List.of(List.<Broker>of(), List.of(facts.firstBroker()))) {
        List<Action> actions = Planner.resultOf(facts.withAboutToStart(asked)).plan().actions();
        List<Integer> started =
            actions.stream()
                .filter(action -> action.phase().isUrgent())
                .flatMap(action -> action.operations().stream())
                .filter(each ->
                    each.type() == Operation.Type.START_WHEN_SAFE
                        || each.type() == Operation.Type.START_IN_ORDER)
                .flatMap(each -> each.nodes().brokers().stream())
                .map(Broker::nodeId)
                .toList();
        List<?> types = actions.stream().map(Action::type).toList();
        String plan = electable + " " + actions;
        // Kafka's tool refuses a list of replicas that has a stopped broker.
        assertEquals(
            started.contains(1),
            actions.stream()
                .filter(action -> action.phase().isUrgent())
                .anyMatch(
                    action -> PlanWords.of(action).toString().contains("--reassignment-json-file")),
            plan);
        assertTrue(
            started.containsAll(List.of(2, 3)) && electable.stream().anyMatch(started::contains),
            plan);
        assertEquals(
            started.contains(1), types.contains(ClusterAction.REBUILD_BY_REASSIGNMENT), plan);
        assertEquals(!started.contains(1), types.contains(ClusterAction.REBUILD_ON_DISK), plan);
        assertTrue(!started.contains(1) || !types.contains(ClusterAction.KEEP_STOPPED), plan);
      }
    }
  }

  @Test
  void withoutTheIsrAnyStoppedReplicaMayBeElected() {
    assertEquals(List.of(2, 3, 1), order(facts(FIRST_IS_WRONG, STOPPED_WITHOUT_ISR)));
  }

  @Test
  void thereIsNoOrderIfABrokerMayBeRunning() {
    assertEquals(List.of(), order(facts(FIRST_IS_WRONG, Placement.UNKNOWN)));
  }

  @Test
  void aBrokerThatIsBehindStartsLastOnlyIfElectionsCanBeUnclean() {
    PartitionFacts wrong = facts(FIRST_IS_WRONG, STOPPED_WITHOUT_ISR);
    PartitionFacts behind = facts(SECOND_IS_BEHIND, STOPPED_WITHOUT_ISR);

    String step = words(wrong, behind);
    assertTrue(
        step.contains(
            "unclean leader election is disabled, start kafka2, then kafka3, then kafka1"),
        step);
    assertTrue(step.contains("In that case start kafka3, then kafka1, then kafka2."), step);
  }

  @Test
  void aTopicThatAllowsUncleanElectionsDecidesTheOrder() {
    String step =
        words(
            facts(FIRST_IS_WRONG, offline(1, 2, 3)),
            unclean(facts(SECOND_IS_BEHIND, offline(1, 3))));

    assertTrue(step.contains("were compared, start kafka3, then kafka1, then kafka2"), step);
  }

  @Test
  void committedRecordsAreSavedIfAnElectionCanBeUnclean() {
    PartitionFacts wrong = facts(FIRST_IS_WRONG, offline(1, 2, 3));
    PartitionFacts behind = unclean(facts("k=1 | away 1 | away 2 | j=1", offline(3)));
    Action first =
        Planner.of(Stream.of(wrong, behind).map(Planner::resultOf).toList()).actions().get(0);

    assertEquals(List.of("--tails", "--tail foo-0:1"), SaveWords.selection(first));
  }

  @Test
  void theActionKnowsWhichPartitionsNeedABackup() {
    PartitionFacts wrong = facts(FIRST_IS_WRONG, offline(1, 2, 3));
    PartitionFacts one = facts("k=1 | away 1 | away 2 | j=1", offline(3));
    PartitionFacts other = facts("k=1 | away 2 | away 3 | j=1", offline(1));

    Action clean = steps(wrong, one, other).findFirst().orElseThrow();
    assertEquals(1, clean.targets(Provision.BACK_UP_IF_ELECTION_IS_UNCLEAN).size());

    // This one belongs to other actions.
    assertEquals(List.of(), clean.targets(Provision.PRODUCE_AGAIN));
  }

  @Test
  void aReplicaThatIsOnlyBehindIsNoReasonForAnOrder() {
    assertEquals(List.of(), order(facts(SECOND_IS_BEHIND, STOPPED_WITHOUT_ISR)));
  }

  /** A comparison otherwise leaves partitions without findings out of its plan. */
  @Test
  void aComparisonLetsAHealthyPartitionDecideTheOrderForUncleanElections() {
    ComparisonReport report =
        new ComparisonReport(
            Verdict.INCONSISTENT,
            List.of(
                report(FIRST_IS_WRONG, STOPPED_WITHOUT_ISR),
                report(SECOND_IS_BEHIND, STOPPED_WITHOUT_ISR)),
            List.of(),
            List.of(),
            0,
            List.of(),
            List.of());
    String step =
        PlanWords.of(
                Comparison.resultOf(EvidenceView.shared(), report)
                    .plan()
                    .steps()
                    .get(0)
                    .actions()
                    .get(0))
            .toString();

    assertEquals(List.of(), report.partitions().get(1).findings());
    assertTrue(step.contains("In that case start kafka3, then kafka1, then kafka2."), step);
  }

  private static Placement offline(Integer... eligible) {
    return new Placement(
        List.of(1, 2, 3), List.of(), List.of(eligible), -1, null, null, Set.of(), Map.of());
  }

  private static PartitionFacts facts(String history, Placement placement) {
    return PartitionFacts.of(report(history, placement));
  }

  private static PartitionReport report(String history, Placement placement) {
    PartitionReport report =
        new RealLife(History.history(history), 0).compare(Knowledge.METADATA).partitions().get(0);
    return report.withBackground(report.background().withPlacement(placement));
  }

  private static PartitionFacts unclean(PartitionFacts facts) {
    PartitionFacts.OfComparison of = facts.comparison();
    ReplicaEvidence.Setting setting =
        ReportedSettings.withoutHistory(
            "unclean.leader.election.enable", "true", "set for the topic", true);
    return new PartitionFacts(
        facts.partition(),
        facts.topicId(),
        facts.replicas(),
        facts.placement(),
        facts.findings(),
        facts.knownFindings(),
        facts.verdict(),
        new PartitionFacts.OfComparison(
            of.clusterId(),
            false,
            of.notExamined(),
            of.coverage(),
            List.of(setting),
            of.premises()),
        facts.command(),
        facts.copies());
  }

  private static Stream<Action> steps(PartitionFacts... partitions) {
    return Planner.of(Stream.of(partitions).map(Planner::resultOf).toList()).actions().stream()
        .filter(action -> action.type() == ClusterAction.START_IN_ORDER);
  }

  private static String words(PartitionFacts... partitions) {
    return PlanWords.of(steps(partitions).findFirst().orElseThrow()).toString();
  }

  /** The node ids; empty if the plan has no such step. */
  private static List<Integer> order(PartitionFacts... partitions) {
    return steps(partitions)
        .flatMap(action ->
            StartOrder.of(action.targets().stream().map(Target::assessment).toList()).stream())
        .map(Broker::nodeId)
        .toList();
  }
}
