package org.logdiff.analysis.advice.plan.words;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.storage.internals.checkpoint.OffsetCheckpointFile;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the printed commands on files that Kafka's own class writes and reads. */
class CheckpointEntriesTest {
  private static final String CLEANER = "cleaner-offset-checkpoint";
  private static final String LOG_START = "log-start-offset-checkpoint";
  private static final TopicPartition FOO = new TopicPartition("foo", 0);
  private static final TopicPartition BAR = new TopicPartition("bar", 0);
  private static final Command RESET_FOO = CheckpointEntries.resetCleaner(List.of("foo-0"));

  @TempDir Path folder;
  private Path logDir;

  @BeforeEach
  void createLogDir() throws IOException {
    logDir = Files.createDirectory(folder.resolve("log dir"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"sh", "bash", "busybox"})
  void onlyTheNamedPartitionsLoseTheirEntries(String shell) throws Exception {
    assumeTrue(run("sh", Command.of("command -v " + shell)) == 0, shell + " is not installed");
    Map<TopicPartition, Long> others =
        Map.of(
            new TopicPartition("a.b", 10), 1L,
            new TopicPartition("a.b", 2), Long.MAX_VALUE,
            new TopicPartition("aXb", 1), 3L,
            new TopicPartition("a.b.c", 1), 4L,
            new TopicPartition("c.a.b", 1), 5L,
            new TopicPartition("a.b-1", 1), 6L,
            new TopicPartition("b", 1), 7L);
    Map<TopicPartition, Long> all = new HashMap<>(others);
    all.put(new TopicPartition("a.b", 1), 8L);
    all.put(new TopicPartition("-x", 0), 9L);
    file(CLEANER).write(all);
    for (int time = 1; time <= 2; time++) {
      assertEquals(0, run(shell, CheckpointEntries.resetCleaner(List.of("-x-0", "a.b-1", "z-0"))));
      assertEquals(others, file(CLEANER).read());
    }

    List<String> rest = others.keySet().stream().map(Object::toString).toList();
    assertEquals(0, run(shell, CheckpointEntries.resetCleaner(rest)));
    assertEquals("0\n0\n", Files.readString(logDir.resolve(CLEANER)));
    assertFalse(Files.exists(logDir.resolve(CLEANER + ".new")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"sh", "busybox"})
  void theFileKeepsItsOwnerAndMode(String shell) throws Exception {
    assumeTrue(run("sh", Command.of("command -v " + shell)) == 0, shell + " is not installed");
    file(CLEANER).write(Map.of(FOO, 7L, BAR, 8L));
    Path file = logDir.resolve(CLEANER);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw----"));
    if (Files.getAttribute(file, "unix:uid").equals(0)) {
      Files.setAttribute(file, "unix:uid", 1001);
      Files.setAttribute(file, "unix:gid", 1002);
    }
    Map<String, Object> before = Files.readAttributes(file, "unix:uid,gid,mode");
    assertEquals(0, run(shell, RESET_FOO));
    assertEquals(Map.of(BAR, 8L), file(CLEANER).read());
    assertEquals(before, Files.readAttributes(file, "unix:uid,gid,mode"));
  }

  @Test
  void aMissingOrEmptyFileStaysSoButAMissingLogDirIsAnError() throws Exception {
    assertEquals(0, run("sh", RESET_FOO));
    assertFalse(Files.exists(logDir.resolve(CLEANER)));
    Files.createFile(logDir.resolve(CLEANER));
    assertEquals(0, run("sh", RESET_FOO));
    assertEquals(0, Files.size(logDir.resolve(CLEANER)));
    logDir = folder.resolve("mistyped");
    assertNotEquals(0, run("sh", RESET_FOO));
  }

  @Test
  void aDirectoryIsMovedOnlyOnceItsEntryIsGone() throws Exception {
    Path directory = Files.createDirectory(logDir.resolve("foo-0"));
    file(CLEANER).write(Map.of(FOO, 7L, BAR, 8L));
    Command move = HostCommands.moveReplicasAway(List.of("foo-0")).get(0);
    assertNotEquals(0, run("sh", Command.of("cp() { false; };").and(move.parts())));
    assertTrue(Files.exists(directory));
    assertEquals(Map.of(FOO, 7L, BAR, 8L), file(CLEANER).read());

    assertEquals(0, run("sh", move));
    assertFalse(Files.exists(directory));
    assertEquals(Map.of(BAR, 8L), file(CLEANER).read());
  }

  @Test
  void manyDirectoriesAreMovedWithTheirEntries() throws Exception {
    List<String> names = IntStream.range(0, 40).mapToObj(each -> "foo-" + each).toList();
    Map<TopicPartition, Long> entries = new HashMap<>(Map.of(BAR, 8L));
    for (int each = 0; each < names.size(); each += 2) {
      Files.createDirectory(logDir.resolve(names.get(each)));
      entries.put(new TopicPartition("foo", each), 7L);
    }
    file(CLEANER).write(entries);
    Command move = HostCommands.moveReplicasAway(names).get(0);
    PartitionLists lists =
        new PartitionLists(List.of(new AdviceBuilder("Move").say("Move them.", move).build()));
    Command shortened = lists.shortened(move);
    assertFalse(shortened.text().contains("foo-"));
    assertEquals(0, run("sh", lists.definitions().get(0).then(shortened)));
    assertEquals(Map.of(BAR, 8L), file(CLEANER).read());
    assertFalse(Files.exists(logDir.resolve("foo-38")));
  }

  @Test
  void aStrayDirectoryInheritsNoEntryOfTheLogThatItReplaces() throws Exception {
    Files.createDirectory(logDir.resolve("foo-0"));
    Files.createDirectories(logDir.resolve("foo-0.1-stray/records"));
    file(CLEANER).write(Map.of(FOO, 7L, BAR, 8L));
    file(LOG_START).write(Map.of(FOO, 5L, BAR, 6L));
    Command put = HostCommands.putInPlace("foo-0.1-stray", "foo-0");
    assertEquals(0, run("sh", put));
    assertEquals(Map.of(BAR, 8L), file(CLEANER).read());
    assertEquals(Map.of(BAR, 6L), file(LOG_START).read());

    file(LOG_START).write(Map.of(FOO, 3L));
    assertNotEquals(0, run("sh", put));
    assertEquals(Map.of(FOO, 3L), file(LOG_START).read());
    assertTrue(Files.exists(logDir.resolve("foo-0/records")));
  }

  @Test
  void restoredSegmentsAreCompactedAgain() throws Exception {
    Path directory = Files.createDirectory(logDir.resolve("foo-0"));
    Files.createFile(directory.resolve("0.log.deleted"));
    file(CLEANER).write(Map.of(FOO, 7L));
    assertEquals(0, run("sh", HostCommands.undelete("foo-0", List.of("foo-0/0.log.deleted"))));
    assertEquals(Map.of(), file(CLEANER).read());
    assertTrue(Files.exists(directory.resolve("0.log")));
  }

  @Test
  void thePageThatTheStepsNameHasTheSameCommand() throws IOException {
    String page = Files.readString(Path.of("../docs/findings/cleaner-checkpoint-out-of-range.md"));
    assertTrue(page.replaceAll(" \\\\\n +", " ").contains(RESET_FOO.text()));
  }

  private OffsetCheckpointFile file(String name) throws IOException {
    return new OffsetCheckpointFile(logDir.resolve(name).toFile(), new LogDirFailureChannel(1));
  }

  private int run(String shell, Command command) throws IOException, InterruptedException {
    String onlyBusyBox =
        "mkdir -p bin && busybox --install -s \"$PWD/bin\" && PATH=$PWD/bin exec sh -euc \"$0\"";
    ProcessBuilder builder =
        shell.equals("busybox")
            ? new ProcessBuilder("sh", "-c", onlyBusyBox, command.text())
            : new ProcessBuilder(shell, "-euc", command.text());
    builder.environment().put("BROKER_LOG_DIR", logDir.toString());
    builder.environment().put("BACKUP_DIR", folder.toString());
    return builder
        .directory(folder.toFile())
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .start()
        .waitFor();
  }
}
