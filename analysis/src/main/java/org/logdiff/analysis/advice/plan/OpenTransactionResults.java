package org.logdiff.analysis.advice.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.diagnosis.transaction.health.Outlook;
import org.logdiff.analysis.diagnosis.transaction.survey.BlockedPartition;
import org.logdiff.analysis.diagnosis.transaction.survey.SurveyReport;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.analysis.transaction.listing.ListedReplica;
import org.logdiff.analysis.transaction.listing.TransactionsReport;
import org.logdiff.format.disk.EvidenceView;

/**
 * The results of {@code txns}. An open transaction gets the same steps as it gets in {@code check}.
 */
public final class OpenTransactionResults {
  private OpenTransactionResults() {}

  public static Result<TransactionsReport> of(EvidenceView view, TransactionsReport report) {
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
    return Results.of(report, partitions(view, List.of(blocked)));
  }

  public static Result<SurveyReport> of(EvidenceView view, SurveyReport report) {
    return Results.of(report, partitions(view, report.blocked()));
  }

  /**
   * If any transaction is stuck or joined, the plan has no step that waits for the running ones.
   */
  private static List<PartitionResult> partitions(EvidenceView view, List<BlockedPartition> all) {
    boolean isAnyStuck =
        all.stream()
            .anyMatch(blocked ->
                blocked.worst().isStuck() || blocked.open().stream().anyMatch(Outlook::isJoined));
    Predicate<Outlook> isNotAwaited =
        outlook -> isAnyStuck && outlook.waiting() == Outlook.Waiting.HELPS;
    List<PartitionResult> partitions = new ArrayList<>();
    for (BlockedPartition blocked : all) {
      List<PartitionFacts.OpenTransaction> open =
          blocked.open().stream()
              .filter(outlook -> !outlook.isYoung())
              .filter(outlook -> !isNotAwaited.test(outlook) || outlook.losesRecordsAtTimeout())
              .map(outlook ->
                  new PartitionFacts.OpenTransaction(
                      outlook.data().producerId(),
                      outlook.data().firstOffset(),
                      outlook
                          .detail(!blocked.notHeldOn().isEmpty(), blocked.isOnAllReplicas())
                          .with(it -> it.open.isNotAwaited = isNotAwaited.test(outlook))))
              .toList();
      if (!open.isEmpty()) {
        PartitionFacts facts =
            PartitionFacts.ofDirectory(
                SlimCopies.of(view),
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
}
