package org.logdiff.brokers.trial;

import static org.logdiff.brokers.trial.FullDisk.require;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.drill.DrilledSteps;
import org.logdiff.brokers.server.Server;
import org.logdiff.brokers.stage.KeyValue;
import org.logdiff.brokers.stage.OldTools;

/**
 * Stops the cleaner of a real Kafka 0.10.2.2 with a batch above {@code max.message.bytes}, and sees
 * that {@code logdiff usage} names it, that a restart alone frees nothing, and that its remedy
 * does.
 *
 * <pre>OversizedBatch EMPTY_DIRECTORY</pre>
 */
public final class OversizedBatch {
  private static final String TOPIC = "large";
  private static final String BUFFER_BYTES = "4096";
  private static final String LOWERED_BYTES = "3000";

  /** A hundred times {@code log.cleaner.backoff.ms}. */
  private static final long PATIENCE_MS = 30_000;

  private OversizedBatch() {}

  public static void main(String[] arguments) throws Exception {
    Path work = Files.createDirectories(Path.of(arguments[0])).toAbsolutePath();
    ClusterSettings settings =
        ClusterSettings.withZooKeeper("0.10.2.2")
            .forApplications()
            .with("log.cleaner.io.buffer.size", BUFFER_BYTES)
            .with("message.max.bytes", LOWERED_BYTES);
    try (Cluster cluster = new Cluster(work, settings)) {
      cluster.formatAndStart();
      OldTools tools = new OldTools(cluster);
      Waiting.until("all brokers up", Server.WAIT_MS, tools::areBrokersUp);
      Server broker = cluster.node(1);
      Path replica = broker.home().resolve(TOPIC + "-0");
      fill(tools);
      long before = FullDisk.logBytes(replica);
      Thread.sleep(PATIENCE_MS);
      restart(broker, tools);
      Thread.sleep(PATIENCE_MS);
      require(FullDisk.logBytes(replica) == before, "the cleaner has got past the batch");

      JsonNode usage = usage(broker.home());
      require(usage.findValuesAsText("id").contains("oversized-batch"), "logdiff says " + usage);
      require(
          usage.get("plan").findValuesAsText("type").contains("raise-max-message-bytes"),
          "the plan is " + usage.get("plan"));
      tools.setTopic(TOPIC, "max.message.bytes", "30000");
      restart(broker, tools);
      DrilledSteps.carriedOut("raise-max-message-bytes");
      Waiting.until("it shrinks", Server.WAIT_MS, () -> FullDisk.logBytes(replica) < before);
      Thread.sleep(PATIENCE_MS / 10);
      System.out.printf(
          "%s: %d bytes also after a restart; %d after a higher max.message.bytes and a restart%n",
          TOPIC, before, FullDisk.logBytes(replica));
    }
  }

  /** No pass is made before the limit is lowered, as no dirty ratio is above 1. */
  private static void fill(OldTools tools) throws Exception {
    tools.createTopic(
        TOPIC,
        Map.of(
            "cleanup.policy", "compact",
            "segment.bytes", "30000",
            "max.message.bytes", "30000",
            "min.cleanable.dirty.ratio", "1"));
    long nowMs = System.currentTimeMillis();
    long earlierMs = nowMs - Duration.ofDays(3).toMillis();
    List<KeyValue> updates = Collections.nCopies(50, KeyValue.of("key", "v".repeat(1000)));
    tools.produce(TOPIC, earlierMs, List.of(KeyValue.of("large", "v".repeat(20_000))));
    tools.produce(TOPIC, earlierMs, updates);
    tools.produce(TOPIC, nowMs, updates);
    tools.setTopic(TOPIC, "max.message.bytes", LOWERED_BYTES);
    tools.setTopic(TOPIC, "min.cleanable.dirty.ratio", "0.5");
  }

  private static void restart(Server broker, OldTools tools) throws Exception {
    broker.stop();
    broker.start();
    Waiting.until("all brokers up", Server.WAIT_MS, tools::areBrokersUp);
  }

  private static JsonNode usage(Path logDir) throws IOException {
    ProcessBuilder logdiff =
        new ProcessBuilder(
            System.getProperty("logdiff.launcher"),
            "usage",
            logDir.toString(),
            "--config=cleanup.policy=compact",
            "--config=message.max.bytes=" + LOWERED_BYTES,
            "--config=log.cleaner.io.buffer.size=" + BUFFER_BYTES,
            "--json=-");
    return new ObjectMapper()
        .readTree(logdiff.redirectError(ProcessBuilder.Redirect.INHERIT).start().getInputStream());
  }
}
