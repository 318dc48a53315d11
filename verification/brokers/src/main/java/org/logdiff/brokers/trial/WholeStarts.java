package org.logdiff.brokers.trial;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.cluster.DataFiles;
import org.logdiff.brokers.cluster.EvidenceCopy;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.Server;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/**
 * Damages the log dirs of stopped brokers, asks {@code logdiff start}, starts them, and sees that
 * they do what it has said. Keeps the log dirs as they were before each start, and what the broker
 * did, in {@code samples/starts}.
 *
 * <pre>WholeStarts EMPTY_DIRECTORY</pre>
 */
public final class WholeStarts {
  private static final long WAIT_MS = 180_000;

  private final Cluster cluster;
  private final Stage stage;
  private Path sample;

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
        starts.slimCopy();
        starts.abandonedFuture();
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
            cluster.node(2).home().resolve("recovery-point-offset-checkpoint"), "0\n2\nfoo 0 1\n");
    expect(2, "log-dir-goes-offline");
    keep("log-dir-offline", 2);
    cluster.node(2).start();
    Waiting.until("the broker has ended", WAIT_MS, () -> !cluster.node(2).isRunning());
    seen(2, "log-dir-goes-offline", "ends");
    Files.delete(checkpoint);
    expect(2, "\"safe\"");
  }

  /** Neither on the whole of it, nor on one partition that somebody has "restored" from it. */
  private void slimCopy() throws Exception {
    Server broker = cluster.node(2);
    Path aside = Files.createDirectories(cluster.aside());
    run(
        System.getProperty("logdiff.launcher"),
        "collect",
        broker.home().toString(),
        "--to",
        aside + "/slim.tar.zst");
    run("tar", "-xf", aside + "/slim.tar.zst", "-C", aside.toString());
    for (String part : List.of("", "foo-0")) {
      Path place = broker.home().resolve(part);
      Path kept = Files.move(place, aside.resolve("kept"));
      EvidenceCopy.copyTree(aside.resolve(broker.name()).resolve(part), place);
      broker.start();
      Waiting.until("the broker has refused the slim copy", WAIT_MS, () -> !broker.isRunning());
      DataFiles.delete(place);
      Files.move(kept, place);
    }
    System.out.println("no broker starts on a slim copy");
  }

  /**
   * As if it had stopped in a move between log dirs, after the controller has assigned the new one.
   */
  private void abandonedFuture() throws Exception {
    Server broker = cluster.node(2);
    Path first = broker.home();
    Path second = Files.createDirectory(first.resolveSibling("kafka2-disk2"));
    Files.writeString(
        second.resolve("meta.properties"),
        Files.readString(first.resolve("meta.properties"))
            .replaceAll("directory.id=.*", "directory.id=" + Uuid.randomUuid()));
    Path current = Files.move(first.resolve("foo-0"), second.resolve("foo-0"));
    Path future = Files.createDirectory(first.resolve("foo-0." + "0".repeat(32) + "-future"));
    Files.copy(current.resolve("partition.metadata"), future.resolve("partition.metadata"));
    Files.createFile(future.resolve("0".repeat(20) + ".log"));
    keep("abandoned-future", 2);
    EvidenceCopy.copyTree(second, sample.resolve(second.getFileName()));
    stage.start(2, Map.of("log.dirs", first + "," + second));
    Waiting.until(
        "the future has replaced the replica",
        WAIT_MS,
        () -> !Files.exists(current) && !Files.exists(future));
    seen(2, "start-loses-records", "deletes foo-0, and gives the empty future directory its name");
    stage.awaitIsr(1, 2, 3);
    stage.stop(2);
    withoutTheFuture(first.resolve("foo-0"), current);
    broker.settings.putAll(Map.of("log.dirs", first.toString()));
  }

  /** What the advice leaves: the replica alone, in another log dir than the metadata says. */
  private void withoutTheFuture(Path assigned, Path other) throws Exception {
    Files.move(assigned, other);
    // A replica that is deleted and fetched again would lack this.
    Path token = Files.createFile(other.resolve("token"));
    stage.start(2);
    stage.awaitIsr(1, 2, 3);
    stage.stop(2);
    Files.delete(token);
    Files.move(other, assigned);
    System.out.println("without the future directory the replica stays");
  }

  private void stray() throws Exception {
    Files.delete(stage.directory(Stage.FOO_0, 2).resolve("partition.metadata"));
    expect(2, "renamed-to-stray");
    keep("stray-directory", 2);
    stage.start(2);
    Waiting.until(
        "the directory is stray",
        WAIT_MS,
        () ->
            DataFiles.list(cluster.node(2).home()).stream()
                .anyMatch(path -> path.toString().endsWith("-stray")));
    seen(2, "start-loses-records", "renames foo-0 to -stray");
    stage.awaitIsr(1, 2, 3);
  }

  private void damagedMetadata() throws Exception {
    stage.stop(3);
    Path log = cluster.node(3).home().resolve("__cluster_metadata-0/00000000000000000000.log");
    byte[] damaged = Files.readAllBytes(log);
    int last = damaged.length - 1;
    damaged[last] ^= 1;
    Files.write(log, damaged);
    expect(3, "log recovery on the metadata log");
    keep("damaged-metadata", 3);
    stage.start(3);
    stage.awaitIsr(1, 2, 3);
    Waiting.until(
        "the damage is cut off and fetched again",
        WAIT_MS,
        () -> Files.readAllBytes(log)[last] != damaged[last]);
    seen(3, "start-loses-records", "truncates the metadata log");
  }

  private void rebuiltEligibleLeader() throws Exception {
    stage.stop(1);
    stage.stop(2);
    stage.stop(3);
    stage.deleteReplica(3);
    expect(3, "can be elected leader without");
    keep("rebuilt-eligible-leader", 3);
    stage.start(3);
    stage.awaitLeader(3);
    stage.start(1);
    Waiting.until(
        "the follower has lost its record", WAIT_MS, () -> stage.log(1).batches().isEmpty());
    seen(3, "start-loses-records", "leads foo-0, and its follower truncates to nothing");
  }

  private void keep(String name, int broker) throws IOException {
    sample = Path.of("samples", "starts", name);
    DataFiles.delete(sample);
    new EvidenceCopy(Files.createDirectories(sample)).add(cluster.node(broker), true);
    // A broker that has failed leaves its indexes at their full size.
    try (Stream<Path> files = Files.walk(sample)) {
      for (Path file : files.toList()) {
        if (file.toString().endsWith("index") && Files.size(file) > 1 << 20) {
          Files.write(file, new byte[0]);
        }
      }
    }
  }

  private void seen(int broker, String finding, String what) throws IOException {
    Files.write(
        sample.resolve("truth.properties"),
        List.of(
            "seen=the broker " + what,
            "processStarts=" + cluster.node(broker).isRunning(),
            "finding=" + finding));
  }

  private static void run(String... command) throws IOException, InterruptedException {
    if (new ProcessBuilder(command).inheritIO().start().waitFor() != 0) {
      throw new IOException("failed: " + List.of(command));
    }
  }

  private void expect(int broker, String words) throws IOException {
    Process logdiff =
        new ProcessBuilder(
                System.getProperty("logdiff.launcher"),
                "start",
                cluster.node(broker).home().toString(),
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
