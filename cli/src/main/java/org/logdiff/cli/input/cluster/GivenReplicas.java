package org.logdiff.cli.input.cluster;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.logdiff.analysis.evidence.replica.identity.IdentitiesOnDisk;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.replica.request.RequestResolver;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;

/** Which replicas lie in the directories that were given beside a running cluster. */
final class GivenReplicas {
  private final Map<TopicPartition, Set<Integer>> nodes = new HashMap<>();
  private final Set<String> clusterIds;

  /** What is wrong with the directories is reported by the command that reads them. */
  GivenReplicas(EvidenceView view, List<List<Path>> directories) {
    clusterIds = IdentitiesOnDisk.ofArguments(view, directories).clusterIds();
    new RequestResolver(view, directories, BrokerNames.STORED)
        .held()
        .forEach((partition, sources) -> {
          Set<Integer> own = nodes.computeIfAbsent(partition, p -> new HashSet<>());
          sources.forEach(source ->
              source.logDir().meta().ifPresent(meta -> meta.nodeId().ifPresent(own::add)));
        });
  }

  Set<String> clusterIds() {
    return clusterIds;
  }

  boolean has(int node, TopicPartition partition) {
    return nodes.getOrDefault(partition, Set.of()).contains(node);
  }

  boolean hasAny(TopicPartition partition) {
    return nodes.containsKey(partition);
  }
}
