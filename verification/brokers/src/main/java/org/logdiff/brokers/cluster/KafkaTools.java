package org.logdiff.brokers.cluster;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.brokers.server.KafkaRelease;

/** Kafka's own command line tools under the names that they have in its distribution. */
public final class KafkaTools {
  private static final Map<String, String> MAIN_CLASSES =
      Map.ofEntries(
          Map.entry("kafka-cluster.sh", "ClusterTool"),
          Map.entry("kafka-configs.sh", "ConfigCommand"),
          Map.entry("kafka-console-consumer.sh", "ConsoleConsumer"),
          Map.entry("kafka-console-producer.sh", "ConsoleProducer"),
          Map.entry("kafka-consumer-groups.sh", "ConsumerGroupCommand"),
          Map.entry("kafka-delete-records.sh", "DeleteRecordsCommand"),
          Map.entry("kafka-get-offsets.sh", "GetOffsetShell"),
          Map.entry("kafka-leader-election.sh", "LeaderElectionCommand"),
          Map.entry("kafka-log-dirs.sh", "LogDirsCommand"),
          Map.entry("kafka-metadata-quorum.sh", "MetadataQuorumCommand"),
          Map.entry("kafka-reassign-partitions.sh", "ReassignPartitionsCommand"),
          Map.entry("kafka-storage.sh", "StorageTool"),
          Map.entry("kafka-topics.sh", "TopicCommand"),
          Map.entry("kafka-transactions.sh", "TransactionsCommand"));

  /** From release to release, the tools have moved from the last two of these to the others. */
  private static final List<String> PACKAGES =
      List.of(
          "org.apache.kafka.tools.",
          "org.apache.kafka.tools.consumer.",
          "org.apache.kafka.tools.consumer.group.",
          "org.apache.kafka.tools.reassign.",
          "kafka.admin.",
          "kafka.tools.");

  private final Path directory;
  private final KafkaRelease release;
  private String bootstrapServers;
  private Path clientProperties;
  private final Map<String, String> environment = new HashMap<>();

  /**
   * @param directory where the tools' scripts are put
   */
  public KafkaTools(Path directory, KafkaRelease release, String bootstrapServers)
      throws IOException {
    this.directory = Files.createDirectories(directory);
    this.release = release;
    this.bootstrapServers = bootstrapServers;
    clientProperties =
        Files.writeString(directory.resolve("client.properties"), "client.id=repair\n");
    // As tools-log4j2.yaml of the distribution: warnings and errors, to standard error.
    Files.write(
        directory.resolve(Cluster.LOG4J_FILE),
        List.of(
            "appender.err.type=Console",
            "appender.err.name=err",
            "appender.err.target=SYSTEM_ERR",
            "appender.err.layout.type=PatternLayout",
            "appender.err.layout.pattern=[%d] %p %m (%c)%n",
            "rootLogger.level=WARN",
            "rootLogger.appenderRef.err.ref=err"));
    writeScripts("");
    // Plans print its commands among those of Kafka's tools.
    String launcher = System.getProperty("logdiff.launcher");
    if (launcher != null) {
      writeScript(
          directory.resolve("logdiff-repair"),
          "exec '%s-repair' \"$@\"\n".formatted(Path.of(launcher).toAbsolutePath()));
    }
  }

  /** From here on the commands use another listener, with these properties. */
  public void logIn(String servers, Path properties) {
    bootstrapServers = servers;
    clientProperties = properties;
  }

  /** Gives all later commands an environment variable. */
  public void set(String name, String value) {
    environment.put(name, value);
  }

  /** Makes every later start quicker, by an archive of the classes that one call loads. */
  public void archiveClasses() throws IOException, InterruptedException {
    Path archive = directory.resolve("classes.jsa");
    writeScripts("-Xlog:disable '-XX:ArchiveClassesAtExit=" + archive + "'");
    run(
        "kafka-topics.sh --bootstrap-server \"$BOOTSTRAP_SERVER\" --command-config \"$COMMAND_CONFIG\" --describe");
    writeScripts("-Xlog:disable '-XX:SharedArchiveFile=" + archive + "'");
  }

  /**
   * From here on, a {@link ToolHost} runs the tools other than the console clients. They must be of
   * this program's release. The caller kills the host.
   */
  public Running hostInOneJvm() throws IOException, InterruptedException {
    Path calls = directory.resolve("calls");
    run("mkfifo '" + calls + "'");
    for (Map.Entry<String, String> tool : MAIN_CLASSES.entrySet()) {
      if (!tool.getKey().startsWith("kafka-console-")) {
        writeScript(
            directory.resolve(tool.getKey()),
            ToolHost.SCRIPT.formatted(mainClass(tool.getValue()), calls));
      }
    }
    return start(
        "CLASSPATH='%s' exec kafka-run-class.sh %s <>'%s'"
            .formatted(
                ToolHost.class.getProtectionDomain().getCodeSource().getLocation().getPath(),
                ToolHost.class.getName(),
                calls));
  }

  /** Takes the quickest way that the release allows. A host ends with this JVM. */
  public void speedUp() throws IOException, InterruptedException {
    if (release.version().equals(KafkaRelease.current().version())) {
      Runtime.getRuntime().addShutdownHook(new Thread(hostInOneJvm()::kill));
    } else {
      archiveClasses();
    }
  }

  private void writeScripts(String options) throws IOException {
    String jars =
        Stream.of(release.classPath().split(File.pathSeparator))
            .filter(entry -> entry.endsWith(".jar"))
            .collect(Collectors.joining(File.pathSeparator));
    Map<String, String> mainClasses = new HashMap<>(Map.of("kafka-run-class.sh", ""));
    for (Map.Entry<String, String> tool : MAIN_CLASSES.entrySet()) {
      mainClasses.put(tool.getKey(), mainClass(tool.getValue()));
    }
    for (Map.Entry<String, String> tool : mainClasses.entrySet()) {
      writeScript(
          directory.resolve(tool.getKey()),
          """
          exec '%s' -Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 %s ${KAFKA_OPTS:-} \\
            '-Dlog4j2.configurationFile=%s' -Dorg.slf4j.simpleLogger.defaultLogLevel=warn \\
            -cp '%s'"${CLASSPATH:+:$CLASSPATH}" %s "$@"
          """
              .formatted(
                  Path.of(System.getProperty("java.home"), "bin", "java"),
                  options,
                  directory.resolve(Cluster.LOG4J_FILE),
                  jars,
                  tool.getValue()));
    }
  }

  /** If the release has no such tool, the script fails when it is called. */
  private String mainClass(String simpleName) throws IOException {
    List<URL> jars = new ArrayList<>();
    for (String entry : release.classPath().split(File.pathSeparator, -1)) {
      jars.add(Path.of(entry).toUri().toURL());
    }
    try (URLClassLoader classes = new URLClassLoader(jars.toArray(URL[]::new), null)) {
      return PACKAGES.stream()
          .map(prefix -> prefix + simpleName)
          .filter(name -> classes.findResource(name.replace('.', '/') + ".class") != null)
          .findFirst()
          .orElse(simpleName);
    }
  }

  public static void writeScript(Path script, String commands) throws IOException {
    Files.createDirectories(script.getParent());
    Files.writeString(script, "#!/usr/bin/env bash\n" + commands);
    if (!script.toFile().setExecutable(true)) {
      throw new IOException(script + " cannot be made executable");
    }
  }

  /** The variables that confirm a command's faults, which are staged on the brokers' own files. */
  public static Map<String, String> confirmations(String command) {
    return Pattern.compile("(CONFIRMED_ON_\\w+):\\?}\" = '?([^' ]+)")
        .matcher(command)
        .results()
        .collect(
            Collectors.toMap(each -> each.group(1), each -> each.group(2), (one, other) -> one));
  }

  /** The directory to put on the PATH. */
  public Path directory() {
    return directory;
  }

  /**
   * Starts a command in a shell that has these tools, and the cluster in {@code BOOTSTRAP_SERVER}.
   *
   * @param before directories that come first on the PATH
   */
  public Running start(String command, Path... before) throws IOException {
    ProcessBuilder shell = new ProcessBuilder("bash", "-euc", command);
    String path =
        Stream.concat(Stream.of(before), Stream.of(directory))
            .map(Path::toString)
            .collect(Collectors.joining(File.pathSeparator));
    shell.environment().merge("PATH", path, (old, own) -> own + File.pathSeparator + old);
    shell.environment().put("BOOTSTRAP_SERVER", bootstrapServers);
    // Brokers and tools share one machine, where a consumer can take long to start.
    shell.environment().put("READ_TIMEOUT_MS", "60000");
    shell.environment().put("COMMAND_CONFIG", clientProperties.toString());
    shell.environment().put("XDG_STATE_HOME", directory.resolveSibling("state").toString());
    shell.environment().putAll(confirmations(command));
    shell.environment().putAll(environment);
    return new Running(command, shell.directory(directory.getParent().toFile()));
  }

  /**
   * Runs a command as it is printed by logdiff.
   *
   * @return what it said
   * @throws IllegalStateException if its exit status is not 0
   */
  public String run(String command) throws IOException, InterruptedException {
    return start(command).ends(0, "");
  }

  /**
   * A plan asks {@code txns} about a transaction that hangs, so status 1 is the expected answer.
   */
  public static String allowingHang(String printed) {
    return printed.contains("logdiff txns ") ? printed + " || test $? = 1" : printed;
  }
}
