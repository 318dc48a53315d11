package org.logdiff.analysis.advice.plan.words;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.ActionType;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.FileAction;
import org.logdiff.analysis.advice.plan.Note;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.evidence.words.Words;

/**
 * Divides a plan's advice for people: the main path has what everybody does, and the contingencies
 * and the ways back stand once, below the last step. The JSON and the scripts keep each instruction
 * in its step.
 */
public final class PlanPath {
  public static final String CONTINGENCIES = "If something goes wrong";

  /** Their instructions say what is done, so they need no title within a step. */
  private static final Set<ActionType> CLEAR_WITHOUT_TITLE =
      Set.of(
          Note.KEEP_UNCOMMITTED_TAIL,
          ClusterAction.MOVE_LEADERSHIP,
          ClusterAction.PAUSE_COMPACTION,
          ClusterAction.SAVE_COPIES,
          ClusterAction.SAVE_DISPUTED_VALUES,
          ClusterAction.COMPARE,
          ClusterAction.RESUME_COMPACTION,
          ClusterAction.RESTORE_PREFERRED_LEADERS);

  private PlanPath() {}

  /**
   * The main path of one action.
   *
   * @param title empty if the step's own title is enough
   * @param risk null for none
   */
  public record Part(
      Action action, Optional<String> title, List<Advice.Instruction> instructions, String risk) {}

  /**
   * @param steps as in {@code Steps 1 and 3}
   */
  public record Contingency(String steps, Advice.Instruction instruction) {}

  public static List<Part> of(Plan.Step step) {
    List<Action> actions = step.inOrder();
    boolean hasParts =
        actions.size() > 1
            && !actions.stream().map(Action::type).allMatch(CLEAR_WITHOUT_TITLE::contains);
    Set<String> said = new HashSet<>();
    List<Part> parts = new ArrayList<>();
    for (Action action : actions) {
      Advice advice = PlanWords.of(action);
      List<Advice.Instruction> own =
          advice.instructions().stream()
              .filter(each -> !each.isContingency())
              .filter(each -> hasParts || !each.commands().isEmpty() || !said.contains(each.text()))
              .toList();
      own.forEach(each -> said.add(each.text()));
      if (action.type() == ClusterAction.RESUME_COMPACTION) {
        // The preferred leaders are restored in the same step, and need one of these checks too.
        said.addAll(new PauseWords(new Subject(action)).checksBeforeResume());
      }
      Optional<String> title = hasParts ? title(step, action, advice) : Optional.empty();
      parts.add(new Part(action, title, own, advice.risk()));
    }
    return parts;
  }

  /** A part whose title the step's own title has in full needs only a mark where it begins. */
  private static Optional<String> title(Plan.Step step, Action action, Advice advice) {
    if (action.isPrecaution()) {
      boolean isSaid = SaveWords.lead(step, true).startsWith(advice.title() + ".");
      return Optional.of(isSaid ? "First" : advice.title());
    }
    return step.actions().size() > 1
        ? Optional.of(advice.title())
        : Optional.of("Then").filter(_ -> !advice.instructions().isEmpty());
  }

  /** What to do if a check fails, and then the ways back. Each stands once. */
  public static List<Contingency> contingencies(List<Plan.Step> steps) {
    Map<Advice.Instruction, Set<String>> failures = new LinkedHashMap<>();
    Map<Advice.Instruction, Set<String>> waysBack = new LinkedHashMap<>();
    for (int i = 0; i < steps.size(); i++) {
      String number = Integer.toString(i + 1);
      for (Action action : steps.get(i).inOrder()) {
        Advice advice = PlanWords.of(action);
        advice.instructions().stream()
            .filter(Advice.Instruction::isContingency)
            .forEach(each -> note(each, number, failures));
        advice.undo().forEach(each -> note(each, number, waysBack));
      }
    }
    return Stream.concat(failures.entrySet().stream(), waysBack.entrySet().stream())
        .map(each ->
            new Contingency(
                (each.getValue().size() == 1 ? "Step " : "Steps ")
                    + Words.and(List.copyOf(each.getValue())),
                each.getKey()))
        .toList();
  }

  private static void note(
      Advice.Instruction instruction, String step, Map<Advice.Instruction, Set<String>> steps) {
    steps.computeIfAbsent(instruction, any -> new LinkedHashSet<>()).add(step);
  }

  /** What a step's alternatives do, as in {@code rebuild on disk if broker 2 is stopped}. */
  public static Optional<String> otherWays(Plan.Step step) {
    List<String> ways = step.alternatives().stream().map(PlanPath::otherWay).distinct().toList();
    return ways.isEmpty() ? Optional.empty() : Optional.of(String.join(", or ", ways));
  }

  private static String otherWay(Action action) {
    String broker = new Subject(action).broker();
    String way =
        Map.<ActionType, String>of(
                ClusterAction.REBUILD_ON_DISK,
                "rebuild on disk if " + broker + " is stopped",
                ClusterAction.REBUILD_BY_REASSIGNMENT,
                "rebuild by reassignment if " + broker + " runs",
                ClusterAction.WRITE_TOMBSTONES,
                "write the keys instead",
                ClusterAction.WRITE_KEYS,
                "write the keys instead",
                ClusterAction.ASK_ABOUT_KEYS,
                "ask about a few keys only",
                ClusterAction.DECIDE,
                "decide by past outages and elections, as with --away",
                ClusterAction.FINISH_PURGE,
                "finish the purge if nobody wants the missing records",
                FileAction.SALVAGE,
                "salvage the log if no other replica is correct")
            .get(action.type());
    return way != null ? way : PlanWords.asClause(PlanWords.of(action).title());
  }
}
