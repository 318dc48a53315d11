package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.INVOICES;
import static org.logdiff.brokers.drill.PreparedClusters.PROFILES;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.logdiff.brokers.cluster.DataFiles;
import org.logdiff.brokers.server.Server;

/** One of three disks is taken out of {@code log.dirs}, or is replaced by an empty one. */
final class DiskGone implements Mishap {
  private final boolean isReplaced;

  DiskGone(boolean isReplaced) {
    this.isReplaced = isReplaced;
  }

  @Override
  public void whileStopped(Scene scene) throws Exception {
    Server broker = scene.cluster.broker;
    List<Path> all = broker.logDirs();
    // The first has the metadata log. Without Kafka's own topics, no drill could read the others.
    Path disk = scene.any(all.stream().skip(1).filter(DiskGone::lacksRemoteLogMetadata).toList());
    if (isReplaced) {
      for (Path directory : LogFiles.list(disk)) {
        LogFiles.partitionOf(directory)
            .filter(partition -> !partition.equals(INVOICES) && !partition.equals(PROFILES))
            .ifPresent(partition -> scene.ledger.destroy(partition, 0, Long.MAX_VALUE));
      }
      DataFiles.delete(disk);
      Files.createDirectory(disk);
      if (!scene.cluster.setup.zooKeeper()) {
        broker.format(Site.ID);
      }
    } else {
      Path unmounted = Files.move(disk, scene.cluster.directory.resolve("unmounted"));
      broker.setLogDirs(all.stream().filter(logDir -> !logDir.equals(disk)).toList());
      scene.byHand.put(
          "restore-missing-files",
          () -> {
            Files.move(unmounted, disk);
            broker.setLogDirs(all);
          });
    }
  }

  private static boolean lacksRemoteLogMetadata(Path logDir) {
    return !Files.exists(logDir.resolve(Site.REMOTE_LOG_METADATA + "-0"));
  }
}
