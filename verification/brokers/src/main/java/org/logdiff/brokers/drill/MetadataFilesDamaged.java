package org.logdiff.brokers.drill;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.logdiff.brokers.cluster.DataFiles;

/**
 * A metadata snapshot of broker 1 is damaged, and later its metadata log. In the end, the only
 * controller loses its log. Broker 1's copy lacks the last changes, because that broker stops
 * first.
 */
final class MetadataFilesDamaged implements Mishap {
  private static final String METADATA = "__cluster_metadata-0";
  private static final String SNAPSHOT_BYTES = "metadata.log.max.record.bytes.between.snapshots";

  private Scene scene;
  private Site cluster;
  private Path ofBroker;
  private Path ofVoter;

  /** With a snapshot after each change, the nodes have snapshots of the same name. */
  @Override
  public void whileRunning(Scene scene) throws Exception {
    this.scene = scene;
    cluster = scene.cluster;
    ofBroker = cluster.broker.home().resolve(METADATA);
    ofVoter = cluster.peers().get(0).home().resolve(METADATA);
    cluster.brokers.forEach(broker -> broker.settings.put(SNAPSHOT_BYTES, "1"));
    cluster.startAll();
    cluster.await("both nodes have the same snapshots", () -> commonSnapshots().size() > 1);
    cluster.brokers.forEach(broker -> broker.settings.remove(SNAPSHOT_BYTES));
  }

  private List<Path> commonSnapshots() throws IOException {
    return LogFiles.list(ofBroker, ".checkpoint").stream()
        .filter(file -> Files.exists(ofVoter.resolve(file.getFileName())))
        .toList();
  }

  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    damageSnapshot();
    operator.checkBroker();

    cluster.stop(List.of(cluster.broker));
    damageLog();
    operator.forgetAnswers();
    operator.checkBroker();

    cluster.stopAll();
    DataFiles.delete(ofVoter);
    scene.byHand.put("restore-quorum", () -> replace(ofVoter, ofBroker));
    operator.forgetAnswers();
  }

  private void damageSnapshot() throws IOException {
    Path snapshot = commonSnapshots().get(0);
    damage(LogFiles.batches(snapshot).get(1));
    scene.byHand.put(
        "replace-metadata-snapshot",
        () ->
            Files.copy(
                ofVoter.resolve(snapshot.getFileName()),
                snapshot,
                StandardCopyOption.REPLACE_EXISTING));
  }

  private void damageLog() throws IOException {
    damage(LogFiles.batches(LogFiles.list(ofBroker, ".log").get(0)).get(20));
    scene.byHand.put(
        "replace-metadata-log",
        () -> {
          cluster.stop(cluster.peers());
          replace(ofBroker, ofVoter);
        });
  }

  private static void damage(LogFiles.Batch batch) throws IOException {
    byte[] bytes = Files.readAllBytes(batch.file());
    bytes[batch.position() + batch.bytes() - 1] ^= 1;
    Files.write(batch.file(), bytes);
  }

  /** "Replace all files but quorum-state with those of that copy." */
  private static void replace(Path log, Path copy) throws IOException {
    for (Path file : withoutQuorumState(Files.createDirectories(log))) {
      Files.delete(file);
    }
    for (Path file : withoutQuorumState(copy)) {
      Files.copy(file, log.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
    }
  }

  private static List<Path> withoutQuorumState(Path log) throws IOException {
    return LogFiles.list(log).stream().filter(file -> !file.endsWith("quorum-state")).toList();
  }
}
