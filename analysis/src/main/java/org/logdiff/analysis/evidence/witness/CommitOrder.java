package org.logdiff.analysis.evidence.witness;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Passes on a group's valid commits for a partition in the order of their records, so that the last
 * one is the offset that the coordinator serves. A transactional commit counts only after its
 * COMMIT marker, but does not replace a commit with a later record ({@code
 * OffsetMetadataManager.replayEndTransactionMarker}, Kafka 4.x; seen on a broker of Kafka 3.9.1
 * too).
 */
final class CommitOrder {
  /** Bounds the memory behind a transaction that hangs. */
  private static final int MOST_HELD = 100;

  private final Map<Key, Deque<Commit>> held = new LinkedHashMap<>();
  private final Map<Long, List<Commit>> undecidedByProducer = new HashMap<>();

  private record Key(String group, String partition) {}

  private static final class Commit {
    final Key key;
    final Runnable delivery;
    boolean isValid;

    Commit(String partition, GroupPosition position, Consumer<GroupPosition> sink) {
      key = new Key(position.group(), partition);
      delivery = () -> sink.accept(position);
    }
  }

  void plain(String partition, GroupPosition position, Consumer<GroupPosition> sink) {
    if (held.isEmpty()) {
      sink.accept(position);
      return;
    }
    Commit commit = new Commit(partition, position, sink);
    hold(commit);
    accept(commit);
  }

  void transactional(
      long producerId, String partition, GroupPosition position, Consumer<GroupPosition> sink) {
    Commit commit = new Commit(partition, position, sink);
    hold(commit);
    undecidedByProducer.computeIfAbsent(producerId, any -> new ArrayList<>()).add(commit);
  }

  boolean isUndecided(long producerId) {
    return undecidedByProducer.containsKey(producerId);
  }

  /** The marker of a producer that has undecided commits. */
  void marker(long producerId, boolean isCommit) {
    for (Commit commit : undecidedByProducer.remove(producerId)) {
      if (isCommit) {
        accept(commit);
      } else if (held.containsKey(commit.key)) {
        held.get(commit.key).remove(commit);
        release(commit.key, false);
      }
    }
  }

  /** At the log end, the commits of open transactions do not count. */
  void end() {
    held.values().stream()
        .flatMap(Deque::stream)
        .filter(commit -> commit.isValid)
        .forEach(commit -> commit.delivery.run());
  }

  private void hold(Commit commit) {
    held.computeIfAbsent(commit.key, any -> new ArrayDeque<>(2)).add(commit);
  }

  private void accept(Commit commit) {
    commit.isValid = true;
    Deque<Commit> queue = held.get(commit.key);
    if (queue != null) {
      release(commit.key, queue.size() > MOST_HELD && queue.getLast().isValid);
    }
  }

  /**
   * @param skipsUndecided only if a valid commit follows all undecided ones, and so replaces them
   */
  private void release(Key key, boolean skipsUndecided) {
    Deque<Commit> queue = held.get(key);
    while (!queue.isEmpty() && (skipsUndecided || queue.getFirst().isValid)) {
      Commit next = queue.removeFirst();
      if (next.isValid) {
        next.delivery.run();
      }
    }
    if (queue.isEmpty()) {
      held.remove(key);
    }
  }
}
