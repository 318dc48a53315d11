package org.logdiff.analysis.diagnosis.compare.evidence;

import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.transaction.CoordinatorWord;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;

/**
 * Transactions that a replica serves and another has removed, and that were aborted while the first
 * one was away, by the coordinator's log. No key need differ: the records may be tombstones of keys
 * that were deleted already, or may have been superseded.
 *
 * <p>Only timestamps tie the data to that ABORT, and a producer's clock can be wrong. So this
 * counts only for a transaction that was open when a long outage began.
 */
final class AbortsInOutages {
  private AbortsInOutages() {}

  static Set<TransactionPart> of(PartitionContext context, PartitionTransactions transactions) {
    return transactions.servedAgainstTimestamps().stream()
        .filter(part -> transactions.servers(part).anyMatch(r -> leftDuring(context, r, part)))
        .collect(Collectors.toSet());
  }

  private static boolean leftDuring(PartitionContext context, int r, TransactionPart part) {
    CoordinatorWord.Decision abort = part.decision().orElseThrow();
    // The coordinator completes a transaction only once the ISR has its marker.
    long endedMs = abort.completedMs().orElse(abort.decidedMs().orElse(-1));
    return context.replicas().get(r).nodeId().stream()
        .flatMap(node -> context.cluster().absences(node).stream())
        .filter(context.cluster().deleteRetention()::isProbablyLong)
        .anyMatch(
            absence -> part.question().lastMs() <= absence.fromMs() && absence.fromMs() <= endedMs);
  }
}
