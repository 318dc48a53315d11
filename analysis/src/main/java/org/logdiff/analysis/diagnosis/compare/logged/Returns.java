package org.logdiff.analysis.diagnosis.compare.logged;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.logdiff.analysis.evidence.brokerlog.LinePattern;
import org.logdiff.analysis.evidence.brokerlog.LogLine;

/** Where a follower's log ended when its broker started, or was given the replica. */
final class Returns {
  /** A broker loads a partition and follows it in one call. */
  private static final long MOST_LOADING_MS = 60_000;

  private final Map<Integer, List<LogLine>> byNode = new HashMap<>();
  private final Set<LogLine> late = new HashSet<>();

  /**
   * @param lines in order
   */
  Returns(List<LogLine> lines) {
    Map<Integer, LogLine> loaded = new HashMap<>();
    for (LogLine line : lines) {
      if (line.is(LinePattern.LOG_LOADED)) {
        loaded.put(line.node(), line);
      } else if (line.is(LinePattern.FOLLOWER_STARTS)
          || line.is(LinePattern.FETCHER_ADDED)
          || line.is(LinePattern.LEADER_STARTS)) {
        LogLine load = loaded.remove(line.node());
        boolean isFirst =
            load != null
                && load.time() != null
                && line.time() != null
                && line.time().ms() - load.time().ms() < MOST_LOADING_MS;
        if (isFirst && !line.is(LinePattern.LEADER_STARTS)) {
          byNode.computeIfAbsent(line.node(), any -> new ArrayList<>()).add(line);
        }
      }
    }
    byNode.values().forEach(late::addAll);
  }

  /** These lines are about a change that may have happened long before. */
  Set<LogLine> all() {
    return late;
  }

  /** Whether a node came back in a state. An empty log can also be that of a new partition. */
  boolean isIn(int node, LoggedState state) {
    return state.lines.stream()
        .anyMatch(line -> line.node() == node && late.contains(line) && offset(line) > 0);
  }

  /** How often a node came back with a log. */
  long count(int node) {
    return byNode.getOrDefault(node, List.of()).stream().filter(line -> offset(line) > 0).count();
  }

  /** The return with the shortest log, from one state up to another. */
  Optional<LogLine> lowest(int node, LoggedState from, LoggedState until) {
    return byNode.getOrDefault(node, List.of()).stream()
        .filter(line -> {
          int leaderEpoch = line.message().integer("leaderEpoch").orElseThrow();
          OptionalInt epoch = line.message().integer("partitionEpoch");
          return (!line.is(LinePattern.FETCHER_ADDED) || from.lines.contains(line))
              && leaderEpoch >= from.leaderEpoch
              && leaderEpoch <= until.leaderEpoch
              && (epoch.isEmpty()
                  || (epoch.getAsInt() >= from.partitionEpoch
                      && epoch.getAsInt() <= until.partitionEpoch));
        })
        .min(Comparator.comparingLong(Returns::offset));
  }

  static long offset(LogLine line) {
    return line.message().offset("offset").orElseThrow();
  }
}
