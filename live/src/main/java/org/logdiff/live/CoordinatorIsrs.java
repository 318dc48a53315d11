package org.logdiff.live;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.logdiff.analysis.evidence.fetched.FetchManifest;

/** Collects the partitions of {@code __transaction_state} that are offline or under-replicated. */
final class CoordinatorIsrs {
  private static final String MIN_ISR = "min.insync.replicas";

  private final Brokers brokers;
  private final Map<Integer, FetchManifest.StateIsr> byPartition = new TreeMap<>();
  private final Map<Integer, Optional<Integer>> minIsrByLeader = new HashMap<>();

  CoordinatorIsrs(Brokers brokers) {
    this.brokers = brokers;
  }

  synchronized void add(int number, FetchManifest.Partition described) {
    List<Integer> isr = described.leader() < 0 ? List.of() : described.isr();
    if (isr.containsAll(described.replicas())) {
      byPartition.remove(number);
      return;
    }
    Integer minIsr =
        isr.isEmpty()
            ? null
            : minIsrByLeader.computeIfAbsent(described.leader(), this::minIsrOn).orElse(null);
    byPartition.put(
        number,
        new FetchManifest.StateIsr(
            number, described.describedAtMs(), described.replicas(), isr, minIsr));
  }

  synchronized List<FetchManifest.StateIsr> all() {
    return List.copyOf(byPartition.values());
  }

  private Optional<Integer> minIsrOn(int node) {
    String topic = CoordinatorTopics.TRANSACTION_STATE;
    try {
      return Optional.ofNullable(
              PartitionLister.settingsOn(brokers, node, Set.of(topic)).get(topic))
          .map(each -> each.own().getOrDefault(MIN_ISR, each.inherited().get(MIN_ISR)))
          .map(value -> Integer.valueOf(value.strip()));
    } catch (Refusal e) {
      return Optional.empty(); // the answer then says that the setting is unknown
    }
  }
}
