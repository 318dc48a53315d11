package org.logdiff.analysis.advice.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.diagnosis.assess.ReportedSettings;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.analysis.report.Coverage;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.Premises;
import org.logdiff.analysis.report.ReplicaEvidence;
import org.logdiff.analysis.report.Verdict;

/**
 * Plans for partitions of which only the metadata was observed. The pause is that of the other
 * plans, so a later comparison recognises it and can undo it.
 */
public final class OutagePlanner {
  /**
   * One observed partition.
   *
   * @param topicId null if unknown
   * @param lags by name, the compaction lags of the topic when it is not paused; null if the
   *     topic's settings may not be read
   */
  public record Observed(
      String partition, String topicId, Placement placement, Map<String, String> lags) {}

  private OutagePlanner() {}

  /**
   * @param endangered those with a replica that is running out of time, the most urgent first
   * @param paused those whose compaction is paused
   */
  public static <R> Result<R> resultOf(R report, List<Observed> endangered, List<Observed> paused) {
    List<Plan.Step> steps = new ArrayList<>();
    List<Assessment> toPause = endangered.stream().map(OutagePlanner::assess).toList();
    List<Assessment> toResume = paused.stream().map(OutagePlanner::assess).toList();
    add(ClusterAction.PAUSE_RECONCILIATION, underStrimzi(toPause), steps);
    add(ClusterAction.PAUSE_COMPACTION, toPause, steps);
    add(ClusterAction.RESUME_COMPACTION, toResume, steps);
    add(ClusterAction.RESUME_RECONCILIATION, underStrimzi(toResume), steps);
    return new Result<>(report, List.of(), List.of(), List.of(), Plan.of(steps, List.of()));
  }

  private static List<Assessment> underStrimzi(List<Assessment> partitions) {
    return partitions.stream().filter(Assessment::isUnderStrimzi).toList();
  }

  private static void add(ClusterAction type, List<Assessment> partitions, List<Plan.Step> steps) {
    List<Precondition> preconditions = new ArrayList<>(type.preconditions());
    if (type == ClusterAction.RESUME_COMPACTION) { // no earlier step waits for the absent replica
      preconditions.add(0, Precondition.ALL_REPLICAS_IN_ISR);
    }
    List<Target> targets =
        partitions.stream()
            .map(each -> new Target(each, null, List.of(), List.of(), List.of(), preconditions))
            .toList();
    if (!targets.isEmpty()) {
      steps.add(new Plan.Step(List.of(new Action(type, type.phase(), null, targets)), List.of()));
    }
  }

  private static Assessment assess(Observed observed) {
    List<ReplicaEvidence.Setting> settings = new ArrayList<>();
    List<NotExamined> unread = new ArrayList<>();
    if (observed.lags() == null) {
      unread.add(new NotExamined(null, "the topic's settings", "they may not be read", true));
    } else {
      observed
          .lags()
          .forEach((name, value) ->
              settings.add(
                  ReportedSettings.withoutHistory(name, value, "set for the topic", true)));
    }
    return Assessment.of(
        new PartitionFacts(
            observed.partition(),
            observed.topicId(),
            List.of(),
            observed.placement(),
            List.of(),
            List.of(),
            Verdict.UNDETERMINED,
            new PartitionFacts.OfComparison(
                null, false, unread, Coverage.NONE, settings, Premises.NONE),
            PartitionFacts.OfCommand.NONE,
            SlimCopies.none()));
  }
}
