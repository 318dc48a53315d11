package org.logdiff.analysis.evidence.fetched;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.logdiff.format.TopicPartition;

/**
 * What the manifests of the given directories say together. Of two that differ the later counts.
 */
public final class FetchedCluster {
  private final List<FetchManifest> manifests;
  private final SortedMap<TopicPartition, FetchManifest.Partition> partitions = new TreeMap<>();

  public FetchedCluster(Collection<FetchManifest> given) {
    manifests =
        given.stream().sorted(Comparator.comparingLong(FetchManifest::collectedAtMs)).toList();
    for (FetchManifest manifest : manifests) {
      manifest
          .partitions()
          .forEach((name, described) ->
              TopicPartition.parse(name).ifPresent(key -> partitions.put(key, described)));
    }
  }

  /** The earliest first; none if all directories are the brokers' own. */
  public List<FetchManifest> manifests() {
    return manifests;
  }

  /** Those that were asked for. */
  public SortedMap<TopicPartition, FetchManifest.Partition> partitions() {
    return Collections.unmodifiableSortedMap(partitions);
  }

  /** By node id, why its replica was not read. */
  public Map<Integer, String> unread(TopicPartition partition) {
    return partitions.containsKey(partition) ? partitions.get(partition).unread() : Map.of();
  }

  /**
   * The same for the replicas that a later source knows, such as the metadata log.
   *
   * @param assigned node ids
   */
  public Map<Integer, String> unread(TopicPartition partition, List<Integer> assigned) {
    Map<Integer, String> unread = new TreeMap<>(unread(partition));
    for (int node : assigned) {
      if (partitions.containsKey(partition)
          && !partitions.get(partition).replicas().contains(node)) {
        unread.put(node, "was assigned the partition after it was read");
      }
    }
    return unread;
  }

  public boolean isAnyUnread() {
    return partitions.values().stream().anyMatch(partition -> !partition.unread().isEmpty());
  }
}
