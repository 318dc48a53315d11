package org.logdiff.brokers.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.logdiff.brokers.server.ClassArchives;
import org.logdiff.brokers.server.KafkaRelease;
import org.logdiff.brokers.server.Server;

/** A server that is set up as a broker, a controller or both, of any release with KRaft. */
public final class KraftNode extends Server {
  public static final String METADATA = "__cluster_metadata-0";

  public final Path logDir = home();
  private final String controllerAddress = freeAddress();
  private long recoveryWaitMs;

  public KraftNode(int id, String roles, Path work, KafkaRelease release) throws IOException {
    this(id, roles, work, release, new ClassArchives(null));
  }

  /**
   * @param roles as in {@code process.roles}
   */
  public KraftNode(int id, String roles, Path work, KafkaRelease release, ClassArchives archives) {
    super(id, (roles.equals("controller") ? "controller" : "kafka") + id, work, release, archives);
    List<String> listeners = new ArrayList<>();
    if (roles.contains("broker")) {
      listeners.add("PLAINTEXT://" + address);
    }
    if (roles.contains("controller")) {
      listeners.add("CONTROLLER://" + controllerAddress);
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

  public Path metadata() {
    return logDir.resolve(METADATA);
  }

  public Path partition() {
    return logDir.resolve(KraftCluster.TOPIC + "-0");
  }

  public void set(String name, String value) {
    settings.put(name, value);
  }

  /** With a dynamic quorum the voters are in the metadata log, and not in the settings. */
  public void join(List<KraftNode> voters, boolean isDynamic) {
    settings.put(
        isDynamic ? "controller.quorum.bootstrap.servers" : "controller.quorum.voters",
        voters.stream()
            .map(voter -> isDynamic ? voter.controllerAddress : voter.asVoter())
            .collect(Collectors.joining(",")));
  }

  /** As in {@code controller.quorum.voters}. */
  public String asVoter() {
    return id + "@" + controllerAddress;
  }

  /** On an empty volume. */
  @Override
  public void format(String clusterId, String... options) throws IOException, InterruptedException {
    DataFiles.delete(logDir);
    super.format(clusterId, options);
  }

  @Override
  public void start() throws IOException {
    recoveryWaitMs = 0;
    super.start();
  }

  /**
   * How long its recovery thread has waited for a processor; known on Linux only, if asked
   * meanwhile.
   */
  public long recoveryWaitMs() {
    try {
      for (Path thread : DataFiles.list(Path.of("/proc", Long.toString(pid()), "task"))) {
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

  /** Changes one line of {@code meta.properties}, and returns what it said. */
  public String setIdentity(String key, String value) throws IOException {
    Path file = logDir.resolve("meta.properties");
    List<String> lines = new ArrayList<>(Files.readAllLines(file));
    String old = lines.stream().filter(line -> line.startsWith(key + "=")).findAny().orElseThrow();
    lines.set(lines.indexOf(old), key + "=" + value);
    Files.write(file, lines);
    return old.substring(key.length() + 1);
  }
}
