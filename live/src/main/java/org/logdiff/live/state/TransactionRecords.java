package org.logdiff.live.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Fingerprint;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.Observation;
import org.logdiff.live.ReportedTransactions;
import org.logdiff.live.ReportedTransactions.Transaction;
import org.logdiff.live.state.PartitionState.Blockage;
import org.logdiff.live.state.PartitionState.OpenSince;
import org.logdiff.live.state.StoredVerdict.StoredFindings;

/** What the state remembers of the open transactions that {@code risk --metadata-only} sees. */
final class TransactionRecords {
  private TransactionRecords() {}

  /** Adds an observation and the open transactions to a state. */
  static void add(Observation observation, ReportedTransactions open, ClusterState state) {
    state.add(observation);
    state.watchedAt(observation.atMs());
    Map<TopicPartition, List<Transaction>> byPartition =
        open.openOnAll().stream().collect(Collectors.groupingBy(Transaction::partition));
    Set<TopicPartition> unanswered =
        open.unanswered().entrySet().stream()
            .filter(each -> !each.getKey().isUnsupported())
            .flatMap(each -> each.getValue().stream())
            .collect(Collectors.toSet());
    for (Observation.Partition partition : observation.partitions()) {
      List<Transaction> own = byPartition.getOrDefault(partition.name(), List.of());
      if (!own.isEmpty() || (partition.leader() >= 0 && !unanswered.contains(partition.name()))) {
        state.change(
            partition.name(),
            before ->
                before.withOpen(
                    Optional.of(
                        own.stream()
                            .map(each -> since(each, before, observation.atMs()))
                            .toList())));
      }
    }
    Map<TopicPartition, List<Transaction>> stuck =
        open.stuck().stream().collect(Collectors.groupingBy(Transaction::partition));
    for (Observation.Partition partition : observation.partitions()) {
      for (Transaction each : stuck.getOrDefault(partition.name(), List.of())) {
        state.change(
            partition.name(),
            before -> withStuck(before, each, partition.highWatermark(), observation.atMs()));
      }
    }
    addBlockages(observation, open, state);
  }

  private static void addBlockages(
      Observation observation, ReportedTransactions open, ClusterState state) {
    Set<TopicPartition> unanswered =
        open.unanswered().values().stream().flatMap(Set::stream).collect(Collectors.toSet());
    Map<TopicPartition, List<Transaction>> stuck =
        open.stuck().stream().collect(Collectors.groupingBy(Transaction::partition));
    Map<TopicPartition, List<Transaction>> all =
        Stream.concat(open.openOnAll().stream(), open.openOnSome().stream())
            .collect(Collectors.groupingBy(Transaction::partition));
    for (Observation.Partition seen : observation.partitions()) {
      TopicPartition name = seen.name();
      boolean isAnswered = seen.leader() >= 0 && !unanswered.contains(name);
      List<Integer> silent =
          seen.replicas().stream()
              .filter(node -> !isAnswered || !seen.isr().contains(node))
              .toList();
      state.change(
          name,
          before ->
              before.with(
                  new Blockage(
                      stillStuck(before, stuck.getOrDefault(name, List.of()), silent),
                      releasedAtMs(
                          before, all.getOrDefault(name, List.of()), silent, observation.atMs()))));
    }
  }

  /** A transaction stays stuck on a replica that cannot be asked. */
  private static List<Transaction> stillStuck(
      PartitionState before, List<Transaction> seen, List<Integer> silent) {
    List<Transaction> all = new ArrayList<>(seen);
    for (Transaction old : before.blockage().stuck()) {
      List<Integer> nodes = new ArrayList<>(old.openOn());
      nodes.retainAll(silent);
      seen.stream()
          .filter(each -> each.firstOffset() == old.firstOffset())
          .forEach(each -> nodes.removeAll(each.openOn()));
      if (!nodes.isEmpty()) {
        all.add(
            new Transaction(
                old.partition(),
                old.producerId(),
                old.firstOffset(),
                old.lastTimestampMs(),
                nodes,
                old.endedOn()));
      }
    }
    return List.copyOf(all);
  }

  private static long releasedAtMs(
      PartitionState before, List<Transaction> open, List<Integer> silent, long nowMs) {
    List<Symptoms> stored =
        before.verdict().findings().stream()
            .map(StoredFindings::symptoms)
            .filter(each -> !each.stuck().isEmpty())
            .toList();
    if (stored.isEmpty()
        || open.stream()
            .anyMatch(each -> stored.stream().anyMatch(symptoms -> isListedIn(symptoms, each)))) {
      return StoredVerdict.NEVER;
    }
    long earlierMs = before.blockage().releasedAtMs();
    return earlierMs == StoredVerdict.NEVER
            && silent.isEmpty()
            && before.brokersWithLeftLogs().isEmpty()
        ? nowMs
        : earlierMs;
  }

  /** When a run first saw a transaction open. A producer's timestamps can be anything. */
  static OpenSince since(Transaction transaction, PartitionState state, long nowMs) {
    return state.openTransactions().orElse(List.of()).stream()
        .filter(each -> each.firstOffset() == transaction.firstOffset())
        .filter(each -> each.producerId() == transaction.producerId())
        .findFirst()
        .orElse(new OpenSince(transaction.producerId(), transaction.firstOffset(), nowMs));
  }

  /**
   * A stuck transaction is stored as a finding, which only a comparison ends. The producer's next
   * marker ends the transaction, rightly or wrongly, and no later run would see it.
   */
  private static PartitionState withStuck(
      PartitionState before, Transaction stuck, long highWatermark, long atMs) {
    if (atMs < before.verdict().readAtMs()) {
      return before; // a comparison has read the replicas later
    }
    List<StoredFindings> findings = new ArrayList<>(before.verdict().findings());
    for (int node : stuck.openOn()) {
      if (findingsOf(stuck, node, before).isEmpty()) {
        findings.add(
            StoredFindings.ofStuck(
                Fingerprint.ofStuck(
                    stuck.partition().toString(),
                    before.history().topicId(),
                    Fingerprint.node(Optional.of(node), null),
                    stuck.firstOffset()),
                node,
                Symptoms.ofStuckTransaction(stuck.producerId(), stuck.firstOffset(), highWatermark),
                atMs));
      }
    }
    return before.with(before.verdict().with(findings));
  }

  /** The stored findings that stand for a stuck transaction on one replica. */
  static List<StoredFindings> findingsOf(Transaction stuck, int node, PartitionState state) {
    return state.verdict().findings().stream()
        .filter(each -> each.lack().isMarker() && each.node().equals(OptionalInt.of(node)))
        .filter(each -> isListedIn(each.symptoms(), stuck) || mayHaveRead(each, stuck))
        .toList();
  }

  private static boolean isListedIn(Symptoms symptoms, Transaction stuck) {
    return symptoms.stuck().stream()
        .filter(each -> each.producerId() == stuck.producerId())
        .anyMatch(each -> stuck.firstOffset() <= each.lastOffset());
  }

  /** A transaction that began after a comparison is another loss than the comparison has found. */
  private static boolean mayHaveRead(StoredFindings findings, Transaction stuck) {
    return !findings.isOfProbe() && stuck.firstOffset() < findings.symptoms().newFromOffset();
  }

  static String fingerprint(
      FindingKind kind, Transaction transaction, String where, PartitionState state) {
    return Fingerprint.of(
        kind,
        transaction.partition().toString(),
        state.history().topicId(),
        where,
        null,
        transaction.firstOffset());
  }
}
