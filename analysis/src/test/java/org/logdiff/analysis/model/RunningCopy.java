package org.logdiff.analysis.model;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Copies the log dirs of {@link OneFault}'s running brokers as tar does: it lists a directory once,
 * and reads its files one by one. The brokers and the files come in any order. Meanwhile the
 * producers write, and Kafka's own cleaner works.
 */
public final class RunningCopy {
  private final OneFault cluster;
  private final Random random;
  private final boolean isCompactionPaused;

  /** Out of 100 files, after how many the cluster moves on. */
  private final int slowness;

  /** During the copy of one broker. Each move makes more files to copy. */
  private int movesLeft;

  private RunningCopy(OneFault cluster, long seed, boolean isCompactionPaused) {
    this.cluster = cluster;
    this.isCompactionPaused = isCompactionPaused;
    random = new Random(seed * 31);
    slowness = List.of(2, 6, 20).get(random.nextInt(3));
  }

  /**
   * A cluster, and the directories that each have its log dirs {@code kafka1} to {@code kafka3}.
   */
  public record Copies(OneFault cluster, List<Path> directories) {}

  /** One copy of a healthy cluster. */
  public static Copies ofHealthy(long seed, Path into) {
    return of(seed, List.of(into), cluster -> {}).orElseThrow();
  }

  /**
   * Two copies after a fault, the second while compaction is paused; empty if Kafka cannot go on
   * with that fault.
   */
  public static Optional<Copies> after(FileFault fault, long seed, Path into) {
    return of(
        seed,
        List.of(into.resolve("first"), into.resolve("second")),
        cluster -> cluster.suffer(fault, FileFault.Place.values()[(int) (seed % 3)]));
  }

  private static Optional<Copies> of(long seed, List<Path> directories, OneFault.Mishap before) {
    return OneFault.live(
            seed,
            true,
            false,
            cluster -> {
              before.happenTo(cluster);
              for (Path directory : directories) {
                new RunningCopy(cluster, seed, !directory.equals(directories.get(0)))
                    .copyTo(directory);
              }
            })
        .map(cluster -> new Copies(cluster, directories));
  }

  private void copyTo(Path directory) throws IOException, GeneralSecurityException {
    for (KafkaReplica replica : shuffled(cluster.running().stream())) {
      replica.checkpoint();
      movesLeft = 5;
      copy(replica, replica.logDir, directory.resolve(replica.logDir.getFileName().toString()));
    }
  }

  private void copy(KafkaReplica replica, Path from, Path to)
      throws IOException, GeneralSecurityException {
    if (Files.isDirectory(from)) {
      Files.createDirectories(to);
      try (Stream<Path> entries = Files.list(from)) {
        for (Path entry : shuffled(entries.filter(RunningCopy::isKept).sorted())) {
          copy(replica, entry, to.resolve(entry.getFileName().toString()));
        }
      }
      return;
    }
    if (random.nextInt(100) < slowness && movesLeft-- > 0) {
      cluster.traffic(random.nextInt(1, 15));
      for (KafkaReplica each : cluster.running()) {
        if (random.nextBoolean() && !isCompactionPaused) {
          each.clean();
        }
      }
      replica.checkpoint();
    }
    if (Files.exists(from)) {
      Files.copy(from, to);
      Files.setLastModifiedTime(to, FileTime.fromMillis(cluster.nowMs()));
    }
  }

  /** Kafka's scheduler would have removed the segments that the cleaner has replaced. */
  private static boolean isKept(Path file) {
    return !file.toString().endsWith(".deleted");
  }

  private <T> List<T> shuffled(Stream<T> elements) {
    List<T> all = new ArrayList<>(elements.toList());
    Collections.shuffle(all, random);
    return all;
  }
}
