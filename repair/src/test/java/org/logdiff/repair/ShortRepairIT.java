package org.logdiff.repair;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.brokers.trial.ShortRepairTrial;
import org.logdiff.samples.Effort;

/** The trial {@code short-repair}, on three real brokers. The trial has the assertions. */
@Tag(Effort.EXTERNAL)
@Timeout(1200)
@Tag(Effort.LONG)
class ShortRepairIT {
  @Test
  void thePrintedCommandsRepairEveryReplicaAndHarmNoConsumer(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws Exception {
    ShortRepairTrial.run(folder, Path.of("bin", "logdiff"));
  }
}
