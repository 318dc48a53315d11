package org.logdiff.analysis.evidence.brokerlog;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneRules;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * A time zone of which only the offsets at some moments are known. The zones of the world that fit
 * them all show when summer time began or ended. Where these disagree, most of them decide.
 */
final class LocalZone {
  private final TreeMap<Long, Long> offsetsMs;
  private final boolean isFixed;
  private final List<ZoneRules> fitting;
  private final Map<Long, Long> byQuarterHour = new ConcurrentHashMap<>();

  /**
   * @param offsetsMs by local time, how far local time was ahead of UTC; not empty
   */
  LocalZone(TreeMap<Long, Long> offsetsMs) {
    this.offsetsMs = offsetsMs;
    isFixed = offsetsMs.values().stream().distinct().count() == 1;
    // Far more servers run on UTC than in a zone that agrees with UTC in winter.
    fitting =
        isFixed && offsetsMs.containsValue(0L)
            ? List.of()
            : World.ZONES.stream().filter(this::fits).toList();
  }

  /** Is loaded only for logs that are not in UTC. */
  private static final class World {
    static final List<ZoneRules> ZONES =
        ZoneId.getAvailableZoneIds().stream().sorted().map(id -> ZoneId.of(id).getRules()).toList();
  }

  /** Whether more than a few of the zones that fit have another offset at a time than the rest. */
  boolean isInDoubt(long utcMs) {
    List<ZoneOffset> all =
        fitting.stream().map(zone -> zone.getOffset(Instant.ofEpochMilli(utcMs))).toList();
    return !all.isEmpty()
        && all.stream()
            .distinct()
            .noneMatch(each -> 10 * Collections.frequency(all, each) > 9 * all.size());
  }

  private boolean fits(ZoneRules zone) {
    return offsetsMs.entrySet().stream()
        .allMatch(known -> validMs(zone, known.getKey()).anyMatch(known.getValue()::equals));
  }

  /** Two in the hour that is repeated when summer time ends. */
  private static Stream<Long> validMs(ZoneRules zone, long localMs) {
    return zone
        .getValidOffsets(LocalDateTime.ofEpochSecond(localMs / 1000, 0, ZoneOffset.UTC))
        .stream()
        .map(offset -> offset.getTotalSeconds() * 1000L);
  }

  /** False if the offsets are those of several zones. */
  boolean isOneZone() {
    return isFixed || !fitting.isEmpty();
  }

  LogTime inUtc(long localMs) {
    long lastKnownMs =
        Objects.requireNonNullElse(offsetsMs.floorEntry(localMs), offsetsMs.firstEntry())
            .getValue();
    long aheadMs =
        fitting.isEmpty()
            ? lastKnownMs
            : byQuarterHour.computeIfAbsent(localMs / FileTimes.QUARTER_HOUR_MS, this::commonestMs);
    return new LogTime(localMs - aheadMs, true);
  }

  private long commonestMs(long quarterHour) {
    List<Long> all =
        fitting.stream()
            .flatMap(zone -> validMs(zone, quarterHour * FileTimes.QUARTER_HOUR_MS))
            .toList();
    return all.stream()
        .distinct()
        .max(Comparator.comparingInt(each -> Collections.frequency(all, each)))
        .orElse(offsetsMs.firstEntry().getValue());
  }
}
