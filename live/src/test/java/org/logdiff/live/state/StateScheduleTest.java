package org.logdiff.live.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.live.state.Sightings.ALL;
import static org.logdiff.live.state.Sightings.CLUSTER;
import static org.logdiff.live.state.Sightings.DAY_MS;
import static org.logdiff.live.state.Sightings.MINUTE_MS;
import static org.logdiff.live.state.Sightings.at;
import static org.logdiff.live.state.Sightings.foo;
import static org.logdiff.live.state.Sightings.healthy;
import static org.logdiff.live.state.Sightings.partition;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.fetched.ObservedHistory;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.PartitionBackground;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.TouchedTransactions;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.live.ClusterListing;
import org.logdiff.live.FetchSchedule;
import org.logdiff.live.ListedPartition;
import org.logdiff.live.Observation;
import org.logdiff.live.Scope;

class StateScheduleTest {
  private static final List<Integer> WITHOUT_2 = List.of(1, 3);
  private static final OptionalLong NO_BUDGET = OptionalLong.empty();
  private static final OptionalLong SIZE = OptionalLong.of(100);

  @TempDir Path folder;
  private StateFile file;
  private final Observation.Partition[] cluster =
      IntStream.range(0, 6).mapToObj(Sightings::healthy).toArray(Observation.Partition[]::new);
  private long nowMs = DAY_MS;

  @BeforeEach
  void name() {
    file = new StateFile(folder.resolve("state"));
  }

  /** One comparison, which is killed unless it is told to finish. */
  private final class Run {
    final SharedState shared;
    final StateSchedule schedule;
    final List<Integer> chosen;

    Run(OptionalLong budget, OptionalLong size) throws IOException {
      Observation observation = at(++nowMs, cluster);
      shared =
          SharedState.after(
              content -> content.add(observation), observation.clusterId(), file, System::nanoTime);
      schedule =
          new StateSchedule(
              EvidenceView.shared(),
              shared,
              observation,
              new StateSchedule.Request(
                  Scope.ALL, new StateSchedule.Limits(budget, 7 * DAY_MS), false, Set.of()),
              () -> nowMs);
      List<ListedPartition> listed =
          observation.partitions().stream()
              .map(each ->
                  new ListedPartition(each.name(), each.topicId(), 1, 0, ALL, ALL, Map.of(), size))
              .toList();
      chosen =
          schedule
              .choose(
                  new ClusterListing(
                      CLUSTER,
                      nowMs,
                      Map.of(1, "a:1", 2, "b:1", 3, "c:1"),
                      listed,
                      List.of(),
                      List.of(),
                      Optional.empty()))
              .stream()
              .map(TopicPartition::partition)
              .toList();
    }

    void compared(int number, Verdict verdict) throws IOException {
      List<Finding> findings =
          verdict == Verdict.INCONSISTENT
              ? List.of(
                  new FindingBuilder(FindingKind.LOST_TOMBSTONE, "ff", "broker 2", "lost").build())
              : List.of();
      schedule.compared(
          List.of(
              new FetchSchedule.Compared(
                  foo(number),
                  new FetchManifest.Partition(++nowMs, 1, 0, ALL, ALL, null, Map.of()),
                  Optional.of(
                      new PartitionReport(
                          "foo-" + number,
                          "topic-id",
                          verdict,
                          List.of(),
                          findings,
                          0,
                          0,
                          null,
                          List.of(),
                          List.of(),
                          TouchedTransactions.NONE,
                          null,
                          PartitionBackground.NONE)),
                  Collections.nCopies(3, folder))));
      shared.changeNow(state -> {});
    }

    StateSummary finish() throws IOException {
      return schedule
          .finish(
              new ComparisonReport(
                  Verdict.CONSISTENT, List.of(), List.of(), List.of(), 0, List.of(), List.of()))
          .selected();
    }
  }

  private void compareAll() throws IOException {
    Run run = new Run(NO_BUDGET, SIZE);
    for (int number : run.chosen) {
      run.compared(number, Verdict.CONSISTENT);
    }
    run.finish();
  }

  private void observeAfter(long ms) throws IOException {
    nowMs += ms;
    file.update(CLUSTER, state -> state.add(at(nowMs, cluster)));
  }

  private ObservedHistory history(int number) throws IOException {
    return file.read(CLUSTER).of(foo(number)).orElseThrow().history();
  }

  @Test
  void outagesNewReplicasAndUnexplainedElectionsComeFirst() throws IOException {
    compareAll();
    cluster[5] = partition(5, 1, 0, ALL, WITHOUT_2, 10);
    cluster[2] = partition(2, 1, 0, ALL, WITHOUT_2, 10);
    cluster[1] = partition(1, 3, 1, ALL, ALL, 10);
    observeAfter(MINUTE_MS);
    observeAfter(DAY_MS);
    cluster[5] = partition(5, 1, 0, ALL, ALL, 99);
    cluster[4] = partition(4, 1, 1, List.of(1, 2, 4), List.of(1, 2, 4), 10);
    cluster[3] = partition(3, 2, 2, ALL, ALL, 10);
    cluster[2] = healthy(2);

    assertEquals(List.of(5, 4, 3, 2, 0), new Run(OptionalLong.of(500), SIZE).chosen);
  }

  @Test
  void aShortOutageIsNoReason() throws IOException {
    compareAll();
    cluster[5] = partition(5, 1, 0, ALL, WITHOUT_2, 10);
    observeAfter(MINUTE_MS);
    cluster[5] = partition(5, 1, 0, ALL, ALL, 99);
    observeAfter(MINUTE_MS);

    assertEquals(List.of(0), new Run(SIZE, SIZE).chosen);
  }

  @Test
  void aKilledRunGoesOnAndReportsItsFindingsAgain() throws IOException {
    compareAll();
    Run killed = new Run(NO_BUDGET, SIZE);
    killed.compared(0, Verdict.CONSISTENT);
    killed.compared(1, Verdict.UNDETERMINED);
    killed.compared(2, Verdict.INCONSISTENT);

    Run resumed = new Run(NO_BUDGET, SIZE);
    assertEquals(List.of(2, 3, 4, 5, 1), resumed.chosen);
    assertTrue(resumed.finish().run().resumedRunMs().isPresent());
    assertEquals(6, new Run(NO_BUDGET, SIZE).chosen.size());
  }

  @Test
  void onlyACleanComparisonRemovesAFinding() throws IOException {
    Run run = new Run(NO_BUDGET, SIZE);
    run.compared(0, Verdict.INCONSISTENT);
    run.compared(0, Verdict.UNDETERMINED);
    assertEquals(List.of(foo(0)), run.finish().withEarlierErrors());

    run = new Run(NO_BUDGET, SIZE);
    run.compared(0, Verdict.CONSISTENT);
    assertEquals(List.of(), run.finish().findings());
  }

  @Test
  void withoutSizesTheBudgetCountsTheBytesAfterTheCoordinators() throws IOException {
    Run run = new Run(OptionalLong.of(250), OptionalLong.empty());
    assertEquals(6, run.chosen.size());
    assertEquals(OptionalLong.of(250), run.schedule.leftBytes(9000));
    assertEquals(OptionalLong.of(50), run.schedule.leftBytes(9200));
    assertEquals(OptionalLong.of(-50), run.schedule.leftBytes(9300));
    assertEquals(6, run.finish().count(Standing.NEVER_COMPARED));
  }

  @Test
  void aLongRunKeepsWhatTheOtherRunsObserveMeanwhile() throws IOException {
    Run run = new Run(NO_BUDGET, SIZE);
    cluster[0] = partition(0, 1, 0, ALL, WITHOUT_2, 10);
    observeAfter(MINUTE_MS);
    observeAfter(DAY_MS);
    cluster[0] = partition(0, 1, 0, ALL, ALL, 99);
    observeAfter(MINUTE_MS);
    run.compared(0, Verdict.CONSISTENT);

    assertEquals(List.of(foo(0)), run.finish().partitions().get(Standing.OUTDATED));
    assertEquals(1, history(0).absences().size());
  }

  @Test
  void aLeaderIsKnownToHaveRunOnlyIfItKeptAnotherPartition() throws IOException {
    observeAfter(0);
    cluster[0] = partition(0, 2, 1, ALL, ALL, 10);
    observeAfter(MINUTE_MS);
    assertTrue(history(0).last().hasEarlierLeaderRun());

    cluster[0] = partition(0, 3, 2, ALL, ALL, 10);
    observeAfter(MINUTE_MS);
    assertFalse(history(0).last().hasEarlierLeaderRun());
  }

  @Test
  void aFlappingReplicaNeitherGrowsTheFileNorHidesAnotherOnesOutage() {
    ClusterState state = new ClusterState(CLUSTER);
    state.add(at(0, healthy(0)));
    for (int minute = 1; minute < 2000; minute++) {
      List<Integer> isr = minute % 2 == 0 ? List.of(1) : WITHOUT_2;
      state.add(at(minute * MINUTE_MS, partition(0, 1, 0, ALL, isr, minute)));
    }
    ObservedHistory history = state.of(foo(0)).orElseThrow().history();
    assertEquals(32, history.periods().size());
    assertEquals(
        List.of(OptionalLong.of(0)),
        history.absences().stream()
            .filter(each -> each.node() == 2)
            .map(each -> each.earliestMs())
            .toList());
    assertEquals(WITHOUT_2, history.last().isr());
  }

  @Test
  void afterTheClockWasSetBackNoVerdictCounts() throws IOException {
    compareAll();
    nowMs -= DAY_MS / 2;
    assertEquals(6, new Run(OptionalLong.of(1), SIZE).finish().count(Standing.NEVER_COMPARED));
  }
}
