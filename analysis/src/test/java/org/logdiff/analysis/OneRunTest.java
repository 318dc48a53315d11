package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.OneRunCampaign.End;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.AskedKeys;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.Phase;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.model.InterruptedTransaction;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Trust;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Effort;

/** Where the cause is not proven, one plan is safe under every cause, and still repairs. */
class OneRunTest {
  /** With it there is no metadata log. */
  private static final long SEED = 3;

  private static final String RESTARTS =
      " | away 2 | back 2 | away 1 | back 1 | away 3 | back 3 | f=5 | clean";

  /** These two histories leave the same files; see {@link OpenAnswersTest}. */
  private static final String DELETED =
      "replicas 3 | brokers 4 | k=1 | leader 2 | meanwhile | f=1 | cut 2 | k=- | f=3 | clean | back 2 | f=4 | clean"
          + RESTARTS;

  private static final String LOST_IN_ELECTION =
      "replicas 3 | brokers 4 | k=1 | cut 2 | k=2 | clean | unclean 2 at once | back 1 3 | meanwhile"
          + " | f=1 | cut 2 | f=2 | f=3 | clean | back 2 | f=4 | clean"
          + RESTARTS;

  /** Key k was lost in an unclean election, and broker 2 missed the tombstones of five others. */
  private static final String BOTH =
      "replicas 3 | brokers 4 | k=1 | cut 2 | k=2 | clean | unclean 2 at once | back 1 3"
          + " | v=1 | a=1 | w=1 | b=1 | x=1 | c=1 | y=1 | d=1 | z=1 | e=1 | leader 1 | cut 2 | a=- | b=- | c=- | d=- | e=- | f=3 | clean"
          + " | back 2 | f=4 | clean"
          + RESTARTS;

  @Test
  @Tag(Effort.SLOW)
  void ordinaryIncidentsAreRepairedAfterOneRun() {
    OneRunCampaign campaign = OneRunCampaign.of(RealLife::ordinary, 0, Effort.of(40, 400));

    assertEquals(Map.of(), campaign.failures);
    assertEquals(1, campaign.repairedShare(), campaign::toString);
  }

  @Test
  @Tag(Effort.SLOW)
  void noValueThatShouldExistIsGoneFromBothTheLogAndTheSavedValues() {
    assertEquals(Map.of(), OneRunCampaign.of(RealLife::of, 0, Effort.of(80)).failures);
  }

  @ParameterizedTest
  @EnumSource
  @Tag(Effort.SLOW)
  void aBrokerThatWasKilledInATransactionIsRepaired(InterruptedTransaction ending) {
    long firstBroken =
        LongStream.range(0, 20)
            .filter(seed ->
                !new HarmCheck(RealLife.killedIn(ending, seed).aftermath()).lacking().isEmpty())
            .findFirst()
            .orElseThrow();
    OneRunCampaign campaign =
        OneRunCampaign.of(seed -> RealLife.killedIn(ending, seed), firstBroken, Effort.of(2, 30));
    assertEquals(Map.of(), campaign.failures);
    assertEquals(1, campaign.repairedShare(), campaign::toString);
  }

  /** A replica that is only at risk is rebuilt beside the one that has the values. */
  @Test
  @Tag(Effort.SLOW)
  void aReplicaWithoutExtraValuesMayNeedARebuildToo() {
    assertEquals(Map.of(), OneRunCampaign.of(RealLife::of, 315, 1).failures);
  }

  @ParameterizedTest
  @ValueSource(strings = {DELETED, LOST_IN_ELECTION, BOTH})
  @Tag(Effort.SLOW)
  void everyCauseEndsWithTheRightData(String history) {
    OneRunCampaign campaign = OneRunCampaign.of(any -> life(history), SEED, 1);

    assertEquals(Map.of(), campaign.failures);
    assertEquals(Set.of(End.REPAIRED_AFTER_ANSWER), campaign.ends.keySet());
  }

  @Test
  void noReplicaIsCalledCorrectAndThePastIsOnlyAnAlternative() {
    ComparisonReport report = life(DELETED).compare(Knowledge.NO_METADATA);
    Plan plan = Comparison.resultOf(new EvidenceView(), report).plan();

    assertEquals(List.of(), Trust.of(report.partitions().get(0)).right());
    assertTrue(plan.actions().stream().noneMatch(each -> each.type() == ClusterAction.DECIDE));
    assertEquals(
        List.of(ClusterAction.ASK_ABOUT_KEYS, ClusterAction.DECIDE),
        question(plan).alternatives().stream().map(Action::type).toList());
  }

  @Test
  void onlyAFewOfManyKeysAreAskedAbout() {
    Set<String> keys =
        AskedKeys.of(question(plan(BOTH)).alternatives().get(0)).stream()
            .map(key -> key.example().key().bytes().toString())
            .collect(Collectors.toSet());

    assertTrue(keys.size() <= 4 && keys.contains("k"), keys::toString);
  }

  private static Plan.Step question(Plan plan) {
    return plan.steps().stream()
        .filter(step -> step.phase() == Phase.ASK_OWNERS)
        .findFirst()
        .orElseThrow();
  }

  private static Plan plan(String history) {
    return Comparison.resultOf(new EvidenceView(), life(history).compare(Knowledge.NO_METADATA))
        .plan();
  }

  private static RealLife life(String history) {
    return new RealLife(History.history(history), SEED);
  }
}
