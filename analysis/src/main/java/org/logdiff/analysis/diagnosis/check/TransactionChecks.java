package org.logdiff.analysis.diagnosis.check;

import java.util.List;
import org.logdiff.analysis.diagnosis.check.core.ReplicaCheck;
import org.logdiff.analysis.diagnosis.check.core.ReplicaFindings;
import org.logdiff.analysis.diagnosis.check.core.TransactionIndexCheck;

/** The checks of what a replica's log, indexes and snapshots say of producers and transactions. */
final class TransactionChecks {
  private TransactionChecks() {}

  /**
   * @param judge of the transactions that are open at the log's end
   */
  static List<ReplicaCheck> of(ReplicaFindings findings, HangingTransactionCheck.Judge judge) {
    LostEndMarkerCheck lost = new LostEndMarkerCheck(findings);
    return List.of(
        lost,
        new LateTransactionalDataCheck(findings, lost::hasTold),
        new HangingTransactionCheck(findings, judge, lost::hasTold),
        new LongRunningTransactionCheck(findings),
        new TransactionIndexCheck(findings),
        new SnapshotCheck(findings),
        new ProducerEpochCheck(findings),
        new CoordinatorEpochCheck(findings));
  }
}
