package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.samples.Effort;
import org.logdiff.samples.generate.GenerateReplicas;

/** A long comparison names an inconsistent partition before its report. The clock is the test's. */
class EarlyNoticesTest {
  private static final String NOTICE = "Found so far: foo-0 is inconsistent.\n";

  @TempDir static Path cluster;
  @TempDir Path folder;

  @BeforeAll
  static void loseTombstones() throws IOException {
    GenerateReplicas.generate(
        GenerateReplicas.options(
            cluster.toString(),
            "--shape",
            "broken",
            "--partitions",
            "2",
            "--records",
            "100",
            "--records-per-batch",
            "1",
            "--value-bytes",
            "50000"));
  }

  @Test
  void aLongRunNamesEachTopicOnceAlsoWithoutATerminal() {
    assertEquals(NOTICE, errorsOf(10, cluster));
  }

  @Test
  void anEarlyFindingIsNamedWhenTheRunHasBecomeLong() {
    assertEquals(NOTICE, errorsOf(4, cluster));
  }

  @Test
  void aShortOrSmallOrQuietRunSaysNothing() {
    assertEquals("", errorsOf(0, cluster));
    assertEquals("", errorsOf(10, "samples/captured/lost-tombstone"));
    assertEquals("", errorsOf(10, cluster, "--quiet"));
  }

  @Test
  void knownFindingsGetNoNotice() throws IOException {
    Path known =
        Files.write(
            folder.resolve("known"),
            JsonRun.of(cluster, "-p", "foo-0").findValuesAsString("fingerprint"));
    assertEquals(NOTICE.replace("foo-0", "foo-1"), errorsOf(10, cluster, "--known", known));
  }

  @Test
  void aRedactedTopicIsNotNamed() throws IOException {
    String said =
        errorsOf(
            10,
            cluster,
            "--redact",
            Files.writeString(folder.resolve("secret"), "q7Lm2Xw9Rk4Tz8Bv1Nc6Hs3Yd5Gp0JaE"),
            "--redact-topics");
    assertTrue(said.contains("-0 is inconsistent.") && !said.contains("foo"), said);
  }

  @Test
  @Tag(Effort.SLOW)
  void aRunningClusterGetsTheNoticeToo() throws IOException {
    try (WatchedCluster running = new WatchedCluster(folder, 1)) {
      running.loseTombstone(0);
      for (int key = 0; key < 12; key++) {
        running.orders.partitions().get(0).append("large" + key, "v".repeat(500_000));
      }
      String said = errorsOf(10, "--bootstrap-server", running.brokers.address());
      assertTrue(said.contains(NOTICE.replace("foo", "orders")), said);
    }
  }

  /**
   * @param stepSeconds how far the clock moves each time that it is read
   */
  private static String errorsOf(int stepSeconds, Object... words) {
    TestConsole test = TestConsole.pipe();
    AtomicLong nanos = new AtomicLong();
    int status =
        Program.run(
            test.console.timedBy(() -> nanos.addAndGet(TimeUnit.SECONDS.toNanos(stepSeconds))),
            Stream.concat(Stream.of(words), Stream.of("--threads=1"))
                .map(Object::toString)
                .toArray(String[]::new));
    assertEquals(1, status, test::err);
    return test.err();
  }
}
