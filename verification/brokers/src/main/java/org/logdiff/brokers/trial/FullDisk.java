package org.logdiff.brokers.trial;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.StringSerializer;
import org.logdiff.brokers.cluster.DataFiles;
import org.logdiff.brokers.cluster.EvidenceCopy;
import org.logdiff.brokers.cluster.FolderStorage;
import org.logdiff.brokers.cluster.KraftNode;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.drill.DrilledSteps;
import org.logdiff.brokers.server.KafkaRelease;

/**
 * Gives a real broker the reasons that {@code logdiff usage} knows, and sees that it names them.
 * Then runs the commands of its plan as they are printed, and sees each free its space. The
 * broker's files before that stay in {@code DIRECTORY/capture}, and are kept as {@code
 * samples/usage}.
 *
 * <pre>FullDisk EMPTY_DIRECTORY [SMALL_VOLUME]</pre>
 *
 * <p>With a small volume the log dir lies there, and in the end the volume is filled up.
 */
public final class FullDisk {
  private static final long DAY_MS = Duration.ofDays(1).toMillis();
  private static final long WAIT_MS = 120_000;

  /** The throttle lets about ten of them through every 11 seconds. */
  private static final int MOVED_RECORDS = 200;

  private final Path work;
  private final Path volume;
  private final Path gate;
  private final KraftNode node;
  private final Map<String, String> reasons = new TreeMap<>();
  private String logDirs;
  private Admin admin;
  private KafkaProducer<String, String> transactional;
  private KafkaProducer<String, String> producer;

  private FullDisk(Path work, Path volume) throws IOException {
    this.work = work;
    this.volume = volume;
    gate = Files.createFile(work.resolve("gate"));

    node = new KraftNode(1, "broker,controller", work, KafkaRelease.current());
    logDirs = logDir().toString();
    node.set("log.dirs", logDirs);
    node.join(List.of(node), false);
    Stream.of(
            "log.cleaner.enable=true",
            "log.cleaner.backoff.ms=300",
            "log.cleaner.dedupe.buffer.size=1048577",
            "log.cleaner.io.buffer.load.factor=0.004",
            "log.retention.check.interval.ms=500",
            "log.initial.task.delay.ms=500",
            "log.segment.delete.delay.ms=0",
            "log.index.size.max.bytes=4096",
            "log.message.timestamp.after.max.ms=" + Long.MAX_VALUE,
            "transaction.state.log.replication.factor=1",
            "transaction.state.log.min.isr=1",
            "transaction.state.log.num.partitions=1",
            "metadata.log.max.snapshot.interval.ms=0",
            "metadata.log.max.record.bytes.between.snapshots=" + Long.MAX_VALUE,
            "metadata.log.segment.ms=5000",
            "metadata.max.retention.ms=1000",
            "remote.log.storage.system.enable=true",
            "remote.log.storage.manager.class.name=" + FolderStorage.class.getName(),
            "remote.log.storage.manager.class.path=" + FolderStorage.classPath(),
            "rsm.config.folder=" + work.resolve("remote"),
            "rsm.config.gate=" + gate,
            "remote.log.manager.task.interval.ms=500",
            "remote.log.metadata.manager.listener.name=PLAINTEXT",
            "rlmm.config.remote.log.metadata.topic.replication.factor=1",
            "rlmm.config.remote.log.metadata.topic.min.isr=1",
            "rlmm.config.remote.log.metadata.topic.num.partitions=1")
        .forEach(line ->
            node.set(line.substring(0, line.indexOf('=')), line.substring(line.indexOf('=') + 1)));
  }

  public static void main(String[] arguments) throws Exception {
    FullDisk trial =
        new FullDisk(
            Files.createDirectories(Path.of(arguments[0])).toAbsolutePath(),
            arguments.length > 1 ? Path.of(arguments[1]).toAbsolutePath() : null);
    try {
      trial.node.format(Uuid.randomUuid().toString());
      trial.fillWithCleaner();
      trial.fillWithoutCleaner();
      trial.followThePlan();
      trial.makeRoom();
      trial.moveBetweenLogDirs();
    } finally {
      trial.node.kill();
    }
  }

  private Path logDir() {
    return (volume == null ? work : volume).resolve("kafka1");
  }

  private void start() throws Exception {
    node.start();
    admin =
        Admin.create(Map.of("bootstrap.servers", node.address, "default.api.timeout.ms", "180000"));
    admin.listTopics().names().get();
    producer = producer(Map.of());
  }

  private void stop() throws Exception {
    producer.close();
    admin.close();
    node.stop();
  }

  private KafkaProducer<String, String> producer(Map<String, Object> further) {
    Map<String, Object> settings = new HashMap<>(further);
    settings.putAll(
        Map.of("bootstrap.servers", node.address, "linger.ms", "0", "max.block.ms", "180000"));
    return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
  }

  /** Its segments take about 25 records. */
  private void create(String topic, int partitions, String reason, String... settings)
      throws Exception {
    Map<String, String> config = new HashMap<>(Map.of("internal.segment.bytes", "4096"));
    Stream.of(settings)
        .forEach(line ->
            config.put(
                line.substring(0, line.indexOf('=')), line.substring(line.indexOf('=') + 1)));
    admin
        .createTopics(List.of(new NewTopic(topic, partitions, (short) 1).configs(config)))
        .all()
        .get();
    reasons.put(topic, reason);
  }

  private void write(String topic, int partition, int records, int keys, long aheadMs)
      throws Exception {
    for (int i = 0; i < records; i++) {
      producer
          .send(
              new ProducerRecord<>(
                  topic,
                  partition,
                  System.currentTimeMillis() + aheadMs,
                  "key-" + i % keys,
                  "v".repeat(80)))
          .get();
    }
  }

  private void fillWithCleaner() throws Exception {
    start();
    create(
        "clicks", 1, "future-timestamp", "retention.ms=43200000", "segment.ms=" + Long.MAX_VALUE);
    write("clicks", 0, 3, 3, 180 * DAY_MS);
    write("clicks", 0, 100, 100, -30 * DAY_MS);
    write("clicks", 0, 30, 30, 0);
    create(
        "sessions",
        1,
        "retention-ignored unique-keys",
        "cleanup.policy=compact",
        "retention.ms=3600000",
        "min.cleanable.dirty.ratio=0.01");
    write("sessions", 0, 160, 160, -DAY_MS / 2);
    create("events", 3, "retention-bytes-per-partition", "retention.bytes=24000");
    for (int partition = 0; partition < 3; partition++) {
      write("events", partition, 140, 140, 0);
    }
    create("prices", 1, "dirty-ratio", "cleanup.policy=compact", "min.cleanable.dirty.ratio=1");
    write("prices", 0, 200, 4, 0);
    create(
        "lagging",
        1,
        "compaction-lag",
        "cleanup.policy=compact",
        "min.compaction.lag.ms=1000",
        "segment.ms=" + Long.MAX_VALUE);
    write("lagging", 0, 1, 1, 30 * DAY_MS);
    write("lagging", 0, 80, 4, 0);
    create(
        "quiet", 1, "active-segment", "cleanup.policy=compact", "internal.segment.bytes=1000000");
    write("quiet", 0, 1, 1, -3 * DAY_MS);
    write("quiet", 0, 200, 4, 0);
    create("misplaced", 1, "stray-directory");
    write("misplaced", 0, 20, 20, 0);
    create(
        "traces", 1, "unfinished-upload", "remote.storage.enable=true", "local.retention.ms=1000");
    write("traces", 0, 90, 90, 0);
    Waiting.until(
        "sessions is compacted", WAIT_MS, () -> said("sessions-0").contains("unique-keys"));
    Files.delete(gate);
    Waiting.until("traces is uploaded", WAIT_MS, () -> bytes("traces-0") == 0);
    stop();
    Files.createFile(gate);
    Files.delete(logDir().resolve("misplaced-0/partition.metadata"));
  }

  private void fillWithoutCleaner() throws Exception {
    node.set("log.cleaner.enable", "false");
    start();
    // For the next start. Given the old value, logdiff would name it in place of each topic's
    // reason.
    node.set("log.cleaner.enable", "true");
    write("traces", 0, 90, 90, 0);
    create("stalled", 1, "stalled-cleaner", "cleanup.policy=compact");
    write("stalled", 0, 60, 4, -3 * DAY_MS);
    write("stalled", 0, 60, 4, 0);
    create("wide", 1, "offset-map-full", "cleanup.policy=compact");
    write("wide", 0, 260, 200, 0);
    create("pinned", 1, "open-transaction", "cleanup.policy=compact");
    transactional =
        producer(Map.of("transactional.id", "open", "transaction.timeout.ms", "900000"));
    transactional.initTransactions();
    transactional.beginTransaction();
    transactional.send(new ProducerRecord<>("pinned", "key", "value")).get();
    write("pinned", 0, 80, 4, 0);
    create("expired", 1, "leftover-files", "retention.ms=1000", "file.delete.delay.ms=3600000");
    write("expired", 0, 30, 30, -DAY_MS);
    Files.write(logDir().resolve("java_pid1.hprof"), new byte[9000]);
    Waiting.until(
        "the upload hangs", WAIT_MS, () -> said("traces-0").contains("unfinished-upload"));
    JsonNode usage = usage();
    reasons.put("__cluster_metadata", "no-metadata-snapshot");
    reasons.forEach((topic, ids) -> {
      for (JsonNode each : usage.get("topics")) {
        List<String> said = each.findValuesAsText("id");
        require(
            !each.get("topic").asText().equals(topic)
                || said.containsAll(List.of(ids.split(" ", -1))),
            topic + " has " + said + ", not " + ids);
      }
    });
    System.out.println("logdiff names " + reasons);
    EvidenceCopy.copyTree(logDir(), work.resolve("capture/kafka1"));
    Files.write(
        work.resolve("capture/truth.properties"),
        reasons.entrySet().stream().map(Object::toString).toList());
  }

  private void followThePlan() throws Exception {
    Map<String, Long> before = new TreeMap<>();
    for (String topic :
        List.of(
            "clicks",
            "sessions",
            "events",
            "prices",
            "lagging",
            "quiet",
            "traces",
            "stalled",
            "pinned")) {
      before.put(topic, bytes(topic + "-0"));
    }
    node.kill();
    JsonNode stopped = usage();
    require(
        stopped.get("plan").findValuesAsText("type").contains("check-unserved-records")
            && !stopped.get("plan").findValues("files").toString().contains("-stray"),
        "the plan gives up the stray directory, which has the only copy of its records");
    carryOut(stopped, "move-foreign-files");
    require(!Files.exists(logDir().resolve("java_pid1.hprof")), "the move has left the heap dump");
    node.set("metadata.log.max.snapshot.interval.ms", "3000");
    start();
    shrinks("stalled", before, "a restart with the cleaner enabled");
    require(!said("expired-0").contains("leftover-files"), "the start has left the leftovers");
    for (String topic :
        List.of("clicks", "sessions", "events", "prices", "lagging", "quiet", "traces", "pinned")) {
      require(bytes(topic + "-0") == before.get(topic), topic + " has shrunk without its remedy");
    }
    carryOut(
        usage(),
        "delete-records",
        "enable-deletion",
        "divide-retention-bytes",
        "lower-dirty-ratio",
        "drop-compaction-lag",
        "roll-for-compaction");
    write("quiet", 0, 1, 1, 0);
    for (String topic : List.of("clicks", "sessions", "events", "prices", "lagging", "quiet")) {
      shrinks(topic, before, "the plan's command");
    }
    transactional.abortTransaction();
    shrinks("pinned", before, "the end of the transaction");
    Files.delete(gate);
    shrinks("traces", before, "a storage that answers again");
    switchUploadsOffAndOn();
    carryOut(stopped, "enlarge-offset-map");
    rollForRetention();
    deletedTopic();
    Waiting.until(
        "the metadata log is trimmed",
        WAIT_MS,
        () -> !Files.exists(logDir().resolve(KraftNode.METADATA).resolve("0".repeat(20) + ".log")));
    System.out.println("__cluster_metadata: trimmed once snapshots are written");
  }

  private void switchUploadsOffAndOn() throws Exception {
    shell(
        "kafka-configs.sh --bootstrap-server $BOOTSTRAP_SERVER --alter --entity-type topics --entity-name traces --add-config remote.log.copy.disable=true,local.retention.ms=-2");
    write("traces", 0, 90, 90, 0);
    Map<String, Long> before = Map.of("traces", bytes("traces-0"));
    carryOut(usage("--topic", "traces"), "enable-uploads");
    shrinks("traces", before, "switching the uploads on again");
  }

  /** A topic that gets a record every second, so that its active segment never expires. */
  private void rollForRetention() throws Exception {
    create("trickle", 1, "active-segment", "retention.ms=-1", "internal.segment.bytes=1000000");
    write("trickle", 0, 400, 400, -2 * DAY_MS);
    write("trickle", 0, 1, 1, 20_000);
    shell(
        "kafka-configs.sh --bootstrap-server $BOOTSTRAP_SERVER --alter --entity-type topics --entity-name trickle --add-config retention.ms=20000");
    Map<String, Long> before = Map.of("trickle", bytes("trickle-0"));
    write("trickle", 0, 1, 1, 0);
    carryOut(usage("--topic", "trickle"), "roll-for-retention");
    Waiting.until(
        "trickle shrinks",
        WAIT_MS,
        () -> {
          write("trickle", 0, 1, 1, 0);
          Thread.sleep(1000);
          return bytes("trickle-0") < before.get("trickle");
        });
    shrinks("trickle", before, "the plan's command");
  }

  private void deletedTopic() throws Exception {
    create("gone", 1, "delete-directory");
    write("gone", 0, 20, 20, 0);
    shell(
        "kafka-configs.sh --bootstrap-server $BOOTSTRAP_SERVER --alter --entity-type brokers --entity-name 1 --add-config log.segment.delete.delay.ms=20000");
    admin.deleteTopics(List.of("gone", "misplaced")).all().get();
    Waiting.until(
        "usage names the directory",
        WAIT_MS,
        () -> usage().findValuesAsText("id").contains("delete-directory"));
    Waiting.until(
        "the directory is deleted",
        WAIT_MS,
        () ->
            DataFiles.list(logDir()).stream()
                .noneMatch(path -> path.toString().endsWith("-delete")));
    System.out.println("gone: its -delete directory was named, and went by itself");
  }

  private void makeRoom() throws Exception {
    create("bulk", 1, "", "retention.ms=3600000", "internal.segment.bytes=500000");
    long expiresMs = System.currentTimeMillis() + 30_000;
    for (int i = 0; i < 40; i++) {
      producer
          .send(new ProducerRecord<>("bulk", 0, expiresMs - 3_600_000, "key", "v".repeat(100_000)))
          .get();
    }
    write("bulk", 0, 1, 1, 0);
    Waiting.until(
        "the high watermark is stored",
        WAIT_MS,
        () ->
            Files.readString(logDir().resolve("replication-offset-checkpoint"))
                .contains("bulk 0 41"));
    // After a clean shutdown a broker may start on a full volume; recovery has to write.
    node.kill();
    stop();
    // Its topic has been deleted, so nobody needs the stray directory any more.
    carryOut(usage(), "move-stray-directories");
    require(
        DataFiles.list(logDir()).stream().noneMatch(path -> path.toString().endsWith("-stray")),
        "the move has left the stray directory");
    Waiting.until(
        "the records have expired", WAIT_MS, () -> System.currentTimeMillis() > expiresMs);
    if (volume != null) {
      shell("cat /dev/zero >'" + volume.resolve("filler") + "' || true");
      node.start();
      Waiting.until("the broker has failed", WAIT_MS, () -> !node.isRunning());
      System.out.println("on the full volume the broker does not start");
    }
    long before = bytes("bulk-0");
    carryOut(usage("--make-room"), "make-room");
    require(bytes("bulk-0") < before / 2, "the expired segments are still there");
    start();
    TopicPartition bulk = new TopicPartition("bulk", 0);
    write("bulk", 0, 1, 1, 0);
    require(
        admin.listOffsets(Map.of(bulk, OffsetSpec.latest())).partitionResult(bulk).get().offset()
            == 42,
        "the log end has moved");
    System.out.println(
        "bulk: "
            + before
            + " -> "
            + bytes("bulk-0")
            + " bytes by --make-room; the broker starts, and its log ends where it did");
  }

  /** A throttle keeps a replica on two disks. The move is given up once, and then let finish. */
  private void moveBetweenLogDirs() throws Exception {
    create("moving", 1, "future-directory", "internal.segment.bytes=1000000");
    for (int i = 0; i < MOVED_RECORDS; i++) {
      producer.send(new ProducerRecord<>("moving", "key", "v".repeat(100_000))).get();
    }
    long whole = bytes("moving-0");
    stop();
    Path second = Files.createDirectory(work.resolve("kafka1-disk2"));
    Files.writeString(
        second.resolve("meta.properties"),
        Files.readString(logDir().resolve("meta.properties"))
            .replaceFirst("directory.id=.*", "directory.id=" + Uuid.randomUuid()));
    logDirs = logDir() + "," + second;
    node.set("log.dirs", logDirs);
    start();
    String throttle =
        "kafka-configs.sh --bootstrap-server $BOOTSTRAP_SERVER --alter --entity-type brokers --entity-name 1 --%s-config replica.alter.log.dirs.io.max.bytes.per.second%s";
    shell(throttle.formatted("add", "=1"));
    beginMove(second);
    stop();
    carryOut(usage("--make-room", "--topic", "moving"), second, "make-room");
    require(directoriesOfMoving(second) == 0, "the -future directory is still there");
    start();
    write("moving", 0, 1, 1, 0);
    require(bytes("moving-0") > whole, "the replica has lost records");
    require(directoriesOfMoving(second) == 0, "the move goes on");
    System.out.println("moving: its -future directory was moved away, and the replica is whole");

    whole = bytes("moving-0");
    shell(
        "kafka-configs.sh --bootstrap-server $BOOTSTRAP_SERVER --alter --entity-type brokers --entity-name 1 --add-config log.segment.delete.delay.ms=0");
    beginMove(second);
    shell(throttle.formatted("delete", ""));
    Waiting.until("the first copy is gone", WAIT_MS, () -> directoriesOfMoving(logDir()) == 0);
    require(logBytes(second.resolve("moving-0")) == whole, "the move has lost records");
    System.out.println("moving: " + whole + " bytes freed in the first log dir by no throttle");
  }

  private void beginMove(Path to) throws Exception {
    write("events", 0, 1, 1, 0); // the broker leads again
    admin
        .alterReplicaLogDirs(Map.of(new TopicPartitionReplica("moving", 0, 1), to.toString()))
        .all()
        .get();
    Thread.sleep(5000);
    require(said("moving-0").contains("future-directory"), "no -future directory is named");
  }

  private static long directoriesOfMoving(Path logDir) throws IOException {
    return DataFiles.list(logDir).stream()
        .filter(path -> path.getFileName().toString().startsWith("moving-0"))
        .count();
  }

  private void shrinks(String topic, Map<String, Long> before, String by) throws Exception {
    Waiting.until(topic + " shrinks", WAIT_MS, () -> bytes(topic + "-0") < before.get(topic));
    System.out.println(
        topic + ": " + before.get(topic) + " -> " + bytes(topic + "-0") + " bytes by " + by);
  }

  private long bytes(String partition) throws IOException {
    return logBytes(logDir().resolve(partition));
  }

  static long logBytes(Path directory) throws IOException {
    return DataFiles.list(directory).stream()
        .filter(file -> file.toString().endsWith(".log"))
        .mapToLong(file -> file.toFile().length())
        .sum();
  }

  private List<String> said(String partition) throws Exception {
    Thread.sleep(1000);
    return usage("--partition", partition).get("topics").findValuesAsText("id");
  }

  private JsonNode usage(String... options) throws Exception {
    List<String> command =
        new ArrayList<>(
            List.of(
                System.getProperty("logdiff.launcher"),
                "usage",
                logDirs,
                "--deep",
                "--config",
                node.settingsFile().toString(),
                "--json",
                "-"));
    command.addAll(List.of(options));
    return new ObjectMapper()
        .readTree(
            new ProcessBuilder(command)
                .redirectError(work.resolve("logdiff.err").toFile())
                .start()
                .getInputStream());
  }

  private void carryOut(JsonNode usage, String... types) throws Exception {
    carryOut(usage, logDir(), types);
  }

  /** Runs the commands of the actions of these types. */
  private void carryOut(JsonNode usage, Path logDir, String... types) throws Exception {
    Set<String> missing = new TreeSet<>(List.of(types));
    for (JsonNode step : usage.get("plan").get("steps")) {
      JsonNode action = step.get("actions").get(0);
      if (missing.remove(action.get("type").asText())) {
        System.out.println("> " + action.get("title").asText());
        for (JsonNode commands : action.findValues("commands")) {
          for (JsonNode command : commands) {
            // These only read, and their exit status is a verdict.
            shell(
                command.asText() + (command.asText().startsWith("logdiff") ? " || true" : ""),
                logDir);
          }
        }
        DrilledSteps.carriedOut(action.get("type").asText());
      }
    }
    require(missing.isEmpty(), "the plan lacks " + missing);
  }

  private void shell(String command) throws Exception {
    shell(command, logDir());
  }

  private void shell(String command, Path logDir) throws Exception {
    Path bin = Files.createDirectories(work.resolve("bin"));
    String java =
        "exec java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp '"
            + System.getProperty("java.class.path")
            + "' org.apache.kafka.tools.";
    for (Map.Entry<String, String> tool :
        Map.of(
                "kafka-configs.sh",
                java + "ConfigCommand",
                "kafka-delete-records.sh",
                java + "DeleteRecordsCommand",
                "logdiff",
                "exec " + System.getProperty("logdiff.launcher"))
            .entrySet()) {
      require(
          Files.writeString(
                  bin.resolve(tool.getKey()), "#!/bin/sh\n" + tool.getValue() + " \"$@\"\n")
              .toFile()
              .setExecutable(true),
          "cannot write " + tool.getKey());
    }
    ProcessBuilder shell =
        new ProcessBuilder("sh", "-c", command)
            .directory(work.toFile())
            .redirectErrorStream(true)
            .redirectOutput(
                ProcessBuilder.Redirect.appendTo(work.resolve("commands.out").toFile()));
    shell
        .environment()
        .putAll(
            Map.of(
                "PATH",
                bin + ":" + System.getenv("PATH"),
                "BOOTSTRAP_SERVER",
                node.address,
                "BROKER_LOG_DIR",
                logDir.toString(),
                "BROKER_LOG_DIRS",
                logDirs,
                "SERVER_PROPERTIES",
                node.settingsFile().toString(),
                "BACKUP_DIR",
                Files.createDirectories(work.resolve("backup")).toString()));
    require(shell.start().waitFor() == 0, "failed: " + command);
  }

  static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalStateException(otherwise);
    }
  }
}
