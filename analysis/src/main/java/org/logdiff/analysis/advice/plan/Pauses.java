package org.logdiff.analysis.advice.plan;

import static org.logdiff.analysis.advice.plan.ClusterAction.PAUSE_COMPACTION;
import static org.logdiff.analysis.advice.plan.ClusterAction.PAUSE_RECONCILIATION;
import static org.logdiff.analysis.advice.plan.ClusterAction.RESUME_COMPACTION;
import static org.logdiff.analysis.advice.plan.ClusterAction.RESUME_RECONCILIATION;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.AssessedReplica;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.evidence.replica.BrokerCopy;
import org.logdiff.analysis.report.FindingKind;

/**
 * The part of {@link PlanReview} that pauses compaction wherever the cleaner would make a fault
 * final: after a marker that is written by hand, and over damage. {@code MemoryRecords.filterTo}
 * (Kafka 4.4.0) verifies no checksum, and gives a rewritten batch a valid one.
 */
final class Pauses {
  private final ReviewedSteps steps;
  private final Set<Assessment> rebuilt;

  Pauses(ReviewedSteps steps) {
    this.steps = steps;
    rebuilt =
        steps.targets(action -> action.phase() == Phase.REBUILD).stream()
            .map(Target::assessment)
            .collect(Collectors.toSet());
  }

  void addFor(List<Assessment> partitions) {
    addPauses(partitions);
    // No comparison shows that a marker has the wrong type, whatever the topic was paused for.
    Set<String> marked = topicsOf(steps.targets(Stake.UNCOMPACTED_LOG));
    steps.require(
        RESUME_COMPACTION,
        target -> marked.contains(target.assessment().topic()),
        Precondition.OUTCOME_CONFIRMED);
  }

  private void addPauses(List<Assessment> partitions) {
    Set<String> planned = topicsOf(steps.targets(action -> action.type() == PAUSE_COMPACTION));
    List<Target> damaged = toPause(partitions.stream().filter(this::mayCleanerMeetDamage));
    List<Target> marked =
        toPause(steps.targets(Stake.UNCOMPACTED_LOG).stream().map(Target::assessment));
    if (damaged.isEmpty() && marked.isEmpty()) {
      return;
    }
    pause(Stream.concat(damaged.stream(), marked.stream()).toList(), !damaged.isEmpty());

    // The planner ends its own pauses, and the next round ends those of a repair that waits for an
    // answer.
    Set<String> ended = topicsOf(steps.targets(action -> action.phase().needsAnotherRun()));
    ended.addAll(planned);
    resume(damaged, ended, Phase.FINISH, List.of(Precondition.COMPARISON_CLEAN));
    ended.addAll(topicsOf(damaged));
    resume(
        marked,
        ended,
        Phase.REMARKS,
        List.of(Precondition.ALL_REPLICAS_IN_ISR, Precondition.OUTCOME_CONFIRMED));
  }

  /** A plan has one pause, at the earliest point at which any topic needs it. */
  private void pause(List<Target> needed, boolean isForDamage) {
    int marker = steps.first(Stake.UNCOMPACTED_LOG);
    int index =
        Math.min(
            marker,
            steps.first(step ->
                step.actions().get(0).type() == PAUSE_COMPACTION
                    || (isForDamage && step.phase().compareTo(Phase.DECIDE) >= 0)));
    List<Target> paused = new ArrayList<>(steps.takeAfter(index, PAUSE_COMPACTION));
    paused.addAll(needed);
    List<Target> managed = new ArrayList<>(steps.takeAfter(index, PAUSE_RECONCILIATION));
    Set<String> held = topicsOf(steps.targets(action -> action.type() == PAUSE_RECONCILIATION));
    managed.addAll(underStrimzi(without(needed, held)));
    if (index == marker && index < steps.size()) {
      steps.addPrecaution(index, PAUSE_RECONCILIATION, null, managed);
      steps.addPrecaution(index, PAUSE_COMPACTION, null, paused);
    } else {
      steps.add(index, PAUSE_COMPACTION, Phase.PRESERVE, paused);
      steps.add(index, PAUSE_RECONCILIATION, Phase.PAUSE_OPERATOR, managed);
    }
  }

  private void resume(
      List<Target> paused, Set<String> ended, Phase phase, List<Precondition> checks) {
    List<Target> resumed =
        without(paused, ended).stream().map(each -> each.requiring(checks)).toList();
    int index = steps.size();
    while (index > 0 && steps.get(index - 1).phase().compareTo(phase) >= 0) {
      index--;
    }
    steps.add(index, RESUME_RECONCILIATION, phase, underStrimzi(resumed));
    steps.add(index, RESUME_COMPACTION, phase, resumed);
  }

  /** A stopped broker runs no cleaner, and its files are repaired before it starts. */
  private boolean mayCleanerMeetDamage(Assessment partition) {
    return partition.findings(FindingKind.DAMAGED_BATCH).stream()
        .filter(finding -> partition.isCompared() || !finding.mayBeOfIncompleteCopy())
        .flatMap(finding -> partition.replica(finding.replica()).stream())
        .distinct()
        .anyMatch(replica -> !staysStopped(partition, replica));
  }

  /** No broker may be running that could take the pause. A rebuild needs one anyway. */
  private boolean staysStopped(Assessment partition, AssessedReplica replica) {
    boolean isRebuilt = rebuilt.contains(partition);
    return partition.isAboutToStart(replica)
        || (!isRebuilt
            && (partition.isStopped(replica)
                || partition.placement().isOffline()
                || partition.placement().areAllStopped()
                || partition.placement().presenceOf(replica.broker()) == BrokerCopy.Presence.DOWN));
  }

  private static List<Target> toPause(Stream<Assessment> partitions) {
    return partitions
        .filter(each -> each.topicPartition().isPresent() && !each.isMetadataLog())
        .filter(each -> each.mayBeCompacted() && !each.isCompactionPaused())
        .map(each -> Target.of(each, each.findings(FindingKind.DAMAGED_BATCH)))
        .toList();
  }

  private static List<Target> without(List<Target> targets, Set<String> topics) {
    return targets.stream().filter(each -> !topics.contains(each.assessment().topic())).toList();
  }

  private static List<Target> underStrimzi(List<Target> targets) {
    return targets.stream().filter(each -> each.assessment().isUnderStrimzi()).toList();
  }

  private static Set<String> topicsOf(List<Target> targets) {
    return targets.stream()
        .map(each -> each.assessment().topic())
        .collect(Collectors.toCollection(HashSet::new));
  }
}
