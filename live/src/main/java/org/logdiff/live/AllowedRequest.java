package org.logdiff.live;

/**
 * The only requests that are ever sent, named as in Kafka's {@code ApiKeys}. None of them changes a
 * cluster.
 */
public enum AllowedRequest {
  API_VERSIONS,
  SASL_HANDSHAKE,
  SASL_AUTHENTICATE,
  /** Always with {@code allowAutoTopicCreation} off. */
  METADATA,
  DESCRIBE_TOPIC_PARTITIONS,
  DESCRIBE_CONFIGS,
  DESCRIBE_LOG_DIRS,
  DESCRIBE_PRODUCERS,
  LIST_OFFSETS,
  FETCH,
  FETCH_SNAPSHOT
}
