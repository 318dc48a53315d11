package org.logdiff.live.state;

import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.logdiff.analysis.evidence.fetched.ObservedPeriod;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.state.StateSummary.Remembered;

/**
 * The replicas of a state file, counted by topic and broker.
 *
 * @param rows the topics that need attention first, and then by name
 * @param leadersOfErrors the leader of each partition with an error, at the last observation
 */
public record ReplicaCounts(List<Row> rows, Map<TopicPartition, Integer> leadersOfErrors) {
  /**
   * @param standings how many partitions have each, without those that none has
   * @param muted how many further partitions have only errors that {@code --known} mutes
   * @param cells by node id
   */
  public record Row(
      String topic, Map<Standing, Integer> standings, int muted, SortedMap<Integer, Cell> cells) {
    public boolean needsAttention() {
      return muted > 0
          || !standings.keySet().equals(Set.of(Standing.CONSISTENT))
          || cells.values().stream().anyMatch(Cell::needsAttention);
    }
  }

  /**
   * @param withErrors includes the logs that the broker may have kept after a reassignment
   */
  public record Cell(int assigned, int withErrors, int outOfSync, int muted) {
    public boolean needsAttention() {
      return withErrors > 0 || outOfSync > 0 || muted > 0;
    }

    private Cell plus(Cell other) {
      return new Cell(
          assigned + other.assigned,
          withErrors + other.withErrors,
          outOfSync + other.outOfSync,
          muted + other.muted);
    }
  }

  /** Of the partitions that a summary of that state has. */
  public static ReplicaCounts of(ClusterState state, StateSummary summary) {
    Map<TopicPartition, Set<Integer>> faulty = brokersOf(summary.errors(), state);
    Map<TopicPartition, Set<Integer>> accepted = brokersOf(summary.mutedErrors(), state);
    Map<TopicPartition, Integer> leaders = new HashMap<>();
    faulty
        .keySet()
        .forEach(name -> leaders.put(name, state.partitions.get(name).history().last().leader()));
    Set<TopicPartition> muted = Set.copyOf(summary.muted());
    Map<String, Integer> mutedByTopic = new HashMap<>();
    muted.forEach(name -> mutedByTopic.merge(name.topic(), 1, Integer::sum));
    Map<String, Row> rows = new HashMap<>();
    summary
        .partitions()
        .forEach((standing, names) -> {
          for (TopicPartition name : names) {
            Row row =
                rows.computeIfAbsent(
                    name.topic(),
                    topic ->
                        new Row(
                            topic,
                            new EnumMap<>(Standing.class),
                            mutedByTopic.getOrDefault(topic, 0),
                            new TreeMap<>()));
            if (!muted.contains(name)) {
              row.standings().merge(standing, 1, Integer::sum);
            }
            ObservedPeriod now = state.partitions.get(name).history().last();
            for (int node : now.replicas()) {
              row.cells().merge(node, new Cell(1, 0, now.isOutOfSync(node) ? 1 : 0, 0), Cell::plus);
            }
            for (int node : faulty.getOrDefault(name, Set.of())) {
              row.cells().merge(node, new Cell(0, 1, 0, 0), Cell::plus);
            }
            for (int node : accepted.getOrDefault(name, Set.of())) {
              row.cells().merge(node, new Cell(0, 0, 0, 1), Cell::plus);
            }
          }
        });
    return new ReplicaCounts(
        rows.values().stream()
            .sorted(
                Comparator.comparing(
                        (Row row) -> !row.standings().containsKey(Standing.INCONSISTENT))
                    .thenComparing(row -> !row.needsAttention())
                    .thenComparing(Row::topic))
            .toList(),
        leaders);
  }

  private static Map<TopicPartition, Set<Integer>> brokersOf(
      List<Remembered> errors, ClusterState state) {
    Map<TopicPartition, Set<Integer>> brokers = new HashMap<>();
    for (Remembered each : errors) {
      Set<Integer> nodes = brokers.computeIfAbsent(each.partition(), any -> new HashSet<>());
      each.stored().node().ifPresent(nodes::add);
      if (each.stored().doubt() == StoredVerdict.Doubt.ON_ALL_REPLICAS) {
        nodes.addAll(state.partitions.get(each.partition()).history().last().replicas());
      }
    }
    return brokers;
  }
}
