package org.logdiff.analysis.evidence.config;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The settings of a properties file that say who a node is, where its directories are, and who
 * votes. Source: {@code KafkaConfig}, {@code QuorumConfig.parseVoterConnections}, Kafka 4.4.0.
 */
public final class NodeFile {
  public static final String NODE_ID = "node.id";
  public static final String BROKER_ID = "broker.id";
  public static final String ROLES = "process.roles";
  public static final String VOTERS = "controller.quorum.voters";
  public static final String BOOTSTRAP_SERVERS = "controller.quorum.bootstrap.servers";
  public static final String ZOOKEEPER = "zookeeper.connect";
  public static final String CORDONED_LOG_DIRS = "cordoned.log.dirs";
  public static final String METADATA_LOG_DIR = "metadata.log.dir";
  public static final String CONTROLLER_LISTENERS = "controller.listener.names";
  public static final String RACK = "broker.rack";
  public static final String REPLICA_SELECTOR = "replica.selector.class";
  private static final String LOG_DIRS = "log.dirs";
  private static final String LOG_DIR = "log.dir";
  public static final Set<String> NAMES =
      Set.of(
          NODE_ID,
          BROKER_ID,
          ROLES,
          VOTERS,
          BOOTSTRAP_SERVERS,
          ZOOKEEPER,
          CORDONED_LOG_DIRS,
          METADATA_LOG_DIR,
          CONTROLLER_LISTENERS,
          LOG_DIRS,
          LOG_DIR);

  /** The settings that decide whether consumers fetch from followers. */
  public static final Set<String> OF_FOLLOWERS =
      Set.of(RACK, REPLICA_SELECTOR, FetchFit.FETCH_MAX_BYTES);

  /** What a template, a shell or one of Kafka's config providers replaces before the start. */
  private static final Pattern PLACEHOLDER = Pattern.compile("[$<{]|%\\w+%|\\[hidden]");

  private final Map<String, String> settings;

  public NodeFile(Map<String, String> settings) {
    this.settings = settings;
  }

  /** Whether the setting has a value, even one that is only a placeholder. */
  public boolean sets(String name) {
    return !settings.getOrDefault(name, "").isEmpty();
  }

  /** Empty if the setting has no value, or a placeholder. */
  public Optional<String> value(String name) {
    return sets(name) && !hasPlaceholder(name) ? Optional.of(settings.get(name)) : Optional.empty();
  }

  /** A broker's setting, which is "" if it is known not to be set; empty if it is unknown. */
  public Optional<String> known(String name) {
    if (sets(name)) {
      return value(name).map(text -> text.equals("null") ? "" : text);
    }
    return settings.containsKey(name) || (isComplete() && isBroker())
        ? Optional.of("")
        : Optional.empty();
  }

  /** The entries of a list; none if the setting has no value, or a placeholder. */
  public List<String> list(String name) {
    return value(name).stream().flatMap(NodeFile::items).toList();
  }

  /** The settings whose real values the file does not show. */
  public List<String> placeholders() {
    return NAMES.stream().filter(this::hasPlaceholder).sorted().toList();
  }

  private boolean hasPlaceholder(String name) {
    return PLACEHOLDER.matcher(settings.getOrDefault(name, "")).find();
  }

  /**
   * Whether this is all of a KRaft node's file, so that a setting that it lacks is really not set.
   * Every KRaft node needs {@code controller.listener.names}, and no excerpt for logdiff does.
   */
  public boolean isComplete() {
    return sets(CONTROLLER_LISTENERS);
  }

  /** Empty without an id, and for -1, with which a broker on ZooKeeper keeps its stored id. */
  public Optional<Integer> nodeId() {
    return value(sets(NODE_ID) ? NODE_ID : BROKER_ID)
        .filter(id -> id.matches("\\d{1,9}"))
        .map(Integer::valueOf);
  }

  public boolean isBroker() {
    return list(ROLES).contains("broker");
  }

  public boolean isController() {
    return list(ROLES).contains("controller");
  }

  public boolean isOfZooKeeperMode() {
    return !sets(ROLES) && sets(ZOOKEEPER);
  }

  /** None unless each is {@code ID@HOST:PORT}. The host may be a placeholder. */
  public Set<Integer> voters() {
    Set<Integer> ids = new TreeSet<>();
    for (String voter : items(settings.getOrDefault(VOTERS, "")).toList()) {
      if (!voter.matches("\\d{1,9}@.+")) {
        return Set.of();
      }
      ids.add(Integer.valueOf(voter.substring(0, voter.indexOf('@'))));
    }
    return ids;
  }

  /** Whether the file replaces Kafka's default, {@code /tmp/kafka-logs}. */
  public boolean setsLogDirs() {
    return sets(LOG_DIRS) || sets(LOG_DIR);
  }

  /** In the file's order, with repetitions. */
  public List<String> logDirs() {
    return logDirsAsWritten().stream().map(NodeFile::withoutSlash).toList();
  }

  /** Kafka compares these with other settings as strings, so a final slash matters there. */
  public List<String> logDirsAsWritten() {
    return items(
            setsLogDirs() ? settings.get(sets(LOG_DIRS) ? LOG_DIRS : LOG_DIR) : "/tmp/kafka-logs")
        .toList();
  }

  /** Where the node keeps {@code __cluster_metadata-0}. */
  public Optional<String> metadataDirectory() {
    return sets(METADATA_LOG_DIR)
        ? Optional.of(withoutSlash(settings.get(METADATA_LOG_DIR)))
        : logDirs().stream().findFirst();
  }

  /** The log dirs, and then a {@code metadata.log.dir} that is none of them. */
  public List<String> directories() {
    return Stream.concat(logDirs().stream(), metadataDirectory().stream()).distinct().toList();
  }

  /** Whether {@link #directories} are the real ones. */
  public boolean showsDirectories() {
    return (setsLogDirs() || isComplete())
        && directories().stream().noneMatch(path -> PLACEHOLDER.matcher(path).find());
  }

  private static String withoutSlash(String path) {
    return path.replaceFirst("(?<=.)/+$", "");
  }

  private static Stream<String> items(String list) {
    return Arrays.stream(list.split(","))
        .map(item -> item.replaceAll("^[\\s\"']+|[\\s\"']+$", ""))
        .filter(item -> !item.isEmpty());
  }
}
