package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.INVOICES;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.cluster.DataFiles;
import org.logdiff.brokers.cluster.EvidenceCopy;

/** The broker's volume is restored from a snapshot that is older than one of its topics. */
final class OldSnapshot implements Mishap {
  private static final TopicPartition REFUNDS = new TopicPartition("refunds", 0);

  @Override
  public void whileRunning(Scene scene) throws Exception {
    Site cluster = scene.cluster;
    EvidenceCopy.copyTree(cluster.broker.home(), snapshot(scene));
    cluster.startAll();
    cluster.create(REFUNDS.topic(), 1, List.of(cluster.broker), "");
    try (Application application = scene.application()) {
      application.write(REFUNDS, 40);
      application.write(INVOICES, 40);
    }
  }

  @Override
  public void whileStopped(Scene scene) throws Exception {
    DataFiles.delete(scene.cluster.broker.home());
    Files.move(snapshot(scene), scene.cluster.broker.home());
    scene.ledger.destroy(REFUNDS, 0, Long.MAX_VALUE);
  }

  private static Path snapshot(Scene scene) {
    return scene.cluster.directory.resolve("snapshot");
  }
}
