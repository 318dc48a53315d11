package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.logdiff.analysis.check.CheckReport;
import org.logdiff.analysis.check.CheckRequest;
import org.logdiff.analysis.check.Checkup;
import org.logdiff.analysis.diagnosis.compare.evidence.LeaderlessTimes;
import org.logdiff.analysis.evidence.witness.alignment.ClockSkew;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.report.Trust;
import org.logdiff.samples.Effort;

/**
 * The coordinator skips a marker in a restart of all brokers, or a power failure truncates the
 * marker, and one replica then misses records, often with the marker that takes the skipped one's
 * place. The two losses can cancel each other, as they did on Kafka 4.4.0. More histories: {@code
 * -Dlogdiff.skips=N}.
 */
class SkippedMarkerAndOutageTest {
  private static final int COUNT = Integer.getInteger("logdiff.skips", Effort.of(100, 1000));

  @ParameterizedTest
  @EnumSource(names = {"METADATA", "NO_METADATA", "STATEMENTS"})
  void noReplicaIsJudgedAgainstWhatTheProducersWereTold(Knowledge knowledge) {
    List<String> problems = new ArrayList<>();
    int differing = 0;
    for (long seed = 0; seed < COUNT; seed++) {
      AcknowledgedHistory drawn = draw(new SplittableRandom(seed));
      RealLife life = new RealLife(drawn.history(), seed);
      Map<String, Set<String>> wrongKeys = drawn.wrongKeys(life.aftermath());
      if (Set.copyOf(wrongKeys.values()).size() > 1) {
        differing++;
        PartitionReport report = life.compare(knowledge).partitions().get(0);
        List<String> claims =
            AcknowledgedHistory.falseClaims(
                report,
                wrongKeys,
                any -> knowledge != Knowledge.METADATA && areAllSaidToLackMarker(report));
        drawn.keysHarmedByPlan(life, report).forEach(key -> claims.add(key + " is harmed"));
        if (!claims.isEmpty()) {
          problems.add(
              "%nseed %d: %s: %s %s"
                  .formatted(seed, claims, ComparedHistory.findings(report), drawn));
        }
      }
    }

    assertEquals(List.of(), problems);
    assertTrue(differing > COUNT / 10);
  }

  /** The coordinator's entries are gone, so they cannot date the missed ABORT marker. */
  @Test
  void aRestartOfAllBrokersAfterTheOutageLeavesTheLeaderCorrect() {
    WrittenCase restartedLater =
        new WrittenCase(
            """
            given: metadata log
            history: brokers 4 | k=1 | p1: begin k=2 | kill 2 | p1: abort | f=1 | clean | back 2 | p1: init
            history: g=1 | away 2 3 | restart | back 2 3 | h=1 h=2 | p1: begin j=1 commit | coordinator elsewhere
            """);

    Trust trust = Trust.of(restartedLater.compare().partitions().get(0));

    assertEquals(List.of("kafka2"), trust.wrong());
    assertTrue(trust.right().contains("kafka1"));
  }

  /**
   * That claim is true, and prefers no replica. Only the coordinator's entries could show that the
   * loss was harmless.
   */
  private static boolean areAllSaidToLackMarker(PartitionReport report) {
    return report.findings().stream()
            .filter(each -> each.detail().marker().mayBeLostWithoutLeader())
            .map(Finding::replica)
            .distinct()
            .count()
        == report.replicas().size();
  }

  private static AcknowledgedHistory draw(SplittableRandom random) {
    AcknowledgedHistory steps = new AcknowledgedHistory(random, 4);
    steps.write("brokers 4 | p1: protocol " + random.nextInt(1, 3));
    steps.writeSome();
    steps.write("p1: begin " + steps.record() + (random.nextBoolean() ? " " + steps.record() : ""));
    if (random.nextInt(3) == 0) {
      steps.write("filler=0");
    }
    if (random.nextInt(4) == 0) {
      long endOffset = steps.history().replay().replica(1).logEndOffset();
      steps.write("p1: " + steps.outcome());
      steps.happen("wait 5000 | power " + endOffset);
    } else {
      steps.happen("away 2 3");
      steps.endWithSkippedMarker();
    }
    steps.happen("back 3");

    int absent = 2;
    if (random.nextBoolean()) {
      absent = random.nextInt(1, 4);
      steps.happen("back 2");
      steps.writeSome();
      steps.happen("away " + absent);
    }
    steps.write(steps.transaction());
    steps.writeSome();
    steps.write("filler=1");
    steps.happen("clean | back " + absent);
    for (int left = random.nextInt(3); left > 0; left--) {
      steps.write("p1: begin own=1 " + steps.outcome());
      if (random.nextBoolean()) {
        steps.write("filler=2");
        steps.happen("clean");
      }
    }
    if (random.nextInt(4) == 0) {
      steps.happen("coordinator compacted");
    }
    return steps;
  }

  /** Broker 2 missed the ABORT by which the others removed k=1, and took the next COMMIT. */
  @Test
  void theCheckCallsNoLossHarmlessThatMayHaveHarmedOtherReplicas() {
    String skipped = "brokers 4 | p1: begin k=1 | away 2 3 | p1: commit-skipped | back 3 | ";
    CheckReport disputed =
        checked(skipped + "p1: begin a=1 abort | p1: begin b=1 commit | clean | back 2");
    assertEquals(0, harmlessLossesIn(disputed));
    assertTrue(
        disputed.partitions().stream()
            .flatMap(each -> each.notExamined().stream())
            .anyMatch(note -> note.why().endsWith("compare the replicas")));
    assertEquals(3, harmlessLossesIn(checked(skipped + "p1: begin b=1 commit | back 2")));
  }

  /** The loss of k=1's COMMIT is harmless, but an earlier loss may have cost the key j. */
  @Test
  void aLossThatNoMissingOffsetFollowsIsHarmlessBesideADisputedKey() {
    History history =
        History.history(
            "brokers 4 | p1: begin j=1 | away 2 3 | p1: commit-skipped | back 3 | p1: begin a=1 abort | p1: begin b=1 commit | clean | back 2 | p1: begin k=1 | away 2 3 | p1: commit-skipped | back 2 3 | p1: begin c=1 commit");
    List<Finding> findings =
        new RealLife(history, 0).compare(Knowledge.METADATA).partitions().get(0).findings();
    assertTrue(findings.stream().anyMatch(each -> each.severity() != Severity.INFO));
    assertEquals(
        List.of(5L),
        findings.stream()
            .filter(each -> each.kind() == FindingKind.HARMLESS_MARKER_LOSS)
            .map(Finding::offset)
            .toList());
  }

  private static long harmlessLossesIn(CheckReport report) {
    return report.partitions().stream()
        .flatMap(each -> each.findings().stream())
        .filter(each -> each.kind() == FindingKind.HARMLESS_MARKER_LOSS)
        .count();
  }

  private static CheckReport checked(String history) {
    RealLife life = new RealLife(History.history(history), 0);
    try (MemoryDirectory directory =
        new MemoryDirectory(life.files(Knowledge.METADATA), life.aftermath().nowMs())) {
      CheckRequest.Builder request = CheckRequest.builder();
      life.logDirs(directory.path()).forEach(request::broker);
      return Checkup.run(request.build(), Progress.NONE);
    }
  }

  /** Broker 2 is away from before the end of a transaction until after a time without a leader. */
  @ParameterizedTest
  @CsvSource({
    "p1: begin k=1 | kill 2 | p1: commit, power 2 | back 3, true, true",
    "k=1 | kill 2 | p1: begin j=1 abort, power 3 | back 3, true, true",
    "p1: begin k=1 | kill 2 | p1: commit, leader 3, false, false"
  })
  void aFindingNamesWhatRulesOutAMarkerThatAllReplicasLost(
      String writes, String election, boolean assumesClocks, boolean assumesShortTail) {
    PartitionReport report =
        new WrittenCase(
                "given: metadata log\nhistory: brokers 4 | %s | wait 120000 | %s | k=- | p1: begin a=1 commit | f=1 | clean | back 2"
                    .formatted(writes, election))
            .compare()
            .partitions()
            .get(0);
    List<Finding> blaming =
        report.findings().stream().filter(each -> "kafka2".equals(each.replica())).toList();
    assertFalse(blaming.isEmpty(), () -> ComparedHistory.findings(report).toString());
    for (Finding each : blaming) {
      assertEquals(assumesClocks, each.assumptions().contains(ClockSkew.ASSUMED), each::summary);
      assertEquals(
          assumesShortTail,
          each.assumptions().contains(LeaderlessTimes.CRASH_LOSES_LITTLE),
          each::summary);
    }
  }
}
