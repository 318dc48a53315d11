package org.logdiff.live;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.file.CaseClashes;

/** Puts copies of replicas on the disk and deletes them, and counts their bytes. */
final class ReplicaCopies {
  private static final int LEAST_RESPONSE_BYTES = 16 << 10;
  private static final int RESPONSES_IN_BUDGET = 32;

  private final Brokers brokers;
  private final EvidenceDirectory evidence;
  private final CaseClashes names;
  private final ScratchSpace scratch;
  private final FetchPlan.Pace pace;
  private final FetchProgress progress;
  private final TopicDescriptions descriptions;
  private final Set<Integer> notServing = ConcurrentHashMap.newKeySet();
  private final Map<TopicPartition, Set<Integer>> onDisk = new ConcurrentHashMap<>();
  private final EarlierHighWatermarks earlier = new EarlierHighWatermarks();
  private final AtomicLong fetchedBytes = new AtomicLong();
  private final AtomicLong plannedBytes = new AtomicLong();
  private final AtomicInteger donePartitions = new AtomicInteger();

  /**
   * What to copy of a partition.
   *
   * @param mostBytes a larger replica is left out
   * @param isPlanned whether this read counts for the progress
   * @param allowedBytes for all replicas together
   */
  record Request(
      FetchPlan.Replicas replicas,
      OffsetWindow window,
      long mostBytes,
      boolean isPlanned,
      long allowedBytes) {
    Request(FetchPlan.Replicas replicas, OffsetWindow window, long mostBytes, boolean isPlanned) {
      this(replicas, window, mostBytes, isPlanned, Long.MAX_VALUE);
    }

    /** Each replica has a response under way when the allowed bytes are reached. */
    int responseBytes() {
      long shareBytes = Math.max(LEAST_RESPONSE_BYTES, allowedBytes / RESPONSES_IN_BUDGET);
      return (int) Math.min(Math.min(Brokers.FETCH_BYTES / 2, mostBytes) * 2, shareBytes);
    }
  }

  /** A partition has turned out to be larger than allowed. None of its copies is left. */
  static final class OverBudgetException extends IOException {
    private static final long serialVersionUID = 1L;
  }

  ReplicaCopies(
      Brokers brokers,
      EvidenceDirectory evidence,
      ScratchSpace scratch,
      FetchPlan.Pace pace,
      FetchProgress progress) {
    this.brokers = brokers;
    this.evidence = evidence;
    names = new CaseClashes(evidence.root());
    this.scratch = scratch;
    this.pace = pace;
    this.progress = progress;
    descriptions = new TopicDescriptions(brokers, System::nanoTime);
  }

  /**
   * Replaces the copies of a partition. Returns nothing if it no longer exists.
   *
   * @throws ScratchSpace.FullException if the copies do not fit; none of them is left
   */
  Optional<PartitionFetch.Result> fetch(ListedPartition listed, Request request)
      throws IOException {
    TopicPartition name = listed.name();
    Optional<String> clash = names.claim(Path.of(name.toString()));
    if (clash.isPresent()) {
      throw new IOException(
          "the replicas cannot be stored in "
              + evidence.root().getParent()
              + ": "
              + clash.get()
              + "; use a case-sensitive disk (TMPDIR, or --to for collect), or select one of the two topics at a time");
    }
    delete(name);
    AtomicLong ownBytes = new AtomicLong();
    PartitionFetch fetch =
        new PartitionFetch(
            brokers,
            descriptions,
            listed,
            request.replicas(),
            (node, partition) ->
                new ReplicaFetch(
                    brokers,
                    node,
                    partition,
                    evidence.replica(node, name),
                    request.window(),
                    request.responseBytes(),
                    (bytes, logBytes) -> {
                      ownBytes.addAndGet(bytes);
                      count(bytes, request.isPlanned());
                      if (ownBytes.get() > request.allowedBytes()) {
                        throw new OverBudgetException();
                      }
                      if (logBytes > request.mostBytes()) {
                        throw new Refusal(
                            Refusal.Kind.OTHER, "has a larger replica than is wanted");
                      }
                      scratch.hold(name, node, logBytes);
                    }),
            notServing,
            earlier);
    Optional<PartitionFetch.Result> result = Optional.empty();
    try {
      result = fetch.run();
      if (name.topic().equals(CoordinatorTopics.TRANSACTION_STATE)
          && result.filter(PartitionFetch.Result::hasOnlyFollowers).isPresent()) {
        earlier.forget();
      }
      return result;
    } catch (Refusal e) {
      throw new IOException("no broker describes the cluster any more: the one " + e.getMessage());
    } finally {
      Set<Integer> read = result.map(PartitionFetch.Result::read).orElse(Set.of());
      keep(name, read);
      if (read.isEmpty() && request.isPlanned()) {
        plannedBytes.addAndGet(-ownBytes.get());
      }
    }
  }

  /** Before {@code __transaction_state} is fetched: see {@link EarlierHighWatermarks}. */
  void noteHighWatermarks(Collection<ListedPartition> partitions) throws IOException {
    earlier.ask(brokers, partitions);
  }

  /** Empty if the partition no longer exists. */
  Optional<Brokers.Partition> describe(TopicPartition partition) throws Refusal {
    return descriptions.recent(partition).partition();
  }

  void count(int bytes, boolean isPlanned) throws IOException {
    fetchedBytes.addAndGet(bytes);
    progress.fetched(donePartitions.get(), plannedBytes.addAndGet(isPlanned ? bytes : 0));
    pace.spent(bytes);
  }

  /** Counts one of the estimate's partitions as done. */
  void countPartition() {
    progress.fetched(donePartitions.incrementAndGet(), plannedBytes.get());
  }

  /** All that was fetched, also for second reads. */
  long fetchedBytes() {
    return fetchedBytes.get();
  }

  /** The nodes whose copies of a partition are on the disk, in order. */
  List<Integer> nodesOf(TopicPartition partition) {
    return onDisk.getOrDefault(partition, Set.of()).stream().sorted().toList();
  }

  Path directoryOf(TopicPartition partition, int node) {
    return evidence.replica(node, partition);
  }

  List<Path> directoriesOf(TopicPartition partition) {
    return nodesOf(partition).stream().map(node -> directoryOf(partition, node)).toList();
  }

  void delete(TopicPartition partition) throws IOException {
    deleteAllBut(partition, Set.of());
  }

  void deleteAllBut(TopicPartition partition, Set<Integer> nodes) throws IOException {
    for (int node : nodesOf(partition)) {
      if (!nodes.contains(node)) {
        EvidenceDirectory.delete(evidence.replica(node, partition));
      }
    }
    keep(partition, nodes);
  }

  private void keep(TopicPartition partition, Set<Integer> nodes) {
    onDisk.compute(partition, (name, before) -> nodes.isEmpty() ? null : Set.copyOf(nodes));
    scratch.keepOnly(partition, nodes);
  }
}
