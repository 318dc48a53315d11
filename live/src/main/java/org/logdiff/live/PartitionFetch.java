package org.logdiff.live;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.format.TopicPartition;

/** Copies the replicas of one partition side by side, while leaders and assignments may change. */
final class PartitionFetch {
  private static final int MOST_ATTEMPTS = 4;

  /** A broker learns of a new assignment a moment after the one that described it. */
  private static final long PAUSE_MS = 200;

  private final Brokers brokers;
  private final TopicDescriptions descriptions;
  private final ListedPartition listed;
  private final TopicPartition name;
  private final FetchPlan.Replicas wanted;
  private final Opener opener;
  private final EarlierHighWatermarks earlier;
  private final Set<Integer> notServing;
  private final Map<Integer, ReplicaFetch> copies = new ConcurrentHashMap<>();
  private final Map<Integer, Refusal> refusals = new ConcurrentHashMap<>();
  private final AtomicLong highestDiscardedOffset = new AtomicLong();
  private TopicDescriptions.Description description;
  private Brokers.Partition partition;

  /** Begins the copy of one replica. */
  interface Opener {
    ReplicaFetch open(int node, Brokers.Partition partition) throws IOException;
  }

  /**
   * @param endOffsets by the nodes whose replicas were read, where each copy ends
   * @param isForbidden whether an ACL is why none was read
   * @param isOtherLog whether the topic was created again since it was listed
   * @param isCut whether the span of a window has left out offsets
   */
  record Result(
      FetchManifest.Partition described,
      Map<Integer, Long> endOffsets,
      boolean isForbidden,
      boolean isOtherLog,
      boolean isCut) {
    Set<Integer> read() {
      return endOffsets.keySet();
    }

    /** A follower serves up to its own high watermark, which can be behind the leader's. */
    boolean hasOnlyFollowers() {
      return !read().isEmpty() && !read().contains(described.leader());
    }

    /** The same without its replicas, for a reason that follows a broker's name. */
    Result discarded(String why) {
      Map<Integer, String> unread = new TreeMap<>(described.unread());
      read().forEach(node -> unread.put(node, why));
      return new Result(
          new FetchManifest.Partition(
              described.describedAtMs(),
              described.leader(),
              described.leaderEpoch(),
              described.replicas(),
              described.isr(),
              described.elr(),
              unread),
          Map.of(),
          false,
          isOtherLog,
          false);
    }
  }

  /**
   * @param wanted which of its replicas to read
   * @param notServing brokers that have kept refusing some replica, and are not waited for again
   */
  PartitionFetch(
      Brokers brokers,
      TopicDescriptions descriptions,
      ListedPartition listed,
      FetchPlan.Replicas wanted,
      Opener opener,
      Set<Integer> notServing,
      EarlierHighWatermarks earlier) {
    this.earlier = earlier;
    this.notServing = notServing;
    this.brokers = brokers;
    this.descriptions = descriptions;
    this.listed = listed;
    this.wanted = wanted;
    this.opener = opener;
    name = listed.name();
  }

  /**
   * Returns nothing if the partition no longer exists. After a failure no copy is left.
   *
   * @throws Refusal if no broker describes the cluster any more
   */
  Optional<Result> run() throws IOException {
    try {
      return fetch();
    } catch (IOException e) {
      for (int node : List.copyOf(copies.keySet())) {
        discard(node);
      }
      throw e;
    }
  }

  private Optional<Result> fetch() throws IOException {
    boolean exists = describe();
    for (int attempt = 1; exists; attempt++) {
      Brokers.Partition before = partition;
      List<Integer> nodes = wantedNodes();
      refusals.clear();
      onEach(nodes, this::read);
      // The quick ones catch up with what was written while the slowest was read.
      if (copies.size() > 1 || attempt > 1) {
        onEach(List.copyOf(copies.keySet()), node -> copies.get(node).readToEnd());
      }
      readLeaderLast();
      exists = describe();
      for (int node : List.copyOf(copies.keySet())) {
        if (!exists
            || !Objects.equals(before.topicId(), partition.topicId())
            || !partition.replicas().contains(node)) {
          discard(node);
        }
      }
      if (!exists || attempt == MOST_ATTEMPTS || !isWorthAnother(before)) {
        break;
      }
      pause(PAUSE_MS << attempt);
    }
    if (!exists) {
      return Optional.empty();
    }
    onEach(
        List.copyOf(copies.keySet()),
        node -> copies.get(node).finish(partition, earlier.of(listed, partition)));
    refusals.forEach((node, refusal) -> {
      if (refusal.kind() == Refusal.Kind.NOT_SERVED && partition.replicas().contains(node)) {
        notServing.add(node);
      }
    });
    return Optional.of(result());
  }

  /** A follower that was read later may have adopted a log start that the leader has just moved. */
  private void readLeaderLast() throws IOException {
    ReplicaFetch leader = copies.get(partition.leader());
    if (leader != null
        && copies.values().stream()
            .anyMatch(each -> each.logStartOffset() > leader.logStartOffset())) {
      onEach(List.of(partition.leader()), node -> leader.readToEnd());
    }
  }

  private void discard(int node) throws IOException {
    ReplicaFetch copy = copies.remove(node);
    highestDiscardedOffset.accumulateAndGet(copy.endOffset(), Math::max);
    copy.discard();
  }

  /**
   * Whether the copies are of another log than the one that was listed. Before Kafka 2.8 a topic
   * has no id, and only committed offsets that have gone again show this.
   */
  private boolean isOtherLog() {
    if (listed.topicId() != null && partition.topicId() != null) {
      return !listed.topicId().equals(partition.topicId());
    }
    ReplicaFetch ofLeader = copies.get(partition.leader());
    return ofLeader != null && ofLeader.endOffset() < highestDiscardedOffset.get();
  }

  private List<Integer> wantedNodes() {
    return partition.replicas().stream()
        .filter(node -> wanted.takes(name, node, partition.leader()))
        .toList();
  }

  /** A refusal that a change of the partition would explain is checked against a new answer. */
  private boolean describe() throws Refusal {
    boolean mayHaveChanged =
        refusals.entrySet().stream()
            .anyMatch(each ->
                each.getValue().kind() == Refusal.Kind.LOG_CHANGED
                    || (each.getValue().kind() == Refusal.Kind.NOT_SERVED
                        && !notServing.contains(each.getKey())));
    description = mayHaveChanged ? descriptions.current(name) : descriptions.recent(name);
    partition = description.partition().orElse(null);
    return partition != null;
  }

  private boolean isWorthAnother(Brokers.Partition before) {
    return wantedNodes().stream()
        .filter(node -> !copies.containsKey(node))
        .anyMatch(node ->
            !refusals.containsKey(node)
                || refusals.get(node).kind() == Refusal.Kind.LOG_CHANGED
                || (refusals.get(node).kind() == Refusal.Kind.NOT_SERVED
                    && !(notServing.contains(node) && before.equals(partition))));
  }

  /** One broker's refusal costs only its own replica. */
  private void onEach(List<Integer> nodes, Parallel.Job<Integer> job) throws IOException {
    Parallel.forEach(
        nodes,
        nodes.size(),
        node -> {
          try {
            job.run(node);
          } catch (Refusal e) {
            refusals.put(node, e);
            if (copies.containsKey(node)) {
              discard(node);
            }
          }
        });
  }

  private void read(int node) throws IOException {
    if (!copies.containsKey(node)) {
      requireOwnReplica(node);
      copies.put(node, opener.open(node, partition));
      copies.get(node).readAll();
    }
  }

  /** A service that answers for every broker from one log would show equal replicas. */
  private void requireOwnReplica(int node) throws Refusal {
    String address = description.addresses().get(node);
    if (address != null && Collections.frequency(description.addresses().values(), address) > 1) {
      throw new Refusal(
          Refusal.Kind.OTHER,
          "has the same address as another broker, "
              + address
              + ", so its own replica cannot be read");
    }
    if (node != partition.leader() && brokers.answersAsLeader(node, partition)) {
      throw new Refusal(
          Refusal.Kind.OTHER,
          "is a follower but answers as the leader, so this is a proxy or not Apache Kafka, and its own replica cannot be read");
    }
  }

  private Result result() {
    Map<Integer, String> unread = new TreeMap<>();
    for (int node : wantedNodes()) {
      if (!copies.containsKey(node)) {
        unread.put(node, why(node));
      }
    }
    return new Result(
        new FetchManifest.Partition(
            description.atMs(),
            partition.leader(),
            partition.leaderEpoch(),
            partition.replicas(),
            partition.isr(),
            eligibleLeaders(),
            unread),
        copies.entrySet().stream()
            .collect(
                Collectors.toUnmodifiableMap(
                    Map.Entry::getKey, each -> each.getValue().endOffset())),
        copies.isEmpty()
            && refusals.values().stream().anyMatch(e -> e.kind() == Refusal.Kind.NOT_AUTHORIZED),
        isOtherLog(),
        copies.values().stream().anyMatch(ReplicaFetch::isCut));
  }

  private List<Integer> eligibleLeaders() {
    try {
      return brokers.eligibleLeaders(partition).orElse(null);
    } catch (Refusal e) {
      return null; // the manifest then says that they are not known
    }
  }

  private String why(int node) {
    Refusal refusal = refusals.get(node);
    if (refusal == null) {
      return "was assigned the partition while it was read; try again after the reassignment";
    }
    return switch (refusal.kind()) {
      case NOT_SERVED ->
          refusal.getMessage()
              + (node != partition.leader() && partition.isr().contains(node)
                  ? " although it is in the ISR; either it is restarting, or this service does not serve followers as Apache Kafka does"
                  : "; it may be starting, or its log dir may be offline");
      case LOG_CHANGED ->
          "truncated or deleted what was being read, "
              + MOST_ATTEMPTS
              + " times in a row; try again, or read faster";
      default -> refusal.getMessage();
    };
  }

  static void pause(long ms) throws InterruptedIOException {
    try {
      Thread.sleep(ms);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }
}
