package org.logdiff.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.samples.Effort;

/** A plan whose work somebody else has done drops no replica. */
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
    host.environment.put("STATE_DIR", host.file(stateDirectory).toString());
    return host.run("script", typed, "--execute", Host.SERVER);
  }

  private long rebuilds() {
    return Collections.frequency(incident.cluster.changes, "reassign 1,3");
  }

  @Test
  void aFinishedPlanRebuildsNothingOnAnotherHost() throws Exception {
    incident.compare("--away=2", "--no-unclean-election");
    String before = incident.cluster.state();
    execute("first", "").ends(0, "is carried out").never("shows no fault");

    execute("second", "")
        .ends(0, "The plan had 22 keys", "shows no fault on broker 2 in foo-0")
        .never("Type ")
        .never("To undo");

    assertEquals(1, rebuilds());
    assertEquals(before, incident.cluster.state());
  }

  @Test
  void aBackupFromBeforeAnotherHostsRepairIsNotTrusted() throws Exception {
    incident.compare("--away=2", "--no-unclean-election");
    incident.cluster.refusedOnce.put("log-dirs 2", ModelCluster.Answer.failed("down"));
    execute("first", "").ends(1, "broker 2 is down");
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
        Files.readString(host.file("second/repair.log"))
            .contains(" approval: the rebuild on broker 2"));
  }

  @Test
  void aLostMarkerIsRebuiltWithoutAQuestionOnlyWhileTheBackupShowsIt() throws Exception {
    incident.log.reassign(List.of(1, 3));
    incident.log.reassign(List.of(1, 2, 3));
    incident.log.appendInTransaction(7, "order", "paid");
    incident.log.appendMarker(7, true, 1, 3);
    incident.produce("later", "value");
    incident.compare();
    execute("first", "").ends(0, "is carried out").never("to approve");

    execute("second", "").ends(1, "(lost-commit-marker)", "is not approved");

    assertEquals(1, rebuilds());
  }
}
