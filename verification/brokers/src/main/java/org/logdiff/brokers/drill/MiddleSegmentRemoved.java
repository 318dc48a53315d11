package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.ARCHIVE;
import static org.logdiff.brokers.drill.PreparedClusters.EVENTS;
import static org.logdiff.brokers.drill.PreparedClusters.ORDERS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.TopicPartition;

/** Somebody has removed a segment from the middle of a partition without another replica. */
final class MiddleSegmentRemoved implements Mishap {
  @Override
  public void whileStopped(Scene scene) throws Exception {
    remove(scene, scene.take(EVENTS, ORDERS, ARCHIVE));
  }

  static void remove(Scene scene, TopicPartition partition) throws IOException {
    List<Path> segments = LogFiles.segments(scene.cluster.broker, partition);
    int index = 1 + scene.random.nextInt(segments.size() - 2);
    for (Path file : LogFiles.filesOf(segments.get(index))) {
      Files.delete(file);
    }
    scene.ledger.destroy(
        partition,
        LogFiles.baseOffset(segments.get(index)),
        LogFiles.baseOffset(segments.get(index + 1)) - 1);
  }
}
