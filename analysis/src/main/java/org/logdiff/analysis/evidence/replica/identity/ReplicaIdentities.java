package org.logdiff.analysis.evidence.replica.identity;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** The cluster, the topics and the brokers that some replicas belong to. */
public interface ReplicaIdentities {
  /**
   * One replica.
   *
   * @param nodeId empty if it is unknown
   * @param topicId may read a file; empty if the replica has no id
   */
  record Held(int partition, Optional<Integer> nodeId, Supplier<Optional<String>> topicId) {}

  /** None if they are unknown. */
  Set<String> clusterIds();

  /** The replicas of the topics with that name. */
  List<Held> of(String topic);
}
