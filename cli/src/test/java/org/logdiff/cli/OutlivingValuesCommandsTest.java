package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.analysis.evidence.witness.copy.BrokerCopies;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Effort;

/** No command is green about a value that will outlive its tombstone. */
class OutlivingValuesCommandsTest {
  /** Broker 3 has not compacted the value and the tombstone of this key. */
  private static final Path SAMPLE = Path.of("samples/captured/healthy-after-outage");

  private static final String KEY = "user-17";

  @TempDir Path cluster;

  @BeforeEach
  void giveBroker3TheCheckpointOfACompactedLog() throws IOException {
    try (Stream<Path> files = Files.walk(SAMPLE)) {
      for (Path file : files.skip(1).toList()) {
        Files.copy(file, cluster.resolve(SAMPLE.relativize(file)));
      }
    }
    Files.writeString(cluster.resolve("kafka3/cleaner-offset-checkpoint"), "0\n1\nfoo 0 28\n");
  }

  @Test
  @Tag(Effort.SLOW)
  void eachCommandReportsTheKeyAndKeepsItPrivate() {
    for (String command : List.of("compare", "check", "risk")) {
      String answer = run(command, cluster.toString(), "-p", "foo-0", "--verbose", "--plan");
      assertTrue(answer.contains("1 deleted key will come back on broker 3"), answer);
      assertTrue(answer.contains("Reset the cleaner checkpoint of foo-0 on broker 3"), answer);
      assertFalse(answer.contains(KEY), answer);
    }
    assertTrue(run(cluster.toString(), "--keys", "-").contains(KEY));
    assertTrue(run("key", KEY, cluster.toString()).contains("The key will come back on broker 3"));
  }

  @Test
  void withoutTheCheckpointKeyPromisesNoRemovalAndHastensNothing() throws IOException {
    Files.delete(cluster.resolve("kafka3/cleaner-offset-checkpoint"));

    String answer = run(0, "key", KEY, cluster.toString());

    assertTrue(answer.contains("The input lacks the cleaner checkpoint of broker 3"), answer);
    assertFalse(answer.contains("is due") || answer.contains("max.compaction.lag.ms"), answer);
  }

  @Test
  void keyPromisesNoRemovalBelowTheFreshCheckpointOfARunningBroker() throws IOException {
    Files.delete(cluster.resolve("kafka3/.kafka_cleanshutdown"));

    String answer = run(3, "key", KEY, cluster.toString());

    assertTrue(answer.contains("The key may come back on broker 3"), answer);
    assertTrue(answer.contains("Do not hasten compaction"), answer);
  }

  /** Only the broker's metadata log shows when it was copied, and so that the checkpoint is old. */
  @Test
  void keyIsAsSureAsCheckBelowTheOldCheckpointOfARunningBroker() throws IOException {
    Path logDir = cluster.resolve("kafka3");
    Files.delete(logDir.resolve(".kafka_cleanshutdown"));
    long copiedMs =
        new BrokerCopies(new EvidenceView(), List.of(logDir), () -> null)
            .metadataEndOf(3)
            .timestampMs();
    try (Stream<Path> files = Files.walk(logDir)) {
      for (Path file : files.toList()) {
        boolean isOfLastPass =
            file.endsWith("cleaner-offset-checkpoint") || file.getParent().endsWith("foo-0");
        Files.setLastModifiedTime(
            file, FileTime.fromMillis(copiedMs - (isOfLastPass ? 3_600_000 : 0)));
      }
    }

    assertTrue(run("check", cluster.toString(), "-p", "foo-0").contains("key will come back"));
    assertTrue(run("key", KEY, cluster.toString()).contains("The key will come back on broker 3"));
  }

  @Test
  void theStartThatFollowsAResetSeesAnUnchangedCheckpoint() {
    String answer = run("start", cluster.resolve("kafka3").toString());
    assertTrue(answer.contains("error: value-outlives-tombstone"), answer);
  }

  private static String run(String... arguments) {
    return run(1, arguments);
  }

  private static String run(int status, String... arguments) {
    TestConsole test = new TestConsole();
    assertEquals(status, Program.run(test.console, arguments), test.out() + test.err());
    return test.out().replaceAll("\\s+", " ");
  }
}
