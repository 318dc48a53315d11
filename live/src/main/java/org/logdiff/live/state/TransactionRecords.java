package org.logdiff.live.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.analysis.replica.finding.Fingerprint;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.Observation;
import org.logdiff.live.OpenTransactions;
import org.logdiff.live.OpenTransactions.Transaction;
import org.logdiff.live.state.PartitionState.OpenSince;
import org.logdiff.live.state.StoredVerdict.StoredFindings;

/** What the state remembers of the open transactions that {@code risk --metadata-only} sees. */
final class TransactionRecords {
  private TransactionRecords() {}

  /** Adds an observation and the open transactions to a state. */
  static void add(Observation observation, OpenTransactions open, ClusterState state) {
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
                fingerprint(FindingKind.LOST_END_MARKER, stuck, "stuck on node " + node, before),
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
