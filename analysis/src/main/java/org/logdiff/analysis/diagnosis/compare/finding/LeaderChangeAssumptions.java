package org.logdiff.analysis.diagnosis.compare.finding;

import java.util.stream.IntStream;
import org.logdiff.analysis.diagnosis.assess.FindingDetail.Assumption;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.diagnosis.compare.evidence.TransactionUse;
import org.logdiff.analysis.evidence.replica.LeaderEpochs;
import org.logdiff.analysis.report.Finding;

/**
 * Says in a finding that the other replicas are correct only if they share no lost marker.
 * Compaction can remove every trace of such a loss from the partition's own files.
 *
 * <p>The assumption is named if a partition with transactions skips a leader epoch that no evidence
 * records.
 */
final class LeaderChangeAssumptions {
  private static final String NO_MARKER_WAS_LOST =
      "no change of leader has cost all replicas a marker without leaving a trace in the partition";

  private final boolean isNeeded;

  LeaderChangeAssumptions(PartitionEvidence evidence) {
    isNeeded =
        evidence.details().orElseThrow().transactionUse() == TransactionUse.IN_PARTITION
            && skipsUnrecordedEpoch(evidence.context());
  }

  /** A time without a leader takes a leader epoch that has no batch. */
  private static boolean skipsUnrecordedEpoch(PartitionContext context) {
    int[] epochs =
        context.replicas().stream()
            .flatMap(replica -> replica.leaderEpochs().entries().stream())
            .mapToInt(LeaderEpochs.Entry::epoch)
            .distinct()
            .sorted()
            .toArray();
    return IntStream.range(1, epochs.length)
        .filter(i -> epochs[i] > epochs[i - 1] + 1)
        .limit(1)
        .anyMatch(i -> !context.knowsElectionsAfter(epochs[i - 1]));
  }

  Finding addedTo(Finding finding) {
    return isNeeded && finding.replica() != null && KindTable.of(finding).isLoss()
        ? finding
            .withDetail(finding.detail().assuming(Assumption.NO_MARKER_LOST_ON_ALL))
            .withAssumption(NO_MARKER_WAS_LOST)
        : finding;
  }
}
