package org.logdiff.analysis.diagnosis.check;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.analysis.check.CheckedPartition;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.checkpoint.MetaProperties;
import org.logdiff.format.message.InternalTopic;

/** Tells of brokers that are checked together and name different clusters. */
public final class ClusterIds {
  private final Map<String, Set<String>> namesByCluster = new LinkedHashMap<>();
  private final Map<String, String> clusterByTopicId = new HashMap<>();
  private boolean shareTopic;

  public void add(ReplicaSource source, CheckedPartition checked) {
    Optional<String> cluster = source.logDir().meta().flatMap(MetaProperties::clusterId);
    if (cluster.isEmpty()) {
      return;
    }
    namesByCluster.computeIfAbsent(cluster.get(), id -> new LinkedHashSet<>()).add(source.name());
    // The metadata log has the same topic id in every cluster.
    if (checked.topicId() != null
        && !source.partition().topic().equals(InternalTopic.CLUSTER_METADATA.topic())) {
      shareTopic |=
          !clusterByTopicId
              .computeIfAbsent(checked.topicId(), id -> cluster.get())
              .equals(cluster.get());
    }
  }

  /** Brokers of several clusters may be checked at once; one topic under two ids is a fault. */
  public List<NotExamined> notes() {
    if (namesByCluster.size() < 2) {
      return List.of();
    }
    return List.of(
        new NotExamined(
            null,
            "different cluster ids",
            namesByCluster.entrySet().stream()
                    .map(e -> String.join(", ", e.getValue()) + " " + e.getKey())
                    .collect(Collectors.joining("; ", "meta.properties has these ids: ", ". "))
                + (shareTopic
                    ? "Their topic ids show that they were one cluster. "
                    : "That is fine if they belong to different clusters. ")
                + "A broker cannot join a cluster with a different id. Check the cluster's id with kafka-cluster.sh cluster-id, and do not clear the log dir of a broker whose id differs",
            shareTopic));
  }
}
