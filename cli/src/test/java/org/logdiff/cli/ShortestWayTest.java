package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An unproven loss on a running cluster names the evidence that could prove its cause. */
class ShortestWayTest {
  @TempDir Path folder;

  @Test
  void kraftHasAControllerAndZooKeeperOnlyTextLogs() throws IOException {
    Path copies = folder.resolve("copies");
    try (WatchedCluster running = new WatchedCluster(folder, 1)) {
      running.loseTombstone(0);
      run(
          0,
          "collect",
          "--bootstrap-server",
          running.brokers.address(),
          "--whole",
          "--to",
          copies.toString());
    }
    // The mock announces no metadata.version, as brokers on ZooKeeper do not.
    String onZooKeeper = run(1, copies.toString());
    assertTrue(onZooKeeper.contains("add --broker-logs."), onZooKeeper);
    assertFalse(onZooKeeper.contains("--bootstrap-controller"), onZooKeeper);

    for (int node = 1; node <= 3; node++) {
      Files.writeString(
          copies.resolve("broker-" + node).resolve("meta.properties"),
          "version=1\ncluster.id=cluster-a\nnode.id=" + node + "\n");
    }
    String onKraft = run(1, copies.toString());
    assertTrue(onKraft.contains("add --bootstrap-controller."), onKraft);
    assertFalse(onKraft.contains("--broker-logs"), onKraft);
  }

  private static String run(int status, String... arguments) {
    TestConsole test = TestConsole.pipe();
    assertEquals(status, Program.run(test.console, arguments), test.err());
    return test.out();
  }
}
