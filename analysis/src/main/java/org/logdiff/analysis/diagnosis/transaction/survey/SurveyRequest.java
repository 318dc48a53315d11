package org.logdiff.analysis.diagnosis.transaction.survey;

import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.transaction.listing.TransactionFilter;

/**
 * Whose transactions to survey.
 *
 * @param directories as of a {@code ComparisonRequest}; one broker is enough
 * @param listed how many aborted transactions are listed at most, beside those that timed out
 * @param statePartitions how many partitions {@code __transaction_state} has, if a running cluster
 *     has said so
 */
public record SurveyRequest(
    List<List<Path>> directories,
    PartitionSelection selection,
    TransactionFilter filter,
    int listed,
    int threads,
    OptionalInt statePartitions,
    BrokerNames brokerNames) {

  /** Whether only the open transactions are asked for. */
  public boolean isOnlyOpen() {
    return filter.open() && !filter.aborted();
  }
}
