package org.logdiff.analysis.diagnosis.assess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.analysis.diagnosis.assess.StatedPartition.finding;
import static org.logdiff.analysis.diagnosis.assess.StatedPartition.ofKey;
import static org.logdiff.analysis.diagnosis.assess.StatedPartition.orBlaming;
import static org.logdiff.analysis.report.FindingKind.DISPUTED_VALUE;
import static org.logdiff.analysis.report.FindingKind.LOST_TOMBSTONE;
import static org.logdiff.analysis.report.FindingKind.UNCLEAN_ELECTION;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.ActionType;
import org.logdiff.analysis.advice.plan.ApplicationAction;
import org.logdiff.analysis.advice.plan.ApplicationQuestion;
import org.logdiff.analysis.advice.plan.ApplicationQuestion.Doubt;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.Planner;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.analysis.advice.repair.RepairScope;
import org.logdiff.analysis.advice.repair.Route;
import org.logdiff.analysis.diagnosis.assess.Application.Framework;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;

/** A plan rebuilds before it writes, writes last, and never writes to a framework's topic. */
class LeastRepairTest {
  private static final Set<ActionType> OF_SINGLE_KEYS =
      Set.of(
          ClusterAction.DECIDE_KEYS,
          ClusterAction.ASK_ABOUT_KEYS,
          ClusterAction.CHOOSE_VALUES,
          ClusterAction.WRITE_KEYS,
          ClusterAction.WRITE_TOMBSTONES,
          ClusterAction.WRITE_FOR_CONSUMERS);

  @ParameterizedTest
  @EnumSource
  void aFrameworksTopicIsRebuiltAndReloadedWhoeverIsBlamed(Framework framework) {
    Random random = new Random(framework.ordinal());
    for (int i = 0; i < 100; i++) {
      int[] holders = random.ints(1 + random.nextInt(3), 1, 4).toArray();
      StatedPartition partition =
          new StatedPartition(
              IntStream.range(0, holders.length)
                  .mapToObj(key -> anyFinding("key" + key, holders[key], random))
                  .toArray(FindingBuilder[]::new));
      IntStream.range(0, holders.length)
          .forEach(key -> partition.withValue("key" + key, holders[key]));
      Plan plan = plan(partition.with(of(framework, "app")));
      List<ActionType> types = plan.actionsAndAlternatives().stream().map(Action::type).toList();

      assertTrue(Collections.disjoint(OF_SINGLE_KEYS, types), plan::toString);
      assertTrue(types.contains(ClusterAction.REBUILD_BY_REASSIGNMENT), plan::toString);
      assertTrue(types.get(types.size() - 1) instanceof ApplicationAction, plan::toString);
      assertEquals(
          partition.assess().correct().isEmpty(),
          types.contains(ClusterAction.ASK_ABOUT_APPLICATIONS));
    }
  }

  private static FindingBuilder anyFinding(String key, int holder, Random random) {
    FindingBuilder lost = ofKey(key, LOST_TOMBSTONE, "k" + holder);
    return switch (random.nextInt(3)) {
      case 0 -> lost;
      case 1 -> orBlaming("k" + (holder % 3 + 1), lost);
      default -> ofKey(key, DISPUTED_VALUE, null);
    };
  }

  @Test
  void eachApplicationIsAskedOnceAndRestoresBeforeItsInputIsWritten() {
    Plan plan =
        plan(
            changelog("shop", 0).ledBy(2, 1, 2, 3),
            changelog("shop", 1),
            changelog("mail", 0),
            proven(2),
            disputed()
                .named("orders-0")
                .ledBy(1, 1, 2, 3)
                .with(Downstream.UNKNOWN.withGroups(List.of("audit", "shop"), List.of("shop"))));

    assertEquals(
        "keep-uncommitted-tail move-leadership pause-compaction save-copies save-disputed-values decide-keys ask-about-applications ask-about-applications move-leadership rebuild-by-reassignment compare resume-compaction restore-preferred-leaders restore-streams-stores write-for-consumers",
        plan.actions().stream().map(each -> each.type().id()).collect(Collectors.joining(" ")));
    assertEquals(
        new ApplicationQuestion(
            new Application(Framework.STREAMS, "shop"),
            List.of("foo-0"),
            List.of("orders"),
            Map.of()),
        question(plan));
    assertEquals(RepairScope.Basis.LIKELY, basisOfChangelog(plan));
    String write = PlanWords.of(plan.actions().get(plan.actions().size() - 1)).toString();
    assertTrue(
        write.contains("groups audit and shop")
            && write.contains("application shop has restored")
            && !write.contains("changelog"),
        write);
  }

  @Test
  void anApplicationWhoseChangelogsMayNotBeComparedDoesNotRestoreBlindly() {
    Plan plan =
        plan(proven(2).with(Downstream.UNKNOWN.withGroups(List.of("shop"), List.of("shop"))));
    Action restore = plan.actions().get(plan.actions().size() - 2);
    assertTrue(PlanWords.of(restore).title().endsWith("once all changelogs are found consistent"));
    assertTrue(PlanWords.of(restore).toString().contains("has processed wrong records of foo"));
  }

  @Test
  void anySignOfASecondCauseWithdrawsTheProposal() {
    Map.of(
            Doubt.SOURCE_IS_WRONG_ELSEWHERE,
            proven(3),
            Doubt.UNCLEAN_ELECTION,
            new StatedPartition(finding(UNCLEAN_ELECTION, null)),
            Doubt.NO_REPLICA_IS_LIKELY_RIGHT,
            disputed().withValue("b", 1).withValue("c", 3))
        .forEach((doubt, other) -> {
          Plan plan = plan(changelog("shop", 0), other);
          assertEquals(Map.of(doubt, List.of("foo-0")), question(plan).doubts());
          assertEquals(RepairScope.Basis.NONE, basisOfChangelog(plan));
        });
    assertEquals(
        Set.of(Doubt.NO_MAJORITY),
        question(plan(changelog("shop", 0).logs("0-20 0-20"))).doubts().keySet());
  }

  @Test
  void keysAreWrittenIfMinInSyncReplicasAllowsNoRebuild() {
    KeyRepair repair =
        disputed()
            .ledBy(1, 1, 2, 3)
            .withSetting("min.insync.replicas", "3")
            .assess()
            .keyRepair()
            .orElseThrow();
    assertTrue(repair.writesKeys());
    assertEquals(List.of(), repair.rebuilt());
  }

  @ParameterizedTest
  @CsvSource({"60, 0, true", "1, 0, false", "60, 1000, false"})
  void writingIsOfferedForAFewKeysOfAVeryLargePartition(
      long gibibytes, int moreKeys, boolean isNamed) {
    for (StatedPartition partition : List.of(disputed(), proven(2))) {
      IntStream.range(0, moreKeys).forEach(key -> partition.withValue("key" + key, 2));
      Plan plan =
          plan(
              partition
                  .logs("0-2000 0-2000 0-2000")
                  .withEndOffset(2000)
                  .withLogBytes(gibibytes << 30));
      Plan.Step rebuild =
          plan.steps().stream()
              .filter(step -> step.actions().get(0).type() == ClusterAction.REBUILD_BY_REASSIGNMENT)
              .findAny()
              .orElseThrow();
      Action write = rebuild.alternatives().get(rebuild.alternatives().size() - 1);
      String words = PlanWords.of(write).toString();
      assertTrue(OF_SINGLE_KEYS.contains(write.type()) && words.contains("First stop"), words);
      assertEquals(isNamed, words.contains("very large partition, as in foo-0"), words);
    }
  }

  @Test
  void aSearchForRewrittenKeysThatWasLeftOutIsMentioned() {
    for (Downstream topic : List.of(Downstream.UNKNOWN, of(Framework.STREAMS, "shop"))) {
      for (Downstream.Rewritten found :
          List.of(Downstream.Rewritten.NONE, Downstream.Rewritten.NOT_SEARCHED)) {
        assertEquals(
            !found.isSearchComplete(),
            plan(disputed().with(topic.with(found))).actions().stream()
                .anyMatch(each ->
                    PlanWords.of(each)
                        .toString()
                        .contains("could not look for all such keys in foo-0")));
      }
    }
  }

  @Test
  void theAnswerChoosesTheSourceAndOnlyTheLackOfOneLeadsToAWrite() {
    Set<Integer> all = Set.of(1, 2, 3);
    RepairScope own = scope(disputed());
    assertEquals(new Route(Set.of(1, 3), Set.of(2), false, false), own.route(Set.of(1, 3), all));
    assertEquals(new Route(Set.of(2), Set.of(1, 3), false, false), own.route(Set.of(2), all));
    assertEquals(new Route(Set.of(1, 3), Set.of(), true, false), own.route(Set.of(), all));
    assertEquals(
        new Route(Set.of(1, 3), Set.of(), false, true),
        scope(changelog("shop", 0)).route(Set.of(), all));
    RepairScope withoutMarker =
        scope(
            new StatedPartition(orBlaming("k1", finding(FindingKind.LOST_ABORT_MARKER, "k2")))
                .withValue("a", 2));
    assertEquals(
        new Route(Set.of(1, 3), Set.of(2), true, false), withoutMarker.route(Set.of(2), all));
  }

  private static RepairScope scope(StatedPartition partition) {
    return RepairScope.of(plan(partition), partition.assess());
  }

  private static RepairScope.Basis basisOfChangelog(Plan plan) {
    return RepairScope.of(plan, changelog("shop", 0).assess()).basis();
  }

  private static ApplicationQuestion question(Plan plan) {
    return plan.actions().stream()
        .flatMap(each -> each.question().stream())
        .findFirst()
        .orElseThrow();
  }

  private static StatedPartition proven(int broker) {
    return new StatedPartition(ofKey("a", LOST_TOMBSTONE, "k" + broker)).withValue("a", broker);
  }

  private static StatedPartition disputed() {
    return new StatedPartition(ofKey("a", DISPUTED_VALUE, null)).withValue("a", 2);
  }

  private static StatedPartition changelog(String id, int partition) {
    return disputed().named(id + "-store-changelog-" + partition).with(of(Framework.STREAMS, id));
  }

  private static Downstream of(Framework framework, String name) {
    return Downstream.UNKNOWN.withApplication(new Application(framework, name), List.of());
  }

  private static Plan plan(StatedPartition... partitions) {
    return Planner.of(
        Stream.of(partitions).map(each -> Planner.resultOf(each.assess().facts())).toList());
  }
}
