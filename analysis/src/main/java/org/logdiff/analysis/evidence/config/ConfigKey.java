package org.logdiff.analysis.evidence.config;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.logdiff.analysis.evidence.witness.TopicConfigSynonyms;

/**
 * The configurations that decide what a replica keeps, and for how long.
 *
 * <p>Source of names, defaults and bounds: {@code LogConfig}, {@code CleanerConfig}, {@code
 * TransactionLogConfig} and {@code ServerTopicConfigSynonyms}, Kafka 4.4.0. Where earlier releases
 * allow more, as small segments, so does this.
 */
public enum ConfigKey {
  CLEANUP_POLICY("cleanup.policy", "delete", ConfigDomain.policies()),
  DELETE_RETENTION_MS("delete.retention.ms", "86400000", Bounds.NOT_NEGATIVE),
  MIN_CLEANABLE_DIRTY_RATIO("min.cleanable.dirty.ratio", "0.5", ConfigDomain.fraction()),
  MIN_COMPACTION_LAG_MS("min.compaction.lag.ms", "0", Bounds.NOT_NEGATIVE),
  MAX_COMPACTION_LAG_MS("max.compaction.lag.ms", "9223372036854775807", Bounds.POSITIVE),
  /** Before 4.1 a size of 14 bytes was allowed; tests of Kafka's set it by its internal name. */
  SEGMENT_BYTES("segment.bytes", "1073741824", ConfigDomain.wholeNumber(14, Integer.MAX_VALUE)),
  SEGMENT_INDEX_BYTES(
      "segment.index.bytes", "10485760", ConfigDomain.wholeNumber(4, Integer.MAX_VALUE)),
  SEGMENT_MS("segment.ms", "604800000", Bounds.POSITIVE),
  INDEX_INTERVAL_BYTES(
      "index.interval.bytes", "4096", ConfigDomain.wholeNumber(0, Integer.MAX_VALUE)),
  MAX_MESSAGE_BYTES("max.message.bytes", "1048588", ConfigDomain.wholeNumber(0, Integer.MAX_VALUE)),
  /** -1 for ever. */
  RETENTION_MS("retention.ms", "604800000", ConfigDomain.wholeNumber(-1, Long.MAX_VALUE)),
  /** Negative for any size. */
  RETENTION_BYTES(
      "retention.bytes", "-1", ConfigDomain.wholeNumber(Long.MIN_VALUE, Long.MAX_VALUE)),

  PRODUCER_ID_EXPIRATION_MS(
      "producer.id.expiration.ms", "86400000", ConfigDomain.wholeNumber(1, Integer.MAX_VALUE)),
  LOG_CLEANER_DEDUPE_BUFFER_SIZE("log.cleaner.dedupe.buffer.size", "134217728", Bounds.POSITIVE),
  LOG_CLEANER_IO_BUFFER_LOAD_FACTOR(
      "log.cleaner.io.buffer.load.factor", "0.9", ConfigDomain.fraction()),
  LOG_CLEANER_IO_BUFFER_SIZE(
      "log.cleaner.io.buffer.size", "524288", ConfigDomain.wholeNumber(0, Integer.MAX_VALUE)),
  LOG_CLEANER_THREADS("log.cleaner.threads", "1", ConfigDomain.wholeNumber(0, Integer.MAX_VALUE)),
  UNCLEAN_LEADER_ELECTION_ENABLE(
      "unclean.leader.election.enable", "false", ConfigDomain.trueOrFalse()),
  REMOTE_STORAGE_ENABLE("remote.storage.enable", "false", ConfigDomain.trueOrFalse()),
  /** While it is on, a broker on ZooKeeper keeps its metadata log current (KIP-866). */
  ZOOKEEPER_METADATA_MIGRATION_ENABLE(
      "zookeeper.metadata.migration.enable", "false", ConfigDomain.trueOrFalse()),
  /** -2 for as long as {@code retention.ms}. */
  LOCAL_RETENTION_MS("local.retention.ms", "-2", ConfigDomain.wholeNumber(-2, Long.MAX_VALUE)),
  /** -2 for as much as {@code retention.bytes}. */
  LOCAL_RETENTION_BYTES(
      "local.retention.bytes", "-2", ConfigDomain.wholeNumber(-2, Long.MAX_VALUE)),
  REMOTE_LOG_COPY_DISABLE("remote.log.copy.disable", "false", ConfigDomain.trueOrFalse()),
  MIN_INSYNC_REPLICAS("min.insync.replicas", "1", ConfigDomain.wholeNumber(1, Integer.MAX_VALUE)),
  /**
   * Confluent Server's own tiered storage. By its documentation, the brokers' setting of this name
   * is the default of the topics that are not compacted.
   */
  CONFLUENT_TIER_ENABLE("confluent.tier.enable", "false", ConfigDomain.trueOrFalse()),
  LOG_CLEANER_ENABLE("log.cleaner.enable", "true", ConfigDomain.trueOrFalse()),
  LOG_CLEANER_BACKOFF_MS("log.cleaner.backoff.ms", "15000", Bounds.NOT_NEGATIVE),
  LOG_CLEANER_IO_MAX_BYTES_PER_SECOND(
      "log.cleaner.io.max.bytes.per.second", "1.7976931348623157E308", ConfigDomain.positive()),
  OFFSETS_RETENTION_MINUTES(
      "offsets.retention.minutes", "10080", ConfigDomain.wholeNumber(1, Integer.MAX_VALUE)),
  TRANSACTIONAL_ID_EXPIRATION_MS(
      "transactional.id.expiration.ms",
      "604800000",
      ConfigDomain.wholeNumber(1, Integer.MAX_VALUE)),
  /** From Kafka 4.4 on. */
  MAX_DECOMPRESSED_MESSAGE_BYTES(
      "max.decompressed.message.bytes",
      "2147483639",
      ConfigDomain.wholeNumber(1, Integer.MAX_VALUE - 8));

  private static final class Bounds {
    static final ConfigDomain NOT_NEGATIVE = ConfigDomain.wholeNumber(0, Long.MAX_VALUE);
    static final ConfigDomain POSITIVE = ConfigDomain.wholeNumber(1, Long.MAX_VALUE);
  }

  /** How many milliseconds the unit of a name is; of other names 1. */
  private static final Map<String, Long> UNIT_MS =
      Map.of(
          "log.roll.hours", 3_600_000L,
          "log.retention.minutes", 60_000L,
          "log.retention.hours", 3_600_000L);

  private static final Map<String, ConfigKey> BY_NAME = new TreeMap<>();

  static {
    for (ConfigKey key : values()) {
      for (String name : key.names()) {
        BY_NAME.put(name, key);
      }
    }
  }

  private final String kafkaName;
  private final String defaultText;
  private final ConfigDomain domain;

  ConfigKey(String kafkaName, String defaultText, ConfigDomain domain) {
    this.kafkaName = kafkaName;
    this.defaultText = defaultText;
    this.domain = domain;
  }

  /** As of a topic; for what only brokers have, the brokers' name. */
  public String kafkaName() {
    return kafkaName;
  }

  /** What Kafka 4.4.0 takes where nothing is set. */
  public String defaultText() {
    return defaultText;
  }

  /** Whether it can be set for a topic. */
  public boolean isOfTopic() {
    return switch (this) {
      case PRODUCER_ID_EXPIRATION_MS,
          OFFSETS_RETENTION_MINUTES,
          TRANSACTIONAL_ID_EXPIRATION_MS,
          LOG_CLEANER_DEDUPE_BUFFER_SIZE,
          LOG_CLEANER_IO_BUFFER_LOAD_FACTOR,
          LOG_CLEANER_IO_BUFFER_SIZE,
          LOG_CLEANER_THREADS,
          LOG_CLEANER_ENABLE,
          LOG_CLEANER_BACKOFF_MS,
          LOG_CLEANER_IO_MAX_BYTES_PER_SECOND,
          ZOOKEEPER_METADATA_MIGRATION_ENABLE ->
          false;
      default -> true;
    };
  }

  /** The names at a topic, the strongest first. */
  public List<String> topicNames() {
    if (!isOfTopic()) {
      return List.of();
    }
    return this == SEGMENT_BYTES
        ? List.of("internal.segment.bytes", kafkaName)
        : List.of(kafkaName);
  }

  /** The names at a broker, the strongest first. */
  public List<String> brokerNames() {
    return this == REMOTE_STORAGE_ENABLE || this == REMOTE_LOG_COPY_DISABLE
        ? List.of()
        : TopicConfigSynonyms.of(kafkaName);
  }

  /** All names, none twice. */
  List<String> names() {
    List<String> names = new ArrayList<>(topicNames());
    brokerNames().stream().filter(name -> !names.contains(name)).forEach(names::add);
    return names;
  }

  /** The key that has a name at a topic or a broker. */
  static Optional<ConfigKey> named(String name) {
    return Optional.ofNullable(BY_NAME.get(name));
  }

  /** The names of all keys. */
  static Set<String> allNames() {
    return Collections.unmodifiableSet(BY_NAME.keySet());
  }

  /**
   * A value as somebody gives it, in this key's own unit: as {@link #read}, or with a unit of its
   * own, as {@code 24h}.
   *
   * @throws InvalidConfigException if it is none
   */
  String readGiven(String name, String text) throws InvalidConfigException {
    Optional<String> withUnit = GivenValue.withUnit(name, text);
    if (withUnit.isPresent()) {
      Optional<String> complaint = domain.complaint(withUnit.get());
      if (complaint.isEmpty()) {
        return withUnit.get();
      }
    }
    String plain = GivenValue.plain(text);
    if (this == CLEANUP_POLICY) {
      plain = plain.toLowerCase(Locale.ROOT).replaceAll("[\\s;\"']+", ",").replaceAll(",+", ",");
    }
    // Some countries write a half as 0,5.
    return read(name, defaultText.contains(".") ? plain.replace(',', '.') : plain);
  }

  /**
   * A value as it was set under one of the names, in this key's own unit.
   *
   * @throws InvalidConfigException if it is none
   */
  String read(String name, String text) throws InvalidConfigException {
    long unitMs = UNIT_MS.getOrDefault(name, 1L);
    String value = text.trim();
    Optional<String> complaint = domain.complaint(value);
    if (complaint.isEmpty() && unitMs > 1 && Long.parseLong(value) > Long.MAX_VALUE / unitMs) {
      complaint = Optional.of("at most " + Long.MAX_VALUE / unitMs);
    }
    if (complaint.isPresent()) {
      throw new InvalidConfigException(
          name + " must be " + complaint.get() + ", but is \"" + value + "\"");
    }
    return unitMs == 1 || Long.parseLong(value) < 0
        ? value
        : Long.toString(Long.parseLong(value) * unitMs);
  }
}
