package org.logdiff.analysis.evidence.brokerlog;

import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Checks the times of one file against those that are known in UTC: the "Kafka startTimeMs" of each
 * start, and the times of a collector that has read the lines as they were written.
 */
final class FileTimes {
  static final long QUARTER_HOUR_MS = 900_000;

  /** By so much a line's time may be later than its event. */
  private static final long MOST_DELAY_MS = 60_000;

  /** Two times that are no further from a whole zone offset apart are taken for the same moment. */
  private static final long MOST_ZONE_ERROR_MS = 5000;

  /** Fewer lines could agree with a zone offset by chance. */
  private static final int FEWEST_QUARTER_HOURS = 3;

  private final Map<Integer, TreeMap<Long, Long>> byStarts = new HashMap<>();
  private final Map<Integer, TreeMap<Long, Long>> byCollector = new HashMap<>();
  private long collectedAtOnce;
  private long collectedLater;
  private boolean hasWrongZone;
  private boolean hasTimesOfReading;

  void take(Layouts.Found line) {
    LogTime time = line.time();
    if (time == null) {
      return;
    }
    int node = line.message().node().orElse(-1);
    OptionalLong startMs = line.message().offset("startTimeMs");
    if (startMs.isPresent()) {
      long differenceMs = time.ms() - startMs.getAsLong();
      boolean isSure = line.isOwnTime() || Math.abs(differenceMs) <= MOST_DELAY_MS;
      OptionalLong aheadMs =
          zoneOffsetMs(differenceMs, isSure ? MOST_DELAY_MS : MOST_ZONE_ERROR_MS);
      hasTimesOfReading |= aheadMs.isEmpty() && !line.isOwnTime();
      hasWrongZone |= time.hasZone() && aheadMs.orElse(0) != 0;
      if (aheadMs.isPresent() && (!time.hasZone() || hasWrongZone)) {
        byStarts.computeIfAbsent(node, any -> new TreeMap<>()).put(time.ms(), aheadMs.getAsLong());
      }
    } else if (!time.hasZone() && line.collected() != null) {
      OptionalLong aheadMs = zoneOffsetMs(time.ms() - line.collected().ms(), MOST_ZONE_ERROR_MS);
      if (aheadMs.isEmpty()) {
        collectedLater++;
      } else {
        collectedAtOnce++;
        byCollector
            .computeIfAbsent(node, any -> new TreeMap<>())
            .put(time.ms() - Math.floorMod(time.ms(), QUARTER_HOUR_MS), aheadMs.getAsLong());
      }
    }
  }

  private static OptionalLong zoneOffsetMs(long differenceMs, long mostErrorMs) {
    long offsetMs = Math.round((double) differenceMs / QUARTER_HOUR_MS) * QUARTER_HOUR_MS;
    return Math.abs(offsetMs) <= ZoneOffset.MAX.getTotalSeconds() * 1000L
            && Math.abs(differenceMs - offsetMs) <= mostErrorMs
        ? OptionalLong.of(offsetMs)
        : OptionalLong.empty();
  }

  /** Whether the lines have only the times at which a collector read them, long afterwards. */
  boolean hasTimesOfReading() {
    return hasTimesOfReading;
  }

  /** Whether a line continues a message, and so has only the time of a collector that was late. */
  boolean isCollectedLate(Layouts.Found line) {
    return line.message().pattern() == LinePattern.BROKER_RETENTION
        && line.time() != null
        && line.time().hasZone()
        && collectedLater > collectedAtOnce;
  }

  /** A time of this file as far as it can be believed; null if it cannot. */
  LogTime believed(LogTime time) {
    return time == null || hasTimesOfReading
        ? null
        : hasWrongZone ? new LogTime(time.ms(), false) : time;
  }

  /** For each node, or -1: by local time, how far local time was ahead of UTC at a start. */
  Map<Integer, TreeMap<Long, Long>> offsetsAtStarts() {
    return hasTimesOfReading ? Map.of() : byStarts;
  }

  /** The same by the collector; empty unless it has read nine lines in ten at once. */
  Map<Integer, TreeMap<Long, Long>> offsetsByCollector() {
    return collectedAtOnce >= 9 * collectedLater
            && byCollector.values().stream().anyMatch(each -> each.size() >= FEWEST_QUARTER_HOURS)
        ? byCollector
        : Map.of();
  }
}
