package org.logdiff.repair.writer;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** Offsets that mostly follow each other. */
final class OffsetSet {
  private final NavigableMap<Long, Long> lastByFirst = new TreeMap<>();

  void add(long first, long last) {
    lastByFirst.merge(contains(first - 1) ? lastByFirst.floorKey(first) : first, last, Math::max);
  }

  boolean contains(long offset) {
    Map.Entry<Long, Long> range = lastByFirst.floorEntry(offset);
    return range != null && offset <= range.getValue();
  }

  void forEachRange(BiConsumer<Long, Long> firstAndLast) {
    lastByFirst.forEach(firstAndLast);
  }
}
