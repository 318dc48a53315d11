package org.logdiff.analysis.diagnosis.check;

import java.util.Optional;
import org.logdiff.analysis.diagnosis.check.core.ReplicaCheck;
import org.logdiff.analysis.diagnosis.check.core.ReplicaFindings;
import org.logdiff.analysis.diagnosis.check.core.WalkedLog;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.FindingKind;

/**
 * A Schema Registry keeps its only copy of the schemas in one topic, so retention must not apply to
 * that topic. A broker that creates the topic automatically gives it {@code cleanup.policy=delete}.
 */
record SchemasTopicCheck(ReplicaFindings findings, ConfigValue policy) implements ReplicaCheck {
  /** The default of {@code kafkastore.topic}. */
  private static final String TOPIC = "_schemas";

  /** Empty for other topics, and if the topic's own settings are unknown. */
  static Optional<ReplicaCheck> of(String topic, ReplicaConfig config, ReplicaFindings findings) {
    ConfigValue policy = config.value(ConfigKey.CLEANUP_POLICY);
    return topic.equals(TOPIC)
            && config.isDeleted()
            && policy.certainty() != ConfigValue.Certainty.UNLESS_TOPIC_SETS_IT
        ? Optional.of(new SchemasTopicCheck(findings, policy))
        : Optional.empty();
  }

  @Override
  public void end(WalkedLog state) {
    long logStart = findings.context().replica().logStartOffset();
    findings.add(
        findings
            .draft(
                FindingKind.SCHEMAS_TOPIC_NOT_COMPACTED,
                "cleanup.policy is %s (%s), so retention can delete schemas%s"
                    .formatted(
                        policy.text(),
                        policy.from(),
                        logStart == 0 ? "" : "; the offsets below " + logStart + " are gone"))
            .sure(Confidence.INFERRED)
            .observed("cleanup.policy is " + policy.text() + ", " + policy.from())
            .assuming("the topic belongs to a Schema Registry, as its name suggests")
            .effect("consumers cannot deserialize records whose schema retention has deleted"));
  }
}
