package org.logdiff.live;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.privacy.MarkedNames;

/**
 * Fetches a cluster part by part. The disk holds the coordinators' topics and one part: a few
 * partitions, which are deleted before the next part is fetched.
 */
public final class ClusterStream {
  /** Of a part of the usual size. It limits the number of files, and the size of the manifests. */
  private static final int MOST_PARTITIONS_IN_PART = 1000;

  /** A slow fetch ends a part after this time, so that its verdicts are not long in coming. */
  private static final Duration PART_TIME = Duration.ofSeconds(10);

  /** A part is fetched for at least so many times as long as the last one took to complete. */
  private static final int FETCH_TIME_PER_OTHER_TIME = 4;

  private final ClusterFetch fetch;
  private final FetchSchedule schedule;
  private final int partitionsInPart;
  private final ScratchSpace scratch;
  private final ScratchPlan plan;
  private final FetchEstimate estimate;
  private final SiblingFetch siblings;
  private final Deque<ListedPartition> waiting = new ArrayDeque<>();

  /** Partitions that did not fit beside others, and get a part of their own. */
  private final Set<TopicPartition> alone = new HashSet<>();

  /** Partitions that are fetched once more, whatever the schedule says. */
  private final Set<TopicPartition> repeated = new HashSet<>();

  /** Partitions that stay on the disk until the end. */
  private final Set<TopicPartition> kept = new HashSet<>();

  /** The coordinators' topics that no part has needed so far. */
  private final List<String> postponed;

  private final OnDemand onDemand;

  /** Whether only the suspects' partitions of {@code __transaction_state} are on the disk. */
  private boolean hasOnlyOwners;

  private long fetchedAtNanos;
  private boolean hasBegun;
  private boolean isStopped;

  /**
   * Lists the partitions, and reads no record yet.
   *
   * @throws IOException if the cluster is not described, or has nothing that the plan asks for
   */
  public ClusterStream(
      EvidenceView view, ClusterFetch fetch, FetchSchedule schedule, OnDemand onDemand)
      throws IOException {
    this(view, fetch, schedule, onDemand, MOST_PARTITIONS_IN_PART);
  }

  ClusterStream(
      EvidenceView view,
      ClusterFetch fetch,
      FetchSchedule schedule,
      OnDemand onDemand,
      int partitionsInPart)
      throws IOException {
    this.partitionsInPart = partitionsInPart;
    this.fetch = fetch;
    this.schedule = schedule;
    this.onDemand = onDemand;
    scratch = fetch.scratch();
    plan = fetch.list(schedule);
    postponed = new ArrayList<>(plan.worthPostponing(onDemand));
    estimate = plan.inParts(postponed);
    siblings = new SiblingFetch(view, fetch);
  }

  public FetchEstimate estimate() {
    return estimate;
  }

  FetchSchedule schedule() {
    return schedule;
  }

  public ClusterFetch fetch() {
    return fetch;
  }

  /**
   * Deletes the previous part, and fetches the next one.
   *
   * @return its partitions, also those of which no replica could be read; none at the end
   * @throws IOException if at the end no replica could be read; the message says why
   */
  public List<TopicPartition> next() throws IOException {
    Duration time = PART_TIME;
    if (hasBegun) {
      release();
      Duration other = Duration.ofNanos(System.nanoTime() - fetchedAtNanos);
      time = Collections.max(List.of(time, other.multipliedBy(FETCH_TIME_PER_OTHER_TIME)));
    } else {
      hasBegun = true;
      begin();
    }
    do {
      scratch.measure();
      new Part(time).fill();
      fetchedAtNanos = System.nanoTime();
    } while (fetch.part().isEmpty() && !waiting.isEmpty());
    if (!fetch.part().isEmpty()) {
      fetch.describe();
      return fetch.part();
    }
    if (!isStopped && !plan.chosen(topic -> true).isEmpty()) {
      fetch.requireAnyReplica();
    }
    fetch.endParts();
    return List.of();
  }

  private void begin() throws IOException {
    fetch.progress().begins(estimate);
    fetch.beginParts(
        Stream.concat(
                fetch.listing().selected().stream().flatMap(plan::nodesOf),
                postponed.stream().flatMap(plan::nodesOfEvidence))
            .collect(Collectors.toSet()));
    for (String topic : CoordinatorTopics.ALL) {
      if (plan.chosen(any -> true).isEmpty()) {
        break;
      }
      if (!postponed.contains(topic)) {
        fetchOrOmit(topic);
      }
    }
    waiting.addAll(plan.chosen(topic -> !CoordinatorTopics.ALL.contains(topic)));
  }

  /**
   * Fetches the postponed topics that this part needs. If there are any, the part is deleted and
   * comes again, because {@linkplain ClusterFetch#fetchEvidence the evidence must be older}.
   *
   * @param suspects the producer ids whose entries were asked for
   * @return whether the part comes again
   */
  boolean repeatAfter(Predicate<String> isNeeded, Set<Long> suspects) throws IOException {
    List<String> needed = postponed.stream().filter(isNeeded).toList();
    if (needed.isEmpty()) {
      return false;
    }
    postponed.removeAll(needed);
    fetchBeforePart(needed, suspects);
    return true;
  }

  /**
   * Fetches all of {@code __transaction_state}, if only some of its partitions were fetched.
   *
   * @return whether the part comes again
   */
  boolean repeatAfterWholeState() throws IOException {
    if (!hasOnlyOwners) {
      return false;
    }
    hasOnlyOwners = false;
    fetchBeforePart(List.of(CoordinatorTopics.TRANSACTION_STATE), Set.of());
    return true;
  }

  private void fetchBeforePart(List<String> needed, Set<Long> suspects) throws IOException {
    List<TopicPartition> lastFirst =
        fetch.part().stream().sorted(Comparator.reverseOrder()).toList();
    release();
    // The findings of another part could cite files that a fetch of the whole topic replaces.
    boolean isOnlyPart = lastFirst.size() == plan.chosen(any -> true).size();
    for (String topic : needed) {
      if (topic.equals(CoordinatorTopics.TRANSACTION_STATE)
          && onDemand == OnDemand.ALL
          && isOnlyPart
          && fetchOwnersOf(suspects)) {
        hasOnlyOwners = true;
      } else {
        fetchOrOmit(topic);
      }
    }
    repeat(lastFirst);
    fetchedAtNanos = System.nanoTime();
  }

  /** Returns whether their partitions of {@code __transaction_state} were found, and fit. */
  private boolean fetchOwnersOf(Set<Long> suspects) throws IOException {
    String topic = CoordinatorTopics.TRANSACTION_STATE;
    long partBytes = plan.chosen(any -> true).stream().mapToLong(FetchEstimate::bytesOf).sum();
    List<ListedPartition> owners =
        fetch.searchFor(suspects, plan.evidence(topic)).run(2 * partBytes);
    return !owners.isEmpty() && fetchToKeep(topic, owners);
  }

  private void fetchOrOmit(String topic) throws IOException {
    if (estimate.omittedTopics().contains(topic) || !fetchToKeep(topic, plan.evidence(topic))) {
      omit(topic);
    }
  }

  /** Returns whether the topic fits. */
  private boolean fetchToKeep(String topic, List<ListedPartition> evidence) throws IOException {
    List<ListedPartition> chosen = plan.chosen(topic::equals);
    try {
      fetch.fetchEvidence(topic, evidence);
      fetch.fetchInOrder(chosen, true);
    } catch (ScratchSpace.FullException e) {
      return false;
    }
    if (scratch.usedBytes() > plan.mostKeptBytes()) {
      return false;
    }
    chosen.forEach(each -> kept.add(each.name()));
    return true;
  }

  /** Its selected partitions are still compared, like those of any other topic. */
  private void omit(String topic) throws IOException {
    for (List<ListedPartition> some : List.of(plan.evidence(topic), plan.chosen(topic::equals))) {
      for (ListedPartition partition : some) {
        fetch.forget(partition.name());
      }
    }
    waiting.addAll(plan.chosen(topic::equals));
    if (fetch.plan().withCoordinators()) {
      fetch
          .omissions()
          .add(
              MarkedNames.topic(topic) + " as evidence",
              "it does not fit beside the other partitions: "
                  + MarkedNames.foreign(scratch.limit())
                  + "; "
                  + scratch.wayOut(),
              // Only the coordinators' entries can show a marker that all replicas lack.
              topic.equals(CoordinatorTopics.TRANSACTION_STATE));
    }
  }

  private OptionalLong budgetLeft() {
    return schedule.leftBytes(fetch.copies().fetchedBytes());
  }

  private void release() throws IOException {
    for (TopicPartition partition : fetch.part()) {
      if (!kept.contains(partition)) {
        siblings.deleteUnlessSibling(partition);
      }
    }
    fetch.endPart();
  }

  /** Leaves a partition of this part on the disk until the end. */
  public void keep(TopicPartition partition) {
    kept.add(partition);
  }

  /** Has partitions of this part or of earlier ones fetched again, before all others. */
  void repeat(Collection<TopicPartition> partitions) {
    repeated.addAll(partitions);
    partitions.forEach(partition -> waiting.addFirst(fetch.listed(partition)));
  }

  /**
   * Fetches the other partitions that can tell how a transaction ended, and keeps them.
   *
   * @return whether that has added to the evidence; never after the first call
   */
  public boolean fetchSiblings() throws IOException {
    return siblings.run();
  }

  /**
   * After the last part: gives each deleted replica an empty log that ends where it ended, for
   * those who only ask how far the replicas reach.
   */
  public void restoreLogEnds() throws IOException {
    fetch.restoreLogEnds();
  }

  /** After the last part: writes manifests for a copy that has taken the replicas of each part. */
  public void describeAllParts() throws IOException {
    fetch.describeAllParts();
  }

  /** Takes waiting partitions until it is full. Sizes that were not listed show as they arrive. */
  private final class Part {
    private final long keptBytes = scratch.usedBytes();
    private final long leftBytes = scratch.roomBytes() - keptBytes;
    private final long fullBytes =
        ScratchPlan.partBytes(estimate.keptBytes(), fetch.metadataBytes(), leftBytes);
    private final long mostPartitions =
        partitionsInPart * Math.max(1, fullBytes / ScratchPlan.PART_BYTES);
    private final List<ListedPartition> taken = new ArrayList<>();
    private final List<ListedPartition> overflowed = new ArrayList<>();
    private final long endNanos;
    private long listedBytes;

    Part(Duration time) {
      endNanos = System.nanoTime() + time.toNanos();
    }

    void fill() throws IOException {
      // Partitions that share the rest of a budget could all be given up, although one fits.
      int atOnce =
          !waiting.isEmpty() && budgetLeft().isPresent() ? 1 : ClusterFetch.PARTITIONS_AT_ONCE;
      Parallel.drain(this::take, atOnce, this::fetchOne);
      for (ListedPartition partition : overflowed) {
        if (taken.size() == 1) {
          fetch.refuse(
              partition,
              "the partition needs more than the " + Figures.bytes(leftBytes) + " that are left");
          fetch.copies().countPartition();
        } else {
          alone.add(partition.name());
          waiting.addFirst(partition);
        }
      }
    }

    private synchronized Optional<ListedPartition> take() {
      while (!waiting.isEmpty() && overflowed.isEmpty()) {
        ListedPartition next = waiting.peek();
        boolean isDue = repeated.contains(next.name()) || alone.contains(next.name());
        isStopped |= !isDue && budgetLeft().orElse(1) <= 0;
        long bytes = plan.neededFor(next);
        if (isStopped && !isDue) {
          waiting.poll();
        } else if (bytes > leftBytes) {
          fetch.refuse(waiting.poll(), tooLarge(bytes));
        } else if (taken.isEmpty() || hasRoomFor(next, bytes)) {
          taken.add(next);
          listedBytes += bytes;
          return Optional.of(waiting.poll());
        } else {
          break;
        }
      }
      return Optional.empty();
    }

    private String tooLarge(long bytes) {
      return "the partition needs "
          + Figures.bytes(bytes)
          + (bytes > scratch.roomBytes()
              ? ""
              : ", other evidence takes " + Figures.bytes(keptBytes));
    }

    /**
     * A coordinators' topic that is not kept never shares a part with another topic, for which it
     * would be evidence that is too new.
     */
    private boolean hasRoomFor(ListedPartition next, long bytes) {
      TopicPartition first = taken.get(0).name();
      boolean areOfOneKind =
          first.topic().equals(next.name().topic())
              || !(CoordinatorTopics.ALL.contains(first.topic())
                  || CoordinatorTopics.ALL.contains(next.name().topic()));
      return areOfOneKind
          && !alone.contains(first)
          && !alone.contains(next.name())
          && taken.size() < mostPartitions
          && System.nanoTime() - endNanos < 0
          && Math.max(listedBytes, scratch.usedBytes() - keptBytes) + bytes <= fullBytes;
    }

    private void fetchOne(ListedPartition partition) throws IOException {
      boolean isFirstRead = !repeated.contains(partition.name());
      boolean isDue = !isFirstRead || alone.contains(partition.name());
      long earlierBytes = fetch.copies().fetchedBytes();
      try {
        fetch.fetch(
            partition, isFirstRead, isDue ? Long.MAX_VALUE : budgetLeft().orElse(Long.MAX_VALUE));
      } catch (ReplicaCopies.OverBudgetException e) {
        synchronized (this) {
          isStopped = true;
          taken.remove(partition);
        }
        schedule.outgrew(partition.name(), fetch.copies().fetchedBytes() - earlierBytes);
      } catch (ScratchSpace.FullException e) {
        synchronized (this) {
          overflowed.add(partition);
        }
      }
    }
  }
}
