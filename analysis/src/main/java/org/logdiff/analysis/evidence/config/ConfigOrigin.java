package org.logdiff.analysis.evidence.config;

/** Where a value is from. {@link TopicConfiguration} says which is the strongest. */
public enum ConfigOrigin {
  /** With {@code --config}, by hand or in a file. */
  GIVEN,
  /** Set for the topic in the cluster's metadata. */
  TOPIC,
  /** Set for one broker in the cluster's metadata. */
  BROKER,
  /** Set for all brokers in the cluster's metadata. */
  CLUSTER,
  /**
   * Set nowhere that was read: Kafka's default. A broker's properties file, which is not in its log
   * dirs, may say otherwise.
   */
  DEFAULT,
  /** What Kafka creates one of its internal topics with. */
  INTERNAL_TOPIC,
  /**
   * Of {@code cleanup.policy}: {@code cleaner-offset-checkpoint} shows that the topic was
   * compacted.
   */
  CLEANER_CHECKPOINT,
  /** Not set for the topic: what a running broker reported as its own value. */
  REPORTED
}
