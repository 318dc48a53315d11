package org.logdiff.brokers.campaign.healthy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.DoubleStream;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.Server;

/**
 * Lets {@code watch} run until it has compared once more, and reads its answer from the metrics.
 */
final class WatchRun {
  private final String address = Server.freeAddress();
  private String metrics = "";

  Run of(Evidence evidence, List<String> words, Path output) throws Exception {
    List<String> command = new ArrayList<>(List.of(System.getProperty("logdiff.launcher")));
    command.addAll(words);
    command.addAll(List.of("--listen", address, "--compare-every", "15s", "--observe-every", "5s"));
    double startSeconds = System.currentTimeMillis() / 1000.0;
    Process watch =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      Waiting.until(
          "watch has compared",
          Server.WAIT_MS,
          () -> !watch.isAlive() || hasComparedSince(startSeconds));
    } finally {
      watch.destroy();
      watch.waitFor();
    }
    ObjectNode report = JsonNodeFactory.instance.objectNode();
    if (values("logdiff_wrong_partitions").sum() > 0) {
      report.put("severity", "error");
    }
    return new Run(
        evidence,
        words,
        (int) values("logdiff_exit_status").max().orElse(2),
        Files.readString(output),
        report);
  }

  private boolean hasComparedSince(double seconds) throws InterruptedException {
    Thread.sleep(1000);
    try (InputStream in = URI.create("http://" + address + "/metrics").toURL().openStream()) {
      metrics = new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      return false; // it does not listen yet
    }
    return values("logdiff_last_run_timestamp_seconds").anyMatch(each -> each > seconds);
  }

  private DoubleStream values(String metric) {
    return metrics
        .lines()
        .filter(line -> line.startsWith(metric + "{"))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)));
  }
}
