package org.logdiff.repair.step;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.cli.closing.IncidentFolder;
import org.logdiff.cli.closing.RepairEvent;
import org.logdiff.cli.compare.script.Step;
import org.logdiff.cli.compare.script.Task;
import org.logdiff.repair.cluster.ClusterFailure;
import org.logdiff.repair.run.Arguments;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Operator;
import org.logdiff.repair.run.Rights;
import org.logdiff.repair.run.Run;
import org.logdiff.repair.run.Stop;
import org.logdiff.repair.writer.KeyWriter;

/**
 * The script of {@code --plan-script}: it finishes what an earlier run has left, and does its
 * steps.
 */
final class PlanJob implements Job {
  /**
   * The cluster or an operator can undo these, producers can write more records, and the owners can
   * answer anew, so each run does them again.
   */
  private static final Set<Task> REPEATED =
      EnumSet.of(
          Task.MOVE_LEADERSHIP,
          Task.PAUSE_COMPACTION,
          Task.PAUSE_RECONCILIATION,
          Task.SAVE_TRANSACTIONS,
          Task.SAVE_DISPUTED_VALUES,
          Task.DECIDE_KEYS,
          Task.FINISH_KEYS);

  private static final Set<Task> ONLY_SHOWN =
      EnumSet.of(Task.SHOW, Task.FOR_OWNERS, Task.FOR_OPERATOR);

  /** What the steps before a look may do, so that the leadership can move behind them. */
  private static final Set<Task> BEFORE_LOOK =
      EnumSet.of(
          Task.SHOW,
          Task.PAUSE_RECONCILIATION,
          Task.PAUSE_COMPACTION,
          Task.SAVE_TRANSACTIONS,
          Task.SAVE_TAILS,
          Task.SAVE_COPIES);

  /** These still have work if somebody else has repaired the replicas. */
  private static final Set<Task> CLOSING =
      EnumSet.of(
          Task.COMPARE,
          Task.RESUME_COMPACTION,
          Task.RESTORE_PREFERRED_LEADERS,
          Task.RESUME_RECONCILIATION,
          Task.FOR_OWNERS,
          Task.FOR_OPERATOR,
          Task.FOR_NEXT_ROUND,
          Task.ASK_QUESTION);

  private final Run run;
  private final VanishedTopics vanished;
  private final Set<Path> described = new HashSet<>();
  private Tasks tasks;

  /** The steps that this run has only shown. */
  private final List<Step> shown = new ArrayList<>();

  PlanJob(Run run) {
    this.run = run;
    vanished = new VanishedTopics(run);
    tasks = new Tasks(run);
  }

  @Override
  public void carryOut() throws IOException {
    Arguments arguments = run.arguments;
    if (!arguments.onlyWrites()) {
      if (!arguments.answers().isEmpty() && run.plan.gatedPartitions().isEmpty()) {
        throw new Stop(
            "this plan decides no key, so --decisions would not be read. To correct an earlier repair, add --write-keys with its saved file.");
      }
      if (run.plan.steps().isEmpty()
          && (arguments.address().isEmpty() || !Files.isDirectory(run.variables.stateRoot()))) {
        run.operator.say("There is nothing to do.");
        return;
      }
    }
    if (arguments.address().isEmpty()) {
      run.plan.steps().forEach(this::showWithoutCluster);
      end();
      return;
    }
    run.connect();
    run.openState();
    if (arguments.onlyWrites()) {
      run.log.add(RepairEvent.ONLY_WRITES, "the run carries out no step of the plan");
    } else {
      run.plan.steps().stream()
          .filter(step -> step.task() == Task.FOR_OWNERS)
          .forEach(step -> run.log.add(RepairEvent.FOR_APPLICATIONS, step.title()));
    }
    vanished.forget();
    // A run can be repeated from any point, so it begins again without a topic that has vanished.
    do {
      tasks = new Tasks(run);
      shown.clear();
    } while (!tryOnCluster());
  }

  /** Returns false if a topic has vanished meanwhile. */
  private boolean tryOnCluster() throws IOException {
    try {
      workOnCluster();
      return true;
    } catch (IOException | Stop | ClusterFailure | KafkaException e) {
      if (run.arguments.onlyWrites() || !vanished.explainFailure()) {
        throw e;
      }
      run.log.add("stop", Stop.of(e).getMessage());
      return false;
    }
  }

  private void workOnCluster() throws IOException {
    Arguments arguments = run.arguments;
    open();
    if (arguments.onlyWrites()) {
      tasks.writes.onlyWrite();
      return;
    }
    if (arguments.restores()) {
      tasks.undoing.giveUp(this::finishInterruptedRebuild);
      return;
    }
    finishInterruptedRebuild();
    if (vanished.isWholePlanGone()) {
      if (run.acts()) {
        tasks.undoing.undo(List.of());
      }
      throw vanished.nothingToRepair();
    }
    if (!run.notes().isDone(Verification.COMPARED)) {
      new Rights(run).check();
      finishUnnotedRebuild();
    }
    tasks.postponement.postponeForStoppedBrokers();
    if (!run.notes().isDone(Verification.COMPARED)) {
      tasks.obstacles.checkPlan(tasks.postponement.postponed());
    }
    doSteps();
    tasks.undoing.finishRounds();
    tasks.verification.checkAgainIfReplicaReturned();
    end();
  }

  private void open() throws IOException {
    run.picture.checkTopics();
    // A record of an interrupted run may hide a producer's record, which compaction would then
    // remove.
    for (Path journal : run.state().allJournals()) {
      if (run.acts() && KeyWriter.hasOpenBatch(journal)) {
        tasks.pause.renewNoted();
        run.writer(journal).resume();
      }
    }
  }

  private void finishInterruptedRebuild() throws IOException {
    if (run.state().rebuild.isEmpty()) {
      return;
    }
    run.operator.say(
        "An earlier run was interrupted in the rebuild of %s. That comes first."
            .formatted(Lists.names(run.state().rebuild.partitions())));
    tasks.readmission.takeOver(run.state().paused.topics());
  }

  /** The backup and the saved keys mean nothing for a replica that is gone, so this comes first. */
  private void finishUnnotedRebuild() throws IOException {
    tasks.unnoted.missingInWords().forEach(run.operator::say);
    tasks.unnoted.uncleanElectionsInWords().forEach(run.operator::say);
    tasks
        .unnoted
        .throttleInWords()
        .ifPresent(what -> run.operator.say("The script leaves " + what));
    if (!tasks.unnoted.addMissingReplicas()) {
      throw new Stop(
          "the missing replicas are not added without the answer yes. If they were removed on purpose, compare again for a new script.");
    }
  }

  private void doSteps() throws IOException {
    try {
      List<Step> steps = stepsInOrder();
      if (!steps.equals(run.plan.steps())) {
        run.operator.say(
            "The plan is older than delete.retention.ms, so the script checks the replicas before it moves the leadership.");
      }
      for (Step step : steps) {
        // The report of an interrupted run needs this, but no step that ends the harm waits for it.
        if (!BEFORE_LOOK.contains(step.task()) && step.task() != Task.MOVE_LEADERSHIP) {
          describeBackups();
        }
        run.operator.begin(step.number(), step.title());
        doIfDue(step);
      }
    } catch (Look.Outdated e) {
      throw replan(e);
    } catch (Leadership.Refused e) {
      run.operator.warn(
          "The cluster refuses the reassignment, so the script undoes its changes: "
              + e.getMessage());
      if (!run.state().rebuild.isEmpty()) {
        tasks.readmission.takeOver();
      }
      tasks.undoing.undo(run.plan.origin().topicIds().keySet());
      throw new Stop(
          "the cluster refuses reassignments. Assignments and settings are as they were before the repair.",
          new Rights(run).otherWays());
    } finally {
      run.operator.endSteps();
    }
  }

  /** An old plan pauses compaction and looks at the replicas before it moves the leadership. */
  private List<Step> stepsInOrder() {
    List<Step> steps = new ArrayList<>(run.plan.steps());
    for (int i = 0; i + 1 < steps.size(); i++) {
      if (BEFORE_LOOK.contains(steps.get(i + 1).task())
          && steps.get(i).moves().keySet().stream()
              .anyMatch(
                  each -> run.picture.find(each).isPresent() && tasks.look.mustPrecedeMove(each))) {
        Collections.swap(steps, i, i + 1);
      }
    }
    return steps;
  }

  /**
   * Undoes this plan's changes, and writes a new plan. A topic stays as it is if an earlier round
   * relies on its pause, or a rebuild in it awaits its proof.
   */
  private Stop replan(Look.Outdated outdated) throws IOException {
    run.operator.say(
        "The replicas have changed since the plan was made. The plan has not seen this:");
    outdated.reasons().forEach(run.operator::say);
    run.operator.endSteps();
    try {
      tasks.undoing.undo(
          Lists.except(run.folder.topicsBegunByPlan(), run.state().unproven.topics()));
    } catch (Stop | ClusterFailure e) {
      run.operator.leaveOut("undoing the changes, because " + e.getMessage());
    }
    List<TopicPartition> partitions =
        Lists.those(
            run.plan.steps().stream().flatMap(step -> step.targets().stream()).distinct().toList(),
            each -> run.picture.find(each).isPresent());
    Comparisons comparisons = new Comparisons(run);
    return new Stop(
        switch (comparisons.planNextRound(partitions, List.of())) {
          case ERRORS ->
              "the plan is out of date. The new plan is in %s: read it, and run it in the same way."
                  .formatted(comparisons.nextScript());
          case CONSISTENT ->
              "the plan is out of date. The replicas are equal now, but may be equally wrong: have the topic's team check the values at the offsets above. The backup is in %s."
                  .formatted(run.folder.path());
          case OPEN -> "the plan is out of date. Compare again with --plan-script for a new one.";
        });
  }

  /**
   * Whether the look has found all replicas sound, before this plan or another host changed any.
   */
  private boolean isNothingLeft() {
    List<TopicPartition> repaired = run.plan.rounds().repaired();
    return !repaired.isEmpty()
        && run.notes().rebuilt().isEmpty()
        && run.notes().noted(Gatekeeper.ROUTE).isEmpty()
        && !tasks.pause.isPausedElsewhere()
        && repaired.stream().allMatch(tasks.look::isSound);
  }

  private void doIfDue(Step planned) throws IOException {
    Task task = planned.task();
    boolean takesNewAnswers =
        (task == Task.DECIDE_KEYS || task == Task.FINISH_KEYS)
            && !run.arguments.answers().isEmpty();
    Optional<Step> step = tasks.postponement.without(planned);
    boolean isDone =
        REPEATED.contains(task)
            ? run.notes().isDone(Verification.COMPARED) && !takesNewAnswers
            : run.notes().isDone(planned.number()) && task != Task.COMPARE;
    if (isDone || (isNothingLeft() && !CLOSING.contains(task))) {
      return;
    }
    if (step.isEmpty()) {
      run.operator.say(
          "Left out, because the repair of "
              + Lists.names(tasks.postponement.postponed())
              + " has to wait.");
      run.operator.noteOmission();
    } else {
      carryOut(step.get());
    }
  }

  /** A dry run goes on after a step that would stop. */
  private void carryOut(Step step) throws IOException {
    int omissions = run.operator.omissions();
    try {
      tasks.carryOut(step);
    } catch (IOException | Stop | ClusterFailure | KafkaException e) {
      if (run.acts()) {
        throw e;
      }
      run.operator.report(Stop.of(e));
    }
    if (ONLY_SHOWN.contains(step.task())) {
      shown.add(step);
    } else if (run.operator.omissions() == omissions
        && !REPEATED.contains(step.task())
        && !(tasks.postponement.hasHeldBack()
            && !(step.namesNothing() && step.exportOptions().isEmpty()))) {
      run.notes().markDone(step.number());
    }
  }

  private void showWithoutCluster(Step step) {
    run.operator.begin(step.number(), step.title());
    run.operator.announce();
    run.operator.show(step.text());
    if (step.text().isEmpty()) {
      Stream.concat(step.topics().stream(), step.targets().stream())
          .forEach(name -> run.operator.say("  " + name));
    }
    run.operator.endSteps();
  }

  private void end() {
    Operator operator = run.operator;
    operator.say("");
    run.plan.omissions().forEach(operator::leaveOut);
    vanished.leaveOut();
    boolean isWhole = operator.omissions() == 0;
    if (!run.acts()) {
      if (run.arguments.address().isEmpty()) {
        operator.say("No cluster was asked: give HOST:PORT to have the steps checked.");
      }
      operator.say(
          isWhole
              ? "Nothing was changed. Add --execute to carry out the plan."
              : "Nothing was changed. A step above would stop, or be left out.");
      operator.repeatRefusals();
      return;
    }
    remindOfRetention();
    tasks
        .verification
        .inWords()
        .ifPresent(line -> {
          run.log.add(RepairEvent.PROVEN, line);
          operator.endWith(line);
        });
    tasks
        .verification
        .consistent()
        .ifPresent(all -> run.log.add(RepairEvent.REPAIRED, Lists.names(all)));
    shown.stream()
        .filter(step -> step.task() == Task.FOR_OPERATOR)
        .forEach(step -> run.log.add(RepairEvent.FOR_OPERATOR, step.title()));
    if (isWhole && isNothingLeft()) {
      operator.say(
          "Nothing is left to repair: the replicas no longer show the plan's faults. Somebody may have carried out this plan already.");
    } else if (isWhole && !numbers(Task.FOR_OPERATOR).isEmpty()) {
      operator.say(
          "The plan is carried out only as far as the script can do that. These steps are left to you:%s%s."
              .formatted(numbers(Task.FOR_OPERATOR), numbers(Task.FOR_OWNERS)));
    } else if (isWhole && !numbers(Task.FOR_OWNERS).isEmpty()) {
      operator.say(
          "The plan is carried out on the cluster. The steps with these numbers are for the applications, and are still to be done:%s."
              .formatted(numbers(Task.FOR_OWNERS)));
    } else if (isWhole) {
      operator.say("The plan is carried out.");
    }
  }

  /** While retention is off for the topic, no broker's own retention shows. */
  private void remindOfRetention() {
    List<String> topics =
        run.plan.rebuilds().entrySet().stream()
            .filter(each ->
                each.getValue().faults().stream()
                    .anyMatch(kind -> kind.endsWith(FindingKind.MISSING_BEGINNING.id())))
            .map(each -> each.getKey().topic())
            .distinct()
            .filter(topic -> run.picture.topics().get(topic).hasRetentionOff())
            .toList();
    if (!topics.isEmpty()) {
      run.operator.warn(
          "Retention of %s is off. Before you give it back, make sure that all brokers have the same log.cleanup.policy and log.retention settings. Otherwise one broker deletes the records again, and as the leader it deletes them on all replicas."
              .formatted(String.join(", ", topics)));
    }
  }

  private String numbers(Task task) {
    return shown.stream()
        .filter(step -> step.task() == task)
        .map(step -> " " + step.number())
        .collect(Collectors.joining());
  }

  @Override
  public void describeBackups() throws IOException {
    if (run.acts() && run.hasLock() && Files.isDirectory(run.folder.path())) {
      for (Path backup : new IncidentFolder(run.folder.path()).backups()) {
        if (Files.notExists(IncidentFolder.incidentOf(backup)) && described.add(backup)) {
          new Comparisons(run).describe(backup);
        }
      }
    }
  }

  @Override
  public void sayWhatIsLeft() throws IOException {
    tasks.postponement.reasons().forEach(reason -> run.operator.warn("Left out: " + reason));
    if (run.hasLock()) {
      for (String line : tasks.undoing.leftChanges()) {
        run.operator.warn(line);
        run.log.add("left", line);
      }
      tasks.writes.showWayBack();
    }
  }
}
