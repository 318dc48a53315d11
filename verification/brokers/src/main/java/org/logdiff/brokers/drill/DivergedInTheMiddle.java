package org.logdiff.brokers.drill;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.logdiff.brokers.drill.PreparedClusters.INVOICES;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.logdiff.brokers.server.Server;

/**
 * The replicas differ in one batch, and agree again in a later leader epoch. Releases before 2.0
 * left such logs (KAFKA-6361), and an upgrade keeps them, so the drill writes that batch itself.
 */
final class DivergedInTheMiddle implements Mishap {
  private static final String OTHER_ENDING = "xxxy";

  private LogFiles.Batch disputed;

  @Override
  public void whileRunning(Scene scene) throws Exception {
    Site cluster = scene.cluster;
    cluster.startAll();
    writeUnder(scene, cluster.peers().get(0));
    disputed = LogFiles.lastBatch(cluster.broker, INVOICES);
    writeUnder(scene, cluster.broker);
  }

  private static void writeUnder(Scene scene, Server leader) throws Exception {
    scene.cluster.lead(leader, Set.of(INVOICES));
    try (Application application = scene.application()) {
      application.write(INVOICES, 1);
    }
  }

  @Override
  public void whileStopped(Scene scene) throws Exception {
    // The record ends with its value and the number of its headers.
    LogFiles.rewrite(
        disputed,
        bytes ->
            bytes
                .putInt(LogFiles.LEADER_EPOCH, 0)
                .put(bytes.limit() - 1 - OTHER_ENDING.length(), OTHER_ENDING.getBytes(UTF_8)));
    Path epochs = disputed.file().resolveSibling("leader-epoch-checkpoint");
    List<String> kept =
        Files.readAllLines(epochs).stream()
            .skip(2)
            .filter(line -> !line.endsWith(" " + disputed.first()))
            .toList();
    Files.writeString(epochs, "0\n" + kept.size() + "\n" + String.join("\n", kept) + "\n");
    scene.cluster.startAll();
  }

  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    operator.deletedKeysAreBack();
    scene.expect(
        Files.readString(scene.cluster.directory.resolve(Terminal.TRANSCRIPT))
            .contains(OTHER_ENDING),
        "the record that only broker 1 had was not exported");
  }
}
