package org.logdiff.brokers.drill;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.TopicPartition;

/** A deduplication tool has made one file of the empty active segments of two idle partitions. */
final class SegmentsLinked implements Mishap {
  private static final String TOPIC = "idle";

  @Override
  public void whileRunning(Scene scene) throws Exception {
    scene.cluster.startAll();
    scene.cluster.create(TOPIC, 2, List.of(scene.cluster.broker), "");
    scene.cluster.await(
        "both logs exist",
        () ->
            LogFiles.entries(scene.cluster.broker).stream()
                    .filter(entry -> entry.getFileName().toString().startsWith(TOPIC))
                    .count()
                == 2);
  }

  @Override
  public void whileStopped(Scene scene) throws Exception {
    Path second = activeSegment(scene, 1);
    Files.delete(second);
    Files.createLink(second, activeSegment(scene, 0));
  }

  private static Path activeSegment(Scene scene, int partition) throws IOException {
    return LogFiles.segments(scene.cluster.broker, new TopicPartition(TOPIC, partition)).get(0);
  }
}
