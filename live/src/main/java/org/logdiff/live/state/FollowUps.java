package org.logdiff.live.state;

import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.logdiff.analysis.evidence.fetched.ObservedPeriod;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.Scope;

/**
 * The partitions that {@code watch} compares without waiting for the scheduled comparison, each
 * with the time of the event that makes it due.
 *
 * @param urgent those that have a fault, or can have lost something
 * @param changed those that ordinary maintenance has left without a verdict. A rebalance can change
 *     the whole cluster, so they get only as much as a budget allows
 * @param areAllInSync whether all replicas of the observed partitions are in the ISR
 */
public record FollowUps(
    SortedMap<TopicPartition, Long> urgent,
    SortedMap<TopicPartition, Long> changed,
    boolean areAllInSync) {
  /**
   * @param seenSinceMs when the last observation began; no comparison can read what it has not seen
   * @param repeatBeforeMs a partition with an error or without a verdict is due again if it was
   *     last tried before this time
   * @param newSinceMs a partition that was first seen before this time was left out by a scheduled
   *     comparison, and waits for its turn
   */
  public record Times(long seenSinceMs, long repeatBeforeMs, long newSinceMs) {}

  public static FollowUps of(ClusterState state, Scope scope, Set<String> known, Times times) {
    SortedMap<TopicPartition, Long> urgent = new TreeMap<>();
    SortedMap<TopicPartition, Long> changed = new TreeMap<>();
    Cadence cadence = state.cadence();
    boolean areAllInSync = true;
    for (TopicPartition name : state.partitions.keySet()) {
      PartitionState partition = state.partitions.get(name);
      ObservedPeriod now = partition.history().last();
      if (!scope.takes(name)
          || !StateSummary.counts(name, partition, scope, known)
          || now.lastMs() < times.seenSinceMs()
          || (now.replicas().size() < 2 && !partition.verdict().hasErrors(known))) {
        continue;
      }
      if (!now.isr().containsAll(now.replicas())) {
        areAllInSync = false;
        continue;
      }
      OptionalLong eventMs = eventMs(partition, cadence, known, times.repeatBeforeMs());
      if (eventMs.isPresent()) {
        urgent.put(name, eventMs.getAsLong());
      } else if (isChanged(partition, cadence, known, times.newSinceMs())) {
        changed.put(name, changedMs(partition.history().periods()));
      }
    }
    return new FollowUps(urgent, changed, areAllInSync);
  }

  /** Both kinds together. */
  public SortedMap<TopicPartition, Long> all() {
    SortedMap<TopicPartition, Long> all = new TreeMap<>(changed);
    all.putAll(urgent);
    return all;
  }

  private static boolean isChanged(
      PartitionState partition, Cadence cadence, Set<String> known, long newSinceMs) {
    Standing standing = Standing.of(partition, cadence, Long.MIN_VALUE, known);
    return standing == Standing.OUTDATED
        || (standing == Standing.NEVER_COMPARED
            && partition.history().periods().get(0).firstMs() > newSinceMs);
  }

  private static OptionalLong eventMs(
      PartitionState partition, Cadence cadence, Set<String> known, long repeatMs) {
    long changedMs = changedMs(partition.history().periods());
    if (!Recheck.outagesSinceRead(partition).isEmpty()
        || Gap.sinceRead(partition, cadence).isPresent()) {
      return OptionalLong.of(Math.max(changedMs, repeatedMs(partition, repeatMs)));
    }
    Standing standing = Standing.of(partition, cadence, Long.MIN_VALUE, known);
    long releasedAtMs = partition.blockage().releasedAtMs();
    if (standing == Standing.INCONSISTENT && releasedAtMs > partition.verdict().triedAtMs()) {
      return OptionalLong.of(Math.max(changedMs, releasedAtMs));
    }
    // A repair pauses compaction, and the end of the pause is a change.
    if ((standing != Standing.INCONSISTENT && standing != Standing.UNDETERMINED)
        || partition.history().last().isPaused()) {
      return OptionalLong.empty();
    }
    long triedMs = partition.verdict().triedAtMs();
    long eventMs = Math.max(changedMs, foundMs(partition));
    return eventMs > triedMs || triedMs < repeatMs
        ? OptionalLong.of(Math.max(eventMs, repeatedMs(partition, repeatMs)))
        : OptionalLong.empty();
  }

  /** An attempt that has grown old counts as a new event. */
  private static long repeatedMs(PartitionState partition, long repeatBeforeMs) {
    long triedMs = partition.verdict().triedAtMs();
    return triedMs < repeatBeforeMs ? triedMs : StoredVerdict.NEVER;
  }

  /** An observation can find a stuck transaction, or learn that a wrong log is gone. */
  private static long foundMs(PartitionState partition) {
    return partition.verdict().findings().stream()
        .mapToLong(each -> Math.max(each.foundAtMs(), each.logGoneAtMs()))
        .max()
        .orElse(StoredVerdict.NEVER);
  }

  /** Since when the leader epoch, the ISR and the pause have been as they are now. */
  private static long changedMs(List<ObservedPeriod> periods) {
    ObservedPeriod now = periods.get(periods.size() - 1);
    long sinceMs = now.firstMs();
    for (int i = periods.size() - 2; i >= 0; i--) {
      ObservedPeriod before = periods.get(i);
      if (before.leaderEpoch() != now.leaderEpoch()
          || before.isPaused() != now.isPaused()
          || !Set.copyOf(before.isr()).equals(Set.copyOf(now.isr()))) {
        break;
      }
      sinceMs = before.firstMs();
    }
    return sinceMs;
  }
}
