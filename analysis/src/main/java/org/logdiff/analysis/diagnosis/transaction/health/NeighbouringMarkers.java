package org.logdiff.analysis.diagnosis.transaction.health;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvents;

/**
 * Finds the times of the markers next to an offset. Thousands of open transactions can lie between
 * the same two markers, so each stretch without a marker is searched only once.
 */
final class NeighbouringMarkers {
  private final List<ProducerEvent> events;
  private final Predicate<ProducerEvent> isMarker;

  /** The index of the marker before each stretch that was searched, by that of the one after it. */
  private final NavigableMap<Integer, Integer> stretches = new TreeMap<>();

  /**
   * @param events by offset
   */
  NeighbouringMarkers(List<ProducerEvent> events, Predicate<ProducerEvent> isMarker) {
    this.events = events;
    this.isMarker = isMarker;
  }

  /** The time of the last marker below an offset; -1 without one. */
  long beforeMs(long offset) {
    return timeOf(stretchAt(ProducerEvents.firstAbove(events, offset - 1)).getValue());
  }

  /** The time of the first marker above an offset; -1 without one. */
  long afterMs(long offset) {
    return timeOf(stretchAt(ProducerEvents.firstAbove(events, offset)).getKey());
  }

  private Map.Entry<Integer, Integer> stretchAt(int index) {
    Map.Entry<Integer, Integer> known = stretches.ceilingEntry(index);
    if (known != null && known.getValue() < index) {
      return known;
    }
    int before = index - 1;
    while (before >= 0 && !isMarker.test(events.get(before))) {
      before--;
    }
    int after = index;
    while (after < events.size() && !isMarker.test(events.get(after))) {
      after++;
    }
    stretches.put(after, before);
    return Map.entry(after, before);
  }

  private long timeOf(int index) {
    return index < 0 || index == events.size() ? -1 : events.get(index).lastTimestamp();
  }
}
