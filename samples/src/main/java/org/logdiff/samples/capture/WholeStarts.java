package org.logdiff.samples.capture;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * Damages the log dirs of stopped brokers, asks {@code logdiff start}, starts them, and sees that
 * they do what it has said.
 *
 * <pre>WholeStarts EMPTY_DIRECTORY</pre>
 */
public final class WholeStarts {
  private static final long WAIT_MS = 180_000;

  private final Cluster cluster;
  private final Stage stage;

  private WholeStarts(Cluster cluster, Stage stage) {
    this.cluster = cluster;
    this.stage = stage;
  }

  public static void main(String[] arguments) throws Exception {
    Path work = Files.createDirectories(Path.of(arguments[0])).toAbsolutePath();
    try (Cluster cluster =
        new Cluster(work, ClusterSettings.standard().with("broker.session.timeout.ms", "9000"))) {
      cluster.formatAndStart();
      try (Stage stage = new Stage(cluster, new Truth())) {
        stage.awaitCluster();
        stage.createFoo(Map.of("min.insync.replicas", "2"));
        stage.write("color", "red");
        stage.awaitReplicated(1, 2, 3);
        stage.closeWriters();
        WholeStarts starts = new WholeStarts(cluster, stage);
        starts.logDirOffline();
        starts.stray();
        starts.damagedMetadata();
        starts.rebuiltEligibleLeader();
      }
    }
  }

  private void logDirOffline() throws Exception {
    stage.stop(2);
    Path checkpoint =
        Files.writeString(
            cluster.node(2).dataDirectory().resolve("recovery-point-offset-checkpoint"),
            "0\n2\nfoo 0 1\n");
    expect(2, "log-dir-goes-offline");
    cluster.node(2).start();
    Waiting.until("the broker has ended", WAIT_MS, () -> !cluster.node(2).isRunning());
    Files.delete(checkpoint);
    expect(2, "\"safe\"");
  }

  private void stray() throws Exception {
    Files.delete(stage.directory(Stage.FOO_0, 2).resolve("partition.metadata"));
    expect(2, "renamed-to-stray");
    stage.start(2);
    Waiting.until(
        "the directory is stray",
        WAIT_MS,
        () ->
            DataFiles.list(cluster.node(2).dataDirectory()).stream()
                .anyMatch(path -> path.toString().endsWith("-stray")));
    stage.awaitIsr(1, 2, 3);
  }

  private void damagedMetadata() throws Exception {
    stage.stop(3);
    Path log =
        cluster.node(3).dataDirectory().resolve("__cluster_metadata-0/00000000000000000000.log");
    byte[] damaged = Files.readAllBytes(log);
    int last = damaged.length - 1;
    damaged[last] ^= 1;
    Files.write(log, damaged);
    expect(3, "the metadata log is recovered");
    stage.start(3);
    stage.awaitIsr(1, 2, 3);
    Waiting.until(
        "the damage is cut off and fetched again",
        WAIT_MS,
        () -> Files.readAllBytes(log)[last] != damaged[last]);
  }

  private void rebuiltEligibleLeader() throws Exception {
    stage.stop(1);
    stage.stop(2);
    stage.stop(3);
    stage.deleteReplica(3);
    expect(3, "can be elected leader without");
    stage.start(3);
    stage.awaitLeader(3);
    stage.start(1);
    Waiting.until(
        "the follower has lost its record", WAIT_MS, () -> stage.log(1).batches().isEmpty());
  }

  private void expect(int broker, String words) throws IOException {
    Process logdiff =
        new ProcessBuilder(
                System.getProperty("logdiff.launcher"),
                "start",
                cluster.node(broker).dataDirectory().toString(),
                "--json",
                "-")
            .redirectErrorStream(true)
            .start();
    String said = new String(logdiff.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (!said.contains(words)) {
      throw new IllegalStateException("logdiff does not say " + words + ": " + said);
    }
    System.out.println("logdiff says: " + words);
  }
}
