package org.logdiff.analysis.advice.plan;

import static org.logdiff.analysis.advice.plan.ClusterAction.CATCH_UP;
import static org.logdiff.analysis.advice.plan.ClusterAction.REBUILD_BY_REASSIGNMENT;
import static org.logdiff.analysis.advice.plan.ClusterAction.REBUILD_ON_DISK;
import static org.logdiff.analysis.advice.plan.ClusterAction.START_BROKER;
import static org.logdiff.analysis.advice.plan.ClusterAction.WRITE_TOMBSTONES;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Application;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.report.Finding;

/**
 * Makes one plan of what the partitions need: those that need the same of the same broker share an
 * action, so that there is one reassignment or one restart for each broker.
 */
public final class Planner {
  private final List<Action> actions;

  private final FirstStarts starts;

  private final Map<Application, ApplicationQuestion> questions;

  private Planner(List<Action> ofPartitions, List<Assessment> partitions) {
    questions = ApplicationQuestion.in(ofPartitions, partitions);
    actions =
        untilStartsAreSimulated(
            TailCopies.whereNeeded(
                merged(UnseenReplicaSteps.withoutPauseOfStoppedCluster(ofPartitions))));
    starts = new FirstStarts(actions);
  }

  /** Assesses a partition, and decides what it needs. */
  public static PartitionResult resultOf(PartitionFacts facts) {
    Assessment assessment = Assessment.of(facts);
    List<Action> actions =
        List.copyOf(
            UnseenReplicaSteps.addedTo(new PartitionPlanner(assessment).actions(), assessment));
    return new PartitionResult(assessment, actions, of(actions, List.of(assessment)));
  }

  /** Merges the actions that the partitions need. */
  public static Plan of(List<PartitionResult> partitions) {
    return partitions.size() == 1
        ? partitions.get(0).plan()
        : of(
            partitions.stream().flatMap(partition -> partition.actions().stream()).toList(),
            partitions.stream().map(PartitionResult::assessment).toList());
  }

  private static Plan of(List<Action> actions, List<Assessment> partitions) {
    if (actions.isEmpty()) {
      return Plan.of(List.of(), partitions);
    }
    List<Action> needed =
        StartOrder.addedTo(KeySteps.savingAll(SharedProducers.keptRunningIn(actions)), partitions);
    return new Planner(UntilAnswered.of(needed), partitions).plan(needed, partitions);
  }

  private Stream<Action> byApplication(Action action) {
    return action.type() != ClusterAction.ASK_ABOUT_APPLICATIONS
        ? Stream.of(action)
        : action.assessments().stream()
            .flatMap(each -> each.application().stream())
            .distinct()
            .map(questions::get)
            .map(action::asking);
  }

  /**
   * In a cluster that is down, the plan of {@code start} changes what any later step would find.
   */
  private static List<Action> untilStartsAreSimulated(List<Action> actions) {
    Optional<Action> simulation =
        actions.stream().filter(action -> action.type() == Note.SIMULATE_ALL_STARTS).findFirst();
    if (simulation.isEmpty()
        || simulation.get().assessments().stream()
            .noneMatch(each -> each.placement().isOffline())) {
      return actions;
    }
    List<Action> kept = new ArrayList<>(actions);
    kept.removeIf(action ->
        action.type() == Note.SIMULATE_ALL_STARTS
            || action.phase().compareTo(Phase.COPY_LOG_TAILS) > 0);
    if (kept.stream().noneMatch(action -> action.phase() == Phase.COPY_LOG_TAILS)) {
      kept.add(
          new Action(
              Note.SIMULATE_ALL_STARTS, Phase.COPY_LOG_TAILS, null, simulation.get().targets()));
    }
    return kept;
  }

  private static List<Action> merged(List<Action> actions) {
    Map<String, List<Action>> alike = new LinkedHashMap<>();
    for (Action action : actions) {
      String key = action.phase().name() + " " + action.type().name() + " " + nameOf(action);
      alike.computeIfAbsent(key, any -> new ArrayList<>()).add(action);
    }
    return alike.values().stream()
        .map(same ->
            new Action(
                same.get(0).type(),
                same.get(0).phase(),
                same.get(0).broker(),
                same.stream().flatMap(action -> action.targets().stream()).toList()))
        .toList();
  }

  private static String nameOf(Action action) {
    return action.broker() == null ? "" : action.broker().name();
  }

  private Plan plan(List<Action> needed, List<Assessment> partitions) {
    List<Action> sorted = new ArrayList<>(EarlyStarts.fitted(actions));
    sorted.replaceAll(action ->
        action.phase() == Phase.MOVE_LEADERSHIP
            ? action.after(starts.started(), starts.leftStopped())
            : action);
    leaveOutWhereNoMoveIsPossible(sorted);
    List<Action> rebuilds = List.copyOf(sorted);
    sorted.removeIf(
        action -> action.type() == START_BROKER && isRebuilt(action.broker(), rebuilds));
    // A broker starts with all its partitions, and so only once they are all ready for that.
    sorted.removeIf(action -> action.type() == CATCH_UP && starts.staysStopped(action.broker()));
    sorted.removeIf(action ->
        action.type() == ClusterAction.KEEP_STOPPED && !starts.staysStopped(action.broker()));
    yieldToStoppedBrokers(sorted);
    for (Action widening : actions) {
      if (widening.type() == ClusterAction.WIDEN_ISR) {
        sorted.remove(widening);
        new AbsentBrokers(actions, starts).stillNeeded(widening).ifPresent(sorted::add);
      }
    }
    // A step that forbids an abort comes before the step that aborts.
    if (sorted.stream().anyMatch(action -> action.type() == ClusterAction.ABORT_TRANSACTION)) {
      boolean isAbortUrgent =
          sorted.stream()
              .anyMatch(action ->
                  action.type() == ClusterAction.ABORT_TRANSACTION
                      && action.phase() == Phase.DECIDE);
      Phase before = isAbortUrgent ? Phase.KEEP_STOPPED : Phase.DECIDE;
      moveTo(before, Note.LIST_TRANSACTIONS, sorted);
    }
    // A job is restored, and its transaction awaited, once its producer may write again.
    if (sorted.stream().anyMatch(action -> action.type() == Note.HOLD_PRODUCER)) {
      moveTo(Phase.DECIDE, Note.WAIT_FOR_TRANSACTION, sorted);
    }
    // No coordinator answers before the brokers run.
    if (sorted.stream().anyMatch(action -> action.type() == Note.START_LEADERS_FIRST)) {
      moveTo(Note.START_LEADERS_FIRST.phase(), Note.ASK_COORDINATOR, sorted);
    }
    // A stopped broker starts only once, so its rebuild stays one step.
    for (Action action : List.copyOf(sorted)) {
      if (action.type() == REBUILD_BY_REASSIGNMENT && !starts.staysStopped(action.broker())) {
        sorted.remove(action);
        sorted.addAll(byConfirmation(action));
      }
    }
    sorted.addAll(WaitingRepairs.of(needed, sorted));
    sorted.sort(
        Comparator.comparing(Action::phase)
            .thenComparing(action -> action.type().getClass().getName())
            .thenComparingInt(action -> ((Enum<?>) action.type()).ordinal())
            // A stopped broker that is back lets the ISR do without the next one.
            .thenComparing(action -> !starts.staysStopped(action.broker()))
            .thenComparing(Planner::isUnconfirmedRebuild)
            .thenComparing(Planner::nameOf));
    List<Plan.Step> steps = new ArrayList<>();
    for (int i = 0; i < sorted.size(); ) {
      Action first = sorted.get(i);
      List<Action> together =
          sorted.subList(i, sorted.size()).stream()
              .takeWhile(action -> isOneStep(first, action))
              .map(action -> ReplicaOrders.after(steps, action))
              .toList();
      steps.add(
          first.type() == REBUILD_BY_REASSIGNMENT
              ? rebuild(first)
              : new Plan.Step(
                  together.stream().flatMap(this::byApplication).toList(), alternatives(first)));
      i += together.size();
    }
    return Plan.of(steps, partitions);
  }

  /**
   * A rebuild would empty the only replica that can lead, or copy a wrong leader. So the next
   * comparison plans the repair of such a partition, and its topic stays paused.
   */
  private static void leaveOutWhereNoMoveIsPossible(List<Action> actions) {
    List<Target> waiting =
        actions.stream()
            .filter(action -> action.type() == ClusterAction.MOVE_LEADERSHIP)
            .flatMap(action -> action.targets(Provision.MOVE_AFTER_REPAIR).stream())
            .toList();
    Set<String> partitions = waiting.stream().map(Target::partition).collect(Collectors.toSet());
    Set<String> topics =
        waiting.stream().map(each -> each.assessment().topic()).collect(Collectors.toSet());
    actions.replaceAll(action -> {
      Predicate<Target> waits =
          action.type() == ClusterAction.RESUME_COMPACTION
                  || action.type() == ClusterAction.RESUME_RECONCILIATION
              ? target -> topics.contains(target.assessment().topic())
              : target ->
                  (action.type() == REBUILD_BY_REASSIGNMENT
                          || action.type() == ClusterAction.RESTORE_PREFERRED_LEADERS)
                      && partitions.contains(target.partition());
      return action.targets().stream().noneMatch(waits)
          ? action
          : action.only(action.targets().stream().filter(waits.negate()).toList());
    });
    actions.removeIf(action -> action.targets().isEmpty());
  }

  /** The partitions whose fault is proven, and then those whose fault awaits a check. */
  private static List<Action> byConfirmation(Action rebuild) {
    Map<Boolean, List<Target>> parts =
        rebuild.targets().stream().collect(Collectors.partitioningBy(Target::awaitsConfirmation));
    return Stream.of(parts.get(false), parts.get(true))
        .filter(part -> !part.isEmpty())
        .map(rebuild::only)
        .toList();
  }

  private static boolean isUnconfirmedRebuild(Action action) {
    return action.type() == REBUILD_BY_REASSIGNMENT
        && action.targets().stream().allMatch(Target::awaitsConfirmation);
  }

  private static void moveTo(Phase phase, ActionType type, List<Action> actions) {
    actions.replaceAll(action ->
        action.type() == type
            ? new Action(type, phase, action.broker(), action.targets())
            : action);
  }

  /** A transaction that waits for the ISR is no reason to start a broker before its repair. */
  private static void yieldToStoppedBrokers(List<Action> actions) {
    List<Integer> stopped =
        actions.stream()
            .filter(
                action -> action.type() == ClusterAction.KEEP_STOPPED && action.broker() != null)
            .map(action -> action.broker().nodeId())
            .toList();
    for (Action restoring :
        actions.stream().filter(each -> each.type() == Note.RESTORE_ISR).toList()) {
      List<Target> free =
          restoring.targets().stream()
              .filter(target ->
                  target.shortIsrs().stream()
                      .flatMap(isr -> isr.awaited().stream())
                      .noneMatch(stopped::contains))
              .toList();
      actions.remove(restoring);
      if (!free.isEmpty()) {
        actions.add(restoring.only(free));
      }
    }
  }

  private static List<Action> alternatives(Action action) {
    if (action.type() == FileAction.RESTORE_MISSING_FILES) {
      return TailCopies.insteadOfRestoring(action);
    }

    return action.type() == ClusterAction.ELECT_COMPLETE_REPLICA
        ? new TailCopies(action).asAlternative()
        : otherQuestions(action);
  }

  /** Whoever cannot decide each key may answer about a sample, or about the past, instead. */
  private static List<Action> otherQuestions(Action action) {
    List<Action> questions = new ArrayList<>();
    if (action.phase() == Phase.ASK_OWNERS) {
      addAs(
          questions,
          action,
          ClusterAction.ASK_ABOUT_KEYS,
          target -> target.assessment().extraValues().isPresent());
      addAs(questions, action, ClusterAction.DECIDE, target -> target.assessment().awaitsAnswer());
    }
    return questions;
  }

  /** Brokers are rebuilt, and have their files repaired, one after the other. */
  private static boolean isOneStep(Action first, Action other) {
    boolean isForSeveralBrokers =
        first.type() instanceof Note
            || (first.type() instanceof ClusterAction && first.phase() != Phase.REBUILD);
    return other.phase() == first.phase()
        && (other == first
            || first.phase().isOneStep()
            || (isForSeveralBrokers && other.type() == first.type()));
  }

  /** A rebuild on its disk ends with its start. */
  private static boolean isRebuilt(Broker broker, List<Action> actions) {
    return actions.stream()
        .anyMatch(action ->
            action.type() == REBUILD_BY_REASSIGNMENT && nameOf(action).equals(broker.name()));
  }

  /** A reassignment while the broker is stopped repairs nothing: it starts on its old directory. */
  private Plan.Step rebuild(Action byReassignment) {
    Broker broker = byReassignment.broker();
    List<Action> ways = new ArrayList<>();
    if (starts.staysStopped(broker) || byReassignment.has(Provision.BROKER_MAY_BE_STOPPED)) {
      addAs(ways, byReassignment, REBUILD_ON_DISK, target -> true);
    }
    if (starts.mayRun(broker)) {
      ways.addAll(starts.staysStopped(broker) ? 1 : 0, byConfirmation(byReassignment));
      addAs(ways, byReassignment, WRITE_TOMBSTONES, Planner::isRepairedByTombstones);
      addAs(
          ways,
          byReassignment,
          ClusterAction.WRITE_KEYS,
          target ->
              target.assessment().mayBeWritten()
                  && target.preconditions().contains(Precondition.SOURCE_HAS_DECIDED_KEYS));
    }
    addAs(
        ways,
        byReassignment,
        ClusterAction.FINISH_PURGE,
        target -> new ShortReplicas(target.assessment()).mayFinishPurge());
    addAs(ways, byReassignment, FileAction.SALVAGE, Planner::mayBeTheOnlyReplica);
    return new Plan.Step(
        ways.get(0).type() == REBUILD_BY_REASSIGNMENT
            ? new AbsentBrokers(actions, starts).split(byReassignment)
            : ways.subList(0, 1),
        ways.subList(1, ways.size()));
  }

  private static void addAs(
      List<Action> ways, Action rebuild, ActionType type, Predicate<Target> isRepaired) {
    List<Target> targets =
        rebuild.targets().stream()
            .filter(isRepaired)
            .map(target -> target.as(rebuild.type(), type))
            .map(target -> type == WRITE_TOMBSTONES ? ofDeletedKeys(target) : target)
            .toList();
    if (!targets.isEmpty()) {
      ways.add(new Action(type, rebuild.phase(), rebuild.broker(), targets));
    }
  }

  private static Target ofDeletedKeys(Target rebuilt) {
    return new Target(
        rebuilt.assessment(),
        rebuilt.replica(),
        rebuilt.findings().stream().filter(finding -> finding.key() != null).toList(),
        List.of(),
        List.of(),
        rebuilt.preconditions());
  }

  private static boolean isRepairedByTombstones(Target target) {
    Assessment assessment = target.assessment();
    Set<String> deleted =
        assessment.deletedKeys().stream().map(Finding::fingerprint).collect(Collectors.toSet());
    return assessment.mayBeWritten()
        && assessment.keyRepair().isEmpty()
        && !assessment.hasUnlistedFindings()
        && !deleted.isEmpty()
        // What is left open about the replica may be more than these keys.
        && assessment.facts().comparison().notExamined().stream()
            .noneMatch(note -> !note.isRemark() && target.replica().name().equals(note.replica()))
        && assessment.allFindings().stream()
            .filter(finding -> target.replica().name().equals(finding.replica()))
            .filter(finding ->
                KindMeaning.asksWhoIsCorrect(finding)
                    || KindMeaning.of(finding) == KindMeaning.BROKEN_FILES)
            .allMatch(finding -> deleted.contains(finding.fingerprint()));
  }

  private static boolean mayBeTheOnlyReplica(Target target) {
    return !target.assessment().isCompared()
        && !target.assessment().placement().isKnown()
        && FindingActions.areSalvageable(target.findings());
  }
}
