package org.logdiff.analysis.diagnosis.compare.diagnosis.cause;

import java.util.Set;
import java.util.stream.IntStream;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseEvidence;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Difference;
import org.logdiff.analysis.diagnosis.compare.diagnosis.LostEnds;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;

/** Which replicas are known to lack a transaction's marker, apart from the key in question. */
final class MissingMarkers {
  private final CauseEvidence evidence;
  private final Set<Integer> lackingAny;

  MissingMarkers(CauseEvidence evidence) {
    this.evidence = evidence;
    lackingAny = LostEnds.lackingAny(evidence.transactions(), evidence.decisions());
  }

  /**
   * Whether some replica lacks the marker, and the holder lacks no marker at all. A holder that
   * lacks one can have missed a tombstone in the same outage.
   */
  boolean isMissingOnlyOnOthers(int holder, TransactionPart part) {
    return !lackingAny.contains(holder)
        && !isMissingOn(holder, part)
        && IntStream.range(0, evidence.context().replicas().size())
            .anyMatch(r -> isMissingOn(r, part));
  }

  boolean isMissingOn(int replica, TransactionPart part) {
    PartitionTransactions transactions = evidence.transactions();
    return transactions.loss(part, replica).filter(PartitionTransactions::isCertain).isPresent()
        || evidence
            .decisions()
            .settled(part)
            .filter(isCommit -> transactions.endsOtherwise(replica, part, isCommit))
            .isPresent();
  }

  /** Such a loser has missed no marker, and is no copy of a replica that has. */
  boolean isAnyLoserInSync(Difference difference) {
    return difference.losers().stream()
        .anyMatch(loser -> evidence.outages().isInSync(loser, difference.offset()));
  }
}
