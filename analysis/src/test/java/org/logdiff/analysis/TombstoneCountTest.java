package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.advice.plan.Phase;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.KeyFact;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.diagnosis.assess.TooFewOffsets;
import org.logdiff.analysis.evidence.config.OperatorStatement;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.model.RamDirectory;
import org.logdiff.analysis.model.ReplicaWriter;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Trust;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Effort;

/**
 * The counting law: each missed tombstone had an offset of its own. No history here has a metadata
 * log.
 */
class TombstoneCountTest {
  private static final String RESTARTS =
      " | r=1 | away 2 | back 2 | s=1 | away 1 | back 1 | t=1 | away 3 | back 3 | u=1 | leader 2";
  private static final OperatorStatement CLEAN_ELECTIONS =
      new OperatorStatement(true, Optional.empty());

  @ParameterizedTest
  @CsvSource({"30, 4", "5, 4", "2, 1", "3000, 7"})
  @Tag(Effort.SLOW)
  void moreKeysThanOffsetsAreNotCalledDeletedWhateverIsStated(int keys, int offsets)
      throws IOException {
    String history = lostInElection(keys) + emptyOffsets(offsets) + RESTARTS;

    for (OperatorStatement statement : List.of(OperatorStatement.NONE, CLEAN_ELECTIONS)) {
      ComparisonReport report = compare(history, statement);
      PartitionReport partition = report.partitions().get(0);
      assertEquals(Set.of(FindingKind.DISPUTED_VALUE), kinds(report));
      assertTrue(
          proof(report).contains("at least " + (keys - offsets) + " of " + keys + " keys"),
          proof(report));
      assertEquals(
          keys > 2 * offsets,
          partition.findings().get(0).detail().key() == KeyFact.PROBABLY_NOT_DELETED);
      assertEquals(
          statement.isEmpty()
              ? List.of()
              : List.of("too few offsets are empty for missed tombstones to explain the keys"),
          partition.background().premises().contradictions());
      assertEquals(List.of(), Trust.of(partition).right());
      assertLeaderStays(report);
    }
  }

  @Test
  void tombstonesThatFillEveryGapAreStillMissedTombstones() throws IOException {
    SplittableRandom random = new SplittableRandom(0);
    for (int round = 0; round < Effort.of(4, 100); round++) {
      StringBuilder history = new StringBuilder("brokers 4");
      for (String prefix : List.of("a", "b", "c")) {
        history.append(deletedInOutage(prefix, random.nextInt(1, 9), random.nextInt(2, 4)));
      }
      assertEquals(
          "", proof(compare(history.toString(), OperatorStatement.NONE)), history::toString);
    }
  }

  @Test
  void gapsBelowAValueAreNoUseToItsTombstone() throws IOException {
    ComparisonReport report =
        compare(
            deletedInOutage("old", 2, 2)
                + emptyOffsets(20)
                + lostInElection(6)
                + " | g=1 g=2 | clean"
                + RESTARTS,
            OperatorStatement.NONE);

    assertTrue(proof(report).contains("at least 5 of 6 keys"), proof(report));
    assertLeaderStays(report);
  }

  /** Each group would fit by itself. */
  @Test
  void keysOnDifferentReplicasShareTheOffsets() throws IOException {
    ComparisonReport report =
        compare(lostInElection(3) + deletedInOutage("d", 4, 3) + RESTARTS, OperatorStatement.NONE);

    assertTrue(proof(report).contains("at least 3 of 7 keys"), proof(report));
  }

  @Test
  void aLostMarkerTakesAnOffset() throws IOException {
    ComparisonReport report =
        compare(
            lostInElection(3)
                + emptyOffsets(2)
                + " | p: begin x | kill 2 | p: abort begin y commit | clean | back 2"
                + RESTARTS,
            OperatorStatement.NONE);

    assertTrue(proof(report).endsWith("lost markers need 1"), proof(report));
    // The leader is rebuilt for its marker under every answer, so the move does not wait.
    List<Phase> phases =
        Comparison.resultOf(new EvidenceView(), report).plan().steps().stream()
            .map(Plan.Step::phase)
            .toList();
    assertTrue(
        phases.subList(0, phases.indexOf(Phase.ASK_OWNERS)).contains(Phase.MOVE_LEADERSHIP),
        phases::toString);
  }

  @Test
  void theValuesAreOutdatedAndNoSampleCanDeleteThem() {
    RealLife life =
        new RealLife(History.history(lostInElection(9) + emptyOffsets(2) + RESTARTS), 3);
    Assessment partition =
        Assessment.of(PartitionFacts.of(life.compare(Knowledge.NO_METADATA).partitions().get(0)));

    assertEquals(Optional.empty(), partition.extraValues());
    assertEquals(
        9,
        life.savedKeys(partition).stream()
            .filter(key -> key.replicas().get(1).isOutdated())
            .count());
    assertEquals(
        List.of(),
        life.savedKeys(partition).stream().flatMap(key -> key.proposal().stream()).toList());
  }

  /** Only broker 2 keeps these live keys. Their batch stays, so no lost segment explains that. */
  private static String lostInElection(int keys) {
    return batch("k", keys, "1").replace("]", " stays=1]")
        + " | cut 2"
        + batch("k", keys, "2")
        + " | clean | unclean 2 at once | back 1 3";
  }

  private static String deletedInOutage(String prefix, int keys, int broker) {
    return batch(prefix, keys, "1")
        + " | cut "
        + broker
        + batch(prefix, keys, "-")
        + " "
        + prefix
        + " | clean | back "
        + broker;
  }

  private static String emptyOffsets(int count) {
    return " |" + " f=1".repeat(count + 1) + " | clean";
  }

  private static String batch(String prefix, int keys, String value) {
    return IntStream.range(0, keys)
        .mapToObj(key -> prefix + key + "=" + value)
        .collect(Collectors.joining(" ", " | [", "]"));
  }

  private static ComparisonReport compare(String history, OperatorStatement statement)
      throws IOException {
    try (RamDirectory directory = new RamDirectory()) {
      return ComparedHistory.compare(
          ReplicaWriter.write(History.history(history).replay(), directory.path()), statement);
    }
  }

  private static Set<FindingKind> kinds(ComparisonReport report) {
    return report.partitions().get(0).findings().stream()
        .map(Finding::kind)
        .collect(Collectors.toSet());
  }

  private static String proof(ComparisonReport report) {
    return TooFewOffsets.proof(report.partitions().get(0).findings()).orElse("");
  }

  private static void assertLeaderStays(ComparisonReport report) {
    assertTrue(
        Comparison.resultOf(new EvidenceView(), report).plan().steps().stream()
            .noneMatch(step -> step.phase() == Phase.MOVE_LEADERSHIP));
  }
}
