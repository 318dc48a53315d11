package org.logdiff.analysis.compare.finding;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.logdiff.analysis.compare.evidence.PartitionContext;
import org.logdiff.analysis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.TouchedTransaction;
import org.logdiff.analysis.report.TouchedTransactions;
import org.logdiff.analysis.transaction.MarkerLoss;
import org.logdiff.analysis.transaction.Outcomes;
import org.logdiff.analysis.transaction.ProducerEvent;
import org.logdiff.analysis.transaction.ProducerTransaction;
import org.logdiff.analysis.transaction.TransactionEnd;
import org.logdiff.analysis.transaction.TransactionPart;

/** The transactions of a partition as the report lists them. */
public final class TransactionSummaries {
  private static final int LISTED = 100;

  private final PartitionContext context;
  private final PartitionTransactions transactions;
  private final Map<ProducerTransaction, Set<Integer>> losers = new HashMap<>();

  TransactionSummaries(PartitionContext context, PartitionTransactions transactions) {
    this.context = context;
    this.transactions = transactions;
    List<MarkerLoss> losses = transactions.losses();
    // The losses are in the order of their transactions, and only the latest of those are listed.
    for (int i = losses.size() - 1; i >= 0 && losers.size() <= LISTED; i--) {
      MarkerLoss loss = losses.get(i);
      if (PartitionTransactions.isCertain(loss)) {
        losers
            .computeIfAbsent(loss.transaction(), transaction -> new TreeSet<>())
            .add(loss.replica());
      }
    }
  }

  /** Those whose end is lost come first; of the others, the latest. */
  TouchedTransactions summaries(boolean areListed) {
    List<ProducerTransaction> all = transactions.ledger().transactions();
    if (!areListed) {
      return new TouchedTransactions(List.of(), all.size());
    }
    List<ProducerTransaction> chosen =
        Stream.concat(losers.keySet().stream(), latest(all).filter(t -> !losers.containsKey(t)))
            .sorted(
                Comparator.comparing((ProducerTransaction t) -> !losers.containsKey(t))
                    .thenComparing(ProducerTransaction::firstOffset, Comparator.reverseOrder()))
            .limit(LISTED)
            .sorted(
                Comparator.comparingLong(ProducerTransaction::firstOffset)
                    .thenComparingLong(ProducerTransaction::producerId))
            .toList();
    return new TouchedTransactions(
        chosen.stream().map(this::summary).toList(), (long) all.size() - chosen.size());
  }

  /** The last ones, enough to fill the list with what has no loser: there may be millions. */
  private Stream<ProducerTransaction> latest(List<ProducerTransaction> all) {
    int from = Math.max(0, all.size() - LISTED - losers.size());
    return all.subList(from, all.size()).stream();
  }

  private TouchedTransaction summary(ProducerTransaction transaction) {
    Set<Outcomes.Outcome> outcomes = new HashSet<>();
    transaction.parts().forEach(part -> outcomes.add(part.outcome()));
    TransactionPart last = transaction.parts().get(transaction.parts().size() - 1);
    return new TouchedTransaction(
        transaction.producerId(),
        transaction.producerEpoch(),
        new OffsetRange(transaction.firstOffset(), transaction.lastOffset()),
        context.nameList(transaction.holders()),
        outcomes.size() == 1 ? outcome(last.outcome()) : TouchedTransaction.Outcome.UNPROVEN,
        outcomes.size() == 1 ? last.proof() : null,
        transaction.parts().size() == 1,
        transaction.end().map(this::end).orElse(null),
        losers.getOrDefault(transaction, Set.of()).stream().map(context::name).toList());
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
