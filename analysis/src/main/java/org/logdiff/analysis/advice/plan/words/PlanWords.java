package org.logdiff.analysis.advice.plan.words;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.ActionType;
import org.logdiff.analysis.advice.plan.ApplicationAction;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.FileAction;
import org.logdiff.analysis.advice.plan.NeededStarts;
import org.logdiff.analysis.advice.plan.Note;
import org.logdiff.analysis.advice.plan.Operation;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.PlanReview;
import org.logdiff.analysis.advice.plan.Precondition;
import org.logdiff.analysis.advice.plan.RescuePlan;
import org.logdiff.analysis.advice.plan.RescueStep;
import org.logdiff.analysis.advice.plan.SpaceAction;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.evidence.words.Words;

/** A plan in English, with its commands. */
public final class PlanWords {
  private static final Map<String, String> VARIABLES =
      new TreeMap<>(
          Map.ofEntries(
              Map.entry("BOOTSTRAP_SERVER", "HOST:PORT of a broker"),
              Map.entry("COMMAND_CONFIG", "the client's properties file, if any"),
              Map.entry("KCAT_CONFIG", "kcat's own properties file, if any"),
              Map.entry("BROKER_LOG_DIR", "the partition's log dir on the broker, not a copy"),
              Map.entry(
                  "BROKER_LOG_DIRS", "if the broker has several log dirs, all, joined by commas"),
              Map.entry("BROKER_USER", "the user that the broker runs as"),
              Map.entry(
                  "OTHER_LOG_DIRS", "the other nodes' log dirs or their copies, joined by spaces"),
              Map.entry("SERVER_PROPERTIES", "the path of the node's properties file"),
              Map.entry("TOPIC_NAMESPACE", "the Kubernetes namespace of the KafkaTopic resources"),
              Map.entry(
                  "WHOLE_COPIES", "a new folder for the copies from which the keys are saved"),
              Map.entry(
                  "BACKUP_DIR", "an existing directory outside all log dirs, as an absolute path"),
              Map.entry("PARTITIONS", "the number of partitions that the topic had")));

  /**
   * The titles of these steps ask for a stop, and stand on the first screen without the
   * instructions.
   */
  private static final Set<ActionType> STOP_IN_TITLE =
      Set.of(
          ClusterAction.ELECT_COMPLETE_REPLICA,
          ClusterAction.REBUILD_ON_DISK,
          SpaceAction.RESTART_FOR_RETENTION,
          SpaceAction.ENABLE_CLEANER,
          SpaceAction.SPEED_UP_CLEANER,
          SpaceAction.RAISE_RECORD_LIMIT);

  private PlanWords() {}

  public static Advice of(Action action) {
    return of(new Subject(action));
  }

  public static Advice of(RescuePlan.Step step) {
    Advice own = withoutSaves(step.action());
    own.forEachChange(
        step.action().operations(),
        (before, hosts) -> PlanReview.requireStopped(step.action().id(), before, hosts));
    Advice advice = own.after(RescueSaveWords.of(step));
    if (step.action() instanceof RescueStep.OfExport export && export.has(Operation.Type.STOP)) {
      return advice.after(
          new Advice.Instruction(
              HostCommands.checkDown(RescueStep.OfExport.stoppedWith(export.files())), List.of()));
    }
    return step.action() instanceof RescueStep.OfSalvage salvage && salvage.has(Operation.Type.STOP)
        ? advice.after(RescueWords.stop(salvage.replacement()))
        : advice;
  }

  private static Advice withoutSaves(RescueStep step) {
    if (step instanceof RescueStep.SaveDeletedTopic save) {
      return DeletedTopicWords.save(save);
    }
    if (step instanceof RescueStep.CreateTopic create) {
      return DeletedTopicWords.create(create.topic(), create.origin(), create.overrides());
    }
    return step instanceof RescueStep.OfExport export
        ? ExportWords.of(export)
        : RescueWords.of((RescueStep.OfSalvage) step);
  }

  /** The steps of {@code export} or {@code salvage}. */
  public static List<Advice> of(RescuePlan plan) {
    return plan.steps().stream().map(step -> of(step)).toList();
  }

  static Advice of(Subject subject) {
    Advice advice = ofType(subject);
    Action action = subject.action();
    advice.forEachChange(
        action.operations(), (before, hosts) -> PlanReview.requireStopped(action, before, hosts));
    if (action.stop().isEmpty()) {
      return advice;
    }
    StopWords stop = new StopWords(action.stop().get());
    int place = advice.spelledOut().getOrDefault(Operation.Type.STOP, 0);
    Advice warned;
    if (action.operations().isEmpty()) {
      warned = advice.ending(stop.restartWarning());
    } else if (stop.isHarmless() && subject.isOfStoppedBroker()) {
      warned =
          advice.inserting(
              place,
              new Advice.Instruction(stop.ifStillRunning(subject.broker()), List.of())
                  .asContingency());
    } else {
      warned = advice.beginning(place, stop.warning());
    }
    return STOP_IN_TITLE.contains(action.type()) ? warned.remarking(stop.remark()) : warned;
  }

  private static Advice ofType(Subject subject) {
    Action action = subject.action();
    if (action.type() instanceof ClusterAction type) {
      return new ClusterWords(subject).of(type);
    }
    if (action.type() instanceof FileAction type) {
      return new FileWords(subject).of(type);
    }
    if (action.type() instanceof SpaceAction type) {
      return new SpaceWords(subject).of(type);
    }
    if (action.type() instanceof ApplicationAction type) {
      return new ApplicationWords(subject).of(type);
    }
    return new NoteWords(subject).of((Note) action.type());
  }

  /** A step with its precautions, without the last full stop. */
  public static String title(Plan.Step step) {
    return SaveWords.lead(step, false) + ownTitle(step);
  }

  static String ownTitle(Plan.Step step) {
    Action first = step.actions().get(0);
    if (step.actions().stream().allMatch(action -> action.type() == first.type())) {
      return of(new Subject(first, step.actions())).title();
    }
    return joinedTitles(step, action -> of(action).title());
  }

  static String joinedTitles(Plan.Step step, Function<Action, String> titles) {
    List<String> clauses = new ArrayList<>();
    for (Action action : step.actions()) {
      String title = titles.apply(action);
      clauses.add(clauses.isEmpty() ? title : asClause(title));
    }
    int last = clauses.size() - 1;
    return step.phase().isUrgent()
        ? String.join(", ", clauses.subList(0, last)) + ", and " + clauses.get(last)
        : clauses.get(0) + ", then " + Words.and(clauses.subList(1, clauses.size()));
  }

  /** The title of a rebuild, without the way in which it is done. */
  public static String rebuildTitle(Action rebuild) {
    Subject subject = new Subject(rebuild);
    return new RebuildWords(subject).title() + subject.reservation();
  }

  /** That the pause of an earlier plan is still in force, with the commands that end it. */
  public static Optional<Advice.Instruction> pauseInForce(Plan plan) {
    return plan.actions().stream()
        .filter(action -> action.type() == ClusterAction.RESUME_COMPACTION)
        .findFirst()
        .flatMap(action -> new PauseWords(new Subject(action)).pauseInForce());
  }

  /** One sentence for the brokers that may be down, although the plan takes them for running. */
  public static Optional<String> beforeAnyStart(Plan plan) {
    List<Broker> brokers = new NeededStarts(plan).leftToOperator();
    if (brokers.isEmpty()) {
      return Optional.empty();
    }
    // A replica with a short log can be elected, and only the others' logs show that.
    return Optional.of(
        brokers.size() > 1
            ? "If any broker is down, first run logdiff start on all log dirs."
            : "If "
                + brokers.getFirst().name()
                + " is down, run logdiff start before you start it.");
  }

  /** A title as the middle of a sentence. Every title begins with an ordinary word. */
  public static String asClause(String title) {
    return Character.toLowerCase(title.charAt(0)) + title.substring(1);
  }

  /** A precondition of an action, as a sentence that says what to check. */
  public static String of(Precondition precondition, Action action) {
    return PreconditionWords.of(precondition, new Subject(action));
  }

  /** By name, what the shell variables in a plan's commands stand for. */
  public static Map<String, String> variables(Plan plan) {
    return variables(plan.actionsAndAlternatives().stream().map(action -> of(action)).toList());
  }

  /** The same for any advice. */
  public static Map<String, String> variables(List<Advice> steps) {
    List<String> commands =
        steps.stream()
            .flatMap(advice -> advice.inFull().stream())
            .flatMap(instruction -> instruction.commands().stream())
            .map(Command::text)
            .toList();
    Map<String, String> used = new TreeMap<>(VARIABLES);
    used.keySet()
        .removeIf(name ->
            commands.stream()
                .noneMatch(text -> text.contains("$" + name) || text.contains("${" + name)));
    return used;
  }
}
