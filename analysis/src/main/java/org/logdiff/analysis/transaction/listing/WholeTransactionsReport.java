package org.logdiff.analysis.transaction.listing;

import java.util.List;
import org.logdiff.analysis.diagnosis.transaction.health.WholeFates;
import org.logdiff.analysis.report.NotExamined;

/**
 * The transactions of a producer across partitions.
 *
 * @param transactions all that are open or hold in part, and the latest others
 * @param failures what was asked for and could not be done
 * @param fates for logdiff's own output; its type is not exported
 */
public record WholeTransactionsReport(
    List<WholeTransaction> transactions,
    long notListed,
    List<String> failures,
    List<NotExamined> notExamined,
    WholeFates fates) {

  public WholeTransactionsReport {
    transactions = List.copyOf(transactions);
    failures = List.copyOf(failures);
    notExamined = List.copyOf(notExamined);
  }
}
