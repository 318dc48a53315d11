package org.logdiff.analysis.diagnosis.compare.reader;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.logdiff.analysis.evidence.witness.PartitionEvent;

/** The brokers that may have served a fault before a replica copied it from them. */
final class CopySources {
  private CopySources() {}

  /**
   * Who led while the replica caught up, and so on backwards. Not a leader that had been in the ISR
   * ever since the missing record was written: it had received that record.
   *
   * @param writtenMs the missing record was not written before this
   * @return node ids, without the replica's own
   */
  static Set<Integer> of(int nodeId, long writtenMs, List<PartitionEvent> events) {
    List<PartitionEvent> since = since(writtenMs, events);
    Map<Integer, Integer> firstOut = new HashMap<>();
    List<Integer> leaders = since.stream().map(PartitionEvent::leader).distinct().toList();
    for (int i = 0; i < since.size(); i++) {
      PartitionEvent state = since.get(i);
      boolean hidesThePast =
          state.kind() == PartitionEvent.Kind.SNAPSHOT && state.timestampMs() > writtenMs;
      for (int leader : leaders) {
        if (leader >= 0 && (hidesThePast || !state.isr().contains(leader))) {
          firstOut.putIfAbsent(leader, i);
        }
      }
    }
    Set<Integer> carriers = new TreeSet<>(Set.of(nodeId));
    for (int i = since.size() - 1; i >= 0; i--) {
      PartitionEvent state = since.get(i);
      if (carriers.stream().anyMatch(state::isOutOfSync)
          && firstOut.getOrDefault(state.leader(), Integer.MAX_VALUE) <= i) {
        carriers.add(state.leader());
      }
    }
    carriers.remove(nodeId);
    return carriers;
  }

  /** Whether a node was given its replica after a time. */
  static boolean isAssignedAfter(int nodeId, long atMs, List<PartitionEvent> events) {
    return since(atMs, events).stream().anyMatch(state -> !state.replicas().contains(nodeId));
  }

  /** The state at a time, if it is known, and all later ones. */
  private static List<PartitionEvent> since(long atMs, List<PartitionEvent> events) {
    int first = 0;
    while (first + 1 < events.size() && events.get(first + 1).timestampMs() <= atMs) {
      first++;
    }
    return events.subList(first, events.size());
  }
}
