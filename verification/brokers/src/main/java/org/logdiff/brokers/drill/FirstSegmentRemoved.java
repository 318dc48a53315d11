package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.INVOICES;

import java.nio.file.Files;
import java.nio.file.Path;

/** Somebody has removed the first segment of a replica. The other replica has all records. */
final class FirstSegmentRemoved implements Mishap {
  @Override
  public void whileStopped(Scene scene) throws Exception {
    for (Path file : LogFiles.filesOf(LogFiles.segments(scene.cluster.broker, INVOICES).get(0))) {
      Files.delete(file);
    }
  }

  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    operator.salvage(INVOICES);
  }
}
