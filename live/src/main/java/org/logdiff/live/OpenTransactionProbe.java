package org.logdiff.live;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import org.logdiff.analysis.evidence.fetched.FetchedReplica;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.privacy.Shown;
import org.logdiff.live.ReportedTransactions.Transaction;
import org.logdiff.live.ReportedTransactions.Unanswered;

/**
 * Finds the transactions that are open on one replica and have ended on another.
 *
 * <p>Under load, the replicas' answers differ all the time, because they are given at different
 * moments. So a difference counts only after these steps, in this order: the other replica's log
 * has passed the transaction's first offset; that replica does not report the transaction, so its
 * log has the marker or has nothing left of the transaction; the first replica's log has reached
 * the end of the other's; and the first replica still reports the transaction.
 */
final class OpenTransactionProbe {
  private static final int LATER_ROUNDS = 4;
  private static final long PAUSE_MS = 250;

  private final BulkQuestions brokers;
  private final Map<Unanswered, Set<TopicPartition>> unanswered =
      new TreeMap<>(Comparator.comparing(Unanswered::why));

  private interface Question<T> {
    BulkQuestions.Answers<T> put(int node, Collection<TopicPartition> partitions) throws Refusal;
  }

  /** The answers of one round, by node id. */
  private record Round<T>(Map<Integer, Map<TopicPartition, T>> byNode) {
    /** Null if that replica has not answered. */
    T of(int node, TopicPartition partition) {
      return byNode.getOrDefault(node, Map.of()).get(partition);
    }
  }

  OpenTransactionProbe(BulkQuestions brokers) {
    this.brokers = brokers;
  }

  ReportedTransactions ask(List<Observation.Partition> partitions) throws IOException {
    Map<Integer, Collection<TopicPartition>> replicas = new HashMap<>();
    for (Observation.Partition partition : partitions) {
      // Without a leader, the ISR has a broker that is down.
      for (int node : partition.leader() < 0 ? List.<Integer>of() : partition.isr()) {
        replicas.computeIfAbsent(node, any -> new ArrayList<>()).add(partition.name());
      }
    }
    Round<List<FetchedReplica.Producer>> first = round(replicas, brokers::openTransactions);
    List<Transaction> onAll = new ArrayList<>();
    List<Transaction> differing = new ArrayList<>();
    for (Observation.Partition partition : partitions) {
      for (Transaction each : transactions(partition, first)) {
        (each.endedOn().isEmpty() ? onAll : differing).add(each);
      }
    }
    return new ReportedTransactions(confirmed(differing), onAll, differing, unanswered);
  }

  private static List<Transaction> transactions(
      Observation.Partition partition, Round<List<FetchedReplica.Producer>> round) {
    TopicPartition name = partition.name();
    List<Integer> answered =
        partition.isr().stream().filter(node -> round.of(node, name) != null).sorted().toList();
    Map<Long, Transaction> byFirstOffset = new TreeMap<>();
    for (int node : answered) {
      for (FetchedReplica.Producer producer : round.of(node, name)) {
        long id = producer.producerId();
        long offset = producer.currentTxnStartOffset();
        List<Integer> openOn =
            answered.stream().filter(each -> has(round.of(each, name), id, offset)).toList();
        byFirstOffset.putIfAbsent(
            offset,
            new Transaction(
                name,
                id,
                offset,
                producer.lastTimestampMs(),
                openOn,
                answered.stream().filter(each -> !openOn.contains(each)).toList()));
      }
    }
    return List.copyOf(byFirstOffset.values());
  }

  private static boolean has(List<FetchedReplica.Producer> open, long producerId, long offset) {
    return open.stream()
        .anyMatch(
            each -> each.producerId() == producerId && each.currentTxnStartOffset() == offset);
  }

  private List<Transaction> confirmed(List<Transaction> differing) throws IOException {
    Round<Long> endsBefore = round(replicasOf(differing), brokers::logEndOffsets);
    Round<List<FetchedReplica.Producer>> second =
        round(replicasOf(differing), brokers::openTransactions);
    List<Transaction> left =
        narrowed(
            differing,
            (each, node) -> isOpen(second, each, node),
            (each, node) ->
                isAbove(endsBefore.of(node, each.partition()), each.firstOffset())
                    && second.of(node, each.partition()) != null
                    && !isOpen(second, each, node));
    Round<Long> endsWithMarker = round(replicasOf(left), brokers::logEndOffsets);
    Round<Long> ends = endsWithMarker;
    for (int i = 0; i < LATER_ROUNDS && !left.isEmpty(); i++) {
      PartitionFetch.pause(PAUSE_MS);
      ends = round(replicasOf(left), brokers::logEndOffsets);
      Round<List<FetchedReplica.Producer>> later =
          round(replicasOf(left), brokers::openTransactions);
      left =
          narrowed(
              left,
              (each, node) -> isOpen(later, each, node),
              (each, node) -> endsWithMarker.of(node, each.partition()) != null);
    }
    Round<Long> lastEnds = ends;
    return narrowed(
        left,
        (each, node) ->
            each.endedOn().stream()
                .anyMatch(other ->
                    isAbove(
                        lastEnds.of(node, each.partition()),
                        endsWithMarker.of(other, each.partition()) - 1)),
        (each, node) -> true);
  }

  private static boolean isAbove(Long logEndOffset, long offset) {
    return logEndOffset != null && logEndOffset > offset;
  }

  private static boolean isOpen(
      Round<List<FetchedReplica.Producer>> round, Transaction transaction, int node) {
    List<FetchedReplica.Producer> open = round.of(node, transaction.partition());
    return open != null && has(open, transaction.producerId(), transaction.firstOffset());
  }

  /** The transactions that still have a replica on either side. */
  private static List<Transaction> narrowed(
      List<Transaction> transactions,
      BiPredicate<Transaction, Integer> isOpen,
      BiPredicate<Transaction, Integer> hasEnded) {
    return transactions.stream()
        .map(each ->
            new Transaction(
                each.partition(),
                each.producerId(),
                each.firstOffset(),
                each.lastTimestampMs(),
                each.openOn().stream().filter(node -> isOpen.test(each, node)).toList(),
                each.endedOn().stream().filter(node -> hasEnded.test(each, node)).toList()))
        .filter(each -> !each.openOn().isEmpty() && !each.endedOn().isEmpty())
        .toList();
  }

  private static Map<Integer, Collection<TopicPartition>> replicasOf(List<Transaction> all) {
    Map<Integer, Collection<TopicPartition>> replicas = new HashMap<>();
    for (Transaction each : all) {
      for (List<Integer> nodes : List.of(each.openOn(), each.endedOn())) {
        nodes.forEach(
            node -> replicas.computeIfAbsent(node, any -> new TreeSet<>()).add(each.partition()));
      }
    }
    return replicas;
  }

  private <T> Round<T> round(
      Map<Integer, Collection<TopicPartition>> replicas, Question<T> question) throws IOException {
    Map<Integer, Map<TopicPartition, T>> byNode = new ConcurrentHashMap<>();
    Parallel.forEach(
        replicas.keySet(),
        ClusterObserver.BROKERS_AT_ONCE,
        node -> {
          try {
            BulkQuestions.Answers<T> answers = question.put(node, replicas.get(node));
            byNode.put(node, answers.values());
            Refusal omitted = new Refusal(Refusal.Kind.OTHER, "left partitions out of its answer");
            for (TopicPartition partition : replicas.get(node)) {
              if (!answers.values().containsKey(partition)) {
                note(node, answers.refused().getOrDefault(partition, omitted), List.of(partition));
              }
            }
          } catch (Refusal e) {
            note(node, e, replicas.get(node));
          }
        });
    return new Round<>(byNode);
  }

  private synchronized void note(int node, Refusal refusal, Collection<TopicPartition> partitions) {
    String why =
        switch (refusal.kind()) {
          case UNSUPPORTED -> "brokers before Kafka 2.8 do not report them";
          case NOT_AUTHORIZED ->
              "this client may not read these topics; the ACL is: --operation Read --topic NAME";
          default -> "broker " + node + " " + Shown.foreign(refusal.getMessage(), "did not answer");
        };
    unanswered
        .computeIfAbsent(
            new Unanswered(why, refusal.kind() == Refusal.Kind.UNSUPPORTED), any -> new TreeSet<>())
        .addAll(partitions);
  }
}
