package org.logdiff.brokers.capture;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.Server;

/**
 * Runs one KRaft node in this JVM, changes its topics and settings, and stores its metadata log
 * together with the {@code MetadataImage} that the running broker has built from that log.
 *
 * <p>The class path decides the release. The broker's classes differ between releases, so they are
 * reached by reflection.
 */
public final class MetadataImageCapture {
  private static final String METADATA_LOG = "__cluster_metadata-0";
  private static final long TIMEOUT_MS = 180_000;
  private static final long SEGMENT_MS = 1_500;

  private final Path work;
  private final Map<String, String> settings = new TreeMap<>();
  private Object server;
  private Admin admin;

  private MetadataImageCapture(Path work) {
    this.work = work;
  }

  /** Takes a directory for the node's files, and one for the capture. */
  public static void main(String[] arguments) {
    int status = 0;
    try {
      new MetadataImageCapture(Files.createDirectories(Path.of(arguments[0])))
          .captureTo(Path.of(arguments[1]));
    } catch (Exception | LinkageError e) {
      e.printStackTrace();
      status = 1;
    }
    Runtime.getRuntime().halt(status); // the node's threads would keep the JVM running
  }

  private void captureTo(Path target) throws Exception {
    format();
    start();
    changeBeforeRestart();
    admin.close();
    call(server, "shutdown");
    call(server, "awaitShutdown");
    start();
    changeAfterRestart();
    Path copy = Files.createDirectories(target.resolve(METADATA_LOG));
    Waiting.until(
        "the broker's image stays the same while the log is copied",
        TIMEOUT_MS,
        () -> {
          TreeSet<String> before = image();
          Thread.sleep(SEGMENT_MS);
          for (Path file : metadataFiles()) {
            Files.write(copy.resolve(file.getFileName()), Files.readAllBytes(file));
          }
          Thread.sleep(SEGMENT_MS);
          Files.write(target.resolve("image.txt"), before);
          return before.equals(image());
        });
  }

  private void format() throws Exception {
    String broker = "127.0.0.1:" + freePort();
    String controller = "127.0.0.1:" + freePort();
    settings.put("process.roles", "broker,controller");
    settings.put("node.id", "1");
    settings.put("controller.quorum.voters", "1@" + controller);
    settings.put("controller.listener.names", "CONTROLLER");
    settings.put("listeners", "PLAINTEXT://" + broker + ",CONTROLLER://" + controller);
    settings.put("advertised.listeners", "PLAINTEXT://" + broker);
    settings.put("log.dirs", work.resolve("data").toString());
    settings.put("log.cleaner.dedupe.buffer.size", "2097152");
    settings.put("metadata.log.segment.ms", Long.toString(SEGMENT_MS));
    settings.put("metadata.log.max.record.bytes.between.snapshots", "1500");
    settings.put("metadata.max.idle.interval.ms", "0");
    settings.put("broker.heartbeat.interval.ms", "500");
    Path file = work.resolve("server.properties");
    Server.writeSettings(file, settings);
    Process format =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                "kafka.tools.StorageTool",
                "format",
                "--config",
                file.toString(),
                "--cluster-id",
                "bG9nZGlmZi1tZXRhZGF0YQ")
            .inheritIO()
            .start();
    if (format.waitFor() != 0) {
      throw new IOException("the log dir could not be formatted");
    }
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  private void start() throws Exception {
    Properties properties = new Properties();
    properties.putAll(settings);
    Class<?> main = Class.forName("kafka.Kafka$");
    Method build = main.getDeclaredMethod("buildServer", Properties.class);
    build.setAccessible(true);
    server = build.invoke(main.getField("MODULE$").get(null), properties);
    call(server, "startup");
    admin =
        Admin.create(
            Map.<String, Object>of("bootstrap.servers", settings.get("advertised.listeners")));
    Waiting.until(
        "the broker is unfenced",
        TIMEOUT_MS,
        () -> image().stream().anyMatch(line -> line.startsWith("broker 1 fenced=false")));
  }

  private void changeBeforeRestart() throws Exception {
    create(
        topic("compacted", 2, Map.of("cleanup.policy", "compact", "delete.retention.ms", "1000")),
        topic("forever", 1, Map.of("retention.ms", "-1")),
        topic("plain", 1, Map.of()));
    create(topic("altered", 1, Map.of("retention.ms", "3600000", "retention.bytes", "5000000")));
    create(topic("deleted", 1, Map.of("retention.ms", "1000")));
    create(topic("again", 2, Map.of("retention.ms", "2000", "segment.ms", "600000")));
    create(topic("again-plain", 1, Map.of("retention.ms", "3000")));
    // Kafka 3.3 writes the settings although it refuses the topic; the next one inherits them.
    try {
      create(new NewTopic("refused", 1, (short) 3).configs(Map.of("retention.ms", "4000")));
    } catch (ExecutionException e) {
      if (!(e.getCause() instanceof InvalidReplicationFactorException)) {
        throw e;
      }
    }
    set(ConfigResource.Type.BROKER, "", "log.retention.ms", "86400000");
    set(ConfigResource.Type.BROKER, "", "log.cleaner.delete.retention.ms", "7200000");
    set(ConfigResource.Type.BROKER, "1", "log.retention.bytes", "123456789");
    set(ConfigResource.Type.TOPIC, "altered", "retention.ms", "7200000");
    admin.deleteTopics(List.of("deleted", "again")).all().get();
    create(topic("again", 1, Map.of("cleanup.policy", "compact")));
  }

  private void changeAfterRestart() throws Exception {
    create(topic("refused", 1, Map.of()));
    admin.createPartitions(Map.of("plain", NewPartitions.increaseTo(3))).all().get();
    set(ConfigResource.Type.TOPIC, "altered", "retention.bytes", null);
    set(ConfigResource.Type.BROKER, "", "log.cleaner.delete.retention.ms", null);
    // A replay from a snapshot must meet a deletion and a creation too.
    int[] changes = {0};
    Waiting.until(
        "a snapshot beyond the first segment",
        TIMEOUT_MS,
        () -> {
          set(ConfigResource.Type.TOPIC, "plain", "segment.ms", "6000" + ++changes[0] + "0");
          return hasSnapshotBeyondFirstSegment();
        });
    admin.deleteTopics(List.of("again-plain")).all().get();
    create(topic("again-plain", 1, Map.of()), topic("last", 1, Map.of("retention.ms", "-1")));
    Waiting.until(
        "the broker knows the last topic",
        TIMEOUT_MS,
        () -> image().stream().anyMatch(line -> line.startsWith("topic last ")));
  }

  private boolean hasSnapshotBeyondFirstSegment() throws IOException {
    List<String> names =
        metadataFiles().stream().map(file -> file.getFileName().toString()).toList();
    return names.stream()
        .dropWhile(name -> !name.endsWith(".log") || name.matches("0+\\.log"))
        .anyMatch(name -> name.endsWith(".checkpoint"));
  }

  /** The segments and the snapshots, by offset. */
  private List<Path> metadataFiles() throws IOException {
    try (Stream<Path> files = Files.list(work.resolve("data").resolve(METADATA_LOG))) {
      return files
          .filter(file -> file.getFileName().toString().matches("[0-9-]+\\.(log|checkpoint)"))
          .sorted()
          .toList();
    }
  }

  private static NewTopic topic(String name, int partitions, Map<String, String> configs) {
    return new NewTopic(name, partitions, (short) 1).configs(configs);
  }

  private void create(NewTopic... topics) throws Exception {
    admin.createTopics(List.of(topics)).all().get();
  }

  /** A null value deletes the setting. */
  private void set(ConfigResource.Type type, String resource, String name, String value)
      throws Exception {
    AlterConfigOp change =
        new AlterConfigOp(
            new ConfigEntry(name, value),
            value == null ? AlterConfigOp.OpType.DELETE : AlterConfigOp.OpType.SET);
    admin
        .incrementalAlterConfigs(Map.of(new ConfigResource(type, resource), List.of(change)))
        .all()
        .get();
  }

  /** The running broker's image, one fact a line. */
  private TreeSet<String> image() throws ReflectiveOperationException {
    Object broker = call(field(server, "broker"), "get");
    Object image = call(call(broker, "metadataCache"), "currentImage");
    TreeSet<String> lines = new TreeSet<>();
    for (Object topic : map(call(call(image, "topics"), "topicsByName")).values()) {
      Object name = call(topic, "name");
      lines.add("topic " + name + " " + call(topic, "id"));
      for (Map.Entry<?, ?> partition : map(call(topic, "partitions")).entrySet()) {
        lines.add("partition " + name + " " + partition.getKey() + state(partition.getValue()));
      }
    }
    for (Map.Entry<?, ?> entry : map(field(call(image, "configs"), "data")).entrySet()) {
      ConfigResource resource = (ConfigResource) entry.getKey();
      map(field(entry.getValue(), "data"))
          .forEach((name, value) ->
              lines.add(
                  "config %s '%s' %s=%s".formatted(resource.type(), resource.name(), name, value)));
    }
    for (Object registration : map(call(call(image, "cluster"), "brokers")).values()) {
      Object versions = map(call(registration, "supportedFeatures")).get("metadata.version");
      lines.add(
          "broker %s fenced=%s metadata.version=%s"
              .formatted(
                  call(registration, "id"), call(registration, "fenced"), call(versions, "max")));
    }
    return lines;
  }

  private static String state(Object partition) throws ReflectiveOperationException {
    List<String> directories = new ArrayList<>();
    int[] eligible = {};
    for (Field field : partition.getClass().getFields()) { // older releases have neither field
      if (field.getName().equals("elr")) {
        eligible = (int[]) field.get(partition);
      } else if (field.getName().equals("directories")) {
        Stream.of((Object[]) field.get(partition)).forEach(id -> directories.add(id.toString()));
      }
    }
    return " leader=%s epoch=%s replicas=%s isr=%s elr=%s directories=%s"
        .formatted(
            field(partition, "leader"),
            field(partition, "leaderEpoch"),
            Arrays.toString((int[]) field(partition, "replicas")),
            Arrays.toString((int[]) field(partition, "isr")),
            Arrays.toString(eligible),
            directories);
  }

  private static Map<?, ?> map(Object map) {
    return (Map<?, ?>) map;
  }

  private static Object call(Object target, String name) throws ReflectiveOperationException {
    return target.getClass().getMethod(name).invoke(target);
  }

  private static Object field(Object target, String name) throws ReflectiveOperationException {
    Field field = target.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(target);
  }
}
