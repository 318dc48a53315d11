package org.logdiff.analysis.evidence.config;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.config.ConfigScope.Level;
import org.logdiff.analysis.evidence.words.NearestNames;

/**
 * Configuration in a text of any kind that people have at hand: {@code server.properties}, what
 * {@code kafka-configs.sh --describe} and {@code kafka-topics.sh --describe} print, YAML, JSON, the
 * environment of a container, two columns of a spreadsheet. One text may describe many topics and
 * brokers. Only names that change something here are kept.
 *
 * <p>Source of the lines of kafka-configs.sh: {@code ConfigCommand}, Kafka 3.9.1.
 */
final class ConfigText {
  private static final Pattern NAMED =
      Pattern.compile(
          "[-{,\\s\"'`]*(?:export\\s+)?([A-Za-z][A-Za-z0-9._-]*)[\"'`]?\\s*(?:[=:;,\\t]|\\s)\\s*(.*)");

  /** As kafka-configs.sh and kafka-topics.sh print several: a comma may be part of a value. */
  private static final Pattern NEXT_PAIR =
      Pattern.compile(",\\s*(?=[\"']?[a-z][a-z0-9.]*[\"']?\\s*[=:])");

  /**
   * What kafka-configs.sh begins an entity with; the older one has its settings in the same line.
   */
  private static final Pattern ENTITY =
      Pattern.compile("\\b[Cc]onfigs for ([a-z-]+?)s?[ :]'?(.*?)'? (?:are|is)\\b:?(.*)");

  /** How kafka-configs.sh begins the line of one setting. */
  private static final Pattern CONFIGURED = Pattern.compile("[-\\s\"'`]*[\\w.-]+\\s*=");

  private static final Pattern PROPERTY = Pattern.compile("([\\w.-]+)\\s*=");

  private static final Pattern KAFKA_TOPIC =
      Pattern.compile("\\bkind[\"']?\\s*:\\s*[\"']?KafkaTopic\\b");

  /** Only a broker's own file has these. */
  private static final Set<String> OF_BROKER_FILE =
      Set.of(
          "node.id",
          "broker.id",
          "log.dirs",
          "log.dir",
          "process.roles",
          "zookeeper.connect",
          NodeFile.VOTERS);

  /** As the images of Apache, Confluent and Bitnami have it in a container's environment. */
  private static final List<String> CLUSTER_ID_NAMES =
      List.of("cluster.id", "cluster_id", "kraft.cluster.id");

  private static final Pattern ENVIRONMENT =
      Pattern.compile("(?:KAFKA|CONNECT)_(?:CFG_)?([A-Z0-9_]+)");

  private final Map<ConfigScope, Map<String, String>> settings = new LinkedHashMap<>();
  private final TopicListing listing =
      new TopicListing((topic, text) -> pairs(text, of(ConfigScope.topic(topic))));
  private final Map<String, String> topicIds = new LinkedHashMap<>();
  private final Set<String> notes = new LinkedHashSet<>();

  /** What stands below no heading of a tool, by name. */
  private final Map<String, String> loose = new LinkedHashMap<>();

  /** Takes the settings below the latest heading of kafka-configs.sh. */
  private Map<String, String> entity = loose;

  private boolean isOfKafkaTopics;

  /** Null if the text has none. */
  private String clusterId;

  private ConfigText() {}

  /**
   * Reads a text.
   *
   * @throws InvalidConfigException if it says nothing that matters here
   */
  static ConfigText read(String text) throws InvalidConfigException {
    refuseStrayBytes(text);
    ConfigText read = new ConfigText();
    if (KAFKA_TOPIC.matcher(text).find()) {
      KafkaResources resources = KafkaResources.read(text);
      read.settings.putAll(resources.settings());
      read.topicIds.putAll(resources.topicIds());
      read.clusterId = resources.clusterId();
      read.isOfKafkaTopics = true;
    } else {
      List<String> lines = joined(text);
      for (int i = 0; i < lines.size(); i++) {
        read.line(i + 1, lines.get(i));
      }
      read.topicIds.putAll(read.listing.topicIds());
      read.listing
          .topicsWithInheritedSettings()
          .forEach(topic -> read.of(new ConfigScope(Level.INHERITED, topic)));
      read.listing.note().ifPresent(read.notes::add);
      read.placeLoose();
    }
    read.settings.forEach((scope, values) ->
        values
            .entrySet()
            .removeIf(setting ->
                !read.counts(scope, setting.getKey())
                    || (setting.getValue().equals("null")
                        && !NodeFile.OF_FOLLOWERS.contains(setting.getKey()))));
    if (read.settings.isEmpty() && read.listing.partitions().isEmpty()) {
      throw new InvalidConfigException(
          "has no setting that logdiff uses, such as cleanup.policy=compact"
              + read.notes.stream().map(note -> "; " + note).collect(Collectors.joining()));
    }
    return read;
  }

  /**
   * A byte that was not UTF-8 arrives here as U+FFFD. It is harmless in a comment, and in the value
   * of a property that logdiff does not use. Anywhere else it could hide or change a name.
   */
  private static void refuseStrayBytes(String text) throws InvalidConfigException {
    List<String> lines = joined(text);
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      if (!isComment(line) && value(line).indexOf('\uFFFD') >= 0 && !isUnusedProperty(line)) {
        throw new InvalidConfigException(
            "line " + (i + 1) + " has a byte that is not UTF-8; save the file as UTF-8");
      }
    }
  }

  private static boolean isComment(String line) {
    return Stream.of("#", "!", "//").anyMatch(line::startsWith);
  }

  private static boolean isUnusedProperty(String line) {
    Matcher property = PROPERTY.matcher(line);
    if (!property.lookingAt() || NEXT_PAIR.matcher(line).find()) {
      return false;
    }
    String name = name(property.group(1));
    return ConfigKey.named(name).isEmpty()
        && !NodeFile.NAMES.contains(name)
        && !NodeFile.OF_FOLLOWERS.contains(name)
        && !CLUSTER_ID_NAMES.contains(name);
  }

  GivenText content() {
    Map<String, Map<Integer, DescribedPartition>> partitions = new LinkedHashMap<>();
    listing
        .partitions()
        .forEach((name, described) ->
            partitions
                .computeIfAbsent(name.topic(), any -> new LinkedHashMap<>())
                .put(name.partition(), described));
    return new GivenText(
        settings, partitions, topicIds, listing.partitionCounts(), clusterId, isOfKafkaTopics);
  }

  /** The names that were ignored although they look as if they were meant to count. */
  Set<String> notes() {
    return notes;
  }

  /**
   * Lines; one that ends with a backslash goes on in the next, as in a properties file. An empty
   * line takes its place, so that the others keep their numbers.
   */
  private static List<String> joined(String text) {
    List<String> lines = new ArrayList<>();
    StringBuilder open = new StringBuilder();
    for (String line : text.split("\\R")) {
      if (line.endsWith("\\")) {
        open.append(line, 0, line.length() - 1);
        lines.add("");
      } else {
        lines.add(open + line.strip());
        open.setLength(0);
      }
    }
    lines.add(open.toString());
    return lines;
  }

  private void line(int number, String line) throws InvalidConfigException {
    if (line.isBlank() || isComment(line) || listing.takes(number, line)) {
      return;
    }
    Matcher heading = ENTITY.matcher(line);
    if (line.contains(" sensitive=") && !CONFIGURED.matcher(line).lookingAt()) {
      listing.addUnreadLine(number);
    } else if (heading.find()) {
      entity = entity(heading.group(1), heading.group(2));
      pairs(heading.group(3), entity);
    } else {
      // A broker's name below a topic's heading is from a file that was appended.
      pairs(
          line.replaceFirst("\\s+sensitive=(true|false).*", ""),
          line.contains(" sensitive=") || !isOfBrokersOnly(line) ? entity : loose);
    }
  }

  private static boolean isOfBrokersOnly(String line) {
    Matcher pair = NAMED.matcher(line);
    if (!pair.matches()) {
      return false;
    }
    String name = name(pair.group(1));
    return ConfigKey.named(name).filter(key -> !key.topicNames().contains(name)).isPresent();
  }

  private Map<String, String> entity(String type, String name) {
    return switch (type) {
      case "topic" -> of(ConfigScope.topic(name));
      case "broker" -> of(new ConfigScope(Level.DYNAMIC_BROKER, name.matches("\\d+") ? name : ""));
      default -> new LinkedHashMap<>(); // users, clients and groups set nothing of a log
    };
  }

  private Map<String, String> of(ConfigScope scope) {
    return settings.computeIfAbsent(scope, s -> new LinkedHashMap<>());
  }

  private static void pairs(String text, Map<String, String> into) {
    for (String setting : NEXT_PAIR.split(text)) {
      Matcher pair = NAMED.matcher(setting);
      if (pair.matches()) {
        String name = name(pair.group(1));
        // A container's image adds settings of its own, so its environment is no complete file.
        if (!name.equals(NodeFile.CONTROLLER_LISTENERS) || name.equals(pair.group(1))) {
          into.put(name, value(pair.group(2)));
        }
      }
    }
  }

  /**
   * In a broker's own file all is the broker's. Elsewhere a topic's name is meant for every topic.
   */
  private void placeLoose() {
    clusterId =
        CLUSTER_ID_NAMES.stream()
            .map(name -> GivenValue.plain(loose.getOrDefault(name, "")))
            .filter(id -> id.matches("[\\w-]{22}"))
            .findFirst()
            .orElse(null);
    String nodeId =
        GivenValue.plain(loose.getOrDefault("node.id", loose.getOrDefault("broker.id", "")));
    ConfigScope file = new ConfigScope(Level.BROKER_FILE, nodeId.matches("\\d+") ? nodeId : "");
    boolean isBrokerFile = OF_BROKER_FILE.stream().anyMatch(loose::containsKey);
    loose.forEach((name, value) -> {
      Optional<ConfigKey> key = ConfigKey.named(name);
      if (isBrokerFile || name.equals(NodeFile.REPLICA_SELECTOR)) {
        of(file).put(name, value);
      } else if (key.isPresent()) {
        of(key.get().brokerNames().contains(name) ? file : ConfigScope.all(Level.TOPIC))
            .put(name, value);
      } else {
        noteNearMiss(name);
      }
    });
  }

  /** Whether Kafka reads a name in that place. */
  private boolean counts(ConfigScope scope, String name) {
    if (NodeFile.OF_FOLLOWERS.contains(name)) {
      return scope.level() != Level.TOPIC;
    }
    if (NodeFile.NAMES.contains(name)) {
      return scope.level() == Level.BROKER_FILE;
    }
    Optional<ConfigKey> key = ConfigKey.named(name);
    if (key.isEmpty()) {
      noteNearMiss(name);
      return false;
    }
    boolean isTopic = scope.level() == Level.TOPIC;
    List<String> names = isTopic ? key.get().topicNames() : key.get().brokerNames();
    if (!names.contains(name)) {
      notes.add(
          name
              + " was ignored, because it is not a setting of "
              + (isTopic ? "a topic" : "a broker")
              + (names.isEmpty() ? "" : "; there it is called " + names.get(0)));
    }
    return names.contains(name);
  }

  private void noteNearMiss(String name) {
    String dotted = name.replaceAll("[_-]", ".");
    ConfigKey.named(dotted.replaceFirst("^log\\.", ""))
        .flatMap(key -> key.brokerNames().stream().findFirst())
        .filter(meant -> dotted.startsWith("log."))
        .or(() -> NearestNames.mistyped(dotted, ConfigKey.allNames()))
        .ifPresent(meant -> notes.add(name + " was ignored; did you mean " + meant + "?"));
  }

  /** Without a remark behind it, and without what separates it from the next in JSON or a table. */
  private static String value(String text) {
    String value = text.replaceFirst("\\s+(#|//).*", "").strip();
    return value.replaceFirst("[,;}\\s]+$", "");
  }

  private static String name(String given) {
    Matcher environment = ENVIRONMENT.matcher(given);
    return (environment.matches() ? environment.group(1).replace('_', '.') : given)
        .toLowerCase(Locale.ROOT);
  }

  /** One argument: a pair, or several as kafka-configs.sh takes them. */
  static List<String> pairs(String argument) {
    Set<String> pairs = new LinkedHashSet<>();
    for (String pair : NEXT_PAIR.split(GivenValue.plain(argument))) {
      pairs.add(pair);
    }
    return List.copyOf(pairs);
  }
}
