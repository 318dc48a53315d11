package org.logdiff.analysis.diagnosis.transaction.survey;

import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.Invariant;
import org.logdiff.analysis.diagnosis.invariant.Contradiction;
import org.logdiff.analysis.diagnosis.invariant.LogWitnesses;
import org.logdiff.analysis.diagnosis.transaction.health.Outlook;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.report.Exhibit;

/**
 * {@link Invariant#COMPLETED_TRANSACTIONS}. A replica that lacks the marker of a completed
 * transaction may only be behind, or may have been copied too early. Neither holds for the last
 * leader after its clean shutdown.
 */
public final class CompletedTransactions {

  private CompletedTransactions() {}

  /**
   * Whether the replica's broker was the last leader, has shut down cleanly, and does not run
   * again.
   */
  public static boolean appliesTo(ReplicaSource source, ClusterMetadataLog metadata) {
    Optional<Integer> nodeId = source.logDir().nodeId();
    return nodeId.isPresent()
        && source.logDir().copy().wasStoppedCleanly()
        && !source.logDir().copy().runsAgain()
        && LogWitnesses.lastLeadership(
                LogWitnesses.historyOf(metadata, source.partition(), Optional.empty()))
            .map(PartitionEvent::leader)
            .equals(nodeId);
  }

  /**
   * @param outlook of a transaction that is open at the end of the replica
   * @param entries of its coordinator
   */
  public static Optional<Contradiction> of(
      ReplicaSource source,
      long logEndOffset,
      ClusterMetadataLog metadata,
      Outlook outlook,
      List<Exhibit> entries) {

    if (outlook.reason() != Outlook.Reason.ENDED_AFTER_COPY
        || outlook.isCommitted() == null
        || outlook.eventMs() == null
        || outlook.eventMs() > metadata.lastRecordMs()
        || !appliesTo(source, metadata)) {
      return Optional.empty();
    }
    return entries.stream()
        .reduce((earlier, later) -> later)
        .map(end ->
            new Contradiction(
                Invariant.COMPLETED_TRANSACTIONS,
                source.directory(),
                end.file(),
                "the transaction of producer %d from offset %d was %s at %s, but the log ends at offset %d without its marker"
                    .formatted(
                        outlook.data().producerId(),
                        outlook.data().firstOffset(),
                        outlook.isCommitted() ? "committed" : "aborted",
                        Times.readable(outlook.eventMs()),
                        logEndOffset),
                true));
  }
}
