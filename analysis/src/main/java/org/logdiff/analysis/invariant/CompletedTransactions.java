package org.logdiff.analysis.invariant;

import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.assess.Invariant;
import org.logdiff.analysis.cleaner.obstacle.Figures;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.transaction.health.Outlook;
import org.logdiff.analysis.transaction.survey.Outlooks;
import org.logdiff.analysis.witness.ClusterMetadataLog;
import org.logdiff.analysis.witness.PartitionEvent;
import org.logdiff.format.TopicPartition;

/**
 * {@link Invariant#COMPLETED_TRANSACTIONS}. A replica that lacks the marker of a completed
 * transaction may only be behind, or may have been copied too early. Neither holds for the last
 * leader after its clean shutdown.
 */
public final class CompletedTransactions {

  private CompletedTransactions() {}

  /**
   * @param open a transaction that is open at the end of the replica
   */
  public static Optional<Contradiction> of(
      TopicPartition partition,
      Replica replica,
      ClusterMetadataLog metadata,
      Outlooks.Judged open) {
    Outlook outlook = open.outlook();
    List<PartitionEvent> history = LogWitnesses.historyOf(metadata, partition, Optional.empty());
    boolean isLastLeader =
        replica.nodeId().isPresent()
            && LogWitnesses.lastLeadership(history)
                .map(PartitionEvent::leader)
                .equals(replica.nodeId());
    if (outlook.reason() != Outlook.Reason.ENDED_AFTER_COPY
        || outlook.isCommitted() == null
        || outlook.eventMs() == null
        || outlook.eventMs() > metadata.lastRecordMs()
        || !isLastLeader
        || !replica.lastStop().wasClean().orElse(false)) {
      return Optional.empty();
    }
    return open.exhibits().stream()
        .reduce((earlier, later) -> later)
        .map(
            end ->
                new Contradiction(
                    Invariant.COMPLETED_TRANSACTIONS,
                    replica.directory(),
                    end.file(),
                    "the transaction of producer %d from offset %d was %s at %s, but the log ends at offset %d without its marker"
                        .formatted(
                            outlook.data().producerId(),
                            outlook.data().firstOffset(),
                            outlook.isCommitted() ? "committed" : "aborted",
                            Figures.time(outlook.eventMs()),
                            replica.logEndOffset()),
                    true));
  }
}
