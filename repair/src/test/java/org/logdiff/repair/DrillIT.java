package org.logdiff.repair;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.brokers.drill.Drills;
import org.logdiff.samples.Effort;

/** Two of the drills of {@code tools/drill}, on copies of one real broker. */
@Tag(Effort.EXTERNAL)
@Tag(Effort.LONG)
class DrillIT {
  @Test
  void noRecordIsLostByFollowingTheAdvice(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder)
      throws Exception {
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    Drills drills =
        new Drills(
            folder,
            Path.of("bin", "logdiff"),
            new PrintStream(printed, true, StandardCharsets.UTF_8));
    assertTrue(
        drills.run("4.4/corrupt-batch", "4.4/marker-destroyed"),
        () -> printed.toString(StandardCharsets.UTF_8));
  }
}
