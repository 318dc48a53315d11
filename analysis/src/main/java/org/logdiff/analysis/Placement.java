package org.logdiff.analysis;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.logdiff.analysis.config.GivenConfig;
import org.logdiff.analysis.evidence.ClusterWord;
import org.logdiff.analysis.witness.PartitionEvent;
import org.logdiff.analysis.witness.PartitionHistory;
import org.logdiff.analysis.witness.TopicHistory;
import org.logdiff.format.TopicPartition;

/**
 * Where the cluster has a partition: by its metadata, or else by a description that was given.
 *
 * @param replicas node ids; empty if nothing tells
 * @param everInIsr those that have held the partition at some time
 * @param leftIsrMs by node id, when it last left the ISR; milliseconds by the controller's clock
 */
record Placement(
    List<Integer> replicas,
    List<Integer> isr,
    Set<Integer> everInIsr,
    Map<Integer, Long> leftIsrMs) {

  /**
   * @param events of the partition, in order
   */
  static Placement of(TopicPartition partition, List<PartitionEvent> events, GivenConfig given) {
    if (events.isEmpty()) {
      return given
          .described(partition)
          .map(now -> new Placement(now.replicas(), now.isr(), Set.copyOf(now.isr()), Map.of()))
          .orElse(new Placement(List.of(), List.of(), Set.of(), Map.of()));
    }
    Map<Integer, Long> leftIsrMs = new HashMap<>();
    for (int i = 1; i < events.size(); i++) {
      for (int node : events.get(i - 1).isr()) {
        if (!events.get(i).isr().contains(node)) {
          leftIsrMs.put(node, events.get(i).timestampMs());
        }
      }
    }
    PartitionEvent last = events.get(events.size() - 1);
    return new Placement(
        last.replicas(),
        last.isr(),
        events.stream().flatMap(event -> event.isr().stream()).collect(Collectors.toSet()),
        leftIsrMs);
  }

  static Placement of(TopicPartition partition, ClusterWord cluster) {
    return of(partition, cluster.leadership().events(), cluster.configuration().given());
  }

  /** Of the latest topic of that name, unless it was deleted. */
  static Placement of(TopicPartition partition, Optional<TopicHistory> topic, GivenConfig given) {
    return of(
        partition,
        topic
            .filter(latest -> latest.removed().isEmpty())
            .map(latest -> latest.partitions().get(partition.partition()))
            .map(PartitionHistory::events)
            .orElse(List.of()),
        given);
  }

  /** By node id, when it left if that is known. */
  Map<Integer, OptionalLong> outOfIsr() {
    Map<Integer, OptionalLong> out = new TreeMap<>();
    replicas.stream()
        .filter(node -> !isr.contains(node))
        .forEach(
            node ->
                out.put(
                    node,
                    leftIsrMs.containsKey(node)
                        ? OptionalLong.of(leftIsrMs.get(node))
                        : OptionalLong.empty()));
    return out;
  }

  boolean isKnown() {
    return !replicas.isEmpty();
  }
}
