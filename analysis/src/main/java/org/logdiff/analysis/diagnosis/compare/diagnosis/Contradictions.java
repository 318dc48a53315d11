package org.logdiff.analysis.diagnosis.compare.diagnosis;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.diagnosis.transaction.MarkerCase;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.TransactionEnd;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;

/**
 * Finds transactions whose outcome, proven or read from the keys, is not what a replica's own log
 * says.
 */
public final class Contradictions {
  private final PartitionContext context;
  private final PartitionTransactions transactions;
  private final OutcomeDecisions decisions;

  Contradictions(
      PartitionContext context, PartitionTransactions transactions, OutcomeDecisions decisions) {
    this.context = context;
    this.transactions = transactions;
    this.decisions = decisions;
  }

  /** Parts whose outcome, proven or read from the keys, is not what some holder's own log says. */
  List<TransactionPart> contradicted() {
    return Stream.concat(
            transactions.disputed().stream(),
            decisions.all().stream().map(OutcomeDecisions.Decision::part))
        .filter(part ->
            IntStream.range(0, context.replicas().size()).anyMatch(r -> isContradicted(part, r)))
        .sorted(
            Comparator.comparingLong((TransactionPart part) ->
                    transactions.ledger().transactionOf(part).parts().get(0).firstOffset())
                .thenComparingLong(TransactionPart::firstOffset)
                .thenComparingLong(TransactionPart::producerId))
        .toList();
  }

  boolean isContradicted(TransactionPart part, int replica) {
    if ((part.holders() & 1 << replica) == 0 || transactions.loss(part, replica).isPresent()) {
      return false;
    }
    Optional<Boolean> isCommit = decisions.settled(part);
    Optional<ProducerEvent.Kind> own = transactions.outcomeAfterCatchUp(replica, part);
    return isCommit.isPresent()
        && own.isPresent()
        && isCommit.get() != (own.get() == ProducerEvent.Kind.COMMIT)
        && !isOfLostEnd(part, replica, isCommit.get())
        && !isOfNextPart(part, replica, isCommit.get());
  }

  /** Whether the end that a later part of the same must have lost explains this one too. */
  private boolean isOfNextPart(TransactionPart part, int replica, boolean isCommit) {
    Optional<TransactionPart> next = transactions.nextPartOn(replica, part);
    return next.isPresent()
        && decisions.settled(next.get()).filter(o -> o == isCommit).isPresent()
        && transactions.outcomeAfterCatchUp(replica, next.get()).isPresent();
  }

  /**
   * Whether the end that the replica lacks for a later part explains this one too; if its kind is
   * open, it can have been either.
   */
  private boolean isOfLostEnd(TransactionPart part, int replica, boolean isCommit) {
    return transactions
        .lossOfWhole(part, replica)
        .filter(loss -> loss.row() != MarkerCase.HIDDEN_BY_DAMAGE)
        .filter(loss ->
            loss.transaction()
                .end()
                .flatMap(TransactionEnd::kind)
                .map(kind -> kind == ProducerEvent.Kind.COMMIT)
                .or(() -> decisions.settled(loss.part()))
                .map(end -> end == isCommit)
                .orElse(true))
        .isPresent();
  }
}
