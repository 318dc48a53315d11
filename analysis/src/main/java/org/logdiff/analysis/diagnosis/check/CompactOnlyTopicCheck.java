package org.logdiff.analysis.diagnosis.check;

import java.io.IOException;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.CompactOnlyTopic;
import org.logdiff.analysis.diagnosis.check.core.ReplicaCheck;
import org.logdiff.analysis.diagnosis.check.core.ReplicaFindings;
import org.logdiff.analysis.diagnosis.check.core.WalkedLog;
import org.logdiff.analysis.diagnosis.topic.RetainedState;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.report.Confidence;

/**
 * Finds retention in a topic that must only be compacted. A broker that creates a topic
 * automatically gives it {@code cleanup.policy=delete}, and operators set that to free a disk.
 */
record CompactOnlyTopicCheck(ReplicaFindings findings, String topic, ReplicaConfig config)
    implements ReplicaCheck {
  @Override
  public void end(WalkedLog state) throws IOException {
    Replica replica = findings.context().replica();
    Optional<CompactOnlyTopic> kind = RetainedState.of(topic, config, replica);
    if (kind.isEmpty()) {
      return;
    }
    ConfigValue policy = config.value(ConfigKey.CLEANUP_POLICY);
    var draft =
        findings
            .draft(kind.get().findingKind(), kind.get().summary(config, replica.logStartOffset()))
            .observed("cleanup.policy is " + policy.text() + ", " + policy.from())
            .effect(kind.get().effect());
    findings.add(
        switch (kind.get()) {
          case SCHEMAS ->
              draft
                  .sure(Confidence.INFERRED)
                  .assuming("the topic belongs to a Schema Registry, as its name suggests");
          case CONNECT ->
              draft
                  .sure(Confidence.INFERRED)
                  .assuming("the topic belongs to Kafka Connect, as its keys suggest");
          case OFFSETS, TRANSACTIONS -> draft;
        });
  }
}
