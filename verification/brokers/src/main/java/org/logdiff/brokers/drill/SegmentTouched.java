package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.EVENTS;
import static org.logdiff.brokers.drill.PreparedClusters.PAYMENTS;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** To force a roll, somebody has created an empty segment inside the active one. */
final class SegmentTouched implements Mishap {
  @Override
  public void whileStopped(Scene scene) throws Exception {
    List<Path> segments = LogFiles.segments(scene.cluster.broker, scene.take(EVENTS, PAYMENTS));
    Path active = segments.get(segments.size() - 1);
    Files.createFile(active.resolveSibling("%020d.log".formatted(LogFiles.baseOffset(active) + 1)));
  }
}
