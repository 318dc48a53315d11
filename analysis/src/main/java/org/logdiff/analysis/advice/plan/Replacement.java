package org.logdiff.analysis.advice.plan;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.assess.ClusterIsrs;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.TopicPartition;

/**
 * A salvaged partition directory, and what decides how it gets in place.
 *
 * @param directory an absolute path
 * @param logBytes the size of its {@code .log} files
 * @param hasTopicId whether it has the {@code partition.metadata} that the broker expects
 * @param brokers that get it, the one that it is from first
 * @param nodesNotGiven others that hold the partition and would need it; empty if that is unknown
 * @param objections why it must not be put in place, each a sentence
 * @param expires whether retention would delete records at once, or may
 * @param deletedLeftOut offsets in {@code .log.deleted} files that it lacks and that may be wanted
 * @param export the arguments for {@code logdiff export} with which the same records come back
 *     without downtime; empty if producing them again is no way
 */
public record Replacement(
    TopicPartition partition,
    Path directory,
    long logBytes,
    Origin origin,
    boolean hasTopicId,
    List<Copy> brokers,
    Optional<List<Integer>> nodesNotGiven,
    List<String> objections,
    boolean expires,
    Optional<OffsetRange> deletedLeftOut,
    List<String> export,
    ClusterIsrs isrs) {

  /** What has become of the topic that the records were written to. */
  public enum Topic {
    SAME,
    DELETED,
    CREATED_AGAIN
  }

  /**
   * @param logBytes that its {@code .log} files must have, or records would be replaced unseen
   */
  public record Copy(Broker broker, long logBytes) {}

  public Topic topic() {
    return origin.topic();
  }

  /** Whether it replaces an empty directory, which a broker has made in place of the old one. */
  public boolean replacesEmptyDirectory() {
    return isForNewTopic() || origin.isSetAside();
  }

  /** Whether the topic was deleted, and with it the offsets of its consumer groups. */
  public boolean isForNewTopic() {
    return topic() != Topic.SAME;
  }

  /** Whether the topic's other partitions are salvaged first, so that one stop is enough. */
  public boolean awaitsOtherPartitions() {
    return isForNewTopic() && origin.assignment().size() != 1;
  }

  /** Whether the plan creates the topic, whose id the directory then takes from the empty one. */
  public boolean createsTopic() {
    return topic() == Topic.DELETED;
  }

  /** Whether its topic id must be that of the empty directory. */
  public boolean checksTopicId() {
    return topic() == Topic.CREATED_AGAIN;
  }

  public boolean needsTopicId() {
    return !hasTopicId && !isForNewTopic();
  }

  public boolean resetsLogStart() {
    return origin.hasDeletedRecords() && !isForNewTopic();
  }

  public boolean turnsRetentionOff() {
    return createsTopic() || expires;
  }

  public boolean exportsWholeTopic() {
    return export.contains("--topic");
  }

  /** The node ids that the partition was assigned to; empty if they are unknown. */
  public List<Integer> assigned() {
    List<List<Integer>> all = origin.assignment();
    return partition.partition() < all.size() ? all.get(partition.partition()) : List.of();
  }

  /** False if only one broker of several is stopped. */
  public boolean causesDowntime() {
    return replacesEmptyDirectory() || brokers.size() != 1 || assigned().size() == 1;
  }

  /** The brokers that are stopped to get it. */
  public Nodes nodes() {
    return replacesEmptyDirectory() ? Nodes.REPLICAS : salvagedNodes();
  }

  /** The brokers whose copies were read, and are replaced. */
  public Nodes salvagedNodes() {
    return Nodes.of(brokers.stream().map(Copy::broker).toList());
  }

  public Stop stop() {
    return Stop.of(
        replacesEmptyDirectory()
            ? assigned().stream()
            : brokers.stream().map(copy -> copy.broker().nodeId()),
        isrs);
  }
}
