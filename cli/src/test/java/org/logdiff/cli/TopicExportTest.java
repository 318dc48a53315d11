package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The export of whole topics. In samples/usage, the topic events has three partitions. */
class TopicExportTest {
  private static final Path USAGE = Path.of("samples", "usage", "kafka1");
  private static final String DELETE = "." + "a".repeat(32) + "-delete";

  @TempDir Path temporary;
  private TestConsole console;

  @Test
  void aTopicIsItsPartitionsInOrder() {
    StringBuilder expected = new StringBuilder();
    for (int partition = 0; partition < 3; partition++) {
      expected.append(export(0, USAGE, "-p", "events-" + partition));
    }
    assertFalse(expected.isEmpty());
    assertEquals(expected.toString(), export(0, USAGE, "--topic", "ev*"));
    says(console.err(), "of 3 partitions exported");
  }

  @Test
  void aDirectoryGetsAFileForEachPartitionAndIsNotUsedTwice() throws IOException {
    Path out = temporary.resolve("out");
    says(export(0, USAGE, "-t", "events", "--as", "kcat", "--out", out), "for partition in 0 1 2");
    try (Stream<Path> files = Files.list(out)) {
      assertEquals(
          List.of("events-0.kcat", "events-1.kcat", "events-2.kcat"),
          files.map(file -> file.getFileName().toString()).sorted().toList());
    }
    export(2, USAGE, "-t", "events", "--as", "kcat", "--out", out);
    says(console.err(), "not an empty directory");
    export(2, USAGE, "-t", "events", "--out", USAGE + "/new/");
    export(2, USAGE, "-t", "event");
    says(console.err(), "similar names: events");
  }

  @Test
  void aPartitionThatNoDirectoryHasMakesTheExportIncomplete() throws IOException {
    Path logDir = copy();
    Files.move(logDir.resolve("events-2"), temporary.resolve("cluster/elsewhere"));
    JsonNode report =
        json(export(3, logDir, "-t", "events", "--out", temporary.resolve("out"), "--json", "-"));
    assertEquals(
        "[{\"partition\":\"events-2\",\"replicas\":[1]}]",
        report.get("absentPartitions").toString());
    assertFalse(report.get("complete").asBoolean());
    export(0, logDir, "-t", "events", "-p", "0,1");
  }

  @Test
  void aReplicaThatMissedATombstoneIsNotTheOneThatIsExported() {
    Sample sample = Samples.named("lost-tombstone");
    String right = export(0, sample.broker("kafka3"), "-p", "foo-0");
    assertEquals(right, export(0, sample.broker("kafka2"), sample.broker("kafka3"), "-t", "foo"));
    says(console.err(), "most likely correct, but no file proves that");
  }

  @Test
  void aReplicaWhoseOnlyWitnessLacksItsBeginningIsNotVouchedFor() throws IOException {
    Sample sample = Samples.named("lost-tombstone").copyTo(temporary);
    for (String suffix : List.of("log", "index", "timeindex")) {
      Files.delete(sample.broker("kafka1").resolve("foo-0/00000000000000000000." + suffix));
    }
    Path[] given = {sample.broker("kafka1"), sample.broker("kafka2")};

    export(3, given[0], given[1], "-p", "foo-0");

    says(console.err(), "the comparison of the replicas is undetermined");
  }

  @Test
  void theReplicaOfTheLatestLeaderIsExported() {
    Sample sample = Samples.named("diverged-tail");
    String right = export(0, sample.broker("kafka2"), "-p", "foo-0");
    assertEquals(right, export(0, sample.broker("kafka1"), sample.broker("kafka2"), "-p", "foo-0"));
  }

  @Test
  void aDeletedTopicIsExportedWithTheStepsThatCreateItAgain() throws IOException {
    Path backup = deletedInto(Files.createDirectory(temporary.resolve("backup")));
    // Without metadata nothing says how many partitions it had.
    export(3, backup, "-t", "events");
    Path described = temporary.resolve("topics.txt");
    Files.writeString(
        described, "Topic: events\tPartitionCount: 3\tReplicationFactor: 1\tConfigs: \n");
    for (int partition = 0; partition < 4; partition++) {
      Files.writeString(
          described,
          "\tTopic: events\tPartition: " + partition + "\tLeader: 2\tReplicas: 2\tIsr: 2\n",
          StandardOpenOption.APPEND);
      if (partition >= 2) {
        export(partition == 2 ? 0 : 3, backup, "-t", "events", "--config", described);
      }
    }
    says(
        console.err(),
        "NOT EXPORTED: events-3, which none of the directories has. Add the log dirs of broker 2.");
    assertEquals(
        export(0, USAGE, "-t", "events"), export(0, backup, "-t", "events", "-p", "0,1,2"));
    JsonNode report =
        json(
            export(
                0,
                backup,
                "-t",
                "events",
                "-p",
                "0,1,2",
                "--as",
                "kcat",
                "--out",
                temporary.resolve("out"),
                "--json",
                "-"));
    List<String> titles = report.get("steps").findValuesAsString("title");
    assertEquals(
        List.of("Create events again", "Produce the records that are still wanted"),
        titles.subList(1, 3));
    assertFalse(report.get("steps").toString().contains("Stop "));
  }

  @Test
  void salvageOffersTheWayWithoutDowntimeFirst() throws IOException {
    Path backup = deletedInto(Files.createDirectory(temporary.resolve("backup")));
    console = TestConsole.pipe();
    Program.run(
        console.console,
        "salvage",
        backup.resolve("events-0" + DELETE).toString(),
        "--out",
        temporary + "/new/events-0");
    String text = console.out();
    int export = text.indexOf("logdiff export " + backup);
    assertTrue(0 < export && export < text.indexOf("DOWNTIME. This stops every broker"), text);
  }

  @Test
  void salvageNamesTheOldDirectoriesIfTheTopicMayExistAgain() throws IOException {
    Path logDir = deletedInto(null);
    Files.move(logDir.resolve("__cluster_metadata-0"), temporary.resolve("metadata"));
    Path successor = Files.createDirectory(logDir.resolve("events-1"));
    Files.createFile(successor.resolve("0".repeat(20) + ".log"));
    Path old = logDir.resolve("events-0" + DELETE);
    String command =
        JsonRun.of("salvage", old, "--out", temporary + "/new/events-0")
            .at("/stepsWithoutDowntime/0/instructions/0/commands/0")
            .asString();
    assertTrue(command.startsWith("logdiff export ${OLD_DIRS-} " + old + " "), command);
    assertTrue(
        command.endsWith("--topic events --skip-open --as kcat --out events-export/"), command);
  }

  @Test
  void aDeletedTopicIsNeverMixedWithItsSuccessor() throws IOException {
    Path logDir = deletedInto(null);
    Files.delete(logDir.resolve("recovery-point-offset-checkpoint"));
    Files.delete(logDir.resolve("replication-offset-checkpoint"));
    Path successor = Files.createDirectory(logDir.resolve("events-0"));
    Files.createFile(successor.resolve("0".repeat(20) + ".log"));
    Files.writeString(
        successor.resolve("partition.metadata"), "version: 0\ntopic_id: c0qhth5BTCiYb1kfZt6KVw");
    assertEquals("", export(3, logDir, "-t", "events"));
    says(console.err(), "of another topic named events");
    assertEquals("", export(3, logDir, "-p", "events-0"));
    says(console.err(), "events-0" + DELETE);
    assertEquals(
        export(0, USAGE, "-t", "events"),
        export(
            0,
            logDir.resolve("events-0" + DELETE),
            logDir.resolve("events-1" + DELETE),
            logDir.resolve("events-2" + DELETE),
            "-t",
            "events"));
  }

  /**
   * @param folder null for the log dir itself
   */
  private Path deletedInto(Path folder) throws IOException {
    Path logDir = copy();
    Path to = folder == null ? logDir : folder;
    for (int partition = 0; partition < 3; partition++) {
      Files.move(logDir.resolve("events-" + partition), to.resolve("events-" + partition + DELETE));
    }
    return to;
  }

  private Path copy() throws IOException {
    Path logDir = Files.createDirectories(temporary.resolve("cluster/kafka1"));
    try (Stream<Path> files = Files.walk(USAGE)) {
      for (Path file : files.skip(1).toList()) {
        Files.copy(file, logDir.resolve(USAGE.relativize(file).toString()));
      }
    }
    return logDir;
  }

  private String export(int status, Object... arguments) {
    List<String> words = new ArrayList<>(List.of("export"));
    Stream.of(arguments).map(Object::toString).forEach(words::add);
    console = TestConsole.pipe();
    assertEquals(
        status,
        Program.run(console.console, words.toArray(String[]::new)),
        () -> words + console.err());
    return console.out();
  }

  private static JsonNode json(String text) throws IOException {
    return new ObjectMapper().readTree(text);
  }

  private static void says(String text, String words) {
    assertTrue(text.contains(words), () -> words + " is not in " + text);
  }
}
