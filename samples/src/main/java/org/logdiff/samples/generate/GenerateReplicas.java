package org.logdiff.samples.generate;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Writes the replicas of a topic's partitions, {@code foo-0} and so on, as brokers would hold them.
 */
public final class GenerateReplicas {
  private static final String DIRECTORY = "directory";
  private static final Set<String> NAMES =
      Set.of(
          "shape",
          "seed",
          "replicas",
          "partitions",
          "records",
          "bytes",
          "value-bytes",
          "key-bytes",
          "versions",
          "records-per-batch",
          "tombstone-every",
          "producers",
          "epochs",
          "indexes",
          "segment-bytes",
          "codec");
  private static final Set<String> FLAGS = Set.of("lost-tombstone", "old-protocol");

  private GenerateReplicas() {}

  /**
   * Runs the program. Exits with 2 if the arguments are wrong.
   *
   * @param arguments see samples/README.md
   */
  public static void main(String[] arguments) throws IOException {
    ReplicaOptions options;
    try {
      options = options(arguments);
      requireEmpty(options.directory());
    } catch (IllegalArgumentException e) {
      System.err.println("generate-replicas: " + e.getMessage());
      System.exit(2);
      return;
    }
    generate(options);
    if (options.losesTombstone()) {
      History history = new History(options, 0);
      System.out.println(
          "kafka"
              + options.replicas()
              + " never received the tombstone at "
              + history.lostTombstone()
              + " of the value at "
              + history.orphan()
              + ", key "
              + history.keyText(history.orphan()));
    }
  }

  /**
   * Reads the program's arguments.
   *
   * @throws IllegalArgumentException if they are wrong
   */
  public static ReplicaOptions options(String... arguments) {
    return ReplicaOptions.of(new Arguments(arguments, DIRECTORY, NAMES, FLAGS));
  }

  /** Writes all replicas. What is lost is lost in each partition. */
  public static void generate(ReplicaOptions options) throws IOException {
    if (options.shape().isBusy()) {
      new BusyCluster(options).write();
      return;
    }
    for (int replica = 0; replica < options.replicas(); replica++) {
      LogDirFiles files = new LogDirFiles(options, replica);
      if (options.shape() == Shape.LARGE) {
        for (int partition = 0; partition < options.partitions(); partition++) {
          new CleanerCycleWriter(options, replica, partition).write(files);
        }
      } else if (options.shape().hasOutage()) {
        OutageWriter.writeAll(options, replica, files);
      } else {
        for (int partition = 0; partition < options.partitions(); partition++) {
          new ReplicaWriter(options, replica, partition).write(files);
        }
      }
      if (options.shape() == Shape.CLUSTER) {
        ClusterHistory.write(options, files);
      }
      files.write();
    }
  }

  private static void requireEmpty(Path directory) throws IOException {
    if (directory.toString().isEmpty()) {
      throw new IllegalArgumentException("name a directory to write to");
    }
    if (!Files.exists(directory)) {
      return;
    }
    try (Stream<Path> entries = Files.list(directory)) {
      if (entries.findAny().isPresent()) {
        throw new IllegalArgumentException(directory + ": is not empty");
      }
    }
  }
}
