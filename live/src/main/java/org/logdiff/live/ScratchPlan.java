package org.logdiff.live;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.format.TopicPartition;

/** Decides by the listed sizes what of a fetch fits on the disk, and what it costs. */
final class ScratchPlan {
  /** A part of a streamed fetch is about this large, unless its only partition is larger. */
  static final long PART_BYTES = 256 << 20;

  private final ClusterListing listing;
  private final FetchPlan.Replicas wanted;
  private final List<ListedPartition> chosen;
  private final List<ListedPartition> evidence;
  private final long roomBytes;

  /**
   * @param order some of the selected partitions
   */
  ScratchPlan(
      ClusterListing listing,
      FetchPlan.Replicas wanted,
      List<TopicPartition> order,
      long roomBytes) {
    this.listing = listing;
    this.wanted = wanted;
    this.roomBytes = roomBytes;
    Map<TopicPartition, ListedPartition> byName =
        listing.selected().stream().collect(Collectors.toMap(ListedPartition::name, each -> each));
    chosen = order.stream().distinct().map(byName::get).toList();
    Set<TopicPartition> names = Set.copyOf(order);
    evidence =
        listing.coordinators().stream()
            .filter(each -> !order.isEmpty() && !names.contains(each.name()))
            .toList();
  }

  /** The chosen partitions of some topics, in their order. */
  List<ListedPartition> chosen(Predicate<String> isTopic) {
    return chosen.stream().filter(each -> isTopic.test(each.name().topic())).toList();
  }

  /** The partitions of a coordinators' topic that are fetched only as evidence. */
  List<ListedPartition> evidence(String topic) {
    return evidence.stream().filter(each -> each.name().topic().equals(topic)).toList();
  }

  /**
   * The coordinators' topics that a run should first try to do without. If that fails, partitions
   * are fetched once more, so they must be known to be smaller than those topics. After an
   * election, the groups are always needed, because a committed offset can be the only trace of a
   * truncation.
   */
  List<String> worthPostponing(OnDemand allowed) {
    if (allowed == OnDemand.NOTHING
        || !chosen(CoordinatorTopics.ALL::contains).isEmpty()
        || listing.whyNoSizes().isPresent()) {
      return List.of();
    }
    boolean needsGroups =
        allowed != OnDemand.ALL || chosen.stream().anyMatch(each -> each.leaderEpoch() != 0);
    List<String> topics =
        CoordinatorTopics.ALL.stream()
            .filter(topic -> !needsGroups || topic.equals(CoordinatorTopics.TRANSACTION_STATE))
            .filter(topic -> !evidence(topic).isEmpty())
            .toList();
    long chosenBytes = chosen.stream().mapToLong(FetchEstimate::bytesOf).sum();
    return chosenBytes < evidenceBytes(topics::contains) ? topics : List.of();
  }

  private long evidenceBytes(Predicate<String> isTopic) {
    return evidence.stream()
        .filter(each -> isTopic.test(each.name().topic()))
        .mapToLong(FetchEstimate::bytesOf)
        .sum();
  }

  /** The running brokers that are asked for a coordinators' topic as evidence. */
  Stream<Integer> nodesOfEvidence(String topic) {
    return evidence(topic).stream()
        .flatMap(each -> nodesOf(each, CoordinatorTopics.replicasOf(topic)));
  }

  /** The coordinators' topics may take this much, which leaves a quarter to all the others. */
  long mostKeptBytes() {
    return roomBytes / 4 * 3;
  }

  /** The space that the copies of a chosen partition take. */
  long neededFor(ListedPartition partition) {
    return neededFor(partition, wanted);
  }

  private long neededFor(ListedPartition partition, FetchPlan.Replicas replicas) {
    return ScratchSpace.neededFor(FetchEstimate.bytesOf(partition), count(partition, replicas));
  }

  /** The running brokers that are asked for a chosen partition. */
  Stream<Integer> nodesOf(ListedPartition partition) {
    return nodesOf(partition, wanted);
  }

  private Stream<Integer> nodesOf(ListedPartition partition, FetchPlan.Replicas replicas) {
    return partition.replicas().stream()
        .filter(listing.addresses()::containsKey)
        .filter(node -> replicas.takes(partition.name(), node, partition.leader()));
  }

  private int count(ListedPartition partition, FetchPlan.Replicas replicas) {
    return (int) nodesOf(partition, replicas).count();
  }

  private long neededForTopic(String topic) {
    return chosen(topic::equals).stream().mapToLong(this::neededFor).sum()
        + evidence(topic).stream()
            .mapToLong(each -> neededFor(each, CoordinatorTopics.replicasOf(topic)))
            .sum();
  }

  /** Of a fetch that keeps everything on disk until its end. */
  FetchEstimate whole() {
    long keptBytes = CoordinatorTopics.ALL.stream().mapToLong(this::neededForTopic).sum();
    long otherBytes =
        chosen(topic -> !CoordinatorTopics.ALL.contains(topic)).stream()
            .mapToLong(this::neededFor)
            .sum();
    return estimate(keptBytes, otherBytes, List.of(), List.of(), List.of());
  }

  /** Of a fetch that keeps only the coordinators' topics and one part. */
  FetchEstimate inParts(List<String> postponed) {
    long keptBytes = 0;
    List<String> omitted = new ArrayList<>();
    for (String topic : CoordinatorTopics.ALL) {
      long bytes = neededForTopic(topic);
      if (keptBytes + bytes > mostKeptBytes()) {
        omitted.add(topic);
      } else {
        keptBytes += bytes;
      }
    }
    long leftBytes = roomBytes - keptBytes;
    List<ListedPartition> streamed =
        chosen(topic -> !CoordinatorTopics.ALL.contains(topic) || omitted.contains(topic));
    long[] fitting =
        streamed.stream().mapToLong(this::neededFor).filter(bytes -> bytes <= leftBytes).toArray();
    long partBytes =
        Math.max(
            Math.min(partBytes(keptBytes, 0, leftBytes), Arrays.stream(fitting).sum()),
            Arrays.stream(fitting).max().orElse(0));
    return estimate(
        keptBytes,
        partBytes,
        streamed.stream().filter(each -> neededFor(each) > leftBytes).toList(),
        omitted,
        postponed);
  }

  /**
   * The comparison of a part may read the kept topics, and needs a new copy of the metadata log. A
   * part grows with both, so that this work stays in proportion to the partitions' own bytes.
   */
  static long partBytes(long keptBytes, long metadataBytes, long leftBytes) {
    return Math.min(leftBytes, Math.max(PART_BYTES, keptBytes + 8 * metadataBytes));
  }

  private FetchEstimate estimate(
      long keptBytes,
      long otherBytes,
      List<ListedPartition> refused,
      List<String> omitted,
      List<String> postponed) {
    Set<ListedPartition> left = Set.copyOf(refused);
    List<ListedPartition> fetched = chosen.stream().filter(each -> !left.contains(each)).toList();
    return new FetchEstimate(
        listing,
        fetched,
        fetched.stream().mapToInt(each -> count(each, wanted)).sum(),
        evidenceBytes(topic -> !omitted.contains(topic)),
        evidenceBytes(topic -> !omitted.contains(topic) && postponed.contains(topic)),
        keptBytes + otherBytes,
        keptBytes,
        roomBytes,
        refused,
        omitted);
  }
}
