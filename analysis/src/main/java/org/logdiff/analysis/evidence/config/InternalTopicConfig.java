package org.logdiff.analysis.evidence.config;

import java.util.Map;
import java.util.Optional;

/**
 * What Kafka sets when it creates its internal topics. Source: {@code
 * GroupCoordinator.offsetsTopicConfigs} and {@code
 * TransactionStateManager.transactionTopicConfigs}, Kafka 4.0.2; the others as a 4.4.0 cluster
 * wrote them to its metadata log.
 */
final class InternalTopicConfig {
  private static final Map<ConfigKey, String> KEPT_FOR_EVER =
      Map.of(ConfigKey.CLEANUP_POLICY, "delete", ConfigKey.RETENTION_MS, "-1");

  private static final Map<String, Map<ConfigKey, String>> BY_TOPIC =
      Map.of(
          "__consumer_offsets", Map.of(ConfigKey.CLEANUP_POLICY, "compact"),
          "__transaction_state",
              Map.of(
                  ConfigKey.CLEANUP_POLICY,
                  "compact",
                  ConfigKey.UNCLEAN_LEADER_ELECTION_ENABLE,
                  "false"),
          "__share_group_state", KEPT_FOR_EVER,
          "__remote_log_metadata", KEPT_FOR_EVER,
          // It is trimmed by snapshots alone.
          "__cluster_metadata", KEPT_FOR_EVER);

  private InternalTopicConfig() {}

  static Optional<ConfigValue> value(String topic, ConfigKey key) {
    return Optional.ofNullable(BY_TOPIC.getOrDefault(topic, Map.of()).get(key))
        .map(text -> ConfigValue.of(key, text, ConfigOrigin.INTERNAL_TOPIC));
  }
}
