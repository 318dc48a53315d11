package org.logdiff.live;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.logdiff.analysis.diagnosis.transaction.sibling.Siblings;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.PartitionDirectory;

/**
 * Fetches the replicas in which {@link Siblings} can find a transaction. A fetched replica has no
 * producer snapshots, so those are the small replicas that have transactional batches. They are
 * taken from the whole selection, so the order of a run and its budget do not change an answer.
 */
final class SiblingFetch {
  /** The siblings may take a quarter of the scratch space. */
  private static final int PART_OF_ROOM = 4;

  private final EvidenceView view;
  private final ClusterFetch fetch;
  private final ReplicaCopies copies;
  private boolean hasRun;
  private boolean isFull;

  SiblingFetch(EvidenceView view, ClusterFetch fetch) {
    this.view = view;
    this.fetch = fetch;
    copies = fetch.copies();
  }

  /** Returns whether a sibling was added. Only the first call does anything. */
  boolean run() throws IOException {
    if (hasRun) {
      return false;
    }
    hasRun = true;
    ScratchSpace scratch = fetch.scratch();
    long mostUsedBytes = scratch.usedBytes() + scratch.roomBytes() / PART_OF_ROOM;
    AtomicBoolean hasAdded = new AtomicBoolean();
    AtomicBoolean isOutOfSpace = new AtomicBoolean();
    Parallel.forEach(
        candidates(),
        ClusterFetch.PARTITIONS_AT_ONCE,
        partition -> {
          try {
            if (isOutOfSpace.get() || scratch.usedBytes() > mostUsedBytes) {
              isOutOfSpace.set(true);
            } else if (fetchSmallReplicas(partition)) {
              hasAdded.set(true);
            }
          } catch (ScratchSpace.FullException e) {
            isOutOfSpace.set(true);
          }
        });
    isFull = isOutOfSpace.get();
    if (isFull) {
      fetch
          .omissions()
          .add(
              "some partitions as evidence of how a transaction ended",
              "they do not fit beside the other partitions: "
                  + scratch.limit()
                  + "; "
                  + scratch.wayOut(),
              false);
    }
    return hasAdded.get();
  }

  private List<ListedPartition> candidates() {
    Set<TopicPartition> part = Set.copyOf(fetch.part());
    return fetch.listing().selected().stream()
        .filter(each -> !part.contains(each.name()) && copies.nodesOf(each.name()).isEmpty())
        .filter(each -> !CoordinatorTopics.ALL.contains(each.name().topic()))
        .filter(each -> each.replicas().stream().anyMatch(node -> mayBeSmall(each, node)))
        .toList();
  }

  private boolean mayBeSmall(ListedPartition partition, int node) {
    Long bytes = partition.sizeBytes().get(node);
    return fetch.listing().addresses().containsKey(node)
        && (bytes == null || (bytes > 0 && bytes <= Siblings.ALWAYS_READ_BYTES));
  }

  private boolean fetchSmallReplicas(ListedPartition partition) throws IOException {
    FetchPlan.Replicas wanted = fetch.plan().replicas();
    fetch.copy(
        partition,
        new ReplicaCopies.Request(
            (name, node, leader) -> wanted.takes(name, node, leader) && mayBeSmall(partition, node),
            OffsetWindow.ALL,
            Siblings.ALWAYS_READ_BYTES,
            false));
    deleteUnlessSibling(partition.name());
    return !copies.nodesOf(partition.name()).isEmpty();
  }

  /** Once the siblings have been asked for, they stay on the disk for further questions. */
  void deleteUnlessSibling(TopicPartition partition) throws IOException {
    Set<Integer> kept = new HashSet<>();
    if (hasRun && !isFull && !CoordinatorTopics.ALL.contains(partition.topic())) {
      for (int node : copies.nodesOf(partition)) {
        if (isSibling(view, copies.directoryOf(partition, node))) {
          kept.add(node);
        }
      }
    }
    copies.deleteAllBut(partition, kept);
  }

  private static boolean isSibling(EvidenceView view, Path replica) throws IOException {
    Optional<PartitionDirectory> directory = PartitionDirectory.list(view, replica);
    return directory.isPresent()
        && directory.get().segments().stream().mapToLong(each -> each.log().sizeBytes()).sum()
            <= Siblings.ALWAYS_READ_BYTES
        && Siblings.mayAsk(directory.get());
  }
}
