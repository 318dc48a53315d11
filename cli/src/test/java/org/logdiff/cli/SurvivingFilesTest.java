package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The state file, a report and a backup are written in the same way. */
class SurvivingFilesTest {
  private static final String STATE = "risk --metadata-only --state";
  private static final String REPORT = "compare --report";
  private static final String BACKUP = "collect --whole --to";
  private static final int SERVICE_USER = 10001;

  @TempDir Path folder;
  private WatchedCluster cluster;

  @BeforeEach
  void start() throws IOException {
    folder = folder.toRealPath();
    cluster = new WatchedCluster(folder, 1);
  }

  @AfterEach
  void stop() throws IOException {
    cluster.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {STATE, REPORT, BACKUP})
  void aLinkIsFollowedThoughItsTargetDoesNotExistYet(String command) throws IOException {
    Path volume = Files.createDirectory(folder.resolve("volume"));
    Files.createSymbolicLink(folder.resolve("second"), Path.of("volume/file"));
    Path link = Files.createSymbolicLink(folder.resolve("first"), Path.of("second"));
    run(0, command, link);
    assertTrue(Files.isSymbolicLink(link) && Files.isSymbolicLink(folder.resolve("second")));
    assertTrue(Files.exists(volume.resolve("file")));
  }

  @ParameterizedTest
  @ValueSource(strings = {STATE, REPORT, BACKUP})
  void aLinkIntoALogDirOrToItselfIsRefused(String command) throws IOException {
    Path logDir = Files.createDirectory(folder.resolve("kafka1"));
    Files.createFile(logDir.resolve("meta.properties"));
    run(2, command, Files.createSymbolicLink(folder.resolve("link"), logDir.resolve("file")));
    assertFalse(Files.exists(logDir.resolve("file")));
    run(2, command, Files.createSymbolicLink(folder.resolve("circle"), Path.of("circle")));
  }

  @ParameterizedTest
  @CsvSource({STATE + ", rw-------", REPORT + ", rw-r-----", BACKUP + ", rwx------"})
  void aRunAsRootLeavesEverythingToItsOwner(String command, String mode) throws IOException {
    assumeTrue(Files.getAttribute(folder, "unix:uid").equals(0), "only root can give a file away");
    Path volume = Files.createDirectory(folder.resolve("volume"));
    Path file = volume.resolve("file");
    if (command.equals(BACKUP)) {
      Files.createDirectory(file);
    } else {
      run(0, command, file);
      Files.deleteIfExists(volume.resolve("file.lock")); // as after a restore of the state file
    }
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
    Files.setAttribute(file, "unix:uid", SERVICE_USER);
    Files.setAttribute(file, "unix:gid", SERVICE_USER + 1);
    run(0, command, file);
    assertEquals(mode, PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    for (Path each : below(volume).stream().skip(1).toList()) {
      assertEquals(SERVICE_USER, Files.getAttribute(each, "unix:uid"), each.toString());
      assertEquals(SERVICE_USER + 1, Files.getAttribute(each, "unix:gid"), each.toString());
    }
  }

  private List<String> words(String command, Path file) {
    List<String> words = new ArrayList<>(List.of(command.split(" ")));
    words.addAll(List.of(file.toString(), "--bootstrap-server=" + cluster.brokers.address()));
    return words;
  }

  private void run(int status, String command, Path file) {
    TestConsole test = TestConsole.pipe();
    assertEquals(
        status, Program.run(test.console, words(command, file).toArray(String[]::new)), test::err);
  }

  private static List<Path> below(Path path) throws IOException {
    try (Stream<Path> all = Files.walk(path)) {
      return all.toList();
    }
  }
}
