package org.logdiff.analysis.plan;

import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.assess.Broker;
import org.logdiff.analysis.assess.Detail;
import org.logdiff.analysis.assess.Detail.Fact;
import org.logdiff.analysis.assess.PartitionFacts;
import org.logdiff.analysis.transaction.health.Outlook;
import org.logdiff.analysis.transaction.listing.ListedReplica;
import org.logdiff.analysis.transaction.listing.TransactionsReport;
import org.logdiff.analysis.transaction.survey.BlockedPartition;
import org.logdiff.analysis.transaction.survey.SurveyReport;

/**
 * The results of {@code txns}. An open transaction gets the same steps as it gets in {@code check}.
 */
public final class OpenTransactionResults {
  private OpenTransactionResults() {}

  public static Result<TransactionsReport> of(TransactionsReport report) {
    if (report.fates().open().isEmpty()) {
      return Results.of(report, List.of());
    }
    ListedReplica replica = report.replica().orElseThrow();
    BlockedPartition blocked =
        new BlockedPartition(
            report.partition().orElseThrow(),
            replica.directory(),
            List.of(new Broker(replica.name(), replica.nodeId().orElse(null))),
            List.of(),
            report.placement(),
            replica.logEndOffset(),
            report.fates().open(),
            null);
    return Results.of(report, partitions(List.of(blocked)));
  }

  public static Result<SurveyReport> of(SurveyReport report) {
    return Results.of(report, partitions(report.blocked()));
  }

  /** If any transaction is stuck, the plan has no step that waits for the running ones. */
  private static List<PartitionResult> partitions(List<BlockedPartition> all) {
    boolean isAnyStuck = all.stream().anyMatch(blocked -> blocked.worst().isStuck());
    List<PartitionResult> partitions = new ArrayList<>();
    for (BlockedPartition blocked : all) {
      List<PartitionFacts.OpenTransaction> open =
          blocked.open().stream()
              .map(
                  outlook ->
                      new PartitionFacts.OpenTransaction(
                          outlook.data().firstOffset(), detail(outlook, blocked)))
              .filter(each -> !(isAnyStuck && each.detail().has(Fact.MAY_BE_RUNNING)))
              .toList();
      if (!open.isEmpty()) {
        PartitionFacts facts =
            PartitionFacts.ofDirectory(
                blocked.partition(),
                blocked.heldOn().get(0),
                blocked.directory(),
                List.of(),
                blocked.placement());
        partitions.add(Planner.resultOf(facts.withOpen(open)));
      }
    }
    return partitions;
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
