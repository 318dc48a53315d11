package org.logdiff.analysis.diagnosis.topic;

import java.io.IOException;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.CompactOnlyTopic;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.format.message.InternalTopic;

/** Recognises a {@link CompactOnlyTopic} to which retention applies. */
public final class RetainedState {
  private RetainedState() {}

  public static Optional<CompactOnlyTopic> of(String topic, ReplicaConfig config, Replica replica)
      throws IOException {
    if (!CompactOnlyTopic.hasRetention(config)) {
      return Optional.empty();
    }
    Optional<CompactOnlyTopic> named = CompactOnlyTopic.named(topic);
    return named.isPresent() || InternalTopic.of(topic).isPresent()
        ? named
        : ConnectTopic.of(replica, replica.slim().isEmpty()).map(_ -> CompactOnlyTopic.CONNECT);
  }
}
