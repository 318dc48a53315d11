package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.ARCHIVE;
import static org.logdiff.brokers.drill.PreparedClusters.EVENTS;
import static org.logdiff.brokers.drill.PreparedClusters.ORDERS;
import static org.logdiff.brokers.drill.PreparedClusters.ORDERS_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.server.Server;

/** People and tools have left files in the log dirs, and have damaged some of the small ones. */
final class LogDirsLittered implements Mishap {
  private static final String FIRST = "0".repeat(20);
  private static final byte[] APPLE_DOUBLE = Arrays.copyOf(new byte[] {0, 5, 22, 7, 0, 2}, 163);

  private Server broker;

  @Override
  public void whileStopped(Scene scene) throws Exception {
    broker = scene.cluster.broker;
    Files.createDirectory(broker.logDirs().get(1).resolve("old-backup"));
    Files.write(directory(EVENTS).resolve("._" + FIRST + ".log"), APPLE_DOUBLE);
    Files.writeString(
        broker.logDirs().get(2).resolve("recovery-point-offset-checkpoint"), "0\n9\n");
    Files.delete(directory(ARCHIVE).resolve("partition.metadata"));
    copyBeginning(
        directory(ORDERS), LogFiles.otherLogDir(broker, ORDERS).resolve(ORDERS.toString()));

    // The controller has assigned the partition to the log dir of its unfinished copy.
    Path assigned = directory(ORDERS_1);
    Path moved =
        Files.move(assigned, LogFiles.otherLogDir(broker, ORDERS_1).resolve(ORDERS_1.toString()));
    copyBeginning(moved, assigned.resolveSibling(ORDERS_1 + "." + "1".repeat(32) + "-future"));

    Path metadata = broker.logDirs().get(0).resolve("__cluster_metadata-0");
    Files.writeString(metadata.resolve("quorum-state"), "{");
    Files.writeString(metadata.resolve("%020d-%010d.checkpoint".formatted(20, 1)), "x".repeat(200));
  }

  private Path directory(TopicPartition partition) {
    return LogFiles.directory(broker, partition).orElseThrow();
  }

  private static void copyBeginning(Path source, Path target) throws IOException {
    Files.createDirectory(target);
    for (Path file : LogFiles.list(source)) {
      String name = file.getFileName().toString();
      if (name.startsWith(FIRST) || !name.startsWith("0")) {
        Files.copy(file, target.resolve(name), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }
}
