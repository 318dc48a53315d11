package org.logdiff.analysis.diagnosis.compare.finding;

import java.util.List;
import java.util.stream.IntStream;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.compare.evidence.LongOutages;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.report.NotExamined;

/**
 * Finds the replicas whose long outage no compared replica can check. Only a replica that was in
 * the ISR meanwhile, and still has its whole log, shows which keys were deleted then. Damage on one
 * replica casts no doubt on two others.
 */
public final class UncheckedOutages {
  private UncheckedOutages() {}

  /** Comes after the findings about the log starts. */
  public static List<NotExamined> notes(PartitionContext context, PartitionDraft draft) {
    List<Replica> whole =
        IntStream.range(0, context.replicas().size())
            .filter(r -> context.ranges().get(r).unknown().isEmpty())
            .mapToObj(context.replicas()::get)
            .filter(replica -> !lacksBeginning(replica, draft))
            .toList();
    List<Replica> witnesses = whole.size() == 1 ? whole : context.replicas();
    if (!LongOutages.wereAllAway(draft.topicPartition(), context.cluster(), witnesses)) {
      return List.of();
    }
    String why =
        "it was out of the ISR for longer than delete.retention.ms, and "
            + (whole.size() == 1
                ? "each other compared replica lacks a part of its log"
                : "so were the other compared replicas, at the same time");
    return witnesses.stream()
        .map(replica ->
            new NotExamined(replica.name(), "whether it has missed a deletion", why, true)
                .withCause(NotExamined.Cause.UNCHECKED_OUTAGE))
        .toList();
  }

  private static boolean lacksBeginning(Replica replica, PartitionDraft draft) {
    return draft.findings().stream()
        .anyMatch(each -> replica.name().equals(each.replica()) && KindTable.lacksBeginning(each));
  }
}
