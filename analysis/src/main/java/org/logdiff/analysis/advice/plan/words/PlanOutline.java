package org.logdiff.analysis.advice.plan.words;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.ActionType;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.Phase;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.Precondition;
import org.logdiff.analysis.diagnosis.assess.Broker;

/** The numbers and titles of a plan's steps, which the screen, --plan and the page all show. */
public final class PlanOutline {
  /** What a step's number and its full stop leave of 80 columns. */
  private static final int LINE_CHARACTERS = 74;

  /** The first mention of a broker, such as the new leader, also names its directory. */
  private static final int DIRECTORY_CHARACTERS = 10;

  private static final int MOST_STEPS_APART = 4;

  private static final List<ActionType> LAST_ACTIONS =
      List.of(
          ClusterAction.COMPARE,
          ClusterAction.RESUME_COMPACTION,
          ClusterAction.RESTORE_PREFERRED_LEADERS);

  private PlanOutline() {}

  /**
   * @param title a sentence without its full stop
   * @param caution sentences to print below the title, even without the instructions; can be empty
   * @param step the first of the steps that the title covers
   * @param number as in every other form of the plan; a range if the title covers several steps
   */
  public record Line(String title, String caution, Plan.Step step, String number) {}

  /** A line for each step. */
  public static List<Line> inFull(List<Plan.Step> steps) {
    return IntStream.range(0, steps.size())
        .mapToObj(i -> line(steps.get(i), Integer.toString(i + 1)))
        .toList();
  }

  /**
   * The same for one screen, where a long plan has one line for the rebuilds of several brokers.
   *
   * @param steps all of a plan, or its first ones
   */
  public static List<Line> of(List<Plan.Step> steps) {
    if (steps.size() <= MOST_STEPS_APART) {
      return inFull(steps);
    }
    List<Line> lines = new ArrayList<>();
    for (int i = 0; i < steps.size(); ) {
      List<Plan.Step> rebuilds =
          steps.subList(i, steps.size()).stream().takeWhile(PlanOutline::isPlainRebuild).toList();
      if (rebuilds.size() > 1) {
        Plan.Step joined =
            new Plan.Step(
                rebuilds.get(0).precautions(),
                rebuilds.stream().flatMap(step -> step.actions().stream()).toList(),
                List.of());
        List<Broker> brokers = joined.actions().stream().map(Action::broker).distinct().toList();
        String title =
            new RebuildTitle(new Subject(joined.actions().get(0), joined.actions(), true))
                .inShort(Subject.together(brokers));
        String numbers = (i + 1) + "-" + (i + rebuilds.size());
        String head = SaveWords.lead(joined, true) + title;
        String whole = head + ", one broker at a time";
        lines.add(
            whole.length() + numbers.length() - 1 <= LINE_CHARACTERS
                ? new Line(whole, "", joined, numbers)
                : new Line(head, "Rebuild one broker at a time.", joined, numbers));
      } else {
        lines.add(line(steps.get(i), Integer.toString(i + 1)));
      }
      i += Math.max(1, rebuilds.size());
    }
    return lines;
  }

  /** One line stands for the rebuilds and what follows them. Precautions and questions stay. */
  public static List<Line> withLaterStepsFolded(List<Line> lines) {
    List<Line> later =
        lines.stream().dropWhile(line -> !isLater(line)).takeWhile(PlanOutline::isLater).toList();
    if (later.size() < 2) {
      return lines;
    }
    Line first = later.get(0);
    String numbers =
        first.number().split("-", -1)[0]
            + "-"
            + later.get(later.size() - 1).number().replaceFirst(".*-", "");
    int from = lines.indexOf(first);
    List<Line> folded = new ArrayList<>(lines.subList(0, from));
    folded.add(
        new Line("Finish the repair by the steps that --plan lists", "", first.step(), numbers));
    folded.addAll(lines.subList(from + later.size(), lines.size()));
    return folded;
  }

  private static boolean isLater(Line line) {
    Phase phase = line.step().phase();
    return phase.compareTo(Phase.REBUILD) >= 0 && !phase.needsAnotherRun();
  }

  /** Any other rebuild keeps its whole title, which has a condition of its own. */
  private static boolean isPlainRebuild(Plan.Step step) {
    return is(step, ClusterAction.REBUILD_BY_REASSIGNMENT)
        && step.actions().stream()
            .allMatch(action ->
                action.started().isEmpty()
                    && action.leftStopped().isEmpty()
                    && !action.preconditions().contains(Precondition.SOURCE_COMPARED)
                    && new CopySettingWords(new Subject(action)).remark().isEmpty()
                    && new Subject(action).reservation().isEmpty());
  }

  private static boolean is(Plan.Step step, ActionType type) {
    return step.actions().stream().allMatch(action -> action.type() == type);
  }

  /** With the first title that fits, or else with the shortest, and the saves below it. */
  private static Line line(Plan.Step step, String number) {
    String lead = SaveWords.lead(step, true);
    int room = LINE_CHARACTERS - lead.length() - (number.length() - 1);
    String whole = PlanWords.ownTitle(step);
    if (whole.length() + (step.phase() == Phase.MOVE_LEADERSHIP ? DIRECTORY_CHARACTERS : 0)
        <= room) {
      return new Line(lead + whole, "", step, number);
    }
    Advice.ShortTitle title = shortTitle(step, room);
    if (title.text().length() > room && title.text().length() <= room + lead.length()) {
      String first = "First " + PlanWords.asClause(lead);
      return new Line(title.text(), (first + title.caution()).strip(), step, number);
    }
    return new Line(lead + title.text(), title.caution(), step, number);
  }

  private static Advice.ShortTitle shortTitle(Plan.Step step, int roomCharacters) {
    Action first = step.actions().get(0);
    if (!is(step, first.type())) {
      String joined = PlanWords.joinedTitles(step, PlanOutline::clause);
      boolean isLast = step.actions().stream().map(Action::type).toList().equals(LAST_ACTIONS);
      return new Advice.ShortTitle(
          isLast ? clause(first) + ", then restore compaction and leadership" : joined, "");
    }
    Advice named = PlanWords.of(new Subject(first, step.actions()));
    Advice counted = PlanWords.of(new Subject(first, step.actions(), true));
    List<Advice.ShortTitle> titles =
        Stream.of(
                new Advice.ShortTitle(counted.title(), ""),
                named.shortTitle(),
                counted.shortTitle())
            .filter(Objects::nonNull)
            .toList();
    return titles.stream()
        .filter(each -> each.text().length() <= roomCharacters)
        .findFirst()
        .orElse(titles.get(titles.size() - 1));
  }

  private static String clause(Action action) {
    if (action.type() == ClusterAction.PAUSE_COMPACTION) {
      return "Pause compaction";
    }
    return action.type() == ClusterAction.SAVE_COPIES
        ? "Back up the replicas"
        : PlanWords.of(action).title();
  }
}
