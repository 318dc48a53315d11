package org.logdiff.repair.cluster;

import java.io.Closeable;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.logdiff.analysis.evidence.config.FetchFit;
import org.logdiff.repair.writer.Leaders;

/**
 * What a repair reads and changes in a cluster. Brokers are node ids. Each method throws a {@link
 * ClusterFailure}. Any broker may answer a read, and learns of a change a moment after the
 * controller.
 */
public interface Cluster extends Closeable {
  String id();

  /** What this client may do on the cluster itself. */
  Set<AclOperation> allowed();

  /** Leaves out the topics that do not exist, or that this client may not see. */
  Map<String, TopicState> describe(Collection<String> topics);

  /** Whether the cluster says that it has no such topic, which it tells only who may see it. */
  boolean isDeleted(String topic);

  /** The running brokers, each with its rack, which is empty for none. */
  Map<Integer, String> racks();

  /** The brokers that are registered, and do not run. Kafka lists them only since 4.0. */
  Set<Integer> fencedBrokers();

  /** A broker's replica.fetch.max.bytes, or Kafka's default if this client may not read it. */
  long fetchMaxBytes(int broker);

  /** Whether a new follower of that broker would fail. It can take a fetch of the whole log. */
  boolean hasUnfitFetch(int broker, TopicPartition partition, FetchFit fit);

  /** What is set for a running broker itself. A value is null if the broker does not show it. */
  Map<String, String> settingsOfBroker(int broker);

  /** Sets some settings of a topic or a broker, and removes others. */
  void configure(ConfigResource resource, Map<String, String> set, Collection<String> removed);

  /** Other partitions may be reassigned meanwhile. A present replica may be on a stopped broker. */
  void reassign(Map<TopicPartition, List<Integer>> replicas);

  /** Removes the replicas that are being added. A finished reassignment stays as it is. */
  void cancelReassignments(Set<TopicPartition> partitions);

  void electPreferredLeaders(Set<TopicPartition> partitions);

  /** Empty if the broker does not answer, even if the controller has not fenced it yet. */
  Optional<LogDirs> logDirs(int broker);

  /** Where the leader's first open transaction begins. */
  OptionalLong firstOpenOffset(TopicPartition partition);

  Leaders leaders();

  /**
   * An offline log dir lists nothing, whatever it holds.
   *
   * @param isCordoned whether all log dirs are, so that the broker may be in no new replica list
   * @param usableBytes of the fullest log dir that takes new replicas; unknown before Kafka 3.3
   */
  record LogDirs(
      Map<TopicPartition, Long> sizesInBytes,
      boolean isAnyOffline,
      boolean isCordoned,
      OptionalLong usableBytes) {
    public LogDirs(Map<TopicPartition, Long> sizesInBytes, boolean isAnyOffline) {
      this(sizesInBytes, isAnyOffline, false, OptionalLong.empty());
    }
  }
}
