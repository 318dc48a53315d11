package org.logdiff.brokers.capture;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** A broker, a controller or both, of any release with KRaft, in a JVM of its own on loopback. */
final class KraftNode {
  static final String METADATA = "__cluster_metadata-0";
  static final long WAIT_MS = 300_000;

  final int id;
  final Path logDir;
  private final int brokerPort = freePort();
  private final int controllerPort = freePort();
  private final Map<String, String> settings = new TreeMap<>();
  private String classPath;
  private Path classArchives;
  private int compilerTier = 1;
  private long recoveryWaitMs;
  private Process process;

  /**
   * @param roles as in {@code process.roles}
   */
  KraftNode(int id, String roles, Path work, String classPath) throws IOException {
    this.id = id;
    this.classPath = classPath;
    logDir = work.resolve((roles.equals("controller") ? "controller" : "kafka") + id);
    List<String> listeners = new ArrayList<>();
    if (roles.contains("broker")) {
      listeners.add("PLAINTEXT://" + address());
    }
    if (roles.contains("controller")) {
      listeners.add("CONTROLLER://" + controllerAddress());
    }
    settings.put("node.id", Integer.toString(id));
    settings.put("process.roles", roles);
    settings.put("listeners", String.join(",", listeners));
    settings.put("advertised.listeners", String.join(",", listeners));
    settings.put("controller.listener.names", "CONTROLLER");
    settings.put("log.dirs", logDir.toString());
    settings.put("log.cleaner.enable", "false");
    settings.put("num.recovery.threads.per.data.dir", "1");
    settings.put("auto.create.topics.enable", "false");
    settings.put("metadata.log.max.record.bytes.between.snapshots", "1500");
    settings.put("controller.quorum.fetch.timeout.ms", "10000");
    settings.put("controller.quorum.election.timeout.ms", "4000");
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  String address() {
    return "127.0.0.1:" + brokerPort;
  }

  private String controllerAddress() {
    return "127.0.0.1:" + controllerPort;
  }

  Path metadata() {
    return logDir.resolve(METADATA);
  }

  Path partition() {
    return logDir.resolve(KraftCluster.TOPIC + "-0");
  }

  void set(String name, String value) {
    settings.put(name, value);
  }

  /** An upgrade or a downgrade, from its next start on. */
  void install(String classPath) {
    this.classPath = classPath;
  }

  /** As in production, for measuring; else it starts faster without the optimising compiler. */
  void compileFully() {
    compilerTier = 4;
  }

  /** With a dynamic quorum the voters are in the metadata log, and not in the settings. */
  void join(List<KraftNode> voters, boolean isDynamic) {
    settings.put(
        isDynamic ? "controller.quorum.bootstrap.servers" : "controller.quorum.voters",
        voters.stream()
            .map(voter -> (isDynamic ? "" : voter.id + "@") + voter.controllerAddress())
            .collect(Collectors.joining(",")));
  }

  /** On an empty volume, with Kafka's own tool. */
  void format(String clusterId, String... options) throws IOException, InterruptedException {
    SampleStore.delete(logDir);
    List<String> words =
        new ArrayList<>(
            List.of("kafka.tools.StorageTool", "format", "-t", clusterId, "-c", settingsFile()));
    words.addAll(List.of(options));
    if (java(words).waitFor() != 0) {
      throw new IOException(logDir + " could not be formatted; see " + output());
    }
  }

  void start() throws IOException {
    recoveryWaitMs = 0;
    List<String> words = new ArrayList<>(List.of("kafka.Kafka", settingsFile()));
    if (classArchives != null) {
      words.add(
          0,
          Files.exists(classArchive())
              ? "-XX:SharedArchiveFile=" + classArchive()
              : "-XX:ArchiveClassesAtExit=" + ownClassArchive());
    }
    process = java(words);
  }

  /** Much of a start is the loading of classes, so nodes that are alike share the first one's. */
  KraftNode sharingClassesIn(Path folder) {
    classArchives = folder;
    return this;
  }

  private Path classArchive() {
    return classArchives.resolve(
        "%s-%x.jsa".formatted(settings.get("process.roles"), classPath.hashCode()));
  }

  private Path ownClassArchive() {
    return logDir.resolveSibling(logDir.getFileName() + ".jsa");
  }

  /**
   * How long its recovery thread has waited for a processor; known on Linux only, if asked
   * meanwhile.
   */
  long recoveryWaitMs() {
    try {
      for (Path thread : DataFiles.list(Path.of("/proc", Long.toString(process.pid()), "task"))) {
        if (Files.readString(thread.resolve("comm")).startsWith("log-recovery")) {
          long waitNs =
              Long.parseLong(Files.readString(thread.resolve("schedstat")).split(" ", -1)[1]);
          recoveryWaitMs = Math.max(recoveryWaitMs, TimeUnit.NANOSECONDS.toMillis(waitNs));
        }
      }
    } catch (IOException e) {
      return recoveryWaitMs; // a thread has just ended
    }
    return recoveryWaitMs;
  }

  boolean isRunning() {
    return process != null && process.isAlive();
  }

  /** A clean shutdown. */
  void stop() throws IOException, InterruptedException {
    if (isRunning()) {
      process.destroy();
      if (!process.waitFor(WAIT_MS, TimeUnit.MILLISECONDS)) {
        kill();
        throw new IOException(logDir + ": the node does not stop");
      }
      if (Files.exists(ownClassArchive()) && !Files.exists(classArchive())) {
        Files.move(ownClassArchive(), classArchive());
      }
    }
  }

  void kill() throws InterruptedException {
    if (isRunning()) {
      process.destroyForcibly().waitFor();
    }
  }

  /** Changes one line of {@code meta.properties}, and returns what it said. */
  String setIdentity(String key, String value) throws IOException {
    Path file = logDir.resolve("meta.properties");
    List<String> lines = new ArrayList<>(Files.readAllLines(file));
    String old = lines.stream().filter(line -> line.startsWith(key + "=")).findAny().orElseThrow();
    lines.set(lines.indexOf(old), key + "=" + value);
    Files.write(file, lines);
    return old.substring(key.length() + 1);
  }

  Path output() {
    return logDir.resolveSibling(logDir.getFileName() + ".out");
  }

  String settingsFile() throws IOException {
    Path file = logDir.resolveSibling(logDir.getFileName() + ".properties");
    Files.write(file, settings.entrySet().stream().map(Object::toString).toList());
    return file.toString();
  }

  private Process java(List<String> words) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=" + compilerTier,
                "-Dlog4j2.level=INFO",
                "-cp",
                classPath));
    command.addAll(words);
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(output().toFile()))
        .start();
  }
}
