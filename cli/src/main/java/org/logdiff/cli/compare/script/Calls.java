package org.logdiff.cli.compare.script;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.ActionType;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.Note;
import org.logdiff.analysis.advice.plan.Phase;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.Precondition;
import org.logdiff.analysis.advice.plan.ShortReplicas;
import org.logdiff.analysis.advice.plan.Target;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.analysis.advice.plan.words.SaveWords;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.report.Finding;
import org.logdiff.cli.console.GivenInputs;

/** Chooses the task of each action, with what that task needs to know. */
record Calls(Plan plan, KeyFacts facts, GivenInputs inputs) {
  private static final Set<ActionType> MARKERS =
      Set.of(ClusterAction.ABORT_TRANSACTION, ClusterAction.COMMIT_TRANSACTION);

  /** The operator must have done these. The last comparison accepts a replaced marker, say. */
  private static final Set<ActionType> CONFIRMED_NOTES =
      Set.of(
          Note.EQUALIZE_RETENTION,
          Note.RAISE_SEGMENT_BYTES,
          Note.CHECK_LATER_MARKER,
          Note.RELEASE_CONSUMERS,
          Note.HOLD_PRODUCER,
          Note.DECIDE_BEFORE_COORDINATOR,
          Note.COMMIT_BEFORE_COORDINATOR,
          Note.KEEP_SHARED_PRODUCER,
          Note.CONFIRM_LOG_STARTS,
          Note.SAVE_OPEN_RECORDS,
          Note.SAVE_WRONG_OUTCOMES);

  /** Empty if it is not done on the cluster, or the evidence lacks the ids that this takes. */
  Optional<Call> onCluster(Action action) {
    if (!(action.type() instanceof ClusterAction type)
        || Scripted.targetsOfTopics(action).size() < action.targets().size()) {
      return Optional.empty();
    }
    Integer broker = brokerOf(action);
    boolean hasSources =
        broker != null
            && action.targets().stream().noneMatch(each -> Scripted.ids(each.sources()).isEmpty());
    return Optional.ofNullable(
        switch (type) {
          case PAUSE_RECONCILIATION ->
              ofTopics(Task.PAUSE_RECONCILIATION, action).with(text(action));
          case RESUME_RECONCILIATION ->
              ofTopics(Task.RESUME_RECONCILIATION, action).with(text(action));
          case MOVE_LEADERSHIP -> canMove(action) ? move(action) : null;
          case RESTORE_PREFERRED_LEADERS ->
              canMove(action) ? call(Task.RESTORE_PREFERRED_LEADERS, action) : null;
          case PAUSE_COMPACTION -> ofTopics(Task.PAUSE_COMPACTION, action);
          case RESUME_COMPACTION -> resume(action);
          case SAVE_COPIES -> call(Task.SAVE_COPIES, action).with(text(action));
          case SAVE_VALUES ->
              broker == null ? null : call(Task.SAVE_VALUES, action).on(broker).with(text(action));
          case SAVE_DISPUTED_VALUES -> saveKeys().with(text(action));
          case DECIDE_KEYS -> gated(Task.DECIDE_KEYS).with(facts.sampleText());
          case WRITE_KEYS -> gated(Task.FINISH_KEYS);
          case WRITE_FOR_CONSUMERS ->
              call(Task.OFFER_KEYS, action).with(ScriptText.sentences(PlanWords.of(action)));
          case ASK_ABOUT_APPLICATIONS ->
              call(Task.ASK_ABOUT_APPLICATION, action)
                  .with(text(action))
                  .with(KeyFacts.entries(action));
          case ASK_ABOUT_ENTRIES ->
              copying(Task.ASK_ABOUT_ENTRIES, List.of(action))
                  .with(text(action))
                  .with(KeyFacts.entries(action));
          case COMPARE -> call(Task.COMPARE, action);
          case CATCH_UP -> broker == null ? null : call(Task.CATCH_UP, action).on(broker);
          case START_BROKER ->
              broker == null ? null : call(Task.START_BROKER, action).on(broker).with(text(action));
          case REBUILD_BY_REASSIGNMENT ->
              hasSources ? copying(Task.REBUILD_BY_REASSIGNMENT, List.of(action)).on(broker) : null;
          case REBUILD_ON_DISK ->
              hasSources ? copying(Task.REBUILD_ON_DISK, List.of(action)).on(broker) : null;
          case WRITE_TOMBSTONES -> call(Task.DELETE_KEYS, action);
          default -> null;
        });
  }

  /** For an action that the program does not do on the cluster. */
  Call otherwise(Action action) {
    return marker(action).or(() -> save(action)).orElseGet(() -> byHand(action)).with(text(action));
  }

  List<String> text(Action action) {
    return ScriptText.lines(PlanWords.of(action), inputs);
  }

  Call saveKeys() {
    Call call = new Call(Task.SAVE_DISPUTED_VALUES);
    call.saves.putAll(facts.saves());
    return call;
  }

  Call gated(Task task) {
    return new Call(task).of(facts.gated());
  }

  static Call copying(Task task, List<Action> actions) {
    Call call = new Call(task);
    for (Action action : actions) {
      for (Target target : Scripted.targetsOfTopics(action)) {
        call.rebuilds.put(
            Scripted.partition(target.assessment()),
            new Step.Copying(
                Scripted.ids(target.sources()),
                action.type() == ClusterAction.REBUILD_BY_REASSIGNMENT
                    ? target.leaders().assigned()
                    : List.of()));
      }
    }
    return call;
  }

  private static Call move(Action action) {
    Call call = new Call(Task.MOVE_LEADERSHIP);
    for (Target target : action.targets()) {
      Assessment partition = target.assessment();
      boolean mayHaveOthers = partition.unseen().exist() || partition.unseen().areLikely();
      call.moves.put(
          Scripted.partition(partition),
          new Step.Move(
              Scripted.ids(target.leaders().candidates()),
              Scripted.ids(partition.wrong()),
              Scripted.ids(new ShortReplicas(partition).replicas()),
              mayHaveOthers ? Scripted.ids(partition.replicas()) : List.of(),
              target.preconditions().contains(Precondition.ALL_REPLICAS_IN_ISR)));
    }
    return call;
  }

  private static Call resume(Action action) {
    Task afterMarker =
        action.preconditions().contains(Precondition.COMPARISON_CLEAN)
            ? Task.RESUME_AFTER_MARKER_AND_COMPARISON
            : Task.RESUME_AFTER_MARKER;
    Call call =
        ofTopics(
            action.preconditions().contains(Precondition.OUTCOME_CONFIRMED)
                ? afterMarker
                : Task.RESUME_COMPACTION,
            action);
    for (Assessment partition : action.assessments()) {
      // Both lags are numbers; a settings file can say anything.
      Map<String, String> lags = new TreeMap<>(partition.lagsBeforePause());
      lags.values().removeIf(lag -> !lag.matches("\\d+"));
      if (!lags.isEmpty()) {
        call.lags.putIfAbsent(partition.topic(), lags);
      }
    }
    return call;
  }

  /** Only a partition's last marker can be expected to move its LSO. */
  private Optional<Call> marker(Action action) {
    if (!MARKERS.contains(action.type())) {
      return Optional.empty();
    }
    List<Action> markers =
        plan.actions().stream().filter(each -> MARKERS.contains(each.type())).toList();
    Map<String, Long> lastStarts = new TreeMap<>();
    for (int i = 0; i < markers.size(); i++) {
      for (Target target : Scripted.targetsOfTopics(markers.get(i))) {
        if (i > markers.indexOf(action)) {
          lastStarts.remove(target.partition());
        } else {
          target
              .startOffsets()
              .forEach(each -> lastStarts.merge(target.partition(), each, Math::max));
        }
      }
    }
    Call call = new Call(Task.MARKER_BY_HAND);
    for (Target each : Scripted.targetsOfTopics(action)) {
      call.openOffsets.put(
          Scripted.partition(each.assessment()), lastStarts.getOrDefault(each.partition(), -1L));
    }
    return Optional.of(call);
  }

  /** A save that logdiff can make. */
  private static Optional<Call> save(Action action) {
    boolean isOfTails = action.type() == Note.KEEP_UNCOMMITTED_TAIL && action.isPrecaution();
    if (!(isOfTails
            || action.type() == Note.SAVE_OPEN_RECORDS
            || action.type() == Note.SAVE_WRONG_OUTCOMES)
        || !action.assessments().stream().allMatch(Scripted::isOfTopic)) {
      return Optional.empty();
    }
    Call call =
        isOfTails
            ? new Call(Task.SAVE_TAILS).on(brokerOf(action))
            : new Call(Task.SAVE_TRANSACTIONS);
    SaveWords.selection(action)
        .forEach(part -> call.exportOptions.addAll(List.of(part.split(" ", -1))));
    return Optional.of(call);
  }

  /** The program shows the action. It asks only where there is work that it cannot see. */
  private static Call byHand(Action action) {
    Integer broker = brokerOf(action);
    if (action.phase() == Phase.COPY_LOG_TAILS) {
      return new Call(Task.FOR_NEXT_ROUND);
    }
    if (action.phase() == Phase.APPLICATIONS) {
      return new Call(Task.FOR_OWNERS);
    }
    if (!(action.type() instanceof ClusterAction type)) {
      boolean isShown =
          action.type() instanceof Note
              && !action.isPrecaution()
              && !CONFIRMED_NOTES.contains(action.type());
      return new Call(isShown ? shown(action.type()) : Task.BY_HAND);
    }
    return switch (type) {
      case REBUILD_ON_DISK, REBUILD_BY_REASSIGNMENT ->
          broker == null
              ? new Call(Task.BY_HAND)
              : copying(
                      type == ClusterAction.REBUILD_ON_DISK
                          ? Task.REBUILD_ON_DISK_BY_HAND
                          : Task.REASSIGN_BY_HAND,
                      List.of(action))
                  .on(broker);
      // The rebuild checks the ISR, and the comparison at the end finds what is undecided.
      case KEEP_STOPPED, START_IN_ORDER, WIDEN_ISR, COMPLETE_EVIDENCE -> new Call(Task.SHOW);
      case DECIDE -> new Call(Task.ASK_QUESTION);
      case COPY_AGAIN ->
          new Call(isRepairedOnceConfirmed(action) ? Task.SHOW : Task.FOR_NEXT_ROUND);
      case SAVE_COPIES -> new Call(Task.SAVE_COPIES);
      case COMPARE -> new Call(Task.COMPARE);
      case START_BROKER -> new Call(broker == null ? Task.BY_HAND : Task.START_BY_HAND).on(broker);
      default -> new Call(Task.BY_HAND);
    };
  }

  /** The comparison's plan goes on after the check of a copy, and asks for its result in time. */
  private static boolean isRepairedOnceConfirmed(Action check) {
    return check.targets().stream()
        .allMatch(each ->
            each.assessment().isCompared()
                && each.findings().stream().anyMatch(Finding::mayBeOfIncompleteCopy));
  }

  /** The program must not end as if it had made a change that it has only shown. */
  private static Task shown(ActionType note) {
    return note.effect() == ActionType.Effect.NONE || note == Note.KEEP_COMMITTED_TRANSACTION
        ? Task.SHOW
        : Task.FOR_OPERATOR;
  }

  private static boolean canMove(Action action) {
    return action.targets().stream()
        .noneMatch(target -> Scripted.ids(target.leaders().candidates()).isEmpty());
  }

  private static Integer brokerOf(Action action) {
    return action.broker() == null ? null : action.broker().nodeId();
  }

  private static Call call(Task task, Action action) {
    return new Call(task).of(action.targets().stream().map(Target::assessment).toList());
  }

  private static Call ofTopics(Task task, Action action) {
    return new Call(task).ofTopics(action.assessments());
  }
}
