package org.logdiff.analysis.evidence.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.coordinator.group.GroupCoordinatorConfig;
import org.apache.kafka.coordinator.transaction.TransactionLogConfig;
import org.apache.kafka.coordinator.transaction.TransactionStateManagerConfig;
import org.apache.kafka.server.config.ServerTopicConfigSynonyms;
import org.apache.kafka.storage.internals.log.CleanerConfig;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Names, defaults and bounds against Kafka's own. */
class ConfigKeyTest {
  private static final List<String> TEXTS =
      List.of(
          "-2",
          "-1",
          "0",
          "1",
          "4",
          "14",
          "0.5",
          "1.5",
          "1048576",
          "2147483647",
          "2147483648",
          "9223372036854775807",
          "9223372036854775808",
          "compact",
          "delete",
          "compact,delete",
          "delete, compact",
          "compact,x",
          "true",
          "false",
          "abc");

  /** What is refused here though Kafka takes it, since it means nothing. */
  private static final Map<ConfigKey, List<String>> REFUSED =
      Map.of(
          ConfigKey.LOG_CLEANER_DEDUPE_BUFFER_SIZE, List.of("-2", "-1", "0"),
          ConfigKey.LOG_CLEANER_IO_MAX_BYTES_PER_SECOND, List.of("-2", "-1", "0"),
          ConfigKey.LOG_CLEANER_IO_BUFFER_LOAD_FACTOR,
              List.of(
                  "-2",
                  "-1",
                  "4",
                  "14",
                  "1.5",
                  "1048576",
                  "2147483647",
                  "2147483648",
                  "9223372036854775807",
                  "9223372036854775808"));

  /** Kafka 4 does not have it. */
  private static final String GONE_WITH_ZOOKEEPER = "ZOOKEEPER_METADATA_MIGRATION_ENABLE";

  /** Apache Kafka does not have it. */
  private static final String OF_CONFLUENT = "CONFLUENT_TIER_ENABLE";

  /** What earlier releases took. */
  private static final Map<ConfigKey, List<String>> TAKEN =
      Map.of(ConfigKey.SEGMENT_BYTES, List.of("14"));

  /** The settings of a topic that logdiff does not read, by the reason why. */
  private static final Map<String, List<String>> IRRELEVANT =
      Map.of(
          "They shape or refuse new batches, and the files show the result.",
          List.of(
              "compression.type",
              "compression.gzip.level",
              "compression.lz4.level",
              "compression.zstd.level",
              "message.timestamp.type",
              "message.timestamp.before.max.ms",
              "message.timestamp.after.max.ms",
              "preallocate",
              "errors.deadletterqueue.group.enable"),
          "They change when a file is flushed, rolled, uploaded or erased, and not its records.",
          List.of(
              "flush.messages",
              "flush.ms",
              "file.delete.delay.ms",
              "segment.jitter.ms",
              "remote.copy.lag.ms",
              "remote.copy.lag.bytes"),
          "They only slow replication down.",
          List.of(
              "leader.replication.throttled.replicas", "follower.replication.throttled.replicas"),
          "It acts only on tiered storage, at the moment when that is switched off.",
          List.of("remote.log.delete.on.disable"));

  @Test
  void eachTopicSettingOfKafkaIsEitherUsedOrIrrelevant() {
    assertEquals(
        LogConfig.configDefCopy().names().stream().sorted().toList(),
        Stream.concat(
                Stream.of(ConfigKey.values())
                    .filter(key -> !key.name().equals(OF_CONFLUENT))
                    .map(ConfigKey::topicNames),
                IRRELEVANT.values().stream())
            .flatMap(List::stream)
            .sorted()
            .toList());
  }

  private static ConfigDef.ConfigKey kafkaKey(ConfigKey key) {
    Map<String, ConfigDef.ConfigKey> all = new HashMap<>();
    all.putAll(GroupCoordinatorConfig.CONFIG_DEF.configKeys());
    all.putAll(TransactionStateManagerConfig.CONFIG_DEF.configKeys());
    all.putAll(TransactionLogConfig.CONFIG_DEF.configKeys());
    all.putAll(CleanerConfig.CONFIG_DEF.configKeys());
    all.putAll(LogConfig.configDefCopy().configKeys());
    return all.get(key.kafkaName());
  }

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {GONE_WITH_ZOOKEEPER, OF_CONFLUENT})
  void defaults(ConfigKey key) throws Exception {
    Object ours = ConfigDef.parseType(key.kafkaName(), key.defaultText(), kafkaKey(key).type);
    assertEquals(kafkaKey(key).defaultValue, ours);
    assertEquals(key.defaultText(), key.read(key.kafkaName(), key.defaultText()));
  }

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {GONE_WITH_ZOOKEEPER, OF_CONFLUENT})
  void bounds(ConfigKey key) {
    for (String text : TEXTS) {
      boolean isTaken = isTaken(key, text) && !REFUSED.getOrDefault(key, List.of()).contains(text);
      if (isTaken || TAKEN.getOrDefault(key, List.of()).contains(text)) {
        assertEquals(text, assertRead(key, text));
      } else {
        assertThrows(
            InvalidConfigException.class, () -> key.read(key.kafkaName(), text), key + "=" + text);
      }
    }
  }

  private static String assertRead(ConfigKey key, String text) {
    try {
      return key.read(key.kafkaName(), text);
    } catch (InvalidConfigException e) {
      throw new AssertionError(e);
    }
  }

  private static boolean isTaken(ConfigKey key, String text) {
    ConfigDef.ConfigKey kafka = kafkaKey(key);
    try {
      Object value = ConfigDef.parseType(key.kafkaName(), text, kafka.type);
      if (kafka.validator != null) {
        kafka.validator.ensureValid(key.kafkaName(), value);
      }
      return true;
    } catch (ConfigException e) {
      return false;
    }
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = OF_CONFLUENT)
  void namesAndUnits(ConfigKey key) throws Exception {
    assertEquals(LogConfig.configNames().contains(key.kafkaName()), key.isOfTopic());
    if (!key.isOfTopic()) {
      assertEquals(List.of(key.kafkaName()), key.names());
      return;
    }
    assertTrue(
        LogConfig.configDefCopy().configKeys().keySet().containsAll(key.topicNames()),
        key.topicNames()::toString);
    for (var synonym :
        ServerTopicConfigSynonyms.ALL_TOPIC_CONFIG_SYNONYMS.getOrDefault(
            key.kafkaName(), List.of())) {
      assertTrue(key.brokerNames().contains(synonym.name()));
      String text =
          key == ConfigKey.MIN_CLEANABLE_DIRTY_RATIO
              ? "1"
              : key.defaultText().equals("false") ? "true" : "14";
      if (key != ConfigKey.CLEANUP_POLICY) {
        assertEquals(synonym.converter().apply(text), key.read(synonym.name(), text));
      }
    }
  }
}
