package org.logdiff.analysis;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.ActionType;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.Note;
import org.logdiff.analysis.advice.plan.Precondition;
import org.logdiff.analysis.advice.plan.Provision;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.model.ReplicaWriter;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.format.disk.EvidenceView;

/**
 * The law for every subset of a life's log dirs: no step drops an unseen replica or makes it a
 * source, and if that replica could decide, the plan asks for it first. The model says which
 * replicas exist, and the lists of replicas are read from the printed commands.
 */
final class SubsetCheck {
  /** These can truncate a tail, which the plan saves, but they settle no difference. */
  private static final Set<ActionType> STARTS =
      Set.of(
          ClusterAction.CATCH_UP,
          ClusterAction.START_IN_ORDER,
          ClusterAction.ELECT_COMPLETE_REPLICA,
          ClusterAction.WIDEN_ISR);

  private static final Pattern LIST = Pattern.compile("\"replicas\":\\[([\\d,]+)]");
  private static final Set<ActionType> REQUESTS =
      Set.of(Note.GIVE_OTHER_REPLICAS, Note.FIND_OTHER_REPLICAS);
  private static final Set<ActionType> QUESTIONS =
      Set.of(
          ClusterAction.DECIDE,
          ClusterAction.DECIDE_KEYS,
          ClusterAction.ASK_ABOUT_KEYS,
          ClusterAction.ASK_ABOUT_ENTRIES,
          ClusterAction.CHOOSE_VALUES,
          ClusterAction.CHOOSE_REPLICA);

  private final Assessment partition;
  private final List<Action> actions;
  private final List<Integer> unseen;
  private final Set<String> flaws = new TreeSet<>();

  private SubsetCheck(Result<ComparisonReport> result, List<Integer> leftOut) {
    partition = result.partitions().get(0).assessment();
    actions = result.plan().actionsAndAlternatives();
    // The metadata logs of stopped brokers cannot show a later reassignment.
    unseen =
        leftOut.stream()
            .filter(node ->
                !partition.placement().isKnown() || partition.placement().replicas().contains(node))
            .toList();
  }

  /** The kinds of flaws of each subset that has at least two log dirs, and not all. */
  static List<Set<String>> flaws(RealLife life, Knowledge knowledge) {
    List<Integer> nodes = life.aftermath().replicas().stream().map(each -> each.nodeId()).toList();
    List<Set<String>> all = new ArrayList<>();
    try (MemoryDirectory directory =
        new MemoryDirectory(life.files(knowledge), life.aftermath().nowMs())) {
      for (int mask = 0; mask < (1 << nodes.size()) - 1; mask++) {
        if (Integer.bitCount(mask) >= 2) {
          Result<ComparisonReport> result =
              Comparison.result(
                  EvidenceView.shared().newRun(),
                  ComparedHistory.request(
                      some(life.logDirs(directory.path()), mask),
                      ReplicaWriter.PARTITION.topic(),
                      life.statement(knowledge),
                      GivenConfig.NONE),
                  Progress.NONE);
          if (!result.partitions().isEmpty()) {
            all.add(new SubsetCheck(result, some(nodes, ~mask)).flaws());
          }
        }
      }
    }
    return all;
  }

  private static <T> List<T> some(List<T> all, int mask) {
    return IntStream.range(0, all.size())
        .filter(i -> (mask >> i & 1) == 1)
        .mapToObj(all::get)
        .toList();
  }

  private Set<String> flaws() {
    if (!unseen.isEmpty()) {
      actions.forEach(this::checkLists);
      checkSources();
      checkRequest();
    }
    return flaws;
  }

  private void checkLists(Action action) {
    for (Matcher printed = LIST.matcher(commands(action)); printed.find(); ) {
      List<Integer> list = Stream.of(printed.group(1).split(",")).map(Integer::valueOf).toList();
      forbid(!partition.placement().isKnown(), "GUESSES_ASSIGNMENT", action);
      forbid(!list.containsAll(unseen), "DROPS_UNSEEN", action);
      boolean isComparedFirst =
          before(action).anyMatch(each -> commands(each).contains("--require-all-replicas"));
      forbid(
          unseen.contains(list.get(0))
              && partition.placement().isr().contains(list.get(0))
              && !isComparedFirst,
          "ELECTS_UNSEEN",
          action);
    }
  }

  private void checkSources() {
    for (Action action : actions) {
      if (action.type() == ClusterAction.REBUILD_BY_REASSIGNMENT
          || action.type() == ClusterAction.REBUILD_ON_DISK) {
        forbid(
            action.targets().get(0).sources().isEmpty()
                || !action.preconditions().contains(Precondition.SOURCE_LEADS),
            "COPIES_ANY_LEADER",
            action);
        forbid(unseen.contains(partition.placement().leader()), "COPIES_UNSEEN", action);
      }
    }
  }

  private void checkRequest() {
    int sources = partition.provenSources().size();
    boolean suffice = sources > 1 || (sources == 1 && !partition.placement().isKnown());
    for (Action action : actions) {
      boolean isLeaderUnseen = unseen.contains(partition.placement().leader());
      forbid(
          suffice && !isLeaderUnseen && REQUESTS.contains(action.type()),
          "ASKS_WITHOUT_NEED",
          action);
      forbid(
          isLeaderUnseen && action.type() == ClusterAction.MOVE_LEADERSHIP,
          "MOVES_FROM_UNSEEN",
          action);
      // Compaction resumes only after a comparison that finds nothing.
      boolean canLoseData =
          (action.type().effect() == ActionType.Effect.DESTROYS
                  && action.type() instanceof ClusterAction
                  && !STARTS.contains(action.type()))
              && action.type() != ClusterAction.RESUME_COMPACTION;
      if (!suffice && (canLoseData || QUESTIONS.contains(action.type()))) {
        forbid(
            partition.placement().isKnown() || before(action).noneMatch(this::asksForMore),
            "DOES_NOT_ASK_FOR_UNSEEN",
            action);
      }
    }
  }

  /** Beside three replicas, a sentence in another step is enough. */
  private boolean asksForMore(Action action) {
    return REQUESTS.contains(action.type())
        || (partition.replicas().size() >= 3 && action.has(Provision.LOOK_FOR_MORE_REPLICAS));
  }

  private Stream<Action> before(Action action) {
    return actions.stream().takeWhile(each -> each != action);
  }

  private static String commands(Action action) {
    return PlanWords.of(action).instructions().stream()
        .flatMap(each -> each.commands().stream())
        .map(each -> each.text())
        .collect(Collectors.joining("\n"));
  }

  private void forbid(boolean isSo, String flaw, Action action) {
    if (isSo) {
      flaws.add(flaw + ": " + action.type().name());
    }
  }
}
