package org.logdiff.analysis.diagnosis.assess;

import java.util.List;
import org.logdiff.analysis.evidence.replica.BrokerId;
import org.logdiff.analysis.report.Coverage;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.format.message.InternalTopic;

/** The replicas of a compared partition that logdiff has not read. Each may be correct or wrong. */
public record UnseenReplicas(
    String topic, int comparedReplicas, Placement placement, Coverage coverage) {
  private static final int USUAL_REPLICATION_FACTOR = 3;

  public static UnseenReplicas of(PartitionReport partition) {
    return new UnseenReplicas(
        partition.topic(),
        partition.replicas().size(),
        partition.background().placement(),
        partition.background().coverage());
  }

  /** Whether the assignment has more replicas than were compared. */
  public boolean exist() {
    return coverage.replicasNotCompared() > 0;
  }

  /** Whether the assignment is unknown, and fewer replicas were compared than most topics have. */
  public boolean areLikely() {
    return !placement.isKnown()
        && comparedReplicas > 1
        && comparedReplicas < USUAL_REPLICATION_FACTOR
        && !topic.equals(InternalTopic.CLUSTER_METADATA.topic());
  }

  /** Whether the operator has said that they cannot be had. */
  public boolean areUnavailable() {
    return coverage.isRestUnavailable();
  }

  /** Empty also if the compared replicas do not say on which brokers they are. */
  public List<Broker> brokers() {
    return coverage.missing().stream()
        .map(each -> new Broker(new BrokerId.Node(each.nodeId(), true).text(), each.nodeId()))
        .toList();
  }

  public boolean includeLeader() {
    return brokers().stream().anyMatch(placement::isLeader);
  }

  public boolean includePreferredLeader() {
    return brokers().stream().anyMatch(placement::isPreferredLeader);
  }
}
