package org.logdiff.analysis.diagnosis.compare.diagnosis;

import java.util.Optional;
import org.logdiff.analysis.diagnosis.compare.evidence.Outages;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionTransactions;

/** The evidence about one partition that the causes share. */
public record CauseEvidence(
    PartitionEvidence partition,
    OutcomeDecisions decisions,
    TombstoneSearch tombstones,
    ElectionTraces elections,
    AbortTraces aborts) {
  public PartitionContext context() {
    return partition.context();
  }

  public PartitionTransactions transactions() {
    return partition.transactions();
  }

  public PartitionEvidence.Details details() {
    return partition.details().orElseThrow();
  }

  public Outages outages() {
    return details().outages();
  }

  /**
   * Empty unless the holder can have received the record at an offset, and removed it as aborted.
   */
  public Optional<TakenForAborted> takenForAborted(Difference difference, long offset) {
    return Optional.ofNullable(difference.key().partOf(difference.key().history.at(offset)))
        .flatMap(part -> TakenForAborted.of(context(), transactions(), difference.holder(), part));
  }
}
