package org.logdiff.live;

import java.io.IOException;
import java.util.Set;
import java.util.function.Predicate;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.format.TopicPartition;

/**
 * What to fetch.
 *
 * @param selection if it takes all partitions, those of the compacted topics are fetched
 * @param isWanted narrows the selection
 * @param replicas which replicas of each selected partition
 * @param withCoordinators whether their internal topics are fetched too
 * @param samplesSizes whether the sizes that the brokers do not report are estimated from samples
 * @param clusterIds of the log dirs that were given beside the cluster; none if any cluster will do
 */
public record FetchPlan(
    PartitionSelection selection,
    Predicate<TopicPartition> isWanted,
    Replicas replicas,
    boolean withCoordinators,
    Pace pace,
    boolean samplesSizes,
    Set<String> clusterIds) {
  public FetchPlan(
      PartitionSelection selection,
      Predicate<TopicPartition> isWanted,
      Replicas replicas,
      boolean withCoordinators,
      Pace pace) {
    this(selection, isWanted, replicas, withCoordinators, pace, false, Set.of());
  }

  public FetchPlan withSampledSizes() {
    return new FetchPlan(selection, isWanted, replicas, withCoordinators, pace, true, clusterIds);
  }

  /** The same, but the brokers must report one of these cluster ids. */
  public FetchPlan inCluster(Set<String> ids) {
    return new FetchPlan(selection, isWanted, replicas, withCoordinators, pace, samplesSizes, ids);
  }

  /** Chooses by node id. */
  public interface Replicas {
    Replicas ALL = (partition, node, leader) -> true;

    /** Without a leader, all. */
    Replicas LEADER = (partition, node, leader) -> node == leader || leader < 0;

    /**
     * @param leader -1 if there is none
     */
    boolean takes(TopicPartition partition, int node, int leader);
  }

  /** Is told of each response, and waits if the reader is to go slower. */
  public interface Pace {
    void spent(int bytes) throws IOException;
  }
}
