package org.logdiff.analysis.evidence.witness;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The leaders and in-sync replicas of a partition over time.
 *
 * @param events in order, at least one
 */
public record PartitionHistory(int partition, List<PartitionEvent> events) {
  public PartitionHistory {
    events = List.copyOf(events);
  }

  /** The last state known. */
  public PartitionEvent last() {
    return events.get(events.size() - 1);
  }

  /** The place of one of its events. */
  public int indexOf(PartitionEvent event) {
    return Collections.binarySearch(
        events,
        event,
        Comparator.comparingLong((PartitionEvent each) -> each.at().offset())
            .thenComparing(each -> !each.at().isSnapshot()));
  }

  /** When a replica was out of the ISR, in order. */
  public List<Absence> absences(int nodeId) {
    List<Absence> absences = new ArrayList<>();
    PartitionEvent left = null;
    for (PartitionEvent event : events) {
      boolean isOut = event.isOutOfSync(nodeId);
      if (isOut && left == null) {
        left = event;
      } else if (!isOut && left != null) {
        absences.add(new Absence(nodeId, left, Optional.of(event)));
        left = null;
      }
    }
    if (left != null) {
      absences.add(new Absence(nodeId, left, Optional.empty()));
    }
    return absences;
  }

  /**
   * The events since a leader epoch began, that one first; empty if it began before the first event
   * that is known.
   */
  public List<PartitionEvent> since(int leaderEpoch) {
    int first = 0;
    while (first < events.size() && events.get(first).leaderEpoch() < leaderEpoch) {
      first++;
    }
    boolean isKnown =
        first < events.size()
            && events.get(first).leaderEpoch() == leaderEpoch
            && events.get(first).kind() != PartitionEvent.Kind.SNAPSHOT;
    return isKnown ? events.subList(first, events.size()) : List.of();
  }
}
