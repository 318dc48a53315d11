package org.logdiff.analysis.evidence.config;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** What one broker goes by for one topic at one time; every key has a value. */
public final class ReplicaConfig {
  private static final Set<ConfigKey> LISTED_IF_SET =
      Set.of(
          ConfigKey.OFFSETS_RETENTION_MINUTES,
          ConfigKey.TRANSACTIONAL_ID_EXPIRATION_MS,
          ConfigKey.CONFLUENT_TIER_ENABLE,
          ConfigKey.LOG_CLEANER_ENABLE,
          ConfigKey.LOG_CLEANER_BACKOFF_MS,
          ConfigKey.LOG_CLEANER_IO_MAX_BYTES_PER_SECOND,
          ConfigKey.MAX_DECOMPRESSED_MESSAGE_BYTES);

  private final Function<ConfigKey, ConfigValue> resolver;

  /** Resolved when they are first needed: most callers need a few, for each of many partitions. */
  private final Map<ConfigKey, ConfigValue> values = new EnumMap<>(ConfigKey.class);

  ReplicaConfig(Function<ConfigKey, ConfigValue> resolver) {
    this.resolver = resolver;
  }

  /** A value and where it is from. */
  public ConfigValue value(ConfigKey key) {
    synchronized (values) {
      return values.computeIfAbsent(key, resolver);
    }
  }

  /** All values, in the order of the keys; some that are rarely set only if they are. */
  public List<ConfigValue> values() {
    return Stream.of(ConfigKey.values())
        .map(this::value)
        .filter(
            value -> !LISTED_IF_SET.contains(value.key()) || value.origin() != ConfigOrigin.DEFAULT)
        .toList();
  }

  /** Of whole numbers. */
  public long longValue(ConfigKey key) {
    return value(key).asLong();
  }

  /** Of numbers. */
  public double doubleValue(ConfigKey key) {
    return value(key).asDouble();
  }

  /** Whether the cleaner is to clean the topic. */
  public boolean isCompacted() {
    return value(ConfigKey.CLEANUP_POLICY).asPolicies().contains("compact");
  }

  /** Whether retention removes segments of the topic. */
  public boolean isDeleted() {
    return value(ConfigKey.CLEANUP_POLICY).asPolicies().contains("delete");
  }

  /**
   * The setting that turns on tiered storage, Kafka's or Confluent Server's; empty if none does.
   */
  public Optional<ConfigValue> tiering() {
    return Stream.of(ConfigKey.REMOTE_STORAGE_ENABLE, ConfigKey.CONFLUENT_TIER_ENABLE)
        .map(this::value)
        .filter(ConfigValue::asBoolean)
        .findFirst();
  }

  /** Whether it is compacted, or the topic's own policy is unknown. */
  public boolean mayBeCompacted() {
    return isCompacted()
        || value(ConfigKey.CLEANUP_POLICY).certainty()
            == ConfigValue.Certainty.UNLESS_TOPIC_SETS_IT;
  }
}
