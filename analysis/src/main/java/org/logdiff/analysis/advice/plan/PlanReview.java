package org.logdiff.analysis.advice.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.assess.ClusterIsrs;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;

/**
 * The one pass over a finished plan. Before each step that can end a transaction or remove a
 * record, it puts a save of that step's {@link Stake}, unless a {@link SaveException} applies. It
 * does not ask what the diagnosis believes. It also refuses a command that would change the files
 * of a running broker.
 */
public final class PlanReview {

  private final ReviewedSteps steps;
  private final List<Assessment> partitions;

  private PlanReview(List<Plan.Step> draft, List<Assessment> examined) {
    steps = new ReviewedSteps(draft);
    partitions =
        Stream.concat(
                examined.stream(), steps.targets(action -> true).stream().map(Target::assessment))
            .distinct()
            .toList();
  }

  /**
   * @throws IllegalStateException if a step destroys, and neither list has its type
   */
  static List<Plan.Step> of(List<Plan.Step> draft, List<Assessment> examined, ClusterIsrs isrs) {
    draft.stream()
        .flatMap(Plan.Step::withAlternatives)
        .map(Action::type)
        .forEach(PlanReview::requireListed);
    if (draft.isEmpty()
        && examined.stream()
            .allMatch(
                each -> each.findings().isEmpty() && each.facts().command().open().isEmpty())) {
      return List.of();
    }
    PlanReview review = new PlanReview(DamageGuard.appliedTo(draft), examined);
    review.saveReplicas();
    review.saveEndedRecords();
    review.saveOpenRecords();
    review.saveUnrepairedLogs();
    review.saveLogTails();
    review.saveGroupOffsets();
    new Pauses(review.steps).addFor(review.partitions);
    review.saveBeforeUnplannedStart(); // after the pauses, which need running brokers too
    return PlannedStops.addedTo(review.steps.toList(), isrs);
  }

  /**
   * The same for the steps of {@code export} and {@code salvage}. These commands do not read a
   * broker's other partitions, so no start is exempt. The saves for a start follow the stop,
   * because after the replacement they could copy the whole salvaged log.
   */
  static List<RescuePlan.Step> ofRescue(List<RescueStep> draft) {
    List<List<RescuePlan.Save>> saves = new ArrayList<>();
    List<RescuePlan.Save> forStart = null;
    for (RescueStep step : draft) {
      List<RescuePlan.Save> own = new ArrayList<>();
      saves.add(own);
      boolean starts = Stake.LOG_TAILS.isRaisedBy(step);
      if (step.causesStop() || (starts && forStart == null)) {
        forStart = own;
      }
      if (starts) {
        Nodes hosts = step.started().orElseThrow();
        forStart.add(new RescuePlan.Save(Note.SAVE_OPEN_RECORDS, hosts));
        forStart.add(new RescuePlan.Save(Note.KEEP_UNCOMMITTED_TAIL, hosts));
      }
      if (Stake.REPLICAS.isRaisedBy(step)) {
        own.add(new RescuePlan.Save(ClusterAction.SAVE_COPIES, null));
      }
    }
    return IntStream.range(0, draft.size())
        .mapToObj(i -> new RescuePlan.Step(saves.get(i).stream().distinct().toList(), draft.get(i)))
        .toList();
  }

  /**
   * Lets a command move, remove or edit Kafka's files only where the step has stopped the broker,
   * and has not started it again.
   *
   * @param before the step's operations that precede the command
   * @param hosts the brokers on which the command runs
   * @throws IllegalStateException if one of them may be running
   */
  public static void requireStopped(String stepId, List<Operation> before, Nodes hosts) {
    boolean isStopped = false;
    for (Operation operation : before) {
      if (operation.type() == Operation.Type.STOP) {
        isStopped |= operation.nodes().include(hosts);
      } else if (operation.starts()) {
        isStopped = false;
      }
    }
    if (!isStopped) {
      throw new IllegalStateException(
          "the step " + stepId + " changes the files of a broker that may be running");
    }
  }

  /**
   * The same for an action. One that must not stop its broker has the operator check that the
   * broker is down.
   *
   * @param hosts null for the action's own broker
   */
  public static void requireStopped(Action action, List<Operation> before, Nodes hosts) {
    Nodes own = Operations.nodesOf(action);
    List<Operation> all = new ArrayList<>(before);
    if (action.stop().isEmpty() && action.preconditions().contains(Precondition.BROKER_STOPPED)) {
      all.add(0, Operation.Type.STOP.of(own));
    }
    requireStopped(action.type().id(), all, hosts == null ? own : hosts);
  }

  static void requireListed(ActionType type) {
    if (type.effect() == ActionType.Effect.DESTROYS
        && !Stake.isListed(type)
        && !SaveException.covers(type)) {
      throw new IllegalStateException(
          "the step " + type.id() + " can destroy records, and has no save");
    }
  }

  private void saveReplicas() {
    for (int i = 0; i < steps.size(); i++) {
      Set<String> copied = copiedUpTo(i);
      List<Target> unsaved =
          steps
              .get(i)
              .withAlternatives()
              .flatMap(action -> Stake.REPLICAS.in(action).stream())
              .filter(target -> !copied.contains(target.partition()))
              .map(Target::toSave)
              .toList();
      steps.add(
          Math.min(i, steps.first(step -> step.phase().compareTo(Phase.PRESERVE) >= 0)),
          ClusterAction.SAVE_COPIES,
          Phase.PRESERVE,
          unsaved);
    }
  }

  /** The cleaner does not wait for the step that corrects these records. */
  private void saveEndedRecords() {
    List<Target> ended =
        steps.targets(Stake.ENDED_RECORDS).stream()
            .map(target ->
                Target.of(
                    target.assessment(),
                    target.findings().stream()
                        .filter(each -> !each.detail().marker().isTransactionGone())
                        .toList()))
            .filter(target -> !target.findings().isEmpty())
            .toList();
    int index = steps.first(Stake.ENDED_RECORDS);
    if (ended.stream().map(Target::partition).allMatch(copiedUpTo(index)::contains)) {
      steps.addPrecaution(index, Note.SAVE_WRONG_OUTCOMES, null, ended);
    } else {
      // A producer's next marker comes sooner than the cleaner.
      int hold = steps.first(step -> step.actions().get(0).type() == Note.HOLD_PRODUCER);
      steps.add(
          hold < index ? hold + 1 : afterWarnings(),
          Note.SAVE_WRONG_OUTCOMES,
          Phase.KEEP_STOPPED,
          ended);
    }
  }

  /**
   * One save serves all steps. A start lets the coordinators end any open transaction. So does mere
   * waiting, and a save that has to beat a timeout is a step of its own.
   */
  private void saveOpenRecords() {
    List<Target> open =
        new ArrayList<>(steps.targets(Stake.OPEN_RECORDS).stream().map(Target::toSave).toList());
    int index = steps.first(Stake.OPEN_RECORDS);
    int start = steps.first(Stake.LOG_TAILS);
    if (start < steps.size()) {
      Set<String> copied = copiedUpTo(start);
      openTransactions(detail -> true)
          .filter(each -> !copied.contains(each.partition()))
          .forEach(open::add);
      index = Math.min(index, start);
    }
    if (open.addAll(openTransactions(FindingDetail::mayTimeOut).toList())) {
      steps.add(afterWarnings(), Note.SAVE_OPEN_RECORDS, Phase.KEEP_STOPPED, open);
    } else {
      steps.addPrecaution(index, Note.SAVE_OPEN_RECORDS, null, open);
    }
  }

  private Stream<Target> openTransactions(Predicate<FindingDetail> which) {
    return partitions.stream()
        .map(partition ->
            new Target(
                partition,
                null,
                partition.findings().stream()
                    .filter(each ->
                        (each.detail().open().wasOutcomeSought() || each.detail().mayTimeOut())
                            && which.test(each.detail()))
                    .toList(),
                partition.facts().command().open().stream()
                    .filter(each -> which.test(each.detail()))
                    .map(PartitionFacts.OpenTransaction::firstOffset)
                    .toList(),
                List.of(),
                List.of()))
        .filter(target -> target.details().findAny().isPresent());
  }

  /** The index after the first checks and the bans on starts, which take no time. */
  private int afterWarnings() {
    return steps.first(step ->
        step.phase() != Phase.CHECK_FIRST
            && !Set.of(ClusterAction.KEEP_STOPPED, Note.SIMULATE_ALL_STARTS)
                .contains(step.actions().get(0).type()));
  }

  /**
   * A broker starts with all its partitions, also with those for which the plan keeps it stopped.
   */
  private void saveUnrepairedLogs() {
    int index = steps.first(Stake.UNREPAIRED_LOGS);
    if (index < steps.size()) {
      steps.addPrecaution(
          index,
          Note.COPY_BEFORE_ELECTION,
          null,
          Stream.concat(
                  steps.targets(Stake.UNREPAIRED_LOGS).stream(),
                  steps.targets(action -> action.type() == ClusterAction.KEEP_STOPPED).stream())
              .filter(target -> target.assessment().topicPartition().isPresent())
              .map(Target::toSave)
              .toList());
    }
  }

  /** The save takes all partitions of a broker, so each broker needs it once. */
  private void saveLogTails() {
    List<Broker> saved = new ArrayList<>();
    boolean areAllSaved = false;
    for (int i = 0; i < steps.size(); i++) {
      List<Action> starts =
          steps.get(i).actions().stream()
              .filter(action -> !Stake.LOG_TAILS.in(action).isEmpty())
              .toList();
      List<Broker> started = Operations.startedBy(starts);
      if (starts.isEmpty() || areAllSaved || (!started.isEmpty() && saved.containsAll(started))) {
        continue;
      }
      List<LogTails> tails = tailsAtStake(starts.get(0), started, copiedUpTo(i));
      if (!tails.isEmpty()) {
        boolean isOfOne = started.size() == 1 && tails.stream().noneMatch(LogTails::awaitElection);
        steps.addPrecaution(
            i,
            Note.KEEP_UNCOMMITTED_TAIL,
            isOfOne ? started.get(0) : null,
            tails.stream().map(each -> Target.of(each.partition(), List.of())).toList());
        saved.addAll(started);
        areAllSaved = started.isEmpty();
      }
    }
  }

  /**
   * Whoever finds the cluster down at a step starts all brokers. That start is not simulated, and
   * concerns the replicas and partitions that were not given too, so no exception applies.
   */
  private void saveBeforeUnplannedStart() {
    int planned =
        steps.first(step -> step.inOrder().stream().anyMatch(PlanReview::providesForStart));
    for (int i = 0; i < planned; i++) {
      List<Target> targets =
          steps.get(i).inOrder().stream()
              .filter(NeededStarts::takesBrokersForRunning)
              .flatMap(action -> action.assessments().stream())
              .filter(
                  each -> each.mayClusterBeDown() && new LogTails(each, List.of()).areConcerned())
              .map(each -> Target.of(each, List.of()).alsoRequiring(Precondition.START_SIMULATED))
              .toList();
      if (!targets.isEmpty()) {
        // A backup and a question about keys can read from the cluster too.
        int index = Math.min(i, steps.first(step -> step.phase().compareTo(Phase.PRESERVE) >= 0));
        steps.addPrecaution(index, Note.KEEP_UNCOMMITTED_TAIL, null, targets);
        return;
      }
    }
  }

  private static boolean providesForStart(Action action) {
    return (action.type() == Note.KEEP_UNCOMMITTED_TAIL && action.isPrecaution())
        || action.operations().stream().anyMatch(Operation::starts);
  }

  private List<LogTails> tailsAtStake(Action start, List<Broker> started, Set<String> copied) {
    List<LogTails> known =
        partitions.stream()
            .map(each -> new LogTails(each, started))
            .filter(LogTails::areConcerned)
            .toList();
    List<LogTails> atStake =
        known.stream().filter(each -> SaveException.ofStart(each, copied).isEmpty()).toList();
    // If no replicas were compared, the broker's other partitions may have records that the start
    // truncates. So their tails are saved, although no known partition is at stake.
    boolean isBlind =
        known.stream()
            .map(LogTails::partition)
            .noneMatch(each -> each.isCompared() || each.hasOneReplica());
    return atStake.isEmpty() && isBlind
        ? List.of(new LogTails(start.assessments().get(0), started))
        : atStake;
  }

  private void saveGroupOffsets() {
    steps.addPrecaution(
        steps.first(Stake.GROUP_OFFSETS),
        Note.CHECK_GROUP_OFFSETS,
        null,
        steps.targets(Stake.GROUP_OFFSETS).stream()
            .map(each -> Target.of(each.assessment(), List.of()))
            .toList());
  }

  /** The partitions of which all replicas are copied before the actions of a step. */
  private Set<String> copiedUpTo(int index) {
    return steps
        .targetsUpTo(
            index,
            action ->
                action.type() == ClusterAction.SAVE_COPIES
                    || action.type() == Note.COPY_BEFORE_ELECTION)
        .stream()
        .map(Target::partition)
        .collect(Collectors.toSet());
  }
}
