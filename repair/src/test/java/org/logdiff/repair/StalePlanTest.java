package org.logdiff.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.samples.Effort;

/**
 * A plan whose work somebody else has done drops no replica, and one that was interrupted on
 * another host is finished or undone.
 */
@Tag(Effort.SLOW)
class StalePlanTest {
  @TempDir Path directory;

  private MockIncident incident;
  private Host host;

  @BeforeEach
  void stage() throws Exception {
    incident = new MockIncident(directory, new Random(1));
    incident.live.removeAll(incident.disputed);
    host = incident.tools;
  }

  @AfterEach
  void stop() throws IOException {
    incident.close();
  }

  private Host.Run execute(String stateDirectory, String typed) {
    return run(stateDirectory, typed, "--execute");
  }

  private Host.Run run(String stateDirectory, String typed, String... options) {
    host.environment.put("STATE_DIR", host.file(stateDirectory).toString());
    return host.run(
        "script",
        typed,
        Stream.concat(Stream.of(options), Stream.of(Host.SERVER)).toArray(String[]::new));
  }

  private long rebuilds() {
    return Collections.frequency(incident.cluster.changes, "reassign 1,3");
  }

  @Test
  void aFinishedPlanRebuildsNothingOnAnotherHost() throws Exception {
    incident.compare("--away=2", "--no-unclean-election");
    String before = incident.cluster.state();
    execute("first", "").ends(0, "is carried out").never("shows no fault");

    execute("second", "").ends(0, "Nothing is left to repair").never("Type ").never("To undo");

    assertEquals(1, rebuilds());
    assertEquals(before, incident.cluster.state());
  }

  /** The first host never comes back from the moment at which broker 2 is no replica. */
  private String interruptRebuild(String... options) throws Exception {
    ModelCluster.Topic foo = incident.cluster.topic("foo");
    foo.replicas = List.of(2, 1, 3);
    foo.leader = 2;
    incident.cluster.afterMove.run();
    incident.compare("--away=2", "--no-unclean-election");
    String before = incident.cluster.state();
    Runnable move = incident.cluster.afterMove;
    incident.cluster.afterMove =
        () -> {
          move.run();
          if (foo.replicas.size() == 2) {
            incident.cluster.refusedOnce.put("reassign", ModelCluster.Answer.failed("Timed out"));
          }
        };
    run("first", "", options).ends(1, "A rebuild is not finished");
    incident.cluster.afterMove = move;
    return before;
  }

  @Test
  void anotherHostRestoresWhatTheClusterShows() throws Exception {
    String before = interruptRebuild("--execute");
    String interrupted = incident.cluster.state();

    run("second", "", "--restore")
        .ends(1, "it has the replicas 1,3, and had 2,1,3", "logdiff's pause")
        .never("are undone");
    assertEquals(interrupted, incident.cluster.state());

    run("second", "yes\nyes\n", "--restore").ends(0, "are undone");
    assertEquals(before, incident.cluster.state());
    assertEquals(List.of(1), incident.cluster.topic("foo").copiedLeaders);
    run("third", "", "--restore").ends(0, "are undone").never("Type ");
  }

  @Test
  void anotherHostRestoresMovedLeaders() throws Exception {
    String before = interruptRebuild("--execute");
    incident.cluster.reassign(Map.of(new TopicPartition("foo", 0), List.of(1, 3, 2)));

    run("second", "yes\n", "--restore").ends(0, "in the order 1,3,2, and had 2,1,3");

    assertEquals(before, incident.cluster.state());
  }

  @Test
  void aRestoreFailsWhileSomethingIsLeft() throws Exception {
    interruptRebuild("--execute", "--throttle=1M");

    run("second", "no\nyes\n", "--restore").ends(1, "Left out: a missing replica");
    run("second", "yes\nyes\n", "--restore")
        .ends(1, "Left out: the throttle of foo-0")
        .never("a missing replica")
        .never("are undone");
  }

  @Test
  void anotherHostAddsTheMissingReplicaFirst() throws Exception {
    String before = interruptRebuild("--execute");
    String isShort = "foo-0 is short of the replica on broker 2";

    run("second", "").ends(0, isShort, "is to be added again?");
    execute("second", "").ends(1, isShort, "not added").never("Step 1");
    execute("second", "yes\n")
        .ends(0, isShort, "take that run's file", "is carried out")
        .never("to approve")
        .never("differed on no key");

    assertEquals(1, rebuilds());
    assertEquals(before, incident.cluster.state());
    assertEquals(List.of(1), incident.cluster.topic("foo").copiedLeaders);
  }

  @Test
  void aBackupFromBeforeAnotherHostsRepairIsNotTrusted() throws Exception {
    incident.compare("--away=2", "--no-unclean-election");
    incident.cluster.events.put(
        1, () -> incident.cluster.refusals.put("log-dirs 2", ModelCluster.Answer.failed("down")));
    execute("first", "").ends(1, "broker 2 is down");
    incident.cluster.refusals.clear();
    execute("second", "").ends(0, "is carried out");

    execute("first", "").ends(0, "has lifted the pause", "shows no fault on broker 2 in foo-0");

    assertEquals(1, rebuilds());
  }

  @Test
  void aFaultThatNoFetchShowsNeedsAnApproval() throws Exception {
    incident.compare("--away=2", "--no-unclean-election");
    execute("first", "").ends(0);
    host.replan("script", "    showInFetch: true\n", "");

    execute("second", "yes\n")
        .ends(1, "cannot show whether broker 2 still has the faults", "is not approved");
    assertEquals(1, rebuilds());

    execute("second", "approve\n").ends(0, "is carried out");
    assertEquals(2, rebuilds());
    assertTrue(
        Files.readString(host.folder().resolve("repair.log"))
            .contains(" approval: the rebuild on broker 2"));
  }

  @Test
  void aLostMarkerIsRebuiltOnlyWhileTheBackupShowsIt() throws Exception {
    incident.log.reassign(List.of(1, 3));
    incident.log.reassign(List.of(1, 2, 3));
    incident.log.appendInTransaction(7, "order", "paid");
    incident.log.appendMarker(7, true, 1, 3);
    incident.produce("later", "value");
    incident.compare();
    String before = incident.cluster.state();
    execute("first", "").ends(0, "is carried out").never("to approve");

    execute("second", "").ends(0, "Nothing is left to repair").never("Type ");

    assertEquals(1, rebuilds());
    assertEquals(before, incident.cluster.state());
  }
}
