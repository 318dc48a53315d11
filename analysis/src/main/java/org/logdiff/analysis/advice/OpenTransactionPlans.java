package org.logdiff.analysis.advice;

import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.assess.Assessment;
import org.logdiff.analysis.assess.Broker;
import org.logdiff.analysis.assess.Detail;
import org.logdiff.analysis.assess.Detail.Fact;
import org.logdiff.analysis.plan.Plan;
import org.logdiff.analysis.plan.Planner;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.transaction.health.Outlook;
import org.logdiff.analysis.transaction.listing.ListedReplica;
import org.logdiff.analysis.transaction.listing.TransactionsReport;
import org.logdiff.analysis.transaction.survey.BlockedPartition;

/** Plans for open transactions, as for the same finding of {@code check}. */
final class OpenTransactionPlans {
  private OpenTransactionPlans() {}

  static Plan of(TransactionsReport report) {
    if (report.fates().open().isEmpty()) {
      return Plan.NONE;
    }
    ListedReplica replica = report.replica().orElseThrow();
    return of(
        List.of(
            new BlockedPartition(
                report.partition().orElseThrow(),
                replica.directory(),
                List.of(new Broker(replica.name(), replica.nodeId().orElse(null))),
                List.of(),
                report.placement(),
                replica.logEndOffset(),
                report.fates().open(),
                null)));
  }

  /** Beside a transaction that is stuck, waiting for those that run is no step. */
  static Plan of(List<BlockedPartition> all) {
    boolean isAnyStuck = all.stream().anyMatch(blocked -> blocked.worst().isStuck());
    List<Assessment> assessments = new ArrayList<>();
    for (BlockedPartition blocked : all) {
      Broker broker = blocked.heldOn().get(0);
      List<Finding> findings =
          blocked.open().stream()
              .map(
                  outlook ->
                      new FindingBuilder(FindingKind.HANGING_TRANSACTION, "", broker.name(), "")
                          .at(outlook.data().firstOffset())
                          .producerId(outlook.data().producerId())
                          .detail(detail(outlook, blocked))
                          .build())
              .filter(finding -> !(isAnyStuck && finding.detail().has(Fact.MAY_BE_RUNNING)))
              .toList();
      if (!findings.isEmpty()) {
        assessments.add(
            Assessment.ofOne(
                blocked.partition(), broker, blocked.directory(), findings, blocked.placement()));
      }
    }
    return Planner.of(assessments);
  }

  /** An ABORT goes to all replicas, and a rebuild needs one that is not stuck. */
  private static Detail detail(Outlook outlook, BlockedPartition blocked) {
    Detail sought = Detail.of(Fact.OUTCOME_WAS_SOUGHT);
    Detail ended = sought.with(Fact.COMMITTED, Boolean.TRUE.equals(outlook.isCommitted()));
    boolean doReplicasDiffer = !blocked.notHeldOn().isEmpty();
    return switch (outlook.reason()) {
      case LATE_DATA ->
          sought
              .with(Fact.DATA_CAME_LATE, true)
              .with(Fact.MARKER_MAY_BE_ELSEWHERE, doReplicasDiffer);
      case MARKER_MISSED, CLEANER_PASSED, FINISHED ->
          ended.with(Fact.MARKER_WAS_WRITTEN, !blocked.isOnAllReplicas());
      case NOT_RUNNING, FORGOTTEN, TOO_OLD ->
          ended.with(Fact.MARKER_MAY_BE_ELSEWHERE, doReplicasDiffer);
      case NO_TIMEOUT -> sought.with(Fact.HAS_NO_TIMEOUT, true);
      case COORDINATOR_LATE -> ended.with(Fact.COORDINATOR_IS_LATE, true);
      case REPLICAS_DIFFER, ENDED_AFTER_COPY, UNREADABLE, OUTDATED_SNAPSHOT ->
          ended.with(Fact.MARKER_MAY_BE_ELSEWHERE, true);
      case ENTRY_OLDER, NO_ENTRY -> ended.with(Fact.MAY_BE_RUNNING, true);
      case RUNNING, ENDING -> sought.with(Fact.MAY_BE_RUNNING, true);
    };
  }
}
