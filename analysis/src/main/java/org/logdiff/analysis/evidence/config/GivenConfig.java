package org.logdiff.analysis.evidence.config;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.brokerlog.BrokerLogs;
import org.logdiff.analysis.evidence.config.ConfigScope.Level;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.fetched.FetchedCluster;
import org.logdiff.analysis.evidence.fetched.ObservedHistory;
import org.logdiff.analysis.evidence.replica.identity.ReplicaIdentities;
import org.logdiff.analysis.evidence.replica.intake.ForeignDescription;
import org.logdiff.analysis.evidence.witness.TopicConfigSynonyms;
import org.logdiff.analysis.evidence.words.NearestNames;
import org.logdiff.format.TopicPartition;

/**
 * What was given with {@code --config}: pairs, brokers' files, and descriptions of topics and
 * brokers. {@link TopicConfiguration} decides which of them counts.
 */
public final class GivenConfig implements Serializable {

  private static final long serialVersionUID = 1L;

  /** Nothing is given. */
  public static final GivenConfig NONE = new GivenConfig();

  /** With a colon only if a blank follows, as people copy it from YAML. */
  private static final Pattern PAIR = Pattern.compile("([^=:]+)(?:=|:\\s)(.*)", Pattern.DOTALL);

  /** A topic's name has no colon, and YAML has a blank after it. */
  private static final Pattern OF_TOPIC =
      Pattern.compile("([A-Za-z0-9._-]+):(?=[A-Za-z][^=:]*=)(.*)", Pattern.DOTALL);

  /** By name, each in its key's own unit; in the order in which they were given. */
  private final LinkedHashMap<ConfigScope, Map<String, String>> settings = new LinkedHashMap<>();

  /** By the partition's name. */
  private final TreeMap<String, DescribedPartition> partitions = new TreeMap<>();

  /** Those that running brokers have reported. */
  private final HashSet<ConfigScope> reported = new HashSet<>();

  /** Those that Strimzi's resources describe. */
  private final HashSet<ConfigScope> ofStrimzi = new HashSet<>();

  private boolean areBrokersOfStrimzi;

  private final ArrayList<String> notes = new ArrayList<>();

  /** The texts that can still be compared with replicas, in the order in which they were given. */
  private final ArrayList<GivenText> texts = new ArrayList<>();

  private final ArrayList<ForeignDescription> foreign = new ArrayList<>();

  /** The topics of {@code TOPIC:K=V} that nobody has asked for yet; copies share the set. */
  private Set<String> unusedTopics = new ConcurrentSkipListSet<>();

  /** Null if no broker's file was given. */
  private ConfigScope firstFile;

  /** Null without a state file. */
  private transient ObservedHistory.Source observed;

  /** Null if none were given. */
  private transient BrokerLogs brokerLogs;

  private GivenConfig() {}

  /**
   * Reads what was given.
   *
   * @param pairs {@code name=value} each, by a topic's or a broker's name; or {@code
   *     topic:name=value} for one topic
   * @throws InvalidConfigException if one of them has no such form, names nothing known, has no
   *     possible value or contradicts another
   */
  public static GivenConfig of(Collection<String> pairs) throws InvalidConfigException {
    return of(pairs, List.of());
  }

  /**
   * Reads what was given.
   *
   * @param pairs as above
   * @param texts each with settings in any of the forms that {@code server.properties} and Kafka's
   *     tools have them in; of two that set the same, the first counts
   * @throws InvalidConfigException as above, or if a text says nothing that matters here
   */
  public static GivenConfig of(Collection<String> pairs, Collection<String> texts)
      throws InvalidConfigException {
    Map<ConfigKey, ConfigValue> values = new EnumMap<>(ConfigKey.class);
    Map<String, Map<ConfigKey, ConfigValue>> byTopic = new TreeMap<>();
    GivenConfig given = new GivenConfig();
    for (String argument : pairs) {
      Matcher ofTopic = OF_TOPIC.matcher(argument);
      boolean isOfTopic = ofTopic.matches();
      for (String pair : ConfigText.pairs(isOfTopic ? ofTopic.group(2) : argument)) {
        if (pair.startsWith(NodeFile.REPLICA_SELECTOR + "=") && !isOfTopic) {
          given
              .of(ConfigScope.all(Level.BROKER_PAIR))
              .put(
                  NodeFile.REPLICA_SELECTOR,
                  GivenValue.plain(pair.substring(pair.indexOf('=') + 1)));
          continue;
        }
        add(
            pair,
            isOfTopic
                ? byTopic.computeIfAbsent(ofTopic.group(1), any -> new EnumMap<>(ConfigKey.class))
                : values);
      }
    }
    checkLags(values);
    for (Map.Entry<String, Map<ConfigKey, ConfigValue>> topic : byTopic.entrySet()) {
      given.override(topic.getKey(), topic.getValue());
    }
    values.forEach((key, value) -> {
      boolean isOwnName =
          value.setAs().equals(key.kafkaName()) || key.topicNames().contains(value.setAs());
      given
          .of(ConfigScope.all(isOwnName ? Level.OVERRIDE : Level.BROKER_PAIR))
          .put(value.setAs(), value.text());
    });
    for (String text : texts) {
      ConfigText read = ConfigText.read(text);
      given.add(read.content());
      given.notes.addAll(read.notes());
    }
    return given;
  }

  private void override(String topic, Map<ConfigKey, ConfigValue> values)
      throws InvalidConfigException {
    checkLags(values);
    for (ConfigValue value : values.values()) {
      List<String> names = value.key().topicNames();
      if (!names.contains(value.setAs())) {
        throw new InvalidConfigException(
            value.setAs()
                + " is not a setting of a topic"
                + (names.isEmpty() ? "" : "; there it is called " + names.get(0)));
      }
      of(new ConfigScope(Level.TOPIC_OVERRIDE, topic)).put(value.setAs(), value.text());
    }
    unusedTopics.add(topic);
  }

  /** What {@code TOPIC:K=V} sets for a topic, or else {@code K=V} for every topic. */
  Optional<ConfigValue> override(String topic, ConfigKey key) {
    if (settings.isEmpty()) {
      return Optional.empty();
    }
    unusedTopics.remove(topic);
    return value(new ConfigScope(Level.TOPIC_OVERRIDE, topic), key, key.topicNames())
        .or(() -> value(ConfigScope.all(Level.OVERRIDE), key, key.names()));
  }

  /** The topics of {@code TOPIC:K=V} whose settings were not needed so far, as after a typo. */
  public List<String> unusedTopics() {
    return List.copyOf(unusedTopics);
  }

  /** With the leaders and ISRs that a running cluster has just described. */
  public GivenConfig withRoles(Map<TopicPartition, DescribedPartition> roles) {
    GivenConfig all = copy();
    roles.forEach((name, now) -> all.partitions.put(name.toString(), now));
    return all;
  }

  /** With what running brokers have reported, which replaces descriptions that were given. */
  public GivenConfig with(FetchedCluster cluster) {
    if (cluster.manifests().isEmpty()) {
      return this;
    }
    GivenConfig all = copy();
    all.texts.clear();
    if (observed != null) {
      all.observed =
          partition ->
              observed(partition)
                  .flatMap(history ->
                      Optional.ofNullable(cluster.partitions().get(partition)).map(history::then));
    }
    all.areBrokersOfStrimzi =
        cluster.manifests().stream()
            .anyMatch(each -> FetchManifest.STRIMZI.equals(each.operator()));
    cluster.manifests().forEach(all::add);
    cluster
        .partitions()
        .forEach((name, now) ->
            all.partitions.put(
                name.toString(),
                new DescribedPartition(
                    now.leader(),
                    now.replicas(),
                    now.isr(),
                    Objects.requireNonNullElse(now.elr(), List.of()),
                    now.describedAtMs())));
    return all;
  }

  /** With what earlier runs have observed of the running cluster. */
  public GivenConfig with(ObservedHistory.Source histories) {
    GivenConfig all = copy();
    all.observed = histories;
    return all;
  }

  /** Once the fetched replicas are added, it reaches up to the time at which they were read. */
  public Optional<ObservedHistory> observed(TopicPartition partition) {
    return observed == null ? Optional.empty() : observed.of(partition);
  }

  private GivenConfig copy() {
    GivenConfig all = new GivenConfig();
    settings.forEach((scope, values) -> all.of(scope).putAll(values));
    all.partitions.putAll(partitions);
    all.notes.addAll(notes);
    all.firstFile = firstFile;
    all.unusedTopics = unusedTopics;
    all.ofStrimzi.addAll(ofStrimzi);
    all.brokerLogs = brokerLogs;
    all.texts.addAll(texts);
    all.foreign.addAll(foreign);
    return all;
  }

  /**
   * The same without the descriptions of other clusters and topics, which {@link #foreign} names.
   */
  public GivenConfig checkedAgainst(ReplicaIdentities replicas) {
    List<GivenText> fitting = new ArrayList<>();
    List<ForeignDescription> found = new ArrayList<>();
    for (GivenText text : texts) {
      List<ForeignDescription> own = DescriptionCheck.of(fitting.size(), text, replicas);
      found.addAll(own);
      fitting.add(
          own.stream().anyMatch(ForeignDescription::isWholeText)
              ? GivenText.EMPTY
              : text.without(
                  own.stream().map(ForeignDescription::topic).collect(Collectors.toSet())));
    }
    return found.isEmpty() ? this : withTexts(fitting, found);
  }

  private GivenConfig withTexts(List<GivenText> others, List<ForeignDescription> leftOut) {
    GivenConfig all = copy();
    all.observed = observed;
    texts.forEach(text -> all.settings.keySet().removeAll(text.settings().keySet()));
    all.partitions.clear();
    all.ofStrimzi.clear();
    all.firstFile = null;
    all.texts.clear();
    all.notes.clear();
    try {
      for (GivenText text : others) {
        all.add(text);
      }
    } catch (InvalidConfigException e) {
      throw new IllegalStateException("these values were read before", e);
    }
    all.foreign.addAll(leftOut);
    return all;
  }

  /** The same for {@code --ignore-ids}: {@link #checkedAgainst} leaves nothing out. */
  public GivenConfig ignoringIds() {
    GivenConfig all = copy();
    all.observed = observed;
    all.texts.clear();
    return all;
  }

  public List<ForeignDescription> foreign() {
    return List.copyOf(foreign);
  }

  /** The same with the brokers' text logs. */
  public GivenConfig withBrokerLogs(BrokerLogs logs) {
    GivenConfig all = copy();
    all.observed = observed;
    all.brokerLogs = logs;
    return all;
  }

  public Optional<BrokerLogs> brokerLogs() {
    return Optional.ofNullable(brokerLogs);
  }

  private void add(FetchManifest manifest) {
    ConfigScope broker = new ConfigScope(Level.DYNAMIC_BROKER, Integer.toString(manifest.nodeId()));
    reported.add(broker);
    if (manifest.rack() != null) {
      of(broker).put(NodeFile.RACK, manifest.rack());
    }
    manifest
        .topics()
        .forEach((topic, values) -> {
          ConfigScope own = ConfigScope.topic(topic);
          reported.add(own);
          of(own).clear();
          for (ConfigKey key : ConfigKey.values()) {
            for (String name : key.topicNames()) {
              report(own, key, name, values.own().get(name));
            }
            if (key.isOfTopic() && !key.brokerNames().isEmpty()) {
              report(
                  broker, key, key.brokerNames().get(0), values.inherited().get(key.kafkaName()));
            }
          }
        });
  }

  private void report(ConfigScope scope, ConfigKey key, String name, String value) {
    try {
      if (value != null) {
        of(scope).put(name, key.read(name, value));
      }
    } catch (InvalidConfigException e) {
      notes.add("a broker reported an impossible value: " + e.getMessage());
    }
  }

  private Map<String, String> of(ConfigScope scope) {
    return settings.computeIfAbsent(scope, s -> new TreeMap<>());
  }

  private void add(GivenText text) throws InvalidConfigException {
    texts.add(text);
    for (Map.Entry<ConfigScope, Map<String, String>> scope : text.settings().entrySet()) {
      Map<String, String> values = of(scope.getKey());
      if (firstFile == null && scope.getKey().level() == Level.BROKER_FILE) {
        firstFile = scope.getKey();
      }
      for (Map.Entry<String, String> setting : scope.getValue().entrySet()) {
        String name = setting.getKey();
        if (NodeFile.NAMES.contains(name) || NodeFile.OF_FOLLOWERS.contains(name)) {
          values.putIfAbsent(name, GivenValue.plain(setting.getValue()));
          continue;
        }
        String value = ConfigKey.named(name).orElseThrow().readGiven(name, setting.getValue());
        String earlier = values.putIfAbsent(name, value);
        if (earlier != null && !earlier.equals(value)) {
          notes.add("two files set " + name + "; the first one's value counts: " + earlier);
        }
      }
    }
    text.partitions()
        .forEach((topic, all) ->
            all.forEach((number, partition) ->
                partitions.putIfAbsent(new TopicPartition(topic, number).toString(), partition)));
    if (text.isOfKafkaTopics()) {
      ofStrimzi.addAll(text.settings().keySet());
    }
  }

  private static void add(String pair, Map<ConfigKey, ConfigValue> values)
      throws InvalidConfigException {
    Matcher parts = PAIR.matcher(pair);
    if (!parts.matches()) {
      throw new InvalidConfigException("\"" + pair + "\" is not of the form name=value");
    }
    String name = parts.group(1).strip();
    ConfigKey key = ConfigKey.named(name).orElse(null);
    if (key == null) {
      throw new InvalidConfigException(unknown(name));
    }
    ConfigValue value = ConfigValue.given(key, key.readGiven(name, parts.group(2)), name);
    ConfigValue before = values.put(key, value);
    if (before != null) {
      throw new InvalidConfigException(
          before.setAs().equals(name)
              ? name + " is given twice"
              : before.setAs() + " and " + name + " are the same configuration");
    }
  }

  /** As in {@code LogConfig.validateValues}. */
  private static void checkLags(Map<ConfigKey, ConfigValue> values) throws InvalidConfigException {
    ConfigValue least = values.get(ConfigKey.MIN_COMPACTION_LAG_MS);
    ConfigValue greatest = values.get(ConfigKey.MAX_COMPACTION_LAG_MS);
    if (least != null && greatest != null && least.asLong() > greatest.asLong()) {
      throw new InvalidConfigException(
          least.setAs()
              + " ("
              + least.text()
              + ") must not be greater than "
              + greatest.setAs()
              + " ("
              + greatest.text()
              + ")");
    }
  }

  private static String unknown(String name) {
    if (TopicConfigSynonyms.isKnown(name)) {
      return name + " is a Kafka setting, but logdiff does not use it";
    }

    return "there is no setting \""
        + name
        + "\"; similar names: "
        + String.join(", ", NearestNames.to(name, ConfigKey.allNames()));
  }

  /** The strongest value that was given for a key, for whichever topic or broker. */
  public Optional<ConfigValue> value(ConfigKey key) {
    return settings.keySet().stream()
        .sorted(Comparator.comparing(ConfigScope::level))
        .flatMap(scope -> value(scope, key, key.names()).stream())
        .findFirst();
  }

  /** Under the first of some names that has one. */
  Optional<ConfigValue> value(ConfigScope scope, ConfigKey key, List<String> names) {
    Map<String, String> values = settings.getOrDefault(scope, Map.of());
    for (String name : names) {
      if (values.containsKey(name)) {
        ConfigOrigin origin =
            !reported.contains(scope)
                ? ConfigOrigin.GIVEN
                : scope.level() == Level.TOPIC ? ConfigOrigin.TOPIC : ConfigOrigin.REPORTED;
        return Optional.of(new ConfigValue(key, values.get(name), origin, name, Optional.empty()));
      }
    }
    return Optional.empty();
  }

  /** Whether a KafkaTopic was given for the topic, or the fetched brokers are Strimzi's. */
  public boolean showsStrimzi(String topic) {
    return areBrokersOfStrimzi || ofStrimzi.contains(ConfigScope.topic(topic));
  }

  /** Whether the topic's own settings were given, even if it has none. */
  boolean describes(String topic) {
    return settings.containsKey(ConfigScope.topic(topic));
  }

  /**
   * Whether the topic's description would list the key if a broker set it. A value from a weaker
   * name, such as {@code log.retention.hours}, is not listed, because the broker reports it as a
   * default ({@code ConfigHelper.configSynonyms}, Kafka 2.8.2).
   */
  boolean describesInherited(String topic, ConfigKey key) {
    return key.isOfTopic()
        && key.brokerNames().size() == 1
        && settings.containsKey(new ConfigScope(Level.INHERITED, topic));
  }

  /**
   * The file with that broker's id. Brokers are set up alike, so else one without an id, else the
   * first.
   */
  Optional<ConfigScope> fileOf(Optional<Integer> nodeId) {
    ConfigScope own = new ConfigScope(Level.BROKER_FILE, nodeId.map(Object::toString).orElse(""));
    ConfigScope common = ConfigScope.all(Level.BROKER_FILE);
    return settings.containsKey(own)
        ? Optional.of(own)
        : settings.containsKey(common) ? Optional.of(common) : Optional.ofNullable(firstFile);
  }

  boolean hasFilesThatDifferIn(ConfigKey key) {
    return settings.keySet().stream()
            .filter(scope -> scope.level() == Level.BROKER_FILE)
            .map(file -> value(file, key, key.brokerNames()).map(ConfigValue::text))
            .distinct()
            .count()
        > 1;
  }

  /** Whether the file that stands for a node has the id of another node. */
  boolean isFileOfOtherNode(Optional<Integer> nodeId) {
    return nodeId.isPresent()
        && likelyFileOf(nodeId).nodeId().filter(id -> !id.equals(nodeId.get())).isPresent();
  }

  /** The properties files that say something about a node's identity or directories. */
  public List<NodeFile> nodeFiles() {
    return settings.values().stream()
        .filter(values -> values.keySet().stream().anyMatch(NodeFile.NAMES::contains))
        .map(NodeFile::new)
        .toList();
  }

  /** The one of those with that node's id, or else the one without an id. */
  public Optional<NodeFile> nodeFile(Optional<Integer> nodeId) {
    return nodeFiles().stream()
        .filter(file -> file.nodeId().isEmpty() || file.nodeId().equals(nodeId))
        .max(Comparator.comparing(file -> file.nodeId().isPresent()));
  }

  /** A broker's {@code replica.fetch.max.bytes}, by the file that stands for it. */
  public long fetchMaxBytes(Optional<Integer> nodeId) {
    return fileOf(nodeId)
        .flatMap(file -> new NodeFile(settings.get(file)).known(FetchFit.FETCH_MAX_BYTES))
        .filter(text -> text.matches("\\d{1,10}"))
        .map(Long::parseLong)
        .orElse(FetchFit.DEFAULT_FETCH_MAX_BYTES);
  }

  public boolean hasOwnFile(Optional<Integer> nodeId) {
    return fileOf(nodeId).isPresent() && !isFileOfOtherNode(nodeId);
  }

  /** The brokers' known values of {@code replica.selector.class}, with "" for none. */
  public List<String> replicaSelectors() {
    return settings.values().stream()
        .flatMap(values -> new NodeFile(values).known(NodeFile.REPLICA_SELECTOR).stream())
        .toList();
  }

  /** A broker's rack, which is "" for none; empty if unknown. No other broker's file counts. */
  public Optional<String> rack(int nodeId) {
    return Stream.of(Level.DYNAMIC_BROKER, Level.BROKER_FILE)
        .map(level ->
            settings.getOrDefault(new ConfigScope(level, Integer.toString(nodeId)), Map.of()))
        .flatMap(values -> new NodeFile(values).known(NodeFile.RACK).stream())
        .findFirst();
  }

  /** The node ids in {@code controller.quorum.voters}; none if no broker's file has it. */
  public Set<Integer> quorumVoters() {
    return nodeFiles().stream()
        .filter(file -> file.sets(NodeFile.VOTERS))
        .findFirst()
        .map(NodeFile::voters)
        .orElse(Set.of());
  }

  /** How many directories a node has by {@code log.dirs} and {@code metadata.log.dir}. */
  public int directoryCount(Optional<Integer> nodeId) {
    return likelyFileOf(nodeId).directories().size();
  }

  /** Whether the properties file of a node makes it a broker in KRaft mode. */
  public boolean isKRaftBroker(Optional<Integer> nodeId) {
    return likelyFileOf(nodeId).isBroker();
  }

  private NodeFile likelyFileOf(Optional<Integer> nodeId) {
    return new NodeFile(fileOf(nodeId).map(settings::get).orElse(Map.of()));
  }

  /** The partitions whose replicas a description lists. */
  public List<TopicPartition> describedPartitions() {
    return partitions.keySet().stream()
        .flatMap(name -> TopicPartition.parse(name).stream())
        .toList();
  }

  /** A partition's replicas and ISR, if a description has them. */
  public Optional<DescribedPartition> described(TopicPartition partition) {
    return Optional.ofNullable(partitions.get(partition.toString()));
  }

  /** What of the texts was ignored although it looks as if it was meant to count. */
  public List<String> notes() {
    return List.copyOf(notes);
  }

  /**
   * Whether a migration to KRaft is said to be going on, so that brokers on ZooKeeper keep their
   * metadata logs current.
   */
  public boolean isMigrating() {
    return value(ConfigKey.ZOOKEEPER_METADATA_MIGRATION_ENABLE)
        .filter(ConfigValue::asBoolean)
        .isPresent();
  }

  /** All that counts of it; the same for the same input. */
  @Override
  public String toString() {
    return settings + " " + partitions;
  }
}
