package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.samples.Effort;

/** {@code bin/logdiff watch} and its comparisons as real processes, on a mock of the brokers. */
@Tag(Effort.LONG)
class WatchIT {
  private static final String SERVING = "(?s).*Serving (\\S+) .*";

  @TempDir Path folder;
  private WatchedCluster cluster;
  private final List<Process> started = new ArrayList<>();

  @BeforeEach
  void startCluster() throws IOException {
    cluster = new WatchedCluster(folder, 2);
    Files.createDirectory(folder.resolve("scratch"));
  }

  @AfterEach
  void stop() throws IOException {
    for (Process each : started) {
      each.descendants().forEach(ProcessHandle::destroyForcibly);
      each.destroyForcibly();
    }
    cluster.close();
  }

  @Test
  void signalsEndTheComparisonTooAndLoseNothing() throws Exception {
    cluster.loseTombstone(0);
    for (int i = 0; i < 400; i++) { // at --io-nice=1m, these take more than a minute
      cluster.orders.partitions().get(1).append("key-" + i, "v".repeat(60_000));
    }
    Process first = start("", "--io-nice=1m");
    ProcessHandle comparison = fetching(first);
    first.destroy();
    assertEquals(0, first.waitFor(), printed(first));
    assertTrue(!comparison.isAlive() && scratch().isEmpty(), scratch().toString());

    Process killed = start("", "--io-nice=1m");
    fetching(killed);
    killed.destroyForcibly().waitFor();
    until(killed, () -> scratch().isEmpty());

    Process last = start("");
    // Until its own comparison has ended, it shows the killed one, which compared no partition.
    until(
        last,
        () -> metrics(last).matches("(?s).*\nlogdiff_partitions\\{[^\n]*\"inconsistent\"} 1.*"));
    assertTrue(metrics(last).contains("id=\"lost-tombstone\""), metrics(last));

    Process second = start("");
    assertEquals(2, second.waitFor());
    assertTrue(printed(second).contains("another logdiff watch"), printed(second));
  }

  @Test
  void aComparisonThatRunsOutOfMemoryLeavesTheObservationsRunning() throws Exception {
    cluster.orders.partitions().get(0).append("large", "v".repeat(48 << 20));
    Process watch = start("-Xmx40m -Xmn8m");
    until(watch, () -> printed(watch).contains("comparison has failed"));
    assertTrue(printed(watch).contains("out of memory"), printed(watch));
    cluster.orders.partitions().get(1).setIsr(1, 3);
    until(watch, () -> metrics(watch).contains("logdiff_risk_outages{"));
  }

  private Process start(String jvmOptions, String... options) throws IOException {
    List<String> words = new ArrayList<>(List.of("bin/logdiff", "watch", "--listen=0"));
    words.addAll(List.of("--bootstrap-server", cluster.brokers.address(), "--observe-every=2s"));
    words.addAll(List.of("--state", cluster.state.toString()));
    words.addAll(List.of(options));
    ProcessBuilder builder = new ProcessBuilder(words).redirectErrorStream(true);
    builder.environment().put("LOGDIFF_OPTS", jvmOptions);
    builder.environment().put("LOGDIFF_ARCHIVE", "off");
    builder.environment().put("TMPDIR", folder.resolve("scratch").toString());
    started.add(builder.redirectOutput(folder.resolve(started.size() + ".out").toFile()).start());
    return started.get(started.size() - 1);
  }

  /** The comparison, once it has fetched records. */
  private ProcessHandle fetching(Process watch) throws Exception {
    until(watch, () -> !scratch().isEmpty());
    return watch.children().findFirst().orElseThrow();
  }

  private List<Path> scratch() throws IOException {
    try (Stream<Path> files = Files.list(folder.resolve("scratch"))) {
      return files.filter(file -> file.toString().endsWith(".tmp")).toList();
    }
  }

  private String printed(Process watch) throws IOException {
    return Files.readString(folder.resolve(started.indexOf(watch) + ".out"));
  }

  private String metrics(Process watch) throws Exception {
    until(watch, () -> printed(watch).matches(SERVING));
    URI page = URI.create(printed(watch).replaceAll(SERVING, "$1metrics"));
    try (InputStream in = page.toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private void until(Process watch, Callable<Boolean> isReached) throws Exception {
    long giveUpNanos = System.nanoTime() + Duration.ofMinutes(5).toNanos();
    while (!isReached.call()) {
      assertTrue(System.nanoTime() < giveUpNanos, printed(watch));
      Thread.sleep(200);
    }
  }
}
