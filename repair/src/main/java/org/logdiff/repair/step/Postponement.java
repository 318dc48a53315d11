package org.logdiff.repair.step;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.cli.compare.script.RepairPlan;
import org.logdiff.cli.compare.script.Step;
import org.logdiff.cli.compare.script.Task;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Run;
import org.logdiff.repair.run.Stop;

/** The partitions that this run does not finish, while it repairs the others. */
final class Postponement {
  private static final String POSTPONED = "postponed";

  private final Run run;

  /** No step is done for them, except that their topics are paused. */
  private final Set<TopicPartition> postponed = new LinkedHashSet<>();

  /** Their repair waits for the plan's question. */
  private final Set<TopicPartition> waiting = new HashSet<>();

  private final List<String> reasons = new ArrayList<>();
  private boolean hasHeldBack;

  Postponement(Run run) {
    this.run = run;
    waiting.addAll(run.plan.rounds().waitingForAnswer());
  }

  Set<TopicPartition> postponed() {
    return postponed;
  }

  Set<TopicPartition> waiting() {
    return waiting;
  }

  /** Whether an answer of this run has left partitions out, so that a step is not done for all. */
  boolean hasHeldBack() {
    return hasHeldBack;
  }

  /** For the end of the run. */
  List<String> reasons() {
    return List.copyOf(reasons);
  }

  boolean isFinished(TopicPartition partition) {
    return !postponed.contains(partition) && !waiting.contains(partition);
  }

  /** A topic stays paused for a single unfinished partition. */
  boolean isFinished(String topic) {
    return Stream.concat(postponed.stream(), waiting.stream())
        .noneMatch(each -> each.topic().equals(topic));
  }

  /** Empty if the step has only postponed partitions. */
  Optional<Step> without(Step step) {
    boolean resumes =
        EnumSet.of(
                Task.RESUME_COMPACTION,
                Task.RESUME_AFTER_MARKER,
                Task.RESUME_AFTER_MARKER_AND_COMPARISON,
                Task.RESUME_RECONCILIATION)
            .contains(step.task());
    if (postponed.isEmpty() || step.namesNothing()) {
      return Optional.of(step);
    }
    return Optional.of(
            step.only(each -> !postponed.contains(each), topic -> !resumes || isFinished(topic)))
        .filter(rest -> !rest.namesNothing());
  }

  /**
   * This run goes on without these partitions, and the next run does its steps again for them. That
   * cannot be done with a step that starts a broker.
   */
  void hold(List<TopicPartition> partitions, String because) {
    String repair = "the repair of " + Lists.names(partitions);
    if (!run.plan.rounds().needingAllBrokers().containsAll(partitions)) {
      throw new Stop(repair + " has to wait, because " + because);
    }
    postponed.addAll(partitions);
    hasHeldBack = true;
    reasons.add(repair + ", because " + because);
    run.operator.leaveOut(reasons.getLast());
  }

  /**
   * Once the steps have run for other partitions, this plan's backup and saved values lack the
   * postponed ones. So these stay out of this plan, even when their broker is back.
   */
  void postponeForStoppedBrokers() throws IOException {
    RepairPlan.Rounds rounds = run.plan.rounds();
    postponed.addAll(run.notes().notedPartitions(POSTPONED));
    if (!run.notes().isDone(Verification.COMPARED)) {
      List<TopicPartition> stopped =
          findStopped(Lists.except(rounds.needingAllBrokers(), postponed), rounds.startedBrokers());
      postponed.addAll(stopped);
      if (run.acts() && !postponed.containsAll(rounds.repaired())) {
        run.notes().notePartitions(POSTPONED, stopped);
      }
    }
    if (!postponed.isEmpty()) {
      run.operator.noteOmission();
      reasons.add(
          "the repair of %s, which needs all brokers of the replica list. Check a stopped broker with logdiff start, start it, and %s. If that broker is gone for good, reassign its replicas while a correct replica leads."
              .formatted(
                  Lists.names(postponed),
                  postponed.containsAll(rounds.repaired())
                      ? "run this script again"
                      : "compare again with --plan-script"));
    }
  }

  /** Names and returns the partitions that have a replica on a broker that does not answer. */
  List<TopicPartition> findStopped(List<TopicPartition> partitions, List<Integer> ignoredBrokers) {
    List<Integer> stopped =
        partitions.stream()
            .map(run.picture::of)
            .flatMap(now -> Lists.except(now.replicas(), now.isr()).stream())
            .distinct()
            .filter(broker -> !ignoredBrokers.contains(broker))
            .filter(broker -> run.cluster().logDirs(broker).isEmpty())
            .toList();
    List<TopicPartition> found =
        Lists.those(
            partitions, each -> !Collections.disjoint(run.picture.of(each).replicas(), stopped));
    if (!found.isEmpty()) {
      run.operator.say(
          "A replica of %s is on a broker that does not answer: %s. The script does not reassign such a partition. If a wrong replica is the leader, a clean restart of its broker hands the leadership to another member of the ISR."
              .formatted(
                  Lists.names(found),
                  stopped.stream()
                      .map(broker -> "broker " + broker)
                      .collect(Collectors.joining(", "))));
    }
    return found;
  }
}
