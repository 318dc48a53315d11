package org.logdiff.analysis.diagnosis.assess;

import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.format.message.InternalTopic;

/**
 * Whether consumers fetch from a partition's followers (KIP-392). A leader redirects a consumer
 * only if it has a {@code replica.selector.class} ({@code ReplicaManager.findPreferredReadReplica},
 * Kafka 2.8.2). Kafka's {@code RackAwareReplicaSelector} chooses a replica in the consumer's {@code
 * client.rack}, and prefers the leader there (Kafka 4.4.0).
 *
 * @param racks by node id: an empty name if the broker has no rack, and no entry if that is unknown
 */
public record FollowerReads(Selector selector, Map<Integer, String> racks) {
  public static final FollowerReads UNKNOWN = new FollowerReads(Selector.UNKNOWN, Map.of());
  public static final FollowerReads NONE = new FollowerReads(Selector.NONE, Map.of());

  /** The brokers' {@code replica.selector.class}. If they differ, the last of these counts. */
  public enum Selector {
    NONE,
    UNKNOWN,
    RACK_AWARE,
    CUSTOM;

    static Selector named(String className) {
      return className.isEmpty()
          ? NONE
          : className.equals("org.apache.kafka.common.replica.RackAwareReplicaSelector")
              ? RACK_AWARE
              : CUSTOM;
    }
  }

  /** Whether a leader sends consumers to a follower. */
  public enum Answer {
    NO,
    UNKNOWN,
    YES
  }

  /** A coordinator reads an internal topic only on the leader. */
  public static FollowerReads of(
      String topic, Collection<Integer> nodeIds, ClusterMetadataLog metadata, GivenConfig given) {
    if (InternalTopic.of(topic).isPresent()) {
      return NONE;
    }
    Map<Integer, String> racks = new TreeMap<>();
    for (int node : nodeIds) {
      // A broker may have got its rack after one of the two sources was written.
      Stream.concat(metadata.rack(node).stream(), given.rack(node).stream())
          .min(Comparator.comparing(String::isEmpty))
          .ifPresent(rack -> racks.put(node, rack));
    }
    return new FollowerReads(
        given.replicaSelectors().stream()
            .map(Selector::named)
            .max(Comparator.naturalOrder())
            .orElse(Selector.UNKNOWN),
        racks);
  }

  /** Empty if the broker has no rack, or its rack is unknown. */
  public Optional<String> rackOf(Integer nodeId) {
    return Optional.ofNullable(nodeId).map(racks::get).filter(rack -> !rack.isEmpty());
  }

  /**
   * The answer under whichever leader. An unknown selector is taken to need racks, as Kafka's does.
   *
   * @param follower a node id; null if unknown
   */
  public Answer reach(Integer follower) {
    boolean hasNoRack = follower != null && "".equals(racks.get(follower));
    return switch (selector) {
      case NONE -> Answer.NO;
      case UNKNOWN -> hasNoRack ? Answer.NO : Answer.UNKNOWN;
      case RACK_AWARE -> hasNoRack ? Answer.NO : Answer.YES;
      case CUSTOM -> Answer.YES;
    };
  }

  /** The answer under one leader. */
  public Answer reach(Integer follower, int leader) {
    boolean isInRackOfLeader =
        rackOf(follower).isPresent() && rackOf(follower).equals(rackOf(leader));
    return isInRackOfLeader && selector != Selector.CUSTOM ? Answer.NO : reach(follower);
  }
}
