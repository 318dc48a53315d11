package org.logdiff.analysis.evidence.brokerlog;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The time zone of each broker. Brokers that log a change at the same local time share a zone, so
 * the start of one of them shows the zone of the others too.
 */
final class TimeZones {
  private static final long MOST_DELAY_MS = 10_000;
  private static final int MOST_CHANGES = 50_000;

  private record Change(String partition, int leaderEpoch, int partitionEpoch, long slot) {}

  private final Map<Change, Integer> firstToLog = new HashMap<>();
  private final Map<Integer, Set<Integer>> sharing = new HashMap<>();
  private final Map<Integer, TreeMap<Long, Long>> atStarts = new HashMap<>();
  private final Map<Integer, TreeMap<Long, Long>> byCollector = new HashMap<>();
  private final Map<Integer, Optional<LocalZone>> zones = new ConcurrentHashMap<>();

  void take(LogMessage message, LogTime time) {
    int leaderEpoch = message.integer("leaderEpoch").orElse(-1);
    if (time == null || leaderEpoch < 0) {
      return;
    }
    int node = message.node().orElseThrow();
    Change change =
        new Change(
            message.subject(),
            leaderEpoch,
            message.integer("partitionEpoch").orElse(-1),
            time.ms() / MOST_DELAY_MS);
    Integer other =
        firstToLog.size() < MOST_CHANGES
            ? firstToLog.putIfAbsent(change, node)
            : firstToLog.get(change);
    Set<Integer> own = sharing.computeIfAbsent(node, any -> new HashSet<>(Set.of(node)));
    if (other != null && !own.contains(other)) {
      own.addAll(sharing.get(other));
      own.forEach(each -> sharing.put(each, own));
    }
  }

  /** Forgets the offsets, since a further file can show whose an earlier file was. */
  void clearOffsets() {
    atStarts.clear();
    byCollector.clear();
    zones.clear();
  }

  /**
   * @param nodeOfFile -1 if the file is not known to be one broker's
   */
  void addOffsets(FileTimes file, int nodeOfFile) {
    add(file.offsetsAtStarts(), nodeOfFile, atStarts);
    add(file.offsetsByCollector(), nodeOfFile, byCollector);
  }

  private static void add(
      Map<Integer, TreeMap<Long, Long>> some,
      int nodeOfFile,
      Map<Integer, TreeMap<Long, Long>> all) {
    some.forEach((node, offsets) ->
        all.computeIfAbsent(node < 0 ? nodeOfFile : node, any -> new TreeMap<>()).putAll(offsets));
  }

  /** The same time if it is null, has a zone, or is of an unknown zone. */
  LogTime inUtc(int node, LogTime time) {
    return time == null || time.hasZone()
        ? time
        : zones
            .computeIfAbsent(
                node, any -> zoneOf(node, atStarts).or(() -> zoneOf(node, byCollector)))
            .map(zone -> zone.inUtc(time.ms()))
            .orElse(time);
  }

  /** Whether a time that {@link #inUtc} has returned rests on a guess about summer time. */
  boolean isInDoubt(int node, long utcMs) {
    return zones
        .getOrDefault(node, Optional.empty())
        .filter(zone -> zone.isInDoubt(utcMs))
        .isPresent();
  }

  private Optional<LocalZone> zoneOf(int node, Map<Integer, TreeMap<Long, Long>> known) {
    return zoneOfAll(sharing.getOrDefault(node, Set.of()), known)
        .or(() -> Optional.ofNullable(known.get(node)).filter(any -> node >= 0).map(LocalZone::new))
        .or(() -> zoneOfAll(known.containsKey(-1) ? known.keySet() : Set.of(), known));
  }

  private static Optional<LocalZone> zoneOfAll(
      Set<Integer> nodes, Map<Integer, TreeMap<Long, Long>> known) {
    TreeMap<Long, Long> all = new TreeMap<>();
    nodes.stream().filter(known::containsKey).map(known::get).forEach(all::putAll);
    return all.isEmpty()
        ? Optional.empty()
        : Optional.of(new LocalZone(all)).filter(LocalZone::isOneZone);
  }
}
