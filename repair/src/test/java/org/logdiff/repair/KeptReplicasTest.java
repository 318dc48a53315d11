package org.logdiff.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.samples.Effort;

/** What would keep a replica from coming back, or let a half-copied one lead. */
@Tag(Effort.SLOW)
class KeptReplicasTest {
  private static final String UNCLEAN = "unclean.leader.election.enable";

  @TempDir Path directory;
  private Rebuilding repair;
  private ModelCluster cluster;
  private ModelCluster.Topic foo;

  @BeforeEach
  void writeScript() throws IOException {
    repair = new Rebuilding(directory, "foo");
    cluster = repair.cluster;
    foo = cluster.topic("foo");
  }

  @Test
  void theSmallestPartitionGoesFirstAndAlone() throws IOException {
    repair.write("script", "bar", "baz", "foo");
    foo.bytes = 10;
    repair.whileCopying(2, "foo", repair::killProgram);
    repair.execute().ends(1, "Batch 1 of 2");
    assertEquals(List.of(), cluster.topic("bar").copiedLeaders);
    repair.execute().ends(0);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void aCordonIsRefusedBeforeTheFirstChange(int broker) {
    cluster.cordoned.add(broker);
    repair.dryRun().ends(1, "are cordoned");
    repair.execute().ends(1, "--entity-name " + broker + " --delete-config cordoned.log.dirs");
    assertEquals(List.of(), cluster.changes);
  }

  @Test
  void aCordonDuringTheRebuildIsNamed() {
    String before = cluster.state();
    cluster.events.put(4, () -> cluster.cordoned.add(2));
    repair.execute().ends(1, "Lift the cordon", "a replica too few");
    cluster.cordoned.clear();
    repair.execute().ends(0);
    assertEquals(before, cluster.state());
  }

  @Test
  void aSegmentAboveSegmentBytesIsRefusedBeforeTheFirstChange() {
    foo.settings.put("segment.bytes", "10000");
    foo.bytes = 60_000;
    foo.largestSegmentBytes = 48_019;
    repair.execute().ends(1, "KAFKA-17375", "foo --add-config segment.bytes=1048576");
    assertEquals(List.of(), cluster.changes);

    foo.settings.put("segment.bytes", "1048576");
    repair.execute().ends(0);
  }

  @Test
  void smallSegmentsAreCopiedAndOnlyALargerLogIsFetchedForThatOnce() {
    foo.settings.put("segment.bytes", "10000");
    repair.dryRun().ends(0);
    assertFalse(cluster.calls.contains("fetch foo-0"));

    foo.bytes = 60_000;
    repair.execute().ends(0);
    assertEquals(1, cluster.calls.stream().filter("fetch foo-0"::equals).count());
  }

  @Test
  void uncleanElectionsAreOffDuringTheCopyEvenIfSomebodyRevertsThat() {
    foo.settings.put(UNCLEAN, "true");
    String before = cluster.state();
    repair.dryRun().ends(0, UNCLEAN + "=false until the copy is complete");
    repair.whileCopying(
        2,
        "foo",
        () -> {
          assertEquals("false", foo.settings.put(UNCLEAN, "true"));
          repair.when(
              () -> foo.adding.contains(2) && foo.settings.get(UNCLEAN).equals("false"),
              repair::killProgram);
        });
    repair.execute().ends(1, "killed", "Unclean leader elections are still switched off: foo");
    repair.execute().ends(0);
    assertEquals(before, cluster.state());
  }

  @Test
  void noReplicaIsDroppedIfUncleanElectionsStayOn() {
    foo.settings.put(UNCLEAN, "true");
    cluster.events.put(4, () -> foo.settings.put(UNCLEAN, "true"));
    repair.execute().ends(1, UNCLEAN + " of foo is still true");
    assertEquals(List.of(), foo.copiedLeaders);
    assertEquals(List.of(1, 3, 2), foo.replicas);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 4})
  void aCopyThatLeadsWithAPartOfTheLogStopsEachRun(int copier) {
    cluster.racks.put(copier, "");
    cluster.leaders.skipTo("foo", 100);
    repair.whileCopying(
        copier,
        "foo",
        () -> {
          electAlone(copier);
          cluster.leaders.cutAt(6);
        });
    for (int run = 0; run < 2; run++) {
      repair
          .execute()
          .ends(
              1,
              "broker " + copier + " leads foo-0 without having been in the ISR",
              "broker 1 and broker 3, which must not start",
              "The backup is in /",
              "Compaction is still paused");
    }
  }

  @Test
  void aCopyThatMayHaveCaughtUpBetweenTwoLooksIsNotCalledALoss() {
    String before = cluster.state();
    repair.whileCopying(2, "foo", () -> electAlone(2));
    repair.execute().ends(1, "If that election was unclean").never("without having been");
    List.of(1, 3).forEach(cluster::start);
    repair.execute().ends(0);
    assertEquals(before, cluster.state());
    assertTrue(foo.isr.contains(1));
  }

  private void electAlone(int broker) {
    cluster.stopped.addAll(List.of(1, 3));
    foo.isr = new TreeSet<>(Set.of(broker));
    foo.leader = broker;
  }
}
