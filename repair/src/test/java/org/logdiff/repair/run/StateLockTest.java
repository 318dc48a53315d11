package org.logdiff.repair.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One repair of a cluster runs at a time, also beside the script of an earlier release. */
class StateLockTest {
  private static final long DEAD = 999_999_999;

  /** Two processes that run as long as this test does. */
  private static final List<Long> ALIVE =
      List.of(ProcessHandle.current().pid(), ProcessHandle.current().parent().orElseThrow().pid());

  @TempDir Path folder;

  @BeforeEach
  void aKilledRepairHasLeftItsFiles() throws IOException {
    assertTrue(takes("here", DEAD));
    Files.createFile(folder.resolve("claim.here." + DEAD));
  }

  private boolean takes(String place, long pid) {
    try {
      new StateLock(folder, place, pid).take();
      return true;
    } catch (Stop e) {
      assertTrue(e.getMessage().contains("remove " + folder), e.getMessage());
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void atMostOneOfTwoRepairsTakesOverAStaleLock() throws IOException {
    for (int round = 0; round < 100; round++) {
      Files.deleteIfExists(folder.resolve("lock"));
      assertTrue(takes("here", DEAD));
      List<CompletableFuture<Boolean>> both =
          ALIVE.stream()
              .map(pid ->
                  CompletableFuture.supplyAsync(
                      () -> takes("here", pid), job -> new Thread(job).start()))
              .toList();
      assertNotEquals(List.of(true, true), both.stream().map(CompletableFuture::join).toList());
    }
  }

  @Test
  void aRepairThatRunsKeepsItsLockAndItsClaim() throws IOException {
    Path claim = Files.createFile(folder.resolve("claim.here." + ALIVE.get(0)));
    assertFalse(takes("here", ALIVE.get(1)));
    Files.delete(claim);

    assertTrue(takes("here", ALIVE.get(0)));
    assertFalse(takes("here", ALIVE.get(1)));
    assertEquals(ALIVE.get(0) + "\n", Files.readString(folder.resolve("lock")));
  }

  /** The process id of the killed repair is free here, as that of another container usually is. */
  @Test
  void aRepairOnAnotherHostOrInAnotherContainerIsNotTakenForDead() throws IOException {
    assertFalse(takes("other", ALIVE.get(0)));
    Files.delete(folder.resolve("claim.here." + DEAD));
    assertFalse(takes("other", ALIVE.get(0)));
    assertEquals(DEAD + "\n", Files.readString(folder.resolve("lock")));
  }

  @Test
  void aStaleLockOfRelease020IsTakenOver() throws IOException {
    Files.delete(folder.resolve("lock.place"));
    Files.createFile(folder.resolve("claim." + DEAD));
    assertTrue(takes("here", ALIVE.get(0)));
  }

  @Test
  void thePlaceIsThatOfTheReleasedScripts() throws Exception {
    String released =
        "place=\"a.b-$(readlink /proc/self/ns/pid)\"; echo \"${place//[^A-Za-z0-9-]/}\"";
    assertEquals(
        new ProcessBuilder("bash", "-c", released).start().inputReader(UTF_8).readLine(),
        StateLock.ofThisProcess(folder, "a.b").place());
  }
}
