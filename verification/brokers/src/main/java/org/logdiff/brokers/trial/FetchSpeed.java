package org.logdiff.brokers.trial;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/**
 * Times fetching and comparing three replicas of 1 GiB in a heap of 256 MiB, beside three runs of
 * kafka-consumer-perf-test that read the partition at the same time.
 *
 * <pre>FetchSpeed EMPTY_DIRECTORY</pre>
 */
public final class FetchSpeed {
  private static final int RECORDS = 1 << 20;
  private static final int VALUE_BYTES = 1024;
  private static final int RUNS = 2;

  private FetchSpeed() {}

  public static void main(String[] arguments) throws Exception {
    Path work = Files.createDirectories(Path.of(arguments[0])).toAbsolutePath();
    try (Cluster cluster =
        new Cluster(
            work,
            ClusterSettings.standard()
                .forApplications()
                .with("log.index.size.max.bytes", "10485760"))) {
      cluster.formatAndStart();
      try (Stage stage = new Stage(cluster, new Truth())) {
        stage.awaitCluster();
        stage.createTopic("foo", 1, Map.of());
        write(cluster);
      }
      for (int run = 0; run < RUNS; run++) {
        long startNanos = System.nanoTime();
        consume(cluster, work);
        long consumedNanos = System.nanoTime();
        LogdiffRun compared =
            LogdiffRun.of(
                work,
                "compare",
                "-Xmx256m",
                List.of(
                    "--bootstrap-server",
                    cluster.bootstrapServers(),
                    "--topic",
                    "foo",
                    "--no-coordinators"));
        System.out.printf(
            "kafka-consumer-perf-test %.1f s, logdiff %.1f s with status %d%n",
            (consumedNanos - startNanos) / 1e9,
            (System.nanoTime() - consumedNanos) / 1e9,
            compared.status());
      }
    }
  }

  private static void write(Cluster cluster) {
    byte[] value = new byte[VALUE_BYTES];
    new Random(1).nextBytes(value);
    try (KafkaProducer<byte[], byte[]> producer =
        new KafkaProducer<>(
            Map.of(
                "bootstrap.servers",
                cluster.bootstrapServers(),
                "batch.size",
                512 << 10,
                "linger.ms",
                200),
            new ByteArraySerializer(),
            new ByteArraySerializer())) {
      for (int i = 0; i < RECORDS; i++) {
        producer.send(
            new ProducerRecord<>(
                "foo", Integer.toString(i).getBytes(StandardCharsets.UTF_8), value));
      }
    }
  }

  /** Three consumers side by side, as logdiff reads three replicas. */
  private static void consume(Cluster cluster, Path work) throws Exception {
    List<Process> consumers = new ArrayList<>();
    for (int broker : Cluster.BROKERS) {
      consumers.add(
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-Xmx512m",
                  "-cp",
                  System.getProperty("java.class.path"),
                  "org.apache.kafka.tools.ConsumerPerformance",
                  "--bootstrap-server",
                  cluster.bootstrapServers(),
                  "--topic",
                  "foo",
                  "--group",
                  "speed-" + broker + "-" + System.nanoTime(),
                  "--num-records",
                  Integer.toString(RECORDS),
                  "--timeout",
                  "120000")
              .redirectErrorStream(true)
              .redirectOutput(
                  ProcessBuilder.Redirect.appendTo(work.resolve("consumers.txt").toFile()))
              .start());
    }
    for (Process consumer : consumers) {
      if (consumer.waitFor() != 0) {
        throw new IllegalStateException("a consumer has failed; see consumers.txt");
      }
    }
  }
}
