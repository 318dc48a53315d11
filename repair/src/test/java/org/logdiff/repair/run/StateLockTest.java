package org.logdiff.repair.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One repair of a cluster runs at a time. */
class StateLockTest {
  @TempDir Path folder;

  /** A repair in another process, which runs until it is killed. */
  static final class Holder {
    static void main(String[] arguments) throws IOException {
      StateLock lock = StateLock.take(Path.of(arguments[0]));
      IO.println("locked");
      IO.readln();
      lock.release();
    }
  }

  @Test
  void aRunningRepairKeepsOthersOutAndAKilledOneDoesNot() throws Exception {
    Process other =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Holder.class.getName(),
                folder.toString())
            .start();
    try {
      assertEquals("locked", other.inputReader(UTF_8).readLine());
      String refusal = assertThrows(Stop.class, () -> StateLock.take(folder)).getMessage();
      assertTrue(refusal.contains("repairs this cluster already"), refusal);
    } finally {
      other.destroyForcibly().waitFor();
    }
    StateLock.take(folder).release();
  }

  @Test
  void theLockCanBeTakenAgainOnlyAfterItsRelease() throws IOException {
    StateLock first = StateLock.take(folder);
    assertThrows(Stop.class, () -> StateLock.take(folder));
    first.release();
    StateLock.take(folder).release();
  }
}
