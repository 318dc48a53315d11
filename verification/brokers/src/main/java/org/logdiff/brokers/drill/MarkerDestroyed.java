package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.PAYMENTS;

import java.nio.file.Files;
import java.util.Arrays;

/** The broker crashes, and a COMMIT or ABORT marker of the only replica is all zeros. */
final class MarkerDestroyed implements Mishap {
  @Override
  public void reserve(Scene scene) {
    scene.take(PAYMENTS);
  }

  @Override
  public void whileStopped(Scene scene) throws Exception {
    LogFiles.Batch marker =
        scene.any(
            LogFiles.closedBatches(scene.cluster.broker, PAYMENTS).stream()
                .filter(LogFiles.Batch::isMarker)
                .toList());
    byte[] bytes = Files.readAllBytes(marker.file());
    Arrays.fill(bytes, marker.position(), marker.position() + marker.bytes(), (byte) 0);
    Files.write(marker.file(), bytes);
    LogFiles.forgetCleanShutdown(scene.cluster.broker);
  }
}
