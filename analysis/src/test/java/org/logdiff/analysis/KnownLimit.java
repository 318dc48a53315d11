package org.logdiff.analysis;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.model.Aftermath;
import org.logdiff.analysis.model.Event;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.model.Loss;
import org.logdiff.analysis.model.ModelBatch;
import org.logdiff.analysis.model.ModelTransaction;
import org.logdiff.analysis.model.Outcome;
import org.logdiff.analysis.model.RunningCluster;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.FindingKind;

/**
 * The lost tombstones that no finding names while a replica is out of the ISR. {@link
 * HistoryProperty} judges such a history after the replicas have returned. {@link
 * RealLivesCampaign} counts it as a failure.
 */
enum KnownLimit {
  /** A value that a diverged replica lacks proves nothing (semantics.md, "What is compared"). */
  ONLY_A_DIVERGED_LOG_SHOWS_THE_LOSS,
  /** The replica will take an aborted tombstone of the same key for a committed one. */
  TWO_LOSSES_CANCEL_EACH_OTHER;

  /** Empty unless the report's only fault is its silence, and one limit explains all of that. */
  static Optional<KnownLimit> of(Aftermath aftermath, HarmCheck harm, ComparisonReport report) {
    List<Object> unnamed = harm.unnamed(report);
    boolean isOnlySilent =
        harm.kindsOfProblems(report).stream()
            .allMatch(kind -> kind.startsWith(HarmCheck.Harm.SILENT.name()));
    return Stream.of(values())
        .filter(limit -> isOnlySilent && !unnamed.isEmpty())
        .filter(limit ->
            unnamed.stream()
                .allMatch(lack ->
                    lack instanceof Loss loss
                        && loss.kind().isOfTombstone()
                        && limit.explains(loss, aftermath, report)))
        .findFirst();
  }

  static History withAllReplicasBack(History history) {
    RunningCluster cluster = new RunningCluster(history);
    for (int node : cluster.replicas()) {
      if (!cluster.isr().contains(node)) {
        cluster.apply(new Event.Return(node, cluster.leader()));
      }
    }
    return cluster.history();
  }

  private boolean explains(Loss loss, Aftermath aftermath, ComparisonReport report) {
    return switch (this) {
      case ONLY_A_DIVERGED_LOG_SHOWS_THE_LOSS ->
          reportsConflict(report) && isValueOnAllUndivergedLogs(loss, aftermath);
      case TWO_LOSSES_CANCEL_EACH_OTHER ->
          aftermath.transactions().stream()
              .anyMatch(transaction -> willDeleteKey(transaction, loss, aftermath));
    };
  }

  private static boolean reportsConflict(ComparisonReport report) {
    return report.partitions().stream()
        .flatMap(partition -> partition.findings().stream())
        .anyMatch(finding -> finding.kind() == FindingKind.CONFLICTING_RECORD);
  }

  private static boolean isValueOnAllUndivergedLogs(Loss loss, Aftermath aftermath) {
    Set<Integer> diverged = aftermath.truth().parted();
    return !diverged.isEmpty()
        && aftermath.replicas().stream()
            .filter(replica -> !diverged.contains(replica.nodeId()))
            .filter(replica -> replica.covers(loss.orphanOffset()))
            .allMatch(replica ->
                replica.records().stream()
                    .anyMatch(record -> record.offset() == loss.orphanOffset()));
  }

  /** The transaction's ABORT is gone from all logs, and the producer's next marker is a COMMIT. */
  private static boolean willDeleteKey(
      ModelTransaction transaction, Loss loss, Aftermath aftermath) {
    long logEndOffset = aftermath.replica(loss.replica()).logEndOffset();
    return transaction.outcome().equals(Optional.of(Outcome.ABORT))
        && transaction.endOffset().orElseThrow() >= logEndOffset
        && transaction.batches().stream()
            .flatMap(batch -> batch.records().stream())
            .filter(record -> record.isTombstone() && loss.key().equals(record.key()))
            .filter(record -> record.offset() > loss.orphanOffset())
            .anyMatch(aftermath.replica(loss.replica()).records()::contains)
        && aftermath.replicas().stream()
            .flatMap(replica -> replica.batches().stream())
            .filter(batch -> batch.baseOffset() >= logEndOffset && batch.marker().isPresent())
            .filter(batch -> batch.producerId() == transaction.producerId())
            .min(Comparator.comparingLong(ModelBatch::baseOffset))
            .flatMap(ModelBatch::marker)
            .filter(marker -> marker.outcome() == Outcome.COMMIT)
            .isPresent();
  }
}
