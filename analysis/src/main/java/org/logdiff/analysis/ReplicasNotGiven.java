package org.logdiff.analysis;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.analysis.evidence.ClusterWord;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.report.NotExamined;

/** What is to be said of replicas that the cluster's metadata names and that are not compared. */
final class ReplicasNotGiven {
  private ReplicasNotGiven() {}

  /**
   * @param givenNodes ids of the brokers of which a log dir was given
   */
  static Optional<NotExamined> note(
      ClusterWord cluster, List<Replica> replicas, Set<Integer> givenNodes) {
    if (replicas.stream().anyMatch(replica -> replica.nodeId().isEmpty())) {
      return Optional.empty();
    }
    List<Integer> missing = new ArrayList<>(cluster.assignedNodes());
    replicas.forEach(replica -> missing.remove(replica.nodeId().orElseThrow()));
    // The partition was made or assigned while that broker was away.
    missing.removeIf(
        node ->
            givenNodes.contains(node)
                && cluster.leadership().events().stream()
                    .noneMatch(event -> event.isr().contains(node)));
    if (missing.isEmpty()) {
      return Optional.empty();
    }
    int assigned = cluster.assignedNodes().size();
    boolean isLeftOut = missing.stream().anyMatch(givenNodes::contains);
    return Optional.of(
        new NotExamined(
            null,
            (assigned - missing.size()) + " of " + assigned + " replicas given",
            (missing.size() == 1 ? "the replica of node " : "the replicas of nodes ")
                + missing.stream().map(Object::toString).collect(Collectors.joining(", "))
                + (isLeftOut
                    ? " should be there by the metadata: give all log dirs of each broker, and see whether the directory was left out of the copy"
                    : " may still hold what is missing here, or lack what these have"),
            isLeftOut));
  }
}
