package org.logdiff.cli.compare.script;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.Phase;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.Precondition;
import org.logdiff.analysis.advice.plan.Target;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.evidence.words.Figures;

/** Puts the steps of a script in order, and collects the partitions on which they work. */
final class PlanSteps {
  final Set<Assessment> partitions = new LinkedHashSet<>();
  final Set<Assessment> repaired = new LinkedHashSet<>();
  final Tombstones tombstones = new Tombstones();

  private final Plan plan;
  private final Calls calls;
  private final List<Entry> all = new ArrayList<>();
  private final Map<Action, Integer> numbers = new IdentityHashMap<>();
  private final Set<Assessment> asked = new HashSet<>();
  private int number;

  /**
   * @param number of the plan's step, which may take several calls
   */
  private record Entry(int number, String title, Call call) {}

  PlanSteps(Plan plan, Calls calls) {
    this.plan = plan;
    this.calls = calls;
    for (int i = 0; i < plan.steps().size(); i++) {
      for (Action action : plan.steps().get(i).inOrder()) {
        numbers.put(action, i + 1);
      }
    }
    // The round that follows the answer compares these, and only then undoes their changes.
    repaired.addAll(new Postponable(plan).waitingForAnswer());
    partitions.addAll(repaired);
    collect();
    endWithRequestForReplicas();
  }

  List<Step> steps() {
    return IntStream.range(0, all.size())
        .mapToObj(i -> all.get(i).call().toStep(label(i), all.get(i).title()))
        .toList();
  }

  /** A topic that an earlier round has paused must stay so, and is paused again if need be. */
  List<Assessment> paused() {
    return plan.actions().stream()
        .filter(action ->
            action.type() == ClusterAction.PAUSE_COMPACTION
                || action.type() == ClusterAction.RESUME_COMPACTION)
        .flatMap(action -> Scripted.targetsOfTopics(action).stream())
        .map(Target::assessment)
        .toList();
  }

  private void collect() {
    boolean isPauseDue = !paused().isEmpty();
    for (Action action : plan.actions()) {
      if (action.isForUnplannedStart()) {
        continue; // the program stops before its first step if no broker answers
      }
      number = numbers.get(action);
      if (isPauseDue && isDuringPause(action)) {
        isPauseDue = false;
        add(
            action.type() == ClusterAction.PAUSE_COMPACTION
                ? PlanWords.of(action).title()
                : "Keep compaction paused",
            new Call(Task.PAUSE_COMPACTION).ofTopics(paused()));
      }
      addConfirmationBefore(action);
      addGateBefore(action);
      addAction(action);
    }
  }

  private void addAction(Action action) {
    List<Action> ifRunning = reassignmentsInsteadOf(action);
    Optional<Call> runnable = calls.onCluster(action);
    if (!ifRunning.isEmpty() && runnable.isPresent()) {
      ifRunning.forEach(this::note);
      add(
          PlanWords.rebuildTitle(action) + bytes(action),
          Calls.copying(Task.REBUILD, ifRunning).on(action.broker().nodeId()));
      return;
    }
    if (runnable.isPresent()) {
      note(action);
    }
    if (action.type() != ClusterAction.PAUSE_COMPACTION || runnable.isEmpty()) {
      add(
          PlanWords.of(action).title() + bytes(action),
          runnable.orElseGet(() -> calls.otherwise(action)));
    }
  }

  /**
   * Each broker's rebuild has its own question, and another step needs just one for a partition.
   */
  private void addConfirmationBefore(Action action) {
    List<Assessment> unconfirmed =
        action.targets().stream()
            .filter(each ->
                action.phase() == Phase.REBUILD
                    ? each.awaitsConfirmation()
                    : each.preconditions().contains(Precondition.FAULT_CONFIRMED)
                        && !asked.contains(each.assessment()))
            .map(Target::assessment)
            .toList();
    asked.addAll(unconfirmed);
    if (!unconfirmed.isEmpty()) {
      boolean areOfTopics =
          unconfirmed.stream().allMatch(each -> Scripted.isOfTopic(each) && !each.isMetadataLog());
      add(
          "Ask whether the fault is confirmed"
              + (action.broker() == null ? "" : " on " + action.broker().name()),
          new Call(Task.CONFIRM_FAULT).of(areOfTopics ? unconfirmed : List.of()));
    }
  }

  /**
   * A plan has no steps for the keys of a proven rebuild, or for what other answers than the
   * expected ones need.
   */
  private void addGateBefore(Action action) {
    if (action.type() != ClusterAction.DECIDE_KEYS
        && Scripted.targetsOfTopics(action).stream()
            .anyMatch(each -> KeyFacts.isGated(action, each.assessment()))) {
      if (!has(Task.SAVE_DISPUTED_VALUES)) {
        add("Save the keys that differ", calls.saveKeys());
      }
      if (!has(Task.DECIDE_KEYS)) {
        add("Show what changes for each key", calls.gated(Task.DECIDE_KEYS));
      }
    } else if (action.phase() == Phase.FINISH && has(Task.DECIDE_KEYS) && !has(Task.FINISH_KEYS)) {
      add("Apply the remaining decisions about the keys", calls.gated(Task.FINISH_KEYS));
    }
  }

  private boolean has(Task task) {
    return all.stream().anyMatch(each -> each.call().task == task);
  }

  private String label(int index) {
    int own = all.get(index).number();
    int earlier = (int) all.stream().limit(index).filter(each -> each.number() == own).count();
    int parts = (int) all.stream().filter(each -> each.number() == own).count();
    return ScriptText.number(own, earlier, parts);
  }

  /** The other partitions are repaired meanwhile, but the script must not end as if all were. */
  private void endWithRequestForReplicas() {
    for (Action action : plan.actions()) {
      if (action.phase() == Phase.ASK_FOR_REPLICAS) {
        String title = PlanWords.of(action).title();
        number = numbers.get(action);
        if (all.get(all.size() - 1).title().equals(title)) {
          all.remove(all.size() - 1);
        }
        add(title, new Call(Task.ASK_QUESTION).with(calls.text(action)));
      }
    }
  }

  private void add(String title, Call call) {
    all.add(new Entry(number, title, call));
  }

  /** A broker that was stopped in the evidence may have been started when the script runs. */
  private List<Action> reassignmentsInsteadOf(Action action) {
    return plan.steps().stream()
        .filter(step -> step.actions().contains(action))
        .flatMap(step -> step.alternatives().stream())
        .filter(other -> other.type() == ClusterAction.REBUILD_BY_REASSIGNMENT)
        .toList();
  }

  private void note(Action action) {
    for (Target target : Scripted.targetsOfTopics(action)) {
      partitions.add(target.assessment());
      if (action.phase() == Phase.FINISH) {
        repaired.add(target.assessment());
      }
      if (action.type() == ClusterAction.WRITE_TOMBSTONES) {
        tombstones.add(target.assessment(), target.findings());
      }
    }
  }

  private static boolean isDuringPause(Action action) {
    return action.phase().compareTo(Phase.PRESERVE) >= 0
        && action.phase().compareTo(Phase.FINISH) < 0;
  }

  private static String bytes(Action action) {
    OptionalLong bytes = action.bytesToCopy();
    return bytes.isEmpty() ? "" : " (about " + Figures.bytes(bytes.getAsLong()) + " to copy)";
  }
}
