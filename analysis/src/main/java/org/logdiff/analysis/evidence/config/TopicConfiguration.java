package org.logdiff.analysis.evidence.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.logdiff.analysis.evidence.config.ConfigScope.Level;
import org.logdiff.analysis.evidence.config.ConfigValue.Certainty;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.ConfigSetting;
import org.logdiff.analysis.evidence.witness.RecordPoint;
import org.logdiff.analysis.evidence.witness.TopicHistory;
import org.logdiff.format.privacy.Shown;

/**
 * The configuration of one topic on any of its brokers, at any time, resolved as a broker does it
 * ({@code LogConfig.fromProps} over {@code DynamicBrokerConfig}). The strongest first:
 *
 * <ol>
 *   <li>{@code TOPIC:K=V}, then {@code K=V} under the topic's name for it
 *   <li>the topic's own setting: by the metadata, by a description of it, as Kafka creates it, or
 *       in a file that names no topic
 *   <li>the dynamic setting of the broker, then of all brokers
 *   <li>the broker's file
 *   <li>Kafka's default
 * </ol>
 *
 * <p>A value says which of the stronger ones could not be read. A setting that is in a snapshot of
 * the metadata counts from ever on, since nothing says when it was made. What the metadata sets to
 * something impossible is passed over and told in {@link #notes()}.
 */
public final class TopicConfiguration {
  private static final long AT_THE_END = Long.MAX_VALUE;
  private static final long FROM_EVER = Long.MIN_VALUE;

  private final String name;
  private final GivenConfig given;
  private final List<ConfigSetting> ofTopic;
  private final List<ConfigSetting> ofBrokers;
  private final boolean isMetadataRead;
  private final boolean areOwnSettingsKnown;
  private final boolean wasCleaned;

  /** When the topic was created; {@link #FROM_EVER} if unknown. */
  private final long sinceMs;

  private final long snapshotMs;

  /** The results of {@link #last}, which is asked many times for each partition. */
  private final Map<Optional<Integer>, ReplicaConfig> lastByNode = new ConcurrentHashMap<>();

  /** The results of {@link #history}, which is asked for each lost key. */
  private final Map<Map.Entry<ConfigKey, Optional<Integer>>, List<InForce>> histories =
      new ConcurrentHashMap<>();

  private TopicConfiguration(
      String name,
      GivenConfig given,
      Optional<ClusterMetadataLog> metadata,
      Optional<TopicHistory> topic,
      boolean wasCleaned) {
    this.name = name;
    this.given = given;
    this.wasCleaned = wasCleaned;
    ofTopic = topic.map(TopicHistory::configChanges).orElse(List.of());
    ofBrokers = metadata.map(ClusterMetadataLog::brokerConfigChanges).orElse(List.of());
    isMetadataRead = metadata.filter(log -> !log.isSilent()).isPresent();
    areOwnSettingsKnown = topic.isPresent() || given.describes(name);
    snapshotMs =
        topic
            .map(TopicHistory::created)
            .filter(RecordPoint::isSnapshot)
            .map(RecordPoint::timestampMs)
            .orElse(FROM_EVER);
    sinceMs = topic.map(TopicHistory::created).map(TopicConfiguration::fromMs).orElse(FROM_EVER);
  }

  private TopicConfiguration(TopicConfiguration all) {
    name = all.name;
    given = GivenConfig.NONE;
    wasCleaned = all.wasCleaned;
    ofTopic = all.ofTopic;
    ofBrokers = all.ofBrokers;
    isMetadataRead = all.isMetadataRead;
    areOwnSettingsKnown = all.areOwnSettingsKnown;
    sinceMs = all.sinceMs;
    snapshotMs = all.snapshotMs;
  }

  /** Of a topic without a name, and without the cluster's metadata. */
  public static TopicConfiguration of(GivenConfig given) {
    return new TopicConfiguration("", given, Optional.empty(), Optional.empty(), false);
  }

  /**
   * @param topic of which the metadata knows; empty if it does not know it
   * @param wasCleaned whether a {@code cleaner-offset-checkpoint} has an entry for one of its
   *     partitions
   */
  public static TopicConfiguration of(
      String name,
      GivenConfig given,
      ClusterMetadataLog metadata,
      Optional<TopicHistory> topic,
      boolean wasCleaned) {
    return new TopicConfiguration(name, given, Optional.of(metadata), topic, wasCleaned);
  }

  /** Whether the metadata or a description has the topic's own settings. */
  public boolean areOwnSettingsKnown() {
    return areOwnSettingsKnown;
  }

  /** Whether the topic uses tiered storage; empty if that is not known. */
  public Optional<Boolean> isTiered() {
    ReplicaConfig config = last(Optional.empty());
    return Optional.of(config.tiering().orElse(config.value(ConfigKey.REMOTE_STORAGE_ENABLE)))
        .filter(ConfigValue::isKnown)
        .map(ConfigValue::asBoolean);
  }

  /**
   * Whether the evidence shows that the topic is not compacted now. Kafka's default counts only
   * where the topic's own cleanup.policy was taken back, because a broker's file can say compact.
   */
  public boolean isShownUncompacted(Optional<Integer> nodeId) {
    ReplicaConfig now = last(nodeId);
    return !now.mayBeCompacted()
        && (now.value(ConfigKey.CLEANUP_POLICY).isKnown() || wasSetToCompact(nodeId));
  }

  /** Whether a setting shows that the topic is compacted, or once was. */
  public boolean wasSetToCompact(Optional<Integer> nodeId) {
    return history(ConfigKey.CLEANUP_POLICY, nodeId).stream()
        .map(InForce::value)
        .anyMatch(policy -> policy.isKnown() && policy.asPolicies().contains("compact"));
  }

  /** Whether the metadata reaches back to the topic's creation. */
  public boolean isKnownSinceCreation() {
    return sinceMs != FROM_EVER;
  }

  /** Whether the topic's history begins only with a metadata snapshot from after a time. */
  public boolean isKnownOnlyAfter(long timeMs) {
    return snapshotMs > timeMs;
  }

  /** Whether a broker's properties file was given. */
  public boolean hasBrokerFile() {
    return given.fileOf(Optional.empty()).isPresent();
  }

  /** What was given by hand. */
  public GivenConfig given() {
    return given;
  }

  /** Whether anything of the cluster's metadata was there to be read. */
  public boolean isMetadataRead() {
    return isMetadataRead;
  }

  /**
   * The last that is known.
   *
   * @param nodeId empty if unknown: then what is set for single brokers does not count
   */
  public ReplicaConfig last(Optional<Integer> nodeId) {
    return lastByNode.computeIfAbsent(nodeId, node -> at(node, AT_THE_END));
  }

  /**
   * What was in force at a time, by the controller's clock; before the topic was there, what it was
   * created with.
   *
   * @param nodeId empty if unknown: then what is set for single brokers does not count
   */
  public ReplicaConfig at(Optional<Integer> nodeId, long timeMs) {
    return new ReplicaConfig(key -> valueAt(key, nodeId, Math.max(timeMs, sinceMs)));
  }

  /**
   * A value in force from a time on.
   *
   * @param fromMs by the controller's clock; of the first, when the topic was created, or {@link
   *     Long#MIN_VALUE} if nothing says when
   */
  public record InForce(long fromMs, ConfigValue value) {}

  /** The values that a key had one after the other; at least one. */
  public List<InForce> history(ConfigKey key, Optional<Integer> nodeId) {
    return histories.computeIfAbsent(
        Map.entry(key, nodeId), any -> List.copyOf(changes(key, nodeId)));
  }

  private List<InForce> changes(ConfigKey key, Optional<Integer> nodeId) {
    TreeSet<Long> times = new TreeSet<>();
    times.add(sinceMs);
    ofTopic.forEach(change -> times.add(fromMs(change.at())));
    ofBrokers.forEach(change -> times.add(fromMs(change.at())));
    List<InForce> history = new ArrayList<>();
    for (long time : times.tailSet(sinceMs)) {
      ConfigValue value = valueAt(key, nodeId, time);
      if (history.isEmpty() || !isSame(history.get(history.size() - 1).value(), value)) {
        history.add(new InForce(time, value));
      }
    }
    return history;
  }

  /** As {@link #history}, but by the metadata log alone. */
  public List<InForce> recordedHistory(ConfigKey key, int nodeId) {
    return new TopicConfiguration(this).history(key, Optional.of(nodeId));
  }

  /** The value of {@code TOPIC:K=V}, or of {@code K=V} under the topic's name for it. */
  public Optional<ConfigValue> statedForTopic(ConfigKey key) {
    return given.override(name, key);
  }

  /** The value of {@code K=V} under the broker's name for it. */
  public Optional<ConfigValue> statedForBrokers(ConfigKey key) {
    return given.value(ConfigScope.all(Level.BROKER_PAIR), key, key.brokerNames());
  }

  /** A broker's value by its own properties file or its own answer; empty without either. */
  public Optional<ConfigValue> shownByBroker(ConfigKey key, int nodeId) {
    Optional<Integer> node = Optional.of(nodeId);
    return ofBroker(key, node, FROM_EVER)
        .or(() ->
            given
                .fileOf(node)
                .map(file -> ConfigValue.of(key, key.defaultText(), ConfigOrigin.DEFAULT)))
        .filter(value -> value.origin() == ConfigOrigin.REPORTED || !given.isFileOfOtherNode(node));
  }

  /**
   * Whether a broker's value rests on the file of another broker, because its own was not given.
   */
  public boolean isOfOtherBrokersFile(ConfigKey key, Optional<Integer> nodeId) {
    return isOfBrokerFile(key, nodeId) && given.isFileOfOtherNode(nodeId);
  }

  /** Whether only a broker's properties file sets a key, whose earlier values no record shows. */
  public boolean isOfBrokerFile(ConfigKey key, Optional<Integer> nodeId) {
    ConfigOrigin origin = last(nodeId).value(key).origin();
    return (origin == ConfigOrigin.GIVEN || origin == ConfigOrigin.DEFAULT)
        && given.fileOf(nodeId).isPresent()
        && statedForTopic(key).isEmpty()
        && statedForBrokers(key).isEmpty()
        && described(key).isEmpty();
  }

  /** Whether the brokers' files disagree on a key, so that none can stand in for another. */
  public boolean doFilesDifferIn(ConfigKey key) {
    return given.hasFilesThatDifferIn(key);
  }

  /**
   * Whether a broker's file takes compaction from a topic that this broker has compacted, and that
   * never had a policy of its own.
   */
  public boolean losesCompaction(Optional<Integer> nodeId) {
    return wasCleaned
        && isKnownSinceCreation()
        && !wasEverSet(ConfigKey.CLEANUP_POLICY, _ -> true)
        && isOfBrokerFile(ConfigKey.CLEANUP_POLICY, nodeId)
        && !wasSetToCompact(nodeId)
        && !last(nodeId).isCompacted();
  }

  /** Whether the topic itself was ever given a value, however briefly. */
  public boolean wasEverSet(ConfigKey key, Predicate<String> toValue) {
    return ofTopic.stream()
        .filter(change -> key.topicNames().contains(change.name()))
        .flatMap(change -> change.value().stream())
        .anyMatch(toValue);
  }

  /**
   * Whether a key can have got its last value after a time, although {@link #history} has no such
   * change. A value that the operator has given as {@code K=V} counts as confirmed.
   */
  public boolean mayHaveChangedUnseen(ConfigKey key, Optional<Integer> nodeId, long afterMs) {
    ConfigValue value = last(nodeId).value(key);
    return switch (value.origin()) {
      case GIVEN -> given.override(name, key).isEmpty();
      case TOPIC, BROKER, CLUSTER ->
          value
              .setting()
              .map(ConfigSetting::at)
              .filter(at -> at.isSnapshot() && at.timestampMs() > afterMs)
              .isPresent();
      case DEFAULT, REPORTED -> !isMetadataRead;
      case INTERNAL_TOPIC, CLEANER_CHECKPOINT -> false;
    };
  }

  /** What is set for the topic itself, or was before compaction was paused; empty for nothing. */
  public Optional<String> valueToRestore(ConfigKey key) {
    List<ConfigSetting> unpaused =
        ofTopic.stream()
            .filter(change ->
                !CompactionPause.isPause(change.name(), change.value().orElse("").strip()))
            .toList();
    return key.topicNames().stream()
        .flatMap(name ->
            lastOf(key, unpaused, ConfigSetting.Source.TOPIC, null, name, AT_THE_END).stream())
        .findFirst()
        .or(() ->
            described(key).filter(value -> !CompactionPause.isPause(value.setAs(), value.text())))
        .map(ConfigValue::text);
  }

  /** A setting is itself only: another one may say the same again. */
  private static boolean isSame(ConfigValue a, ConfigValue b) {
    return a.origin() == b.origin()
        && a.text().equals(b.text())
        && a.setting().orElse(null) == b.setting().orElse(null);
  }

  private static long fromMs(RecordPoint at) {
    return at.isSnapshot() ? FROM_EVER : at.timestampMs();
  }

  private ConfigValue valueAt(ConfigKey key, Optional<Integer> nodeId, long timeMs) {
    Optional<ConfigValue> own = given.override(name, key).or(() -> ofTopic(key, timeMs));
    if (own.isPresent()) {
      return own.get();
    }
    boolean isInherited =
        key != ConfigKey.CONFLUENT_TIER_ENABLE
            || !valueAt(ConfigKey.CLEANUP_POLICY, nodeId, timeMs).asPolicies().contains("compact");
    Optional<ConfigValue> ofBroker = isInherited ? ofBroker(key, nodeId, timeMs) : Optional.empty();
    Certainty certainty =
        key.isOfTopic() && !areOwnSettingsKnown
            ? Certainty.UNLESS_TOPIC_SETS_IT
            : ofBroker.isPresent()
                    || key.brokerNames().isEmpty()
                    || given.fileOf(nodeId).isPresent()
                    || given.describesInherited(name, key)
                ? Certainty.KNOWN
                : Certainty.UNLESS_BROKER_FILE_SETS_IT;
    ConfigValue value =
        ofBroker
            .orElseGet(() -> ConfigValue.of(key, key.defaultText(), ConfigOrigin.DEFAULT))
            .with(certainty);
    return isContradictedByCleaner(value)
        ? ConfigValue.of(key, "compact", ConfigOrigin.CLEANER_CHECKPOINT).with(certainty)
        : value;
  }

  /**
   * Only compacted partitions get an entry in the cleaner's checkpoint. It stays when the policy
   * changes, so it says nothing where the metadata shows such a change.
   */
  private boolean isContradictedByCleaner(ConfigValue value) {
    return wasCleaned
        && value.key() == ConfigKey.CLEANUP_POLICY
        && !value.isKnown()
        && !value.asPolicies().contains("compact")
        && ofTopic.stream().noneMatch(change -> change.name().equals(value.key().kafkaName()));
  }

  private Optional<ConfigValue> ofTopic(ConfigKey key, long timeMs) {
    Optional<ConfigValue> value = Optional.empty();
    for (String setAs : key.topicNames()) {
      value = value.or(() -> lastOf(key, ofTopic, ConfigSetting.Source.TOPIC, null, setAs, timeMs));
    }
    return value
        .or(() -> described(key).filter(any -> !isSetAfter(key, timeMs)))
        .or(() -> areOwnSettingsKnown ? Optional.empty() : InternalTopicConfig.value(name, key))
        .or(() -> given.value(ConfigScope.all(Level.TOPIC), key, key.topicNames()));
  }

  /** A description has today's value, which was not in force before the metadata log sets it. */
  private boolean isSetAfter(ConfigKey key, long timeMs) {
    return ofTopic.stream()
        .anyMatch(each -> key.topicNames().contains(each.name()) && fromMs(each.at()) > timeMs);
  }

  private Optional<ConfigValue> described(ConfigKey key) {
    return given.value(ConfigScope.topic(name), key, key.topicNames());
  }

  /**
   * A broker merges its sources name by name, and then takes the strongest name that has a value.
   */
  private Optional<ConfigValue> ofBroker(ConfigKey key, Optional<Integer> nodeId, long timeMs) {
    Optional<ConfigValue> pair =
        given.value(ConfigScope.all(Level.BROKER_PAIR), key, key.brokerNames());
    Optional<ConfigValue> value = Optional.empty();
    for (String setAs : key.brokerNames()) {
      List<String> names = List.of(setAs);
      if (nodeId.isPresent()) {
        String node = Integer.toString(nodeId.get());
        value =
            value
                .or(() -> lastOf(key, ofBrokers, ConfigSetting.Source.BROKER, node, setAs, timeMs))
                .or(() -> given.value(new ConfigScope(Level.DYNAMIC_BROKER, node), key, names));
      }
      value =
          value
              .or(() -> lastOf(key, ofBrokers, ConfigSetting.Source.CLUSTER, null, setAs, timeMs))
              .or(() -> given.value(ConfigScope.all(Level.DYNAMIC_BROKER), key, names))
              .or(() ->
                  pair.isPresent()
                      ? pair.filter(line -> line.setAs().equals(setAs))
                      : inFile(key, names, nodeId));
    }
    return value;
  }

  /**
   * Another broker's file stands in for one that was not given. It cannot show that this broker's
   * cleaner is switched off, because that is often done on one broker only.
   */
  private Optional<ConfigValue> inFile(
      ConfigKey key, List<String> names, Optional<Integer> nodeId) {
    return given
        .fileOf(nodeId)
        .flatMap(file -> given.value(file, key, names))
        .filter(value -> !stopsCleaner(value) || !given.isFileOfOtherNode(nodeId));
  }

  private static boolean stopsCleaner(ConfigValue value) {
    return (value.key() == ConfigKey.LOG_CLEANER_ENABLE && !value.asBoolean())
        || (value.key() == ConfigKey.LOG_CLEANER_THREADS && value.asLong() == 0);
  }

  /**
   * @param resource null for any
   */
  private static Optional<ConfigValue> lastOf(
      ConfigKey key,
      List<ConfigSetting> changes,
      ConfigSetting.Source source,
      String resource,
      String name,
      long timeMs) {
    ConfigSetting last = null;
    for (ConfigSetting change : changes) {
      if (change.source() == source
          && change.name().equals(name)
          && (resource == null || change.resource().equals(resource))
          && fromMs(change.at()) <= timeMs) {
        last = change;
      }
    }
    if (last == null || last.value().isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(ConfigValue.of(key, key.read(name, last.value().get()), last));
    } catch (InvalidConfigException e) {
      return Optional.empty();
    }
  }

  /** What the metadata sets to something impossible, and was passed over. */
  public List<String> notes() {
    List<String> notes = new ArrayList<>();
    List<ConfigSetting> all = new ArrayList<>(ofTopic);
    all.addAll(ofBrokers);
    for (ConfigSetting setting : all) {
      ConfigKey key = ConfigKey.named(setting.name()).orElse(null);
      if (key != null && setting.value().isPresent()) {
        try {
          key.read(setting.name(), setting.value().get());
        } catch (InvalidConfigException e) {
          notes.add(
              "__cluster_metadata at offset "
                  + setting.at().offset()
                  + ": "
                  + Shown.foreign(e.getMessage()));
        }
      }
    }
    return notes;
  }
}
