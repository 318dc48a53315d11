package org.logdiff.cli.compare.script;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The lock of {@code state.sh}, which lets one repair of a cluster run at a time. */
class StateLockTest {
  /** Says whether it got the lock, and then holds it until its input ends. */
  private static final String REPAIR =
      """
      set -euo pipefail
      say() { printf '%s\\n' "$*"; }
      stop() { say refused; exit 1; }
      acts=true cluster=a work=$(mktemp -d work.XXXXXX) STATE_DIR=kept
      . ./state.sh
      open_state
      say locked
      cat
      """;

  /** Stands still when it is about to remove the stale lock. */
  private static final String HESITATION =
      "rm() { [[ $* != *kept/lock ]] || { echo hesitates; read -r || :; }; command rm \"$@\"; }\n";

  @TempDir Path folder;

  @BeforeEach
  void aKilledRepairHasLeftItsFiles() throws Exception {
    try (InputStream script = PlanScript.class.getResourceAsStream("state.sh")) {
      Files.copy(script, folder.resolve("state.sh"));
    }
    Process killed = start("");
    assertEquals("locked", next(killed));
    killed.getOutputStream().close();
    killed.waitFor();
    Files.createFile(folder.resolve("kept/claim." + killed.pid()));
  }

  @Test
  void oneOfTwoRepairsTakesOverAStaleLock() throws Exception {
    Process slow = start(HESITATION);
    assertEquals("hesitates", next(slow));
    Process quick = start("");
    String ofQuick = next(quick);
    slow.getOutputStream().close();
    assertEquals(List.of("locked", "refused"), Stream.of(ofQuick, next(slow)).sorted().toList());
    quick.getOutputStream().close();
  }

  @Test
  void aRepairThatRunsKeepsItsLock() throws Exception {
    Process first = start("");
    assertEquals("locked", next(first));
    assertEquals("refused", next(start("")));
    assertEquals(first.pid() + "\n", Files.readString(folder.resolve("kept/lock")));
    first.getOutputStream().close();
  }

  /** The process id of the killed repair is free here, as that of another container usually is. */
  @Test
  void aRepairOnAnotherHostOrInAnotherContainerIsNotTakenForDead() throws Exception {
    String lock = Files.readString(folder.resolve("kept/lock"));
    assertEquals("refused", next(start("HOSTNAME=other\n")));
    assertEquals("refused", next(start("readlink() { echo 'pid:[1]'; }\n")));
    assertEquals(lock, Files.readString(folder.resolve("kept/lock")));
  }

  @Test
  void aClaimOfAnotherContainerStays() throws Exception {
    Files.delete(folder.resolve("kept/lock"));
    Path claim = Files.createFile(folder.resolve("kept/claim.other-pid1.999999999"));
    assertEquals("refused", next(start("")));
    assertTrue(Files.exists(claim));
  }

  @Test
  void aStaleLockOfTheReleasedScriptIsTakenOver() throws Exception {
    Files.delete(folder.resolve("kept/lock.place"));
    Process repair = start("");
    assertEquals("locked", next(repair));
    repair.getOutputStream().close();
  }

  private Process start(String before) throws IOException {
    return new ProcessBuilder("bash", "-c", before + REPAIR)
        .directory(folder.toFile())
        .redirectErrorStream(true)
        .start();
  }

  private static String next(Process repair) throws IOException {
    return repair.inputReader(UTF_8).readLine();
  }
}
