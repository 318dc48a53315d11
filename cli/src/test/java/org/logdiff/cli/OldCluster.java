package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.logdiff.samples.Samples;

/** Log dirs that are put together from captured partitions. Like old ones, they show no outage. */
final class OldCluster {
  /** The files also fit a fault of brokers 1 and 3. */
  static final String PROBABLE_TOMBSTONE = "lost-tombstone-magic1-gzip";

  private final Path folder;
  private final StringBuilder description = new StringBuilder();

  OldCluster(Path folder) {
    this.folder = folder;
  }

  /** Adds a sample's foo-0 as the only partition of a topic. Broker 2 has the wrong replica. */
  OldCluster with(String sample, String topic, int leader) throws IOException {
    return with(sample, topic, leader, 2);
  }

  OldCluster with(String sample, String topic, int leader, int wrongBroker) throws IOException {
    for (int node = 1; node <= 3; node++) {
      int source = node == wrongBroker ? 2 : node == 2 ? wrongBroker : node;
      Path target =
          Files.createDirectories(logDirs().resolve("kafka" + node).resolve(topic + "-0"));
      Files.writeString(
          target.resolveSibling("meta.properties"),
          "version=1\ncluster.id=c0qhth5BTCiYb1kfZt6KVw\nnode.id=" + node + "\n");
      try (Stream<Path> files =
          Files.list(Samples.named(sample).broker("kafka" + source).resolve("foo-0"))) {
        for (Path file : files.filter(each -> !each.endsWith("partition.metadata")).toList()) {
          Files.copy(file, target.resolve(file.getFileName()));
        }
      }
    }
    description
        .append(
            "Topic: %s\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: cleanup.policy=compact,delete.retention.ms=1000\n"
                .formatted(topic))
        .append(
            "\tTopic: %s\tPartition: 0\tLeader: %d\tReplicas: %d,%d,%d\tIsr: 1,2,3\n"
                .formatted(topic, leader, leader, leader % 3 + 1, (leader + 1) % 3 + 1));
    return this;
  }

  Path logDirs() {
    return folder.resolve("fleet").resolve("old");
  }

  Path config() throws IOException {
    return Files.writeString(folder.resolve("topics.txt"), description);
  }

  /** What the shell prints into a pipe. */
  String shell(String commands) {
    TestConsole test = TestConsole.pipe();
    assertNotEquals(
        2, Program.run(test.console, "shell", logDirs().toString(), "-c", commands), test::err);
    return test.out();
  }

  /** What a comparison prints on a terminal of 80 columns. */
  String screen(String... options) throws IOException {
    List<String> words =
        new ArrayList<>(List.of(logDirs().toString(), "--config", config().toString()));
    words.addAll(List.of(options));
    TestConsole test = TestConsole.screen();
    assertNotEquals(2, Program.run(test.console, words.toArray(String[]::new)), test::err);
    return test.out();
  }

  static void assertSays(String text, String... phrases) {
    String prose = text.replaceAll("\\s+", " ").replaceAll(" \\(kafka\\d\\)", "");
    for (String phrase : phrases) {
      assertTrue(prose.contains(phrase), phrase + " is not in:\n" + text);
    }
  }
}
