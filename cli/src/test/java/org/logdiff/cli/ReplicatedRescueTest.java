package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;

/** {@code salvage} and {@code usage} on partitions that have several replicas. */
class ReplicatedRescueTest {
  private static final String FIRST = "%020d".formatted(0);

  @TempDir Path folder;
  private final TestConsole test = TestConsole.pipe();

  private Sample copy(String name) throws IOException {
    return Samples.named(name).copyTo(folder.resolve("copy"));
  }

  private static List<Path> segment(Path logDir, String name) throws IOException {
    try (Stream<Path> files = Files.list(logDir.resolve("foo-0"))) {
      return files.filter(file -> file.getFileName().toString().startsWith(name)).toList();
    }
  }

  private static void remove(Path logDir, String name) throws IOException {
    for (Path file : segment(logDir, name)) {
      Files.delete(file);
    }
  }

  private int salvage(Path own, Path first, Path second) {
    return Program.run(
        test.console,
        "salvage",
        own.toString(),
        "--partition=foo-0",
        "--out=" + folder.resolve("foo-0"),
        "--beside",
        first.toString(),
        second.toString());
  }

  @Test
  void anIntactReplicaFillsTheHolesBeforeADamagedOne() throws IOException {
    Sample sample = copy("healthy");
    remove(sample.broker("kafka1"), FIRST);
    Path damaged = sample.broker("kafka2").resolve("foo-0/" + FIRST + ".log");
    byte[] bytes = Files.readAllBytes(damaged);
    bytes[bytes.length / 2] ^= 1;
    Files.write(damaged, bytes);
    assertEquals(
        0, salvage(sample.broker("kafka1"), sample.broker("kafka2"), sample.broker("kafka3")));
    assertTrue(test.out().contains("Filled offsets 0-685 from broker 3"), test.out());
  }

  @Test
  void aSegmentThatNoCleanerHasRemovedIsFilled() throws IOException {
    Sample sample = copy("healthy");
    remove(sample.broker("kafka3"), "%020d".formatted(508));
    salvage(sample.broker("kafka3"), sample.broker("kafka1"), sample.broker("kafka2"));
    assertTrue(test.out().contains("Filled offsets 528, 530"), test.out());
  }

  @Test
  void aCopyThatRepairsNothingIsNotToBeInstalled() throws IOException {
    Sample sample = copy("lost-tombstone");
    salvage(sample.broker("kafka2"), sample.broker("kafka1"), sample.broker("kafka3"));
    assertTrue(test.out().contains("Do not put the new directory in place"), test.out());
  }

  @Test
  void expiredSegmentsOfAReplicatedTopicAreMovedAndThenTheStartIsSafe() throws Exception {
    Path logDir = copy("not-compacted").broker("kafka1");
    List<String> settings =
        List.of("--config=retention.ms=3600000", "--config=cleanup.policy=delete");
    JsonNode plan =
        JsonRun.of("usage", logDir, "--make-room", settings.get(0), settings.get(1)).path("plan");
    assertTrue(plan.toString().contains("has not been raised since it stopped"));
    for (JsonNode commands : plan.findValues("commands")) {
      for (JsonNode command : commands) {
        if (!command.asString().startsWith("logdiff ")) {
          ProcessBuilder shell = new ProcessBuilder("sh", "-c", command.asString()).inheritIO();
          shell.environment().put("BROKER_LOG_DIR", logDir.toString());
          shell.environment().put("BACKUP_DIR", folder.toString());
          assertEquals(0, shell.start().waitFor(), command::asString);
        }
      }
    }
    assertEquals(List.of(), segment(logDir, FIRST));
    assertEquals(
        "safe",
        JsonRun.of("start", logDir, settings.get(0), settings.get(1)).path("answer").asString());
  }

  @Test
  void swapFilesThatTheBrokerWillLoadAreNotLeftovers() throws IOException {
    Path logDir = copy("healthy").broker("kafka1");
    for (Path file : segment(logDir, FIRST)) {
      Files.move(file, file.resolveSibling(file.getFileName() + ".swap"));
    }
    JsonNode usage = JsonRun.of("usage", logDir, "--deep");
    assertEquals(0, usage.path("failures").size(), usage::toString);
    assertFalse(usage.toString().contains("left from a deletion"));
    assertTrue(usage.path("notExamined").toString().contains("they are part of the log"));
  }
}
