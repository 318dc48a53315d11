package org.logdiff.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.repair.run.Lists;
import org.logdiff.samples.Effort;

/** Broker 4 is no replica, and takes the place of broker 2 during its rebuild. */
@Tag(Effort.SLOW)
class SpareBrokerTest {
  @TempDir Path directory;
  private Rebuilding repair;
  private ModelCluster cluster;
  private ModelCluster.Topic foo;
  private String before;

  private void stage(String... topics) throws IOException {
    repair = new Rebuilding(directory, topics);
    cluster = repair.cluster;
    cluster.racks.put(4, "");
    foo = cluster.topic("foo");
    foo.settings.put("unclean.leader.election.enable", "true");
    before = cluster.state();
  }

  private List<String> reassignments() {
    return Lists.those(cluster.changes, each -> each.startsWith("reassign"));
  }

  private void assertWhole(Host.Run run) {
    assertEquals(0, run.status(), run.said());
    assertEquals(before, cluster.state(), run.said());
    assertTrue(foo.fewestReplicas >= 3, run.said());
  }

  @Test
  void theListIsRestoredAndNeverShorter() throws IOException {
    stage("foo");
    foo.settings.put("min.insync.replicas", "3");
    before = cluster.state();
    repair
        .dryRun()
        .ends(0, "replicas for a while 1,3,4", "Broker 4 holds 1.0 KiB meanwhile, and has 1.0 GiB")
        .never("one replica fewer");
    assertEquals(List.of(), cluster.changes);

    assertWhole(repair.execute());
    assertEquals(
        List.of("reassign 1,3,2", "reassign 1,3,4", "reassign 1,3,2", "reassign 2,1,3"),
        reassignments());
    assertEquals(List.of(1, 1), foo.copiedLeaders);
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 2})
  void bothCopiesAreThrottledAndCannotBeElected(int copier) throws IOException {
    stage("foo");
    repair.whileCopying(copier, "foo", repair::killProgram);
    repair.execute("--throttle", "1K").ends(1, "killed");
    assertEquals("1024", cluster.ownSettings(copier).get("follower.replication.throttled.rate"));
    assertEquals("0:2,0:4", foo.settings.get("follower.replication.throttled.replicas"));
    assertEquals("false", foo.settings.get("unclean.leader.election.enable"));
  }

  @Test
  void theRackComesFirstAndThenTheFreeSpace() throws IOException {
    stage("foo");
    cluster.racks.putAll(Map.of(1, "a", 2, "b", 3, "c", 4, "a", 5, "d", 6, "b", 7, "b"));
    cluster.usableBytes.put(6, 1L << 20);
    repair.dryRun().ends(0, "1,3,7").never("not in the rack");
    cluster.cordoned.add(7);
    repair.dryRun().ends(0, "1,3,6");
    cluster.usableBytes.put(6, 2000L);
    repair.dryRun().ends(0, "1,3,5", "not in the rack of broker 2");
    repair.dryRun("--through", "6").ends(0, "1,3,6");
    repair.dryRun("--through", "none").ends(0, "one replica fewer");
  }

  @Test
  void aBrokerThatCannotStandInIsExplained() throws IOException {
    stage("foo");
    cluster.cordoned.add(4);
    repair.dryRun().ends(0, "Broker 4 has cordoned all its log dirs", "one replica fewer");
    repair
        .execute("--through", "3,4,9")
        .ends(1, "Broker 3 is a replica of foo-0", "Broker 4 has cordoned", "9 is not running");
    repair.execute("--through", "four").ends(2, "--through takes the ids");
    assertEquals(List.of(), cluster.changes);
  }

  @Test
  void aBatchEndsWhereTheSpareWouldBeTooFull() throws IOException {
    stage("foo", "bar", "baz");
    cluster.usableBytes.put(4, 5000L);
    assertWhole(repair.execute().ends(0, "Batch 2 of 2", "Broker 4 holds 2.0 KiB"));
    assertTrue(reassignments().containsAll(List.of("reassign 1,3,4 1,3,4", "reassign 1,3,4")));
  }

  @Test
  void aSpareThatIsDownAtTheStartIsNotGivenUpUnasked() throws IOException {
    stage("foo");
    cluster.kill(4);
    repair.execute().ends(1, "Broker 4 is not running", "--through none");
    assertEquals(List.of(), cluster.changes);
    repair.dryRun("--through", "none").ends(0, "one replica fewer");
    cluster.start(4);
    assertWhole(repair.execute());
  }

  @Test
  void aSpareThatDiesIsNotGivenUpUnasked() throws IOException {
    stage("foo");
    repair.whileCopying(4, "foo", () -> cluster.kill(4));
    repair.execute("--throttle", "1M").ends(1, "broker 4 has gone down", "throttle is still set");
    assertEquals(List.of(1, 3, 2), foo.replicas);
    repair.execute().ends(1, "no broker can take the place of broker 2 in foo-0 any more");

    cluster.start(4);
    assertWhole(repair.execute());
  }

  @ParameterizedTest
  @CsvSource({"4, 1", "4, 2", "4, 3", "2, 1", "2, 2", "2, 3", "2, 4"})
  void anyBrokerMayDieDuringEitherCopy(int copier, int dead) throws IOException {
    stage("foo");
    repair.whileCopying(copier, "foo", () -> cluster.kill(dead));
    repair.execute("--throttle", "1M");
    cluster.start(dead);
    assertWhole(repair.execute());
    assertFalse(foo.copiedLeaders.contains(2));
  }

  @Test
  void theCopyOfAWrongLeaderIsCancelled() throws IOException {
    stage("foo");
    repair.whileCopying(4, "foo", () -> foo.leader = 2);
    repair.execute().ends(1, "is cancelled", "the leader of foo-0 is 2");
    assertEquals(List.of(1, 3, 2), foo.replicas);
    assertWhole(repair.execute());
  }

  @Test
  void aBrokerInTheElrIsNotAddedWithAnEmptyLog() throws IOException {
    stage("foo");
    repair.whileCopying(4, "foo", () -> foo.elr = List.of(2));
    repair.execute().ends(1, "the ELR of foo-0 still has broker 2");
    assertEquals(List.of(1, 3, 4), foo.replicas);
    foo.elr = List.of();
    assertWhole(repair.execute());
  }

  @Test
  void aRunOnAnotherHostTakesTheSpareOutAgain() throws IOException {
    stage("foo");
    repair.host.replan("script", "sources: [1, 3]", "sources: [1, 3]\n      assigned: [2, 1, 3]");
    repair.whileCopying(4, "foo", repair::killProgram);
    repair.execute().ends(1, "killed");
    repair.host.environment.put("STATE_DIR", directory.resolve("other").toString());
    repair.execute().ends(1, "is being reassigned");

    cluster.sleep(cluster.copyMs);
    repair.execute().ends(1, "has another in place of the replica on broker 2", "answer yes");
    repair.host.run("script", "yes\n", "--execute", Host.SERVER).ends(0, "has switched it off");
    assertTrue(Lists.haveSameMembers(List.of(1, 2, 3), foo.replicas));
    assertEquals(3, foo.fewestReplicas);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void afterAKillAtAnyCallTheClusterEndsAsItBegan(boolean restores) throws IOException {
    stage("foo");
    repair.execute("--throttle", "1M").ends(0);
    List<String> calls = List.copyOf(cluster.calls);
    List<Integer> all = IntStream.rangeClosed(1, calls.size()).boxed().toList();
    List<Integer> sampled = Effort.oneIn(11, restores ? 1 : 0, all);
    for (int call : all) {
      boolean isChange = calls.get(call - 1).matches("(configure|reassign|elect).*");
      if (isChange || sampled.contains(call)) {
        killAt(call, false, restores);
      }
      if (isChange) {
        killAt(call, true, restores);
      }
    }
  }

  private void killAt(int call, boolean isAfter, boolean restores) throws IOException {
    stage("foo");
    cluster.killAtCall = call;
    cluster.isKilledAfterCall = isAfter;
    repair.execute("--throttle", "1M").ends(1, "killed");
    cluster.sleep(call % 2 * cluster.copyMs); // a copy may end while no program runs
    assertWhole(restores ? repair.restore() : repair.execute("--throttle", "2M"));
    assertFalse(foo.copiedLeaders.contains(2));
    assertTrue(restores || foo.copiedLeaders.size() == 2);
  }

  @Test
  void aBrokerThatIsAMomentBehindCausesNoStop() throws IOException {
    for (int seed = 0; seed < 20; seed++) {
      stage("foo", "bar");
      repair.host.environment.put("BATCH_PARTITIONS", "1");
      cluster.copyMs = seed % 2 * 1_000;
      cluster.lag = new Random(new SplittableRandom(seed).nextLong());
      assertWhole(repair.execute("--throttle", "1M"));
      assertEquals(List.of(1, 1), foo.copiedLeaders);
    }
  }
}
