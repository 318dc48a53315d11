package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code start} says about a node's identity and properties file. */
class NodeSettingsTest {
  private static final Path SAMPLE = Path.of("samples", "quorums", "3.9", "sound-static");
  private static final String BROKER =
      "node.id=1;process.roles=broker;controller.quorum.voters=100@c:9093;log.dirs=/data/kafka1";
  private static final String CONTROLLER =
      "node.id=100;process.roles=controller;log.dirs=/data/controller100";

  @TempDir Path folder;

  @BeforeEach
  void copySample() throws IOException {
    try (Stream<Path> files = Files.walk(SAMPLE)) {
      for (Path file : files.skip(1).toList()) {
        Files.copy(file, folder.resolve(SAMPLE.relativize(file)));
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "kafka1 | " + BROKER + " | 0 | Not examined: listeners, certificates",
        "kafka1 | " + BROKER + ";log.dirs=/var/lib/kafka | 0 | no fault was found",
        "kafka1 | " + BROKER + ";node.id=${ID} | 0 | has a placeholder",
        "kafka1 | " + BROKER + ";node.id=2 | 1 | set node.id=1",
        "kafka1 | " + BROKER + ";log.dirs=/data/kafka1,/data/new | 3 | /data/new",
        "kafka1 | " + BROKER + ";controller.quorum.voters=101@c:9093 | 3 | last ran with [100]",
        "kafka1 | broker.id=1;zookeeper.connect=zk:2181 | 1 | is for ZooKeeper mode",
        "kafka1 | node.id=1;process.roles=controller | 1 | process.roles lacks broker",
        "controller100 | "
            + CONTROLLER
            + ";controller.quorum.voters=100@c:9093 | 0 | no fault was found",
        "controller100 | "
            + CONTROLLER
            + ";controller.quorum.bootstrap.servers=c:9093 | 1 | set controller.quorum.voters=100@HOST:PORT",
        "controller100 | " + CONTROLLER + ";process.roles=broker | 1 | lacks controller",
      })
  void holdsTheFileAgainstTheDirectories(String node, String file, int status, String text)
      throws IOException {
    assertSays(status, text, file, node);
  }

  @Test
  void saysThatNoFileWasChecked() throws IOException {
    assertSays(0, "Not examined: listeners, certificates, server.properties", null, "kafka1");
  }

  @Test
  void findsTheOwnerOfADirectoryWhoseNodeIdWasEdited() throws IOException {
    writeMeta("kafka1", meta().replace("node.id=1", "node.id=2"));
    assertSays(1, "Put node.id=1 back", null, "kafka1");
    assertSays(1, "Put node.id=1 back", BROKER, "kafka1");
  }

  @Test
  void doubtsANewNodeIdWithoutADirectoryId() throws IOException {
    writeMeta(
        "kafka1", meta().replace("node.id=1", "node.id=2").replaceFirst("directory.id=.*", ""));
    assertSays(3, "whether node.id=2 is right", null, "kafka1");
  }

  @Test
  void namesTheCloneOfALogDirInEitherFormOfArguments() throws IOException {
    writeMeta("clone", meta());
    String step = "Remove the line directory.id from " + folder.resolve("clone/meta.properties");
    assertSays(1, step, null, "clone", "kafka1");
    assertSays(1, step, null, "clone," + folder.resolve("kafka1"));
  }

  @Test
  void reportsALogDirThatTheFileLeavesOut() throws IOException {
    writeMeta("new", meta().replaceFirst("directory.id=.*", ""));
    assertSays(1, "so the node does not load", BROKER + ";log.dirs=/data/new", "kafka1", "new");
  }

  private String meta() throws IOException {
    return Files.readString(SAMPLE.resolve("kafka1/meta.properties"));
  }

  private void writeMeta(String logDir, String text) throws IOException {
    Files.writeString(
        Files.createDirectories(folder.resolve(logDir)).resolve("meta.properties"), text);
  }

  private void assertSays(int status, String text, String file, String... logDirs)
      throws IOException {
    List<String> arguments = new ArrayList<>(List.of("start"));
    Stream.of(logDirs).forEach(name -> arguments.add(folder + "/" + name));
    if (file != null) {
      Path properties = folder.resolve("server.properties");
      arguments.add("--config=" + Files.writeString(properties, file.replace(';', '\n')));
    }
    TestConsole test = TestConsole.pipe();
    assertEquals(status, Program.run(test.console, arguments.toArray(String[]::new)), test.out());
    assertTrue(test.out().replaceAll("\\s+", " ").contains(text), test.out());
  }
}
