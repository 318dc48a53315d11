package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.TRACES;

/** Uploads of the tiered topic were switched off, and its local log grows. */
final class UploadsSwitchedOff implements Mishap {
  private static final String SETTING = "remote.log.copy.disable";

  @Override
  public void whileRunning(Scene scene) throws Exception {
    scene.cluster.startAll();
    scene.cluster.configure(TRACES.topic(), SETTING + "=true\nlocal.retention.bytes=-2");
    try (Application application = scene.application()) {
      application.write(TRACES, 100);
    }
  }

  /** The judge then sees whether the topic uploads again. */
  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    scene.expect(
        operator.diskFills(TRACES.topic()).text().contains(SETTING),
        "usage does not name " + SETTING);
  }
}
