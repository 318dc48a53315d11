package org.logdiff.analysis.diagnosis.assess;

import java.util.Optional;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.format.message.InternalTopic;

/** The topics that hold the only lasting copy of some state, and so must have no retention. */
public enum CompactOnlyTopic {
  OFFSETS(
      "committed offsets",
      "an offset that was not committed since is lost at the next change of the group's coordinator",
      "have each group commit all its offsets again before a broker restarts or a leadership moves. Until then, kafka-consumer-groups.sh --describe still shows them, so keep that output"),
  TRANSACTIONS(
      "the state of transactional ids",
      "the next coordinator does not know an id that was not used since, so it cannot end its transaction or fence its producer",
      "let the open transactions end and restart the idle transactional producers before a broker restarts or a leadership moves"),
  CONNECT(
      "the configurations, offsets or states of connectors",
      "a worker that restarts loses them",
      "save the connectors' configurations and offsets through the REST API before you restart any worker, and then submit them again"),
  SCHEMAS(
      "schemas",
      "consumers cannot deserialize records whose schema retention has deleted",
      "export the schemas through the registry's REST API before you restart any instance");

  /** The default of {@code kafkastore.topic}. */
  private static final String SCHEMAS_TOPIC = "_schemas";

  private final String content;
  private final String effect;
  private final String rescue;

  CompactOnlyTopic(String content, String effect, String rescue) {
    this.content = content;
    this.effect = effect;
    this.rescue = rescue;
  }

  /** Empty for Connect's topics, whose names operators choose. */
  public static Optional<CompactOnlyTopic> named(String topic) {
    return topic.equals(SCHEMAS_TOPIC)
        ? Optional.of(SCHEMAS)
        : InternalTopic.of(topic)
            .map(internal ->
                switch (internal) {
                  case CONSUMER_OFFSETS -> OFFSETS;
                  case TRANSACTION_STATE -> TRANSACTIONS;
                  case SHARE_GROUP_STATE, CLUSTER_METADATA, REMOTE_LOG_METADATA -> null;
                });
  }

  /** Whether the topic's own settings are known, and leave it to retention. */
  public static boolean hasRetention(ReplicaConfig config) {
    return config.isDeleted()
        && config.value(ConfigKey.CLEANUP_POLICY).certainty()
            != ConfigValue.Certainty.UNLESS_TOPIC_SETS_IT;
  }

  public FindingKind findingKind() {
    return this == SCHEMAS
        ? FindingKind.SCHEMAS_TOPIC_NOT_COMPACTED
        : FindingKind.STATE_TOPIC_NOT_COMPACTED;
  }

  public String summary(ReplicaConfig config, long logStartOffset) {
    ConfigValue policy = config.value(ConfigKey.CLEANUP_POLICY);
    return "cleanup.policy is %s (%s), so retention can delete %s%s"
        .formatted(
            policy.text(),
            policy.from(),
            content,
            logStartOffset == 0 ? "" : "; the offsets below " + logStartOffset + " are gone");
  }

  public String effect() {
    return effect;
  }

  /** How to keep what only a running process still has. */
  public String rescue() {
    return rescue;
  }
}
