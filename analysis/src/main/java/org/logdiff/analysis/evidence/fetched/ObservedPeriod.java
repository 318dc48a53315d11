package org.logdiff.analysis.evidence.fetched;

import java.util.List;
import java.util.stream.Stream;

/**
 * Consecutive observations of a running cluster that all showed a partition in the same state.
 * Nothing is known about the time between two observations. Times are by logdiff's own clock.
 *
 * @param firstMs the time of the first of these observations
 * @param lastMs the time of the last one
 * @param longestGapMs the longest time between two of them
 * @param leader a node id, -1 for none, or {@link #SEVERAL_LEADERS}
 * @param deleteRetentionMs the topic's lowest value on any broker, or {@link #UNKNOWN}
 * @param isPaused whether compaction of the topic was paused
 * @param highWatermark as read just after the first observation, or {@link #UNKNOWN}
 * @param hasEarlierLeaderRun whether the leader of the previous period is known to have run without
 *     interruption from the last observation of that period to the first of this one
 */
public record ObservedPeriod(
    long firstMs,
    long lastMs,
    long longestGapMs,
    int leader,
    int leaderEpoch,
    List<Integer> replicas,
    List<Integer> isr,
    long deleteRetentionMs,
    boolean isPaused,
    long highWatermark,
    boolean hasEarlierLeaderRun) {
  public static final long UNKNOWN = -1;

  /** The leader of a period that was merged from periods with different leader epochs. */
  public static final int SEVERAL_LEADERS = -2;

  public ObservedPeriod {
    replicas = List.copyOf(replicas);
    isr = List.copyOf(isr);
  }

  /** One observation. */
  public static ObservedPeriod at(
      long atMs,
      int leader,
      int leaderEpoch,
      List<Integer> replicas,
      List<Integer> isr,
      long deleteRetentionMs,
      boolean isPaused,
      long highWatermark,
      boolean hasEarlierLeaderRun) {
    return new ObservedPeriod(
        atMs,
        atMs,
        0,
        leader,
        leaderEpoch,
        replicas,
        isr,
        deleteRetentionMs,
        isPaused,
        highWatermark,
        hasEarlierLeaderRun);
  }

  public ObservedPeriod withSettings(long retentionMs, boolean hasPause) {
    return new ObservedPeriod(
        firstMs,
        lastMs,
        longestGapMs,
        leader,
        leaderEpoch,
        replicas,
        isr,
        retentionMs,
        hasPause,
        highWatermark,
        hasEarlierLeaderRun);
  }

  /** The order of the replicas and of the ISR makes no difference. */
  boolean hasSameStateAs(ObservedPeriod other) {
    return leader == other.leader
        && leaderEpoch == other.leaderEpoch
        && hasSameNodes(replicas, other.replicas)
        && hasSameNodes(isr, other.isr)
        && deleteRetentionMs == other.deleteRetentionMs
        && isPaused == other.isPaused;
  }

  private static boolean hasSameNodes(List<Integer> one, List<Integer> other) {
    return one.size() == other.size() && one.containsAll(other);
  }

  /** One period for this one and the next, which claims only what is true of both. */
  ObservedPeriod mergedWith(ObservedPeriod next) {
    return new ObservedPeriod(
        firstMs,
        next.lastMs,
        Math.max(Math.max(longestGapMs, next.longestGapMs), next.firstMs - lastMs),
        leader == next.leader && leaderEpoch == next.leaderEpoch ? leader : SEVERAL_LEADERS,
        next.leaderEpoch,
        replicas.containsAll(next.replicas)
            ? replicas
            : Stream.concat(replicas.stream(), next.replicas.stream()).distinct().toList(),
        next.isr.containsAll(isr) ? isr : isr.stream().filter(next.isr::contains).toList(),
        Math.min(deleteRetentionMs, next.deleteRetentionMs),
        isPaused && next.isPaused,
        highWatermark,
        hasEarlierLeaderRun);
  }

  /** Whether a node should hold a replica but is not in the ISR. */
  public boolean isOutOfSync(int node) {
    return replicas.contains(node) && !isr.contains(node);
  }
}
