package org.logdiff.repair.run;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.RebuildBatches;
import org.logdiff.cli.compare.script.Script;

/** The settings that a run takes from the environment. An empty variable counts as not set. */
public record Variables(Map<String, String> environment) {
  /** For the help. */
  public static final String HELP =
      """
      Variables:
        BACKUP_DIR        where the backups go; they need space for all replicas (default: beside FILE)
        STATE_DIR         default: a directory for the cluster in ~/.local/state/logdiff
        BATCH_PARTITIONS  how many partitions a reassignment rebuilds at a time (default: %s)
        WAIT_SECONDS      how long to wait for a replica to catch up (default: 3600)
        READ_TIMEOUT_MS   how long to wait for a broker, a record or an open transaction (default: 15000)
        LOGDIFF           the logdiff program, beside which logdiff-repair is looked for
        FETCH_OPTIONS     more options for logdiff, such as --class-path for a login plug-in
        LOGDIFF_STATE     the state file that the last comparison updates, or none
        CONTROLLERS       HOST:PORT of the controllers, for the backup's metadata log, or none
        BROKER_LOG_DIRS   the log dirs of a stopped broker on this host, joined by commas
        TOPIC_NAMESPACE   under Strimzi, the namespace of the KafkaTopic resources
        BOOTSTRAP_SERVER and COMMAND_CONFIG stand in for HOST:PORT and CLIENT.PROPERTIES.
      """
          .formatted(RebuildBatches.PARTITIONS);

  public Optional<String> get(String name) {
    return Optional.ofNullable(environment.get(name)).filter(value -> !value.isEmpty());
  }

  /**
   * @throws BadArguments if a variable cannot be used
   */
  public void check() {
    batchPartitions();
    longWait();
    readTimeout();
  }

  /** Who runs the program, for the log. */
  public String user() {
    return get("SUDO_USER").map(user -> user + " as ").orElse("") + System.getProperty("user.name");
  }

  public int batchPartitions() {
    return number("BATCH_PARTITIONS", 1, RebuildBatches.PARTITIONS);
  }

  public Duration longWait() {
    return Duration.ofSeconds(number("WAIT_SECONDS", 0, 3600));
  }

  public Duration readTimeout() {
    return Duration.ofMillis(number("READ_TIMEOUT_MS", 0, 15_000));
  }

  private int number(String name, int least, int usual) {
    String value = get(name).orElse(Integer.toString(usual));
    if (!value.matches("\\d{1,9}") || Integer.parseInt(value) < least) {
      throw new BadArguments(
          "%s must be a %snumber, but is %s.".formatted(name, least > 0 ? "positive " : "", value));
    }
    return Integer.parseInt(value);
  }

  /** How the operator can call logdiff, which a script finds even if it is not on the PATH. */
  public String logdiffProgram() {
    boolean isOnPath =
        get("PATH")
            .map(path ->
                Stream.of(path.split(":", -1))
                    .anyMatch(folder -> Files.isExecutable(Path.of(folder, "logdiff"))))
            .orElse(true);
    return get("LOGDIFF")
        .or(() -> isOnPath ? Optional.empty() : Script.installed("logdiff"))
        .orElse("logdiff");
  }

  public List<String> fetchOptions() {
    return get("FETCH_OPTIONS").stream()
        .flatMap(options -> Stream.of(options.split("\\s+")))
        .filter(word -> !word.isEmpty())
        .toList();
  }

  /** STATE_DIR, or else the folder with a state directory for each cluster. */
  public Path stateRoot() {
    return get("STATE_DIR")
        .map(Path::of)
        .orElseGet(() ->
            get("XDG_STATE_HOME")
                .map(Path::of)
                .orElseGet(() -> Path.of(get("HOME").orElse("."), ".local", "state"))
                .resolve("logdiff"))
        .toAbsolutePath();
  }

  public Path stateDirectory(String clusterId) {
    return get("STATE_DIR").isPresent()
        ? stateRoot()
        : stateRoot().resolve(clusterId.replaceAll("[^A-Za-z0-9_-]", "_"));
  }

  /**
   * The log dirs of a broker, joined by commas, if meta.properties shows that this host has them.
   */
  public Optional<String> logDirsOf(int broker) throws IOException {
    Optional<String> logDirs =
        get("BROKER_LOG_DIR_" + broker)
            .or(() -> get("BROKER_LOG_DIRS"))
            .or(() -> get("BROKER_LOG_DIR"));
    Optional<Path> meta =
        logDirs
            .map(all -> Path.of(all.split(",", -1)[0], "meta.properties"))
            .filter(Files::isReadable);
    return meta.isPresent()
            && Files.readAllLines(meta.get(), ISO_8859_1).stream()
                .anyMatch(line -> line.matches("(node|broker)\\.id=" + broker))
        ? logDirs
        : Optional.empty();
  }
}
