package org.logdiff.cli.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.cli.TestConsole;
import org.logdiff.cli.file.EvidenceGuard;

class HistoryFileTest {
  @TempDir Path folder;

  private Optional<Path> of(TestConsole console, Path... examined) {
    return HistoryFile.of(console.console, EvidenceGuard.of(List.of(List.of(examined))));
  }

  @Test
  void itIsTheUsersOwnBelowTheStateDirectory() throws IOException {
    Path file =
        of(new TestConsole(true, Map.of("XDG_STATE_HOME", folder + "/state"))).orElseThrow();
    assertEquals(folder.resolve("state/logdiff/history"), file);
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
  }

  @Test
  void elseItIsBelowTheHome() {
    TestConsole console =
        new TestConsole(true, Map.of("XDG_STATE_HOME", "relative", "HOME", folder.toString()));
    assertEquals(Optional.of(folder.resolve(".local/state/logdiff/history")), of(console));
  }

  @Test
  void withoutAHomeThereIsNoneAndNoComplaint() {
    TestConsole console = new TestConsole(true, Map.of());
    assertTrue(of(console).isEmpty());
    assertEquals("", console.err());
  }

  @Test
  void aHomeThatCannotBeWrittenToIsSaid() throws IOException {
    Path file = Files.createFile(folder.resolve("file"));
    TestConsole console = new TestConsole(true, Map.of("XDG_STATE_HOME", file.toString()));
    assertTrue(of(console).isEmpty());
    assertTrue(console.err().contains("history is not saved"), console.err());
  }

  @Test
  void itNeverLiesInTheEvidence() {
    TestConsole console = new TestConsole(true, Map.of("XDG_STATE_HOME", folder + "/state"));
    assertTrue(of(console, folder).isEmpty());
    assertTrue(console.err().contains("being examined"), console.err());
    assertFalse(Files.exists(folder.resolve("state")));
  }
}
