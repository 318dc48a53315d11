package org.logdiff.brokers.server;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A Kafka node or a ZooKeeper server, in a JVM of its own on loopback. */
public class Server {
  public static final String ZOOKEEPER = "zookeeper";

  /** Long enough for a busy machine; only a run that fails waits for all of it. */
  public static final long WAIT_MS = 300_000;

  private static final Set<Integer> PORTS_GIVEN = ConcurrentHashMap.newKeySet();

  public final int id;
  public final String address = freeAddress();
  public final Map<String, String> settings = new LinkedHashMap<>();

  /** They follow the usual options of the JVM, and so override them. */
  public final List<String> jvmOptions = new ArrayList<>();

  public final Map<String, String> environment = new LinkedHashMap<>();

  private final String name;
  private final Path directory;
  private final ClassArchives archives;
  private KafkaRelease release;
  private List<String> archiveOptions = List.of();
  private Process process;

  /**
   * @param name of its files in the directory, such as {@code kafka1} or {@link #ZOOKEEPER}
   */
  public Server(int id, String name, Path directory, KafkaRelease release, ClassArchives archives) {
    this.id = id;
    this.name = name;
    this.directory = directory;
    this.release = release;
    this.archives = archives;
  }

  /** Below the ports of outgoing connections, which could take it while the server is stopped. */
  public static String freeAddress() {
    while (true) {
      int port = ThreadLocalRandom.current().nextInt(20_000, 32_000);
      if (PORTS_GIVEN.add(port) && isFree(port)) {
        return "127.0.0.1:" + port;
      }
    }
  }

  private static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return socket.isBound();
    } catch (IOException e) {
      return false;
    }
  }

  public String name() {
    return name;
  }

  /** The directory that has all of its data. */
  public Path home() {
    return directory.resolve(name());
  }

  public List<Path> logDirs() {
    return Stream.of(settings.get("log.dirs").split(",", -1)).map(Path::of).toList();
  }

  public void setLogDirs(List<Path> logDirs) {
    settings.put("log.dirs", logDirs.stream().map(Path::toString).collect(Collectors.joining(",")));
  }

  public KafkaRelease release() {
    return release;
  }

  /** An upgrade or a downgrade, from its next start on. */
  public void install(KafkaRelease release) {
    this.release = release;
  }

  /** Writes the settings as they are now. */
  public Path settingsFile() throws IOException {
    return writeSettings(directory.resolve(name() + ".properties"), settings);
  }

  public static Path writeSettings(Path file, Map<String, String> settings) throws IOException {
    return Files.write(file, settings.entrySet().stream().map(Object::toString).toList());
  }

  /** The setting that says where its data is. */
  public String homeSetting() {
    return name.equals(ZOOKEEPER) ? "dataDir" : "log.dirs";
  }

  /** Of the running process. */
  public long pid() {
    return process.pid();
  }

  public Path output() {
    return directory.resolve(name() + ".out");
  }

  /** Formats those of its log dirs that are new, with Kafka's own tool. */
  public void format(String clusterId, String... options) throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(archives.using(kind()));
    words.addAll(List.of("kafka.tools.StorageTool", "format", "--ignore-formatted"));
    words.addAll(List.of("-t", clusterId, "-c", settingsFile().toString()));
    words.addAll(List.of(options));
    if (java(words).waitFor() != 0) {
      throw new IOException(name() + " could not be formatted; see " + output());
    }
  }

  public void start() throws IOException {
    if (!isRunning()) {
      archiveOptions = archives.usingOrWriting(kind());
      List<String> words = new ArrayList<>(archiveOptions);
      words.add(
          name.equals(ZOOKEEPER)
              ? "org.apache.zookeeper.server.ZooKeeperServerMain"
              : "kafka.Kafka");
      words.add(settingsFile().toString());
      process = java(words);
    }
  }

  public boolean isRunning() {
    return process != null && process.isAlive();
  }

  /** Whether it was started, and has ended without being told to. */
  public boolean hasFailed() {
    return process != null && !process.isAlive();
  }

  /** A clean shutdown. */
  public void stop() throws IOException, InterruptedException {
    if (isRunning()) {
      process.destroy();
      if (!process.waitFor(WAIT_MS, TimeUnit.MILLISECONDS)) {
        kill();
        throw new IOException(name() + " does not stop; see " + output());
      }
    }
    kill();
  }

  /** Begins a clean shutdown, and says whether the process has ended in time. */
  public boolean endsAfterSignal(Duration patience) throws InterruptedException {
    process.destroy();
    return process.waitFor(patience.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** A crash. */
  public void kill() throws IOException {
    if (process != null) {
      process.destroyForcibly().onExit().join();
      process = null;
      archives.ended(kind(), archiveOptions);
    }
  }

  /** Sends a signal that Java cannot send, such as STOP. */
  public void signal(String name) throws IOException, InterruptedException {
    signal(process, name);
  }

  /** Returns when Linux has stopped every thread, which can be well after the signal is sent. */
  public void freeze() throws IOException, InterruptedException {
    signal("STOP");
    while (isRunning() && !isFrozen()) {
      Thread.sleep(20);
    }
  }

  private boolean isFrozen() throws IOException {
    try (Stream<Path> threads = Files.list(Path.of("/proc/" + process.pid() + "/task"))) {
      return threads.allMatch(Server::isStopped);
    }
  }

  private static boolean isStopped(Path thread) {
    try {
      return Files.readString(thread.resolve("stat")).contains(") T ");
    } catch (IOException e) {
      return true; // the thread has just ended
    }
  }

  public static void signal(Process process, String name) throws IOException, InterruptedException {
    if (new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid()).start().waitFor()
        != 0) {
      throw new IOException("SIG" + name + " could not be sent to process " + process.pid());
    }
  }

  private String kind() {
    String role = name.equals(ZOOKEEPER) ? ZOOKEEPER : settings.getOrDefault("process.roles", "zk");
    return "%s-%s-%x".formatted(release.version(), role, release.jars().hashCode());
  }

  private Process java(List<String> words) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xms256m",
                "-Xmx256m",
                "-XX:MetaspaceSize=128m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "-Dlog4j2.level=INFO",
                "-Dorg.slf4j.simpleLogger.showDateTime=true",
                "-cp",
                release.jars()));
    command.addAll(jvmOptions);
    command.addAll(words);
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().putAll(environment);
    return builder
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(output().toFile()))
        .start();
  }
}
