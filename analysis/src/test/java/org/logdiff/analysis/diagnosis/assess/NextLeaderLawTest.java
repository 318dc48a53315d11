package org.logdiff.analysis.diagnosis.assess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.analysis.diagnosis.assess.StatedPartition.finding;
import static org.logdiff.analysis.diagnosis.assess.StatedPartition.names;
import static org.logdiff.analysis.report.FindingKind.LOST_COMMIT_MARKER;
import static org.logdiff.analysis.report.FindingKind.LOST_TOMBSTONE;
import static org.logdiff.analysis.report.FindingKind.UNEXPLAINED_LOSS;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.advice.plan.Planner;
import org.logdiff.analysis.advice.plan.RepairLeaders;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.analysis.report.CopyDoubt;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;

/** The leadership moves before a doubted fault is checked, so the move must suit both answers. */
class NextLeaderLawTest {
  private static final List<FindingKind> KINDS =
      List.of(LOST_TOMBSTONE, LOST_COMMIT_MARKER, UNEXPLAINED_LOSS);

  @Test
  void noReplicaWithADoubtedFaultIsPreferredToOneWithoutAFinding() {
    int withCandidates = 0;
    for (int seed = 0; seed < 500; seed++) {
      Random random = new Random(seed);
      Set<String> suspects = new HashSet<>();
      List<FindingBuilder> findings = new ArrayList<>();
      for (int left = random.nextInt(1, 4); left > 0; left--) {
        String suspect = "k" + random.nextInt(1, 4);
        suspects.add(suspect);
        findings.add(
            doubted(
                finding(KINDS.get(random.nextInt(KINDS.size())), suspect),
                "k" + random.nextInt(1, 4)));
      }
      StatedPartition partition =
          new StatedPartition(findings.toArray(FindingBuilder[]::new))
              .ledBy(random.nextInt(1, 4), 1, 2, 3);
      List<AssessedReplica> candidates = new RepairLeaders(partition.assess()).candidates();

      assertFalse(
          suspects.size() < 3
              && candidates.stream().map(AssessedReplica::name).anyMatch(suspects::contains),
          "seed "
              + seed
              + partition.assess().replicas()
              + partition.assess().keyRepair()
              + suspects);
      withCandidates += candidates.isEmpty() ? 0 : 1;
    }
    assertTrue(withCandidates > 0);
  }

  @Test
  void aReplicaWhoseCopyOnlyCastsTheDoubtMayLead() {
    assertEquals(
        "k1",
        candidates(
            new StatedPartition(
                doubted(finding(LOST_TOMBSTONE, "k2"), "k1"),
                doubted(finding(UNEXPLAINED_LOSS, "k3"), "k3"))));
  }

  @Test
  void aReplicaThatWasCopiedTooLateGetsAStepAndIsNoCandidate() {
    StatedPartition alone = new StatedPartition().withGap("k2", NotExamined.Cause.COPIED_LATER);

    assertEquals("k1 k3", candidates(alone));
    assertEquals(
        List.of("Copy k2 before the others, and compare foo-0 again"),
        Planner.resultOf(alone.assess().facts()).plan().actions().stream()
            .map(action -> PlanWords.of(action).title())
            .toList());
  }

  private static String candidates(StatedPartition partition) {
    return names(new RepairLeaders(partition.assess()).candidates());
  }

  /** As {@link CopyDoubts} leaves a finding that the copy of one replica would explain. */
  private static FindingBuilder doubted(FindingBuilder builder, String torn) {
    Finding found = builder.build();
    return builder.doubted(
        CopyDoubt.Reason.CHANGED_DURING_COPY, torn.equals(found.replica()) ? null : torn);
  }
}
