package org.logdiff.analysis.config;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.format.Internal;

/** What one broker goes by for one topic at one time; every key has a value. */
@Internal
public final class ReplicaConfig {
  private final Map<ConfigKey, ConfigValue> values;

  ReplicaConfig(Map<ConfigKey, ConfigValue> values) {
    this.values = new EnumMap<>(values);
  }

  /** A value and where it is from. */
  public ConfigValue value(ConfigKey key) {
    return values.get(key);
  }

  /** All values, in the order of the keys; that of Confluent Server only if it is set. */
  public List<ConfigValue> values() {
    return values.values().stream()
        .filter(
            value ->
                value.key() != ConfigKey.CONFLUENT_TIER_ENABLE
                    || value.origin() != ConfigOrigin.DEFAULT)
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
