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

  /** What is set for a running broker itself. A value is null if the broker does not show it. */
  Map<String, String> settingsOfBroker(int broker);

  /** Sets some settings of a topic or a broker, and removes others. */
  void configure(ConfigResource resource, Map<String, String> set, Collection<String> removed);

  /** Other partitions may be reassigned meanwhile. A present replica may be on a stopped broker. */
  void reassign(Map<TopicPartition, List<Integer>> replicas);

  void electPreferredLeaders(Set<TopicPartition> partitions);

  /** Empty if the broker does not answer, even if the controller has not fenced it yet. */
  Optional<LogDirs> logDirs(int broker);

  /** Where the leader's first open transaction begins. */
  OptionalLong firstOpenOffset(TopicPartition partition);

  Leaders leaders();

  /** An offline log dir lists nothing, whatever it holds. */
  record LogDirs(Map<TopicPartition, Long> sizesInBytes, boolean isAnyOffline) {}
}
