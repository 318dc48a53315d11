package org.logdiff.analysis.diagnosis.compare.finding;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.AffectedTransaction;
import org.logdiff.analysis.diagnosis.assess.EachMarker;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.diagnosis.transaction.DataRange;
import org.logdiff.analysis.diagnosis.transaction.MarkerLoss;
import org.logdiff.analysis.diagnosis.transaction.Outcomes;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.ProducerTransaction;
import org.logdiff.analysis.diagnosis.transaction.TransactionEnd;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.TouchedTransaction;
import org.logdiff.analysis.report.TouchedTransactions;

/** The transactions of a partition as the report lists them. */
public final class TransactionSummaries {
  private static final int LISTED = 100;

  private final PartitionContext context;
  private final PartitionTransactions transactions;
  private final Set<ProducerTransaction> withLoss = new HashSet<>();

  /** By their first offsets. A log shows them as part of the transaction whose marker came next. */
  private final Map<ProducerTransaction, List<AffectedTransaction>> affected = new HashMap<>();

  TransactionSummaries(PartitionContext context, PartitionTransactions transactions) {
    this.context = context;
    this.transactions = transactions;
    List<MarkerLoss> losses = transactions.losses();
    // The losses are in the order of their transactions, and only the latest of those are listed.
    for (int i = losses.size() - 1; i >= 0 && withLoss.size() <= LISTED; i--) {
      MarkerLoss loss = losses.get(i);
      if (PartitionTransactions.isCertain(loss)) {
        withLoss.add(loss.transaction());
      }
    }
  }

  /** Those whose end is lost come first; of the others, the latest. */
  TouchedTransactions summaries(boolean areListed, List<Finding> findings) {
    List<ProducerTransaction> all = transactions.ledger().transactions();
    addAffected(findings);
    long count =
        all.size()
            + affected.keySet().stream().mapToLong(each -> summaries(each).size() - 1L).sum();
    if (!areListed) {
      return new TouchedTransactions(List.of(), count);
    }
    List<ProducerTransaction> chosen =
        Stream.concat(withLoss.stream(), latest(all).filter(t -> !withLoss.contains(t)))
            .sorted(
                Comparator.comparing((ProducerTransaction t) -> !withLoss.contains(t))
                    .thenComparing(ProducerTransaction::firstOffset, Comparator.reverseOrder()))
            .limit(LISTED)
            .sorted(
                Comparator.comparingLong(ProducerTransaction::firstOffset)
                    .thenComparingLong(ProducerTransaction::producerId))
            .toList();
    List<TouchedTransaction> listed =
        chosen.stream()
            .flatMap(each -> summaries(each).stream())
            .sorted(Comparator.comparingLong(each -> each.data().first()))
            .toList();
    return new TouchedTransactions(listed, count - listed.size());
  }

  private void addAffected(List<Finding> findings) {
    NavigableSet<Long> latest = new TreeSet<>();
    for (Finding finding : EachMarker.in(findings)) {
      AffectedTransaction.of(finding)
          .flatMap(AffectedTransaction::records)
          .ifPresent(records -> latest.add(records.first()));
      if (latest.size() > LISTED) {
        latest.pollFirst();
      }
    }
    List<AffectedTransaction> listed =
        new ArrayList<>(
            AffectedTransaction.among(
                findings,
                each ->
                    each.producerId() != null
                        && each.records()
                            .filter(records -> latest.contains(records.first()))
                            .isPresent()));
    listed.sort(Comparator.comparingLong(each -> each.records().orElseThrow().first()));
    for (AffectedTransaction each : listed) {
      transactions
          .ledger()
          .partOf(each.producerId(), each.records().orElseThrow().last())
          .map(transactions.ledger()::transactionOf)
          .ifPresent(inLog -> {
            affected.computeIfAbsent(inLog, any -> new ArrayList<>()).add(each);
            withLoss.add(inLog);
          });
    }
  }

  /** A lost marker divides what the logs show as one transaction. */
  private List<TouchedTransaction> summaries(ProducerTransaction inLog) {
    List<TouchedTransaction> all = new ArrayList<>();
    long next = inLog.firstOffset();
    for (AffectedTransaction each : affected.getOrDefault(inLog, List.of())) {
      OffsetRange records = each.records().orElseThrow();
      byLogs(inLog, next, records.first() - 1).ifPresent(all::add);
      byLogs(inLog, Math.max(next, records.first()), records.last())
          .map(own -> corrected(own, each))
          .ifPresent(all::add);
      next = Math.max(next, records.last() + 1);
    }
    byLogs(inLog, next, inLog.lastOffset()).ifPresent(all::add);
    return all;
  }

  private TouchedTransaction corrected(TouchedTransaction byLogs, AffectedTransaction truth) {
    TouchedTransaction.Outcome outcome =
        truth
            .isCommitted()
            .map(is ->
                is ? TouchedTransaction.Outcome.COMMITTED : TouchedTransaction.Outcome.ABORTED)
            .orElse(TouchedTransaction.Outcome.UNPROVEN);
    boolean isOnAll = truth.isLostOnAllReplicas();
    boolean hasOwnEnd =
        byLogs.end() != null
            && truth.markerOffsets().filter(at -> at.contains(byLogs.end().offset())).isPresent();
    String proof =
        outcome == byLogs.outcome() && !isOnAll
            ? byLogs.proof()
            : "the finding " + truth.finding().kind().id() + " has the proof";
    return new TouchedTransaction(
        byLogs.producerId(),
        byLogs.producerEpoch(),
        byLogs.data(),
        byLogs.dataOn(),
        outcome,
        truth.isCommitted().isPresent() ? proof : null,
        byLogs.isCertainlyOne() && (!isOnAll || truth.isCommitted().isPresent()),
        hasOwnEnd ? byLogs.end() : null,
        truth.certainty().replica() == FindingCertainty.PROVEN
            ? context.replicas().stream()
                .map(Replica::name)
                .filter(name -> truth.servedBy(name).isPresent())
                .toList()
            : byLogs.endLostOn());
  }

  /** The last ones, enough to fill the list with what has no loser: there may be millions. */
  private Stream<ProducerTransaction> latest(List<ProducerTransaction> all) {
    int from = Math.max(0, all.size() - LISTED - withLoss.size());
    return all.subList(from, all.size()).stream();
  }

  /** What the logs show of a transaction's data within some offsets; empty if it has none there. */
  private Optional<TouchedTransaction> byLogs(
      ProducerTransaction transaction, long first, long last) {
    Predicate<DataRange> isWithin =
        data -> Math.max(first, data.firstOffset()) <= Math.min(last, data.lastOffset());
    List<TransactionPart> parts =
        transaction.parts().stream()
            .filter(part -> part.data().stream().anyMatch(isWithin))
            .toList();
    if (parts.isEmpty()) {
      return Optional.empty();
    }
    List<DataRange> data =
        parts.stream().flatMap(part -> part.data().stream()).filter(isWithin).toList();
    TransactionPart lastPart = parts.get(parts.size() - 1);
    boolean endAlike = parts.stream().allMatch(part -> part.outcome() == lastPart.outcome());
    boolean isAtEnd = last >= transaction.lastOffset();
    return Optional.of(
        new TouchedTransaction(
            transaction.producerId(),
            transaction.producerEpoch(),
            new OffsetRange(
                Math.max(first, data.get(0).firstOffset()),
                Math.min(last, data.get(data.size() - 1).lastOffset())),
            context.nameList(
                data.stream().mapToInt(DataRange::mask).reduce(0, (one, other) -> one | other)),
            endAlike ? outcome(lastPart.outcome()) : TouchedTransaction.Outcome.UNPROVEN,
            endAlike ? lastPart.proof() : null,
            parts.size() == 1,
            transaction.end().filter(any -> isAtEnd).map(this::end).orElse(null),
            parts.stream()
                .flatMap(part -> transactions.lossesOf(part).stream())
                .filter(PartitionTransactions::isCertain)
                .map(MarkerLoss::replica)
                .distinct()
                .sorted()
                .map(context::name)
                .toList()));
  }

  private TouchedTransaction.End end(TransactionEnd end) {
    return new TouchedTransaction.End(
        end.offset(),
        end.kind().map(TransactionSummaries::endKind).orElse(null),
        end.timestamp(),
        context.nameList(end.fullMask()),
        context.nameList(end.gravestoneMask()));
  }

  private static TouchedTransaction.EndKind endKind(ProducerEvent.Kind kind) {
    return kind == ProducerEvent.Kind.COMMIT
        ? TouchedTransaction.EndKind.COMMIT
        : TouchedTransaction.EndKind.ABORT;
  }

  private static TouchedTransaction.Outcome outcome(Outcomes.Outcome outcome) {
    return switch (outcome) {
      case COMMITTED -> TouchedTransaction.Outcome.COMMITTED;
      case ABORTED -> TouchedTransaction.Outcome.ABORTED;
      case UNPROVEN -> TouchedTransaction.Outcome.UNPROVEN;
      case OPEN -> TouchedTransaction.Outcome.OPEN;
    };
  }
}
