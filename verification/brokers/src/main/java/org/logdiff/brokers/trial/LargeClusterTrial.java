package org.logdiff.brokers.trial;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.cluster.CountingProxy;
import org.logdiff.brokers.cluster.DataFiles;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.scenario.LostAbortMarker;
import org.logdiff.brokers.scenario.Variant;
import org.logdiff.brokers.server.Server;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/**
 * Compares a cluster that is ten times as large as the scratch volume, in a heap of 256 MiB, and
 * holds the result against that of a whole copy. At scale 1 the cluster has 2,000 partitions and 20
 * GiB of replicas, and the work directory needs 45 GiB.
 *
 * <pre>LargeClusterTrial DIRECTORY SCALE SMALL_VOLUME</pre>
 */
public final class LargeClusterTrial {
  private static final int PARTITIONS = 2000;
  private static final long REPLICA_BYTES = 20L << 30;
  private static final int VALUE_BYTES = 128 << 10;
  private static final int KEYS = 20;
  private static final int EMPTY_PARTITIONS = 100;
  private static final long WAIT_MS = 1_800_000;

  private final Path work;
  private final Path volume;
  private final FileStore disk;
  private final long freeBytes;
  private final Cluster cluster;
  private final CountingProxy proxy;
  private final Admin admin;
  private final List<String> failed = new ArrayList<>();

  private record Measured(LogdiffRun run, long scratchBytes) {}

  private LargeClusterTrial(
      Path work, Path volume, Cluster cluster, CountingProxy proxy, Admin admin)
      throws IOException {
    this.work = work;
    this.volume = volume;
    this.cluster = cluster;
    this.proxy = proxy;
    this.admin = admin;
    disk = Files.getFileStore(volume);
    freeBytes = disk.getUsableSpace();
  }

  public static void main(String[] arguments) throws Exception {
    if (arguments.length != 3
        || !arguments[1].matches("\\d*\\.?\\d+")
        || !Files.isDirectory(Path.of(arguments[2]))
        || Files.getFileStore(Path.of(arguments[2])).getTotalSpace() > 8L << 30) {
      throw new IllegalArgumentException(
          "give a scale such as 1 or 0.1, and the absolute path of a volume of its own with at most 8 GiB, such as a tmpfs of 2 GiB times the scale");
    }
    Path work = Files.createDirectories(Path.of(arguments[0], "large-cluster")).toAbsolutePath();
    try (Cluster cluster = new Cluster(work, settings());
        CountingProxy proxy = new CountingProxy(cluster)) {
      try {
        cluster.brokers().forEach(broker -> broker.jvmOptions.add("-Xmx768m"));
        Path log4j = work.resolve(Cluster.LOG4J_FILE);
        Files.writeString(log4j, Files.readString(log4j).replace("INFO", "WARN"));
        cluster.formatAndStart();
        try (Admin admin =
            Admin.create(
                Map.of(
                    "bootstrap.servers",
                    cluster.bootstrapServers(),
                    "request.timeout.ms",
                    300_000,
                    "default.api.timeout.ms",
                    600_000))) {
          new LargeClusterTrial(work, Path.of(arguments[2]), cluster, proxy, admin)
              .run(Double.parseDouble(arguments[1]));
        }
      } finally {
        cluster.closeQuietly();
        for (Server node : cluster.allNodes()) {
          DataFiles.delete(node.home());
        }
      }
    }
  }

  /** With thousands of partitions, frequent checkpoints would keep the brokers busy. */
  private static ClusterSettings settings() {
    return ClusterSettings.standard()
        .forApplications()
        .with("log.cleaner.backoff.ms", "3000")
        .with("replica.fetch.wait.max.ms", "3000")
        .with("broker.session.timeout.ms", "120000")
        .with("log.flush.offset.checkpoint.interval.ms", "60000")
        .with("log.flush.start.offset.checkpoint.interval.ms", "60000")
        .with("replica.high.watermark.checkpoint.interval.ms", "30000")
        .with("broker.heartbeat.interval.ms", "2000")
        .with("replica.lag.time.max.ms", "600000");
  }

  private void run(double scale) throws Exception {
    try (Stage stage = new Stage(cluster, new Truth())) {
      stage.awaitCluster();
      new LostAbortMarker(new Variant(2, false, false, false)).play(stage);
      stage.settle();
    }
    int tenth = Math.max(1, (int) Math.round(PARTITIONS * scale / 10));
    Map<String, Integer> topics = new LinkedHashMap<>();
    topics.put("a-half", 5 * tenth);
    Stream.of(1, 2, 3, 4, 5).forEach(number -> topics.put("tenth-" + number, tenth));
    for (Map.Entry<String, Integer> topic : topics.entrySet()) {
      fill(topic.getKey(), topic.getValue(), REPLICA_BYTES / Cluster.BROKERS.size() / PARTITIONS);
    }

    Measured estimate = measured("estimate", proxy.bootstrapServer(), "--estimate");
    check("--estimate ends with 0", estimate.run.status() == 0);
    check("--estimate reads no log", traffic() < REPLICA_BYTES * scale / 1000 + (64 << 10));
    LogdiffRun streamed = compareAll();
    refuseTooLarge();
    measured("tenth", cluster.bootstrapServers(), "--topic", "tenth-1");
    measured("tenth-counted", proxy.bootstrapServer(), "--topic", "tenth-1");
    // The partitions are filled with whole records, so they hold a little more than was asked for.
    long records = REPLICA_BYTES / Cluster.BROKERS.size() / PARTITIONS / VALUE_BYTES + 1;
    long dataBytes = records * VALUE_BYTES * tenth * Cluster.BROKERS.size();
    check("the traffic is within 5% of the data", traffic() < 1.05 * dataBytes + (1 << 20));
    compareWith(streamed);
    compareEmpty((int) (PARTITIONS * scale / 2));
    otherCommands();
    if (!failed.isEmpty()) {
      throw new IllegalStateException("failed: " + failed + "; see " + work);
    }
  }

  private LogdiffRun compareAll() throws Exception {
    Measured streamed = measured("streamed", cluster.bootstrapServers(), "--json", "streamed.json");
    check("half of the volume stays free", streamed.scratchBytes <= freeBytes / 2);
    check(
        "the planted loss is found: " + streamed.run.findings(),
        streamed.run.status() == 1
            && streamed.run.findings().contains("lost-abort-marker on broker-2"));
    return streamed.run;
  }

  private void compareWith(LogdiffRun streamed) throws Exception {
    try {
      LogdiffRun collected =
          LogdiffRun.of(
              work,
              "collect",
              "",
              List.of(
                  "collect",
                  "--whole",
                  "--to",
                  "copy",
                  "--bootstrap-server",
                  cluster.bootstrapServers()));
      LogdiffRun whole = LogdiffRun.of(work, "whole", "", List.of("copy", "--json", "whole.json"));
      List<String> answers = answers(whole);
      check(
          "verdicts and findings of " + answers.size() + " partitions equal those of a whole copy",
          collected.status() == 0 && !answers.isEmpty() && answers.equals(answers(streamed)));
    } finally {
      DataFiles.delete(work.resolve("copy"));
    }
  }

  private static List<String> answers(LogdiffRun run) {
    List<String> answers = new ArrayList<>();
    for (JsonNode partition : run.json().path("partitions")) {
      StringBuilder answer = new StringBuilder();
      answer.append(partition.path("partition")).append(partition.path("verdict"));
      for (JsonNode finding : partition.path("findings")) {
        Stream.of("id", "replica", "fingerprint", "confidence", "summary")
            .forEach(field -> answer.append(finding.path(field)));
      }
      answers.add(answer.toString());
    }
    return answers;
  }

  /**
   * Each reads a tenth of the cluster, which is twice the scratch space, and the broken partition.
   */
  private void otherCommands() throws Exception {
    check("risk finds the error", onTenth("risk", "risk").status() == 1);
    check("txns surveys the partitions", onTenth("txns", "txns").status() == 0);
    LogdiffRun key = onTenth("key", "key", "ghost");
    check(
        "key shows the replicas side by side",
        key.status() == 3 && key.text().contains("broker 2"));
    Path slim = volume.resolve("slim");
    try {
      onTenth(
          "slim",
          "collect",
          "--to",
          slim.toString(),
          "--bootstrap-controller",
          cluster.controllerAddress());
      LogdiffRun copy =
          LogdiffRun.of(work, "of-slim", "", List.of(slim.toString(), "--json", "of-slim.json"));
      check(
          "a slim copy that was made part by part shows the loss",
          copy.status() == 1 && copy.findings().contains("lost-abort-marker on broker-2"));
    } finally {
      DataFiles.delete(slim);
    }
  }

  private LogdiffRun onTenth(String name, String... command) throws Exception {
    String[] arguments =
        Stream.concat(Stream.of(command), Stream.of("-t", "foo", "-t", "tenth-2"))
            .toArray(String[]::new);
    return measured(name, cluster.bootstrapServers(), arguments).run;
  }

  /** Empty partitions show what is asked for beside the records. */
  private void compareEmpty(int many) throws Exception {
    List<Long> bytesPerPartition = new ArrayList<>();
    for (int partitions : List.of(Math.min(EMPTY_PARTITIONS, many / 2), many)) {
      String topic = "empty-" + partitions;
      fill(topic, partitions, 0);
      measured(topic, proxy.bootstrapServer(), "--topic", topic, "--no-coordinators");
      bytesPerPartition.add(traffic() / partitions);
    }
    check(
        "the traffic per empty partition does not grow with their number: " + bytesPerPartition,
        bytesPerPartition.get(1) < 2 * bytesPerPartition.get(0));
  }

  private void refuseTooLarge() throws Exception {
    fill("too-large", 1, freeBytes / 5);
    LogdiffRun run =
        measured("too-large", proxy.bootstrapServer(), "-p", "too-large-0", "-p", "tenth-1-0").run;
    check(
        "a partition that does not fit is named, and not fetched",
        run.status() == 3
            && run.text().contains("Too large to be fetched: too-large-0")
            && traffic() < freeBytes / 10);
    LogdiffRun tail =
        measured("tail", proxy.bootstrapServer(), "inspect", "too-large-0", "--tail", "1").run;
    check("inspect --tail 1 fetches only the end", tail.status() == 0 && traffic() < 2 << 20);
    admin.deleteTopics(List.of("too-large")).all().get();
  }

  /** Large values that are not compressed fill the logs at the least cost. */
  private void fill(String topic, int partitions, long bytesEach) throws Exception {
    admin
        .createTopics(
            List.of(
                new NewTopic(topic, partitions, (short) Cluster.BROKERS.size())
                    .configs(Map.of("cleanup.policy", "compact", "segment.index.bytes", "65536"))))
        .all()
        .get();
    Waiting.until(
        "all replicas of " + topic,
        WAIT_MS,
        () -> {
          Thread.sleep(2000);
          return cluster.brokers().stream()
              .allMatch(broker ->
                  IntStream.range(0, partitions)
                      .allMatch(number ->
                          Files.exists(
                              broker
                                  .home()
                                  .resolve(topic + "-" + number + "/00000000000000000000.log"))));
        });
    byte[] value = new byte[VALUE_BYTES];
    new Random(1).nextBytes(value);
    List<Future<?>> sent = new ArrayList<>();
    try (KafkaProducer<byte[], byte[]> producer =
        new KafkaProducer<>(
            Map.of(
                "bootstrap.servers",
                cluster.bootstrapServers(),
                "max.request.size",
                4 << 20,
                "linger.ms",
                20,
                "request.timeout.ms",
                300_000,
                "max.block.ms",
                WAIT_MS,
                "delivery.timeout.ms",
                (int) WAIT_MS),
            new ByteArraySerializer(),
            new ByteArraySerializer())) {
      for (long record = 0; record * VALUE_BYTES < bytesEach; record++) {
        byte[] key = ("key-" + record % KEYS).getBytes(StandardCharsets.UTF_8);
        for (int partition = 0; partition < partitions; partition++) {
          sent.add(producer.send(new ProducerRecord<>(topic, partition, key, value)));
        }
      }
    }
    for (Future<?> each : sent) {
      each.get();
    }
  }

  /** Runs logdiff with the small volume for its temporary files, and prints what that took. */
  private Measured measured(String name, String bootstrapServers, String... command)
      throws Exception {
    List<String> arguments = new ArrayList<>(List.of(command));
    arguments.addAll(List.of("--bootstrap-server", bootstrapServers));
    String options = "-Xmx256m -Djava.io.tmpdir=" + volume;
    AtomicLong scratchBytes = new AtomicLong();
    AtomicLong residentKib = new AtomicLong();
    AtomicLong processorMs = new AtomicLong();
    List<ProcessHandle> brokers = ProcessHandle.current().children().toList();
    ScheduledExecutorService watcher = Executors.newSingleThreadScheduledExecutor();
    Future<?> watch =
        watcher.scheduleWithFixedDelay(
            () -> {
              scratchBytes.accumulateAndGet(usedBytes(), Math::max);
              ProcessHandle.current()
                  .children()
                  .filter(child -> !brokers.contains(child))
                  .forEach(child -> {
                    residentKib.accumulateAndGet(peakKib(child), Math::max);
                    child
                        .info()
                        .totalCpuDuration()
                        .ifPresent(
                            time -> processorMs.accumulateAndGet(time.toMillis(), Math::max));
                  });
            },
            0,
            250,
            TimeUnit.MILLISECONDS);
    proxy.takeBytes();
    long startNanos = System.nanoTime();
    try {
      LogdiffRun run = LogdiffRun.of(work, name, options, arguments);
      if (watch.isDone()) {
        watch.get();
      }
      System.out.printf(
          Locale.ROOT,
          "%s: status %d, %.1f s (%.1f s of processor), at most %d MiB of scratch space and %d MiB of memory%n",
          name,
          run.status(),
          (System.nanoTime() - startNanos) / 1e9,
          processorMs.get() / 1e3,
          scratchBytes.get() >> 20,
          residentKib.get() >> 10);
      return new Measured(run, scratchBytes.get());
    } finally {
      watcher.shutdownNow();
    }
  }

  private long usedBytes() {
    try {
      return freeBytes - disk.getUsableSpace();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The peak of the resident memory; 0 if the system does not tell, or the process has ended. */
  private static long peakKib(ProcessHandle process) {
    try {
      return Files.readAllLines(Path.of("/proc", Long.toString(process.pid()), "status")).stream()
          .filter(line -> line.startsWith("VmHWM:"))
          .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
          .sum();
    } catch (IOException e) {
      return 0;
    }
  }

  /** Of the last run through the proxy. */
  private long traffic() {
    long bytes = proxy.takeBytes();
    System.out.printf(Locale.ROOT, "  traffic: %,d bytes%n", bytes);
    return bytes;
  }

  private void check(String claim, boolean holds) {
    System.out.println((holds ? "ok      " : "FAILED  ") + claim);
    if (!holds) {
      failed.add(claim);
    }
  }
}
