package org.logdiff.repair;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.brokers.trial.rebuilds.RebuildsTrial;
import org.logdiff.samples.Effort;

/**
 * A script repairs two topics on four real brokers while producers write, and proves its result.
 * The trial {@code rebuilds} has the assertions.
 */
@Tag(Effort.EXTERNAL)
@Timeout(1200)
class ProvenRepairIT {
  @Test
  void everyReplicaEndsWithWhatTheProducersWereTold(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws Exception {
    System.setProperty("logdiff.launcher", Path.of("bin", "logdiff").toAbsolutePath().toString());
    RebuildsTrial.main(new String[] {folder.toString(), "four-undisturbed"});
  }
}
