package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.IMAGES;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.server.Server;

/**
 * A topic is deleted while {@code collect --whole} fetches it. The backup must fail, and the
 * operator then gets the records back from the broker's {@code -delete} directories.
 */
final class DeletedDuringBackup implements Mishap {
  /** One more than logdiff fetches at once. At 1 MiB per second, the last waits four seconds. */
  private static final int PARTITIONS = 4;

  private static final int RECORDS = 10;

  private final boolean isCreatedAgain;

  DeletedDuringBackup(boolean isCreatedAgain) {
    this.isCreatedAgain = isCreatedAgain;
  }

  @Override
  public void whileRunning(Scene scene) throws Exception {
    Site cluster = scene.cluster;
    cluster.startAll();
    create(cluster);
    try (Application application = scene.application()) {
      for (int partition = 0; partition < PARTITIONS; partition++) {
        application.write(new TopicPartition(IMAGES, partition), RECORDS);
      }
    }
    Path backups = Files.createDirectory(cluster.directory.resolve("backups"));
    Terminal.Result result =
        scene.terminal.run(
            "exec logdiff collect --bootstrap-server \"$BOOTSTRAP_SERVER\" --whole --io-nice 1M --to backups/whole --topic "
                + IMAGES,
            Map.of(),
            logdiff -> {
              cluster.await("the fetch has begun", () -> hasRecords(backups) || !logdiff.isAlive());
              Server.signal(logdiff, "STOP");
              cluster.delete(IMAGES);
              if (isCreatedAgain) {
                create(cluster);
              }
              Server.signal(logdiff, "CONT");
            });
    scene.expect(
        result.status() == 2 && result.printed().matches("(?s).*" + IMAGES + ".*deleted.*"),
        "collect ends with %d, and says: %s".formatted(result.status(), result.firstLine()));
  }

  private static void create(Site cluster) throws Exception {
    cluster.create(IMAGES, PARTITIONS, List.of(cluster.broker), "segment.bytes=1048576");
  }

  private static boolean hasRecords(Path backups) throws IOException {
    try (Stream<Path> files = Files.walk(backups)) {
      return files
          .map(Path::toFile)
          .anyMatch(
              file -> file.getPath().matches(".*/" + IMAGES + "-0/.*log") && file.length() > 0);
    } catch (UncheckedIOException e) {
      return false; // logdiff has just renamed or removed a file
    }
  }

  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    if (isCreatedAgain) {
      operator.topicWasCreatedAgain(IMAGES);
    } else {
      operator.topicWasDeleted(IMAGES);
    }
  }
}
