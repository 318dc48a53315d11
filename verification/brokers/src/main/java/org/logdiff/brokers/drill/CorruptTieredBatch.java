package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.TRACES;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.apache.kafka.common.TopicPartition;

/**
 * The corrupt batch is in a segment that waits for its upload, and the shutdown is clean. The judge
 * sees whether the repaired partition uploads again.
 */
final class CorruptTieredBatch extends CorruptBatch {
  private long firstWaiting;

  @Override
  public void whileRunning(Scene scene) throws Exception {
    firstWaiting = scene.ledger.of(TRACES).size();
    Files.createFile(scene.cluster.uploadGate());
    scene.cluster.startAll();
    try (Application application = scene.application()) {
      application.write(TRACES, 120);
    }
  }

  @Override
  public void whileStopped(Scene scene) throws Exception {
    corrupt(scene);
    Files.delete(scene.cluster.uploadGate());
  }

  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    operator.salvage(TRACES);
  }

  @Override
  TopicPartition choose(Scene scene) {
    return TRACES;
  }

  @Override
  List<LogFiles.Batch> candidates(Scene scene, TopicPartition partition) throws IOException {
    return super.candidates(scene, partition).stream()
        .filter(batch -> batch.first() >= firstWaiting)
        .toList();
  }
}
