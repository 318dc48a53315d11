package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.Precondition;
import org.logdiff.analysis.advice.repair.DisputedKey;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.format.disk.EvidenceView;

/** A replica lacks the values of three consecutive keys. Each test has one row of the rule. */
class LostRangeTest {
  private static final String VALUES =
      "a=1 | roll | i=1 j=1 k=1 | roll | f=1 f=2 f=3 f=4 f=5 | roll";
  private static final String DELETION = "i=- j=- k=- | g=1 | clean";
  private static final String MERGE = "f=6 | clean";

  private static ComparisonReport compare(String... steps) {
    return new WrittenCase("history: " + String.join(" | ", steps) + "\ngiven: metadata log")
        .compare();
  }

  private static String verdict(String... steps) {
    return WrittenCase.verdict(compare(steps));
  }

  private static String loses(int replica) {
    return "kill %1$d | loses %1$d 1 | back %1$d".formatted(replica);
  }

  /** The saved keys, with a question mark for each key that has an outdated value. */
  private static String saved(String... steps) {
    RealLife life = new RealLife(History.history(String.join(" | ", steps)), 3);
    Assessment partition =
        life.compare(Knowledge.NO_METADATA).partitions().stream()
            .filter(each -> !each.findings().isEmpty())
            .map(each -> Assessment.of(PartitionFacts.of(each)))
            .findFirst()
            .orElseThrow();
    return life.savedKeys(partition).stream()
        .map(key ->
            key.key().bytes()
                + (key.replicas().stream().anyMatch(DisputedKey.OnReplica::isOutdated) ? "?" : ""))
        .collect(Collectors.joining(" "));
  }

  @Test
  void aValueThatTheOtherReplicaMayHaveLostIsNotOutdated() {
    assertEquals(
        "i j k",
        saved(
            "replicas 2 | brokers 3",
            VALUES,
            "kill 1 | f=7 f=8 | wait 5000 | back 1",
            loses(2),
            MERGE));
  }

  @Test
  void noKeyOfALargeRangeIsOutdated() {
    List<String> keys = IntStream.range(10, 50).mapToObj(number -> "k" + number).toList();

    assertEquals(
        String.join(" ", keys),
        saved(
            "replicas 2 | brokers 3",
            VALUES.replace("i=1 j=1 k=1", String.join("=1 ", keys) + "=1"),
            loses(2),
            MERGE));
  }

  @Test
  void aValueIsOutdatedIfTwoReplicasLackItAndNoLostRangeExplainsThat() {
    String missed = "kill 2 | i=- k=- | g=1 | clean | back 2 | kill 1 | back 1";

    assertEquals("i? k?", saved("brokers 4", VALUES, missed));
    assertEquals("i k", saved("replicas 2 | brokers 3", VALUES, missed));
  }

  @Test
  void twoReplicasThatStayedInTheIsrProveTheLoss() {
    assertEquals("kafka1 correct, kafka2 correct, kafka3 wrong", verdict(VALUES, loses(3), MERGE));
  }

  @Test
  void anOutageOfTheOthersLeavesBothCausesPossible() {
    assertEquals(
        "kafka1 not-ruled-out, kafka2 not-ruled-out",
        verdict(
            "replicas 2 | brokers 3",
            VALUES,
            "kill 1 | f=7 f=8 | wait 5000 | back 1",
            loses(2),
            MERGE));
  }

  @Test
  void aRunAtTheLogStartCanBeLostToo() {
    assertEquals(
        "kafka1 not-ruled-out, kafka2 not-ruled-out",
        verdict(
            "replicas 2 | brokers 3",
            VALUES.replace("a=1 | roll", "a=1 | roll | a=2 | roll").replace("f=1", "a=3 f=1"),
            "kill 1 | f=7 f=8 f=9 | wait 5000 | back 1",
            "kill 2 | loses 2 2 | back 2",
            MERGE));
  }

  @Test
  void aRunCanBeLostBesideMissedTombstones() {
    assertEquals(
        "kafka1 wrong, kafka2 not-ruled-out",
        verdict(
            "replicas 2 | brokers 3",
            VALUES,
            loses(2),
            "x=1 b=1 y=1 c=1 | kill 1 | x=- y=- f=7 f=8 f=9 | g=1 | clean | back 1",
            MERGE));
  }

  @Test
  void replicasThatDifferAreInconsistentIfNeitherIsKnownToBeRight() {
    ComparisonReport report =
        new WrittenCase("history: replicas 2 | " + String.join(" | ", VALUES, loses(2), MERGE))
            .compare();

    assertEquals("kafka1 not-ruled-out, kafka2 not-ruled-out", WrittenCase.verdict(report));
    assertEquals(Verdict.INCONSISTENT, report.verdict());
  }

  @Test
  void aReplicaThatHasNotRestartedHasLostNoRangeWithinASegment() {
    assertEquals(
        "kafka1 correct, kafka2 wrong",
        verdict("replicas 2 | brokers 3", VALUES, "kill 2", DELETION, "back 2"));
  }

  @Test
  void twoReplicasThatLackTheSameRunAreOneWitness() {
    String restarts = "wait 5000 | kill 1 | back 1 | kill 3 | back 3 | kill 2";
    assertEquals(
        "kafka1 not-ruled-out, kafka2 not-ruled-out, kafka3 not-ruled-out",
        verdict("brokers 4", VALUES, restarts, DELETION, "back 2"));
    assertEquals(
        "kafka1 correct, kafka2 wrong, kafka3 correct",
        verdict("brokers 4", VALUES, restarts, DELETION.replace("j=- ", ""), "back 2"));
  }

  @Test
  void aReplicaThatWasCopiedFromTheOtherIsNoSecondWitness() {
    String verdict =
        verdict(
            "brokers 4",
            VALUES,
            "kill 2 | f=7 f=8 | wait 5000 | back 2",
            loses(1),
            MERGE,
            "replace 3 from 1");

    assertEquals("kafka1 not-ruled-out, kafka2 not-ruled-out, kafka3 not-ruled-out", verdict);
  }

  @Test
  void aLostRangeIsNoRivalOfAnAbortIfTheMarkerIsMissingAnyway() {
    ComparisonReport report =
        new WrittenCase(
                """
                history: replicas 2 | a=1 b=1 | roll | i=1 j=1 k=1 | p1: begin a=2 b=2 | kill 2
                history: p1: abort | i=- j=- k=- | g=1 | roll | g=2 | clean | back 2
                history: p1: begin x=1 commit | roll | g=3 | clean
                """)
            .compare();
    assertEquals(
        List.of("lost-abort-marker on kafka2"),
        report.partitions().get(0).findings().stream()
            .filter(each -> each.kind().id().endsWith("marker"))
            .map(each -> each.kind().id() + " on " + each.replica())
            .toList());
  }

  @Test
  void thePlanForAMissingSegmentGoesOnOnceTheFaultIsConfirmed() {
    List<Action> actions =
        Comparison.resultOf(EvidenceView.shared(), compare(VALUES, "g=1 | lacks 3 1"))
            .plan()
            .actions();

    assertEquals(ClusterAction.COPY_AGAIN, actions.get(0).type());
    List<Action> waiting =
        actions.stream()
            .filter(each -> each.preconditions().contains(Precondition.FAULT_CONFIRMED))
            .toList();
    assertEquals(ClusterAction.REBUILD_BY_REASSIGNMENT, waiting.get(0).type());
    assertTrue(
        actions.subList(0, actions.indexOf(waiting.get(0))).stream()
            .map(Action::type)
            .toList()
            .containsAll(List.of(ClusterAction.PAUSE_COMPACTION, ClusterAction.SAVE_COPIES)));
  }
}
