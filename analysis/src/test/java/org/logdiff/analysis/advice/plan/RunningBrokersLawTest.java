package org.logdiff.analysis.advice.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.StatedPartition;
import org.logdiff.analysis.evidence.replica.BrokerCopy.Reason;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.samples.Effort;

/** Whatever a replica lacks and whoever is in the ISR, only a broker that is down is started. */
class RunningBrokersLawTest {
  private static final List<FindingKind> KINDS =
      List.of(
          FindingKind.LOST_TOMBSTONE,
          FindingKind.LOST_ABORT_MARKER,
          FindingKind.TOMBSTONE_GONE_BEFORE_CATCH_UP,
          FindingKind.MARKER_AT_RISK,
          FindingKind.UNEXPLAINED_LOSS,
          FindingKind.POSSIBLY_COMMITTED_TAIL,
          FindingKind.DISPUTED_VALUE,
          FindingKind.START_LOSES_RECORDS);
  private static final List<Reason> RUNNING =
      List.of(Reason.FETCHED, Reason.READ_IN_PLACE, Reason.COLLECTED_RUNNING, Reason.NOT_FENCED);
  private static final List<Reason> NOT_KNOWN_TO_RUN =
      List.of(Reason.FENCED, Reason.CLEAN_SHUTDOWN_FILE, Reason.NO_SIGN, Reason.STATED_RUNNING);
  private static final Set<Operation.Type> WAITS =
      Set.of(Operation.Type.WAIT_UNTIL_IN_ISR, Operation.Type.WAIT_UNTIL_DIRECTORY_DROPPED);

  static IntStream seeds() {
    return IntStream.range(0, Effort.of(60, 3000));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void noStepStopsOrStartsARunningBroker(int seed) {
    SplittableRandom random = new SplittableRandom(seed);
    List<PartitionResult> partitions = new ArrayList<>();
    for (int number = random.nextInt(3); number >= 0; number--) {
      Integer[] isr =
          IntStream.rangeClosed(1, 3)
              .filter(node -> node == 1 || random.nextBoolean())
              .boxed()
              .toArray(Integer[]::new);
      StatedPartition partition =
          withFault(oneOf(KINDS, random), 1 + random.nextInt(3))
              .named("foo-" + number)
              .ledBy(1, isr);
      IntStream.rangeClosed(1, 3).forEach(node -> partition.copied(node, oneOf(RUNNING, random)));
      partitions.add(resultOf(partition));
    }
    for (Action action : Planner.of(partitions).actions()) {
      assertTrue(
          action.operations().stream().map(Operation::type).allMatch(WAITS::contains),
          () -> action.type() + " " + action.operations());
      assertFalse(action.preconditions().contains(Precondition.START_SIMULATED));
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void anAbsentBrokerIsNeverTakenForARunningOne(int seed) {
    SplittableRandom random = new SplittableRandom(seed);
    FindingKind kind = oneOf(KINDS, random);
    StatedPartition known =
        withFault(kind, 3)
            .ledBy(1, 1, 2)
            .copied(1, Reason.FETCHED)
            .copied(3, oneOf(NOT_KNOWN_TO_RUN, random));
    // Only a leader that is known to run spares the plan the save for a cluster that is down.
    assertEquals(
        typesIn(withFault(kind, 3).ledBy(1, 1, 2).copied(1, Reason.FETCHED)), typesIn(known));
    assertTrue(known.assess().isStopped(known.assess().replicas().get(2)));
  }

  @Test
  void withoutTheIsrTheCopiesShowWhichBrokerIsStopped() {
    StatedPartition partition =
        withFault(FindingKind.LOST_TOMBSTONE, 3)
            .copied(1, Reason.COLLECTED_RUNNING)
            .copied(3, Reason.CLEAN_SHUTDOWN_FILE);
    assertTrue(typesIn(partition).contains(ClusterAction.REBUILD_ON_DISK));
  }

  private static StatedPartition withFault(FindingKind kind, int node) {
    FindingBuilder finding =
        StatedPartition.ofKey("key", kind, kind == FindingKind.DISPUTED_VALUE ? null : "k" + node);
    if (KindMeaning.isOfStart(kind)) {
      finding.detail(
          FindingDetail.of(new Hazard(Hazard.Cause.RECOVERY_TRUNCATES, Path.of("0.log"), "")));
      return new StatedPartition(
          finding, StatedPartition.finding(FindingKind.DAMAGED_BATCH, "k" + node));
    }
    return new StatedPartition(finding).withValue("key", node);
  }

  private static PartitionResult resultOf(StatedPartition partition) {
    return Planner.resultOf(partition.assess().facts());
  }

  private static List<ActionType> typesIn(StatedPartition partition) {
    return resultOf(partition).plan().actions().stream().map(Action::type).toList();
  }

  private static <T> T oneOf(List<T> all, SplittableRandom random) {
    return all.get(random.nextInt(all.size()));
  }
}
