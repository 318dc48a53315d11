package org.logdiff.live;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.analysis.evidence.replica.identity.ReplicaIdentities;

/** The ids that a running cluster reports. */
final class ListedIdentities implements ReplicaIdentities {
  private final String clusterId;
  private final Map<String, List<Brokers.Partition>> byTopic;

  ListedIdentities(Brokers.Cluster cluster) {
    clusterId = cluster.id();
    byTopic =
        cluster.partitions().stream().collect(Collectors.groupingBy(each -> each.name().topic()));
  }

  @Override
  public Set<String> clusterIds() {
    return clusterId == null ? Set.of() : Set.of(clusterId);
  }

  @Override
  public List<Held> of(String topic) {
    return byTopic.getOrDefault(topic, List.of()).stream()
        .map(each ->
            new Held(
                each.name().partition(),
                Optional.empty(),
                () -> Optional.ofNullable(each.topicId())))
        .toList();
  }
}
