package org.logdiff.analysis.advice.plan.words;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A shell runs the printed command, and collect fails as it does beside a broker that is down. */
class ExportFromClusterTest {
  private static final String LOGDIFF =
      "logdiff() { if [ \"$1\" = collect ]; then mkdir -p \"$copies/broker-1/foo-0\"; return 2; fi; }; ";

  @TempDir Path backup;

  @Test
  void theExportNeedsOnlyTheReplicaThatItReads() throws IOException, InterruptedException {
    assertEquals(0, statusOfExportFrom(1));
    assertNotEquals(0, statusOfExportFrom(2));
  }

  private int statusOfExportFrom(int nodeId) throws IOException, InterruptedException {
    ProcessBuilder shell =
        new ProcessBuilder(
            "sh", "-ec", LOGDIFF + ClusterWords.exportFromCluster("foo-0", nodeId).text());
    shell.environment().putAll(Map.of("BACKUP_DIR", backup.toString(), "BOOTSTRAP_SERVER", ""));
    return shell.start().waitFor();
  }
}
