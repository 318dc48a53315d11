package org.logdiff.analysis.advice.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.assess.ClusterIsrs;
import org.logdiff.analysis.diagnosis.assess.FactSource;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.TopicPartition;

class NeededFactTest {
  private static final Broker BROKER = new Broker("kafka1", 1);

  @Test
  void everyStepThatDestroysIsListed() {
    assertEquals(
        List.of(),
        Stream.of(ActionType.class.getPermittedSubclasses())
            .flatMap(family -> Stream.of(family.getEnumConstants()))
            .map(ActionType.class::cast)
            // These steps ask for the proof themselves, and PlanReviewTest holds their saves.
            .filter(type -> !(type instanceof Note) && type != ClusterAction.WIDEN_ISR)
            .filter(type ->
                type.effect() == ActionType.Effect.DESTROYS && NeededFact.of(type).isEmpty())
            .toList());
  }

  @Test
  void noFactAcceptsAnAssumption() {
    assertEquals(
        List.of(),
        Stream.of(NeededFact.values())
            .filter(fact -> fact.accepts(FactSource.ASSUMPTION))
            .toList());
  }

  @ParameterizedTest
  @EnumSource(
      names = {
        "REBUILD_BY_REASSIGNMENT",
        "REBUILD_ON_DISK",
        "WRITE_TOMBSTONES",
        "ABORT_TRANSACTION",
        "COMMIT_TRANSACTION"
      })
  void preconditionsDoNotReplaceEvidence(ClusterAction type) {
    assertThrows(IllegalStateException.class, () -> withoutFindings(type, type.preconditions()));
  }

  @Test
  void recordsAreDeletedOnlyWithTheOwnersWord() {
    SpaceAction type = SpaceAction.DELETE_RECORDS;

    assertEquals(type, withoutFindings(type, type.preconditions()).type());
    assertThrows(
        IllegalStateException.class,
        () -> withoutFindings(type, List.of(Precondition.SAME_TOPIC_ID)));
  }

  @Test
  void aDirectoryIsReplacedOnlyAfterTheStepsThatSettleWhatIsUnknown() {
    Replacement replacement =
        new Replacement(
            new TopicPartition("foo", 0),
            Path.of("salvaged"),
            1,
            new Origin(
                Replacement.Topic.CREATED_AGAIN,
                true,
                true,
                false,
                List.of(),
                Map.of(),
                false,
                List.of()),
            true,
            List.of(new Replacement.Copy(BROKER, 0)),
            Optional.empty(),
            List.of(),
            false,
            Optional.of(new OffsetRange(0, 9)),
            List.of(),
            ClusterIsrs.UNKNOWN);
    List<RescueStep> steps =
        RescuePlanner.ofSalvage(replacement, false).steps().stream()
            .map(RescuePlan.Step::action)
            .toList();
    for (String needed :
        List.of("decide-on-deleted-segments", "check-other-copies", "save-deleted-topic")) {
      List<RescueStep> others = steps.stream().filter(step -> !step.id().equals(needed)).toList();
      assertThrows(IllegalStateException.class, () -> RescueProofCheck.checked(others), needed);
    }
  }

  private static Action withoutFindings(ActionType type, List<Precondition> checks) {
    Assessment partition =
        Assessment.of(
            PartitionFacts.ofDirectory(
                SlimCopies.none(), "foo-0", BROKER, null, List.of(), Placement.UNKNOWN));
    return new Action(
        type,
        type.phase(),
        BROKER,
        List.of(new Target(partition, null, List.of(), List.of(), List.of(), checks)));
  }
}
