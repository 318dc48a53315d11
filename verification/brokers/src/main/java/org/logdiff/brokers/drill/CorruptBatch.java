package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.ACCOUNTS;
import static org.logdiff.brokers.drill.PreparedClusters.ARCHIVE;
import static org.logdiff.brokers.drill.PreparedClusters.EVENTS;
import static org.logdiff.brokers.drill.PreparedClusters.ORDERS_1;
import static org.logdiff.brokers.drill.PreparedClusters.PAYMENTS;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Random;
import org.apache.kafka.common.TopicPartition;

/** The broker crashes, and one batch of a partition without another replica has a wrong byte. */
class CorruptBatch implements Mishap {
  private static final int HEADER_BYTES = 61;

  TopicPartition choose(Scene scene) {
    return scene.take(EVENTS, ORDERS_1, ACCOUNTS, ARCHIVE, PAYMENTS);
  }

  @Override
  public void whileStopped(Scene scene) throws Exception {
    corrupt(scene);
    LogFiles.forgetCleanShutdown(scene.cluster.broker);
  }

  final void corrupt(Scene scene) throws IOException {
    TopicPartition partition = choose(scene);
    LogFiles.Batch batch = scene.any(candidates(scene, partition));
    changeByte(batch, scene.random);
    scene.ledger.destroy(partition, batch.first(), batch.last());
  }

  static void changeByte(LogFiles.Batch batch, Random random) throws IOException {
    byte[] bytes = Files.readAllBytes(batch.file());
    bytes[batch.position() + HEADER_BYTES + random.nextInt(batch.bytes() - HEADER_BYTES)] ^= 1;
    Files.write(batch.file(), bytes);
  }

  List<LogFiles.Batch> candidates(Scene scene, TopicPartition partition) throws IOException {
    return LogFiles.closedBatches(scene.cluster.broker, partition).stream()
        .filter(batch -> !batch.isMarker())
        .toList();
  }
}
