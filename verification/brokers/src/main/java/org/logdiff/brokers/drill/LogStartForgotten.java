package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.ARCHIVE;
import static org.logdiff.brokers.drill.PreparedClusters.EVENTS;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;

/** Records were deleted with DeleteRecords, and the checkpoint of the log start offset is lost. */
final class LogStartForgotten implements Mishap {
  /** Inside the first segment, which therefore stays. */
  private static final long LOG_START_OFFSET = 5;

  private TopicPartition partition;

  @Override
  public void whileRunning(Scene scene) throws Exception {
    partition = scene.take(EVENTS, ARCHIVE);
    scene.cluster.startAll();
    scene
        .cluster
        .admin()
        .deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(LOG_START_OFFSET)))
        .all()
        .get();
    scene.ledger.decide(
        Ledger.Fate.HIDDEN,
        entry -> entry.topicPartition().equals(partition) && entry.offset() < LOG_START_OFFSET);
  }

  @Override
  public void whileStopped(Scene scene) throws Exception {
    Path checkpoint =
        LogFiles.directory(scene.cluster.broker, partition)
            .orElseThrow()
            .resolveSibling("log-start-offset-checkpoint");
    Files.delete(checkpoint);
    scene.byHand.put(
        "find-wrong-file",
        () ->
            Files.write(
                checkpoint,
                List.of(
                    "0",
                    "1",
                    partition.topic() + " " + partition.partition() + " " + LOG_START_OFFSET)));
  }
}
