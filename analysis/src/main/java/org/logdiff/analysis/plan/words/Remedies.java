package org.logdiff.analysis.plan.words;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.logdiff.analysis.assess.Assessment;
import org.logdiff.analysis.plan.Action;
import org.logdiff.analysis.plan.ClusterAction;
import org.logdiff.analysis.plan.Plan;
import org.logdiff.analysis.plan.Planner;
import org.logdiff.analysis.plan.Precondition;
import org.logdiff.analysis.plan.Target;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.OverallRemedy;
import org.logdiff.analysis.report.Words;

/** The plan of one partition, in the forms that the library and the documents have for remedies. */
public final class Remedies {
  private static final List<String> NOTHING = List.of("Nothing needs to be done.");

  private Remedies() {}

  /** The findings of a partition, each with the steps of its plan that are done for it. */
  public static List<Finding> addedTo(Assessment assessment) {
    Map<Finding, List<String>> remedies = new IdentityHashMap<>();
    for (Plan.Step step : Planner.of(assessment).steps()) {
      step.actions().forEach(action -> add(remedies, action, false));
      step.alternatives().forEach(action -> add(remedies, action, true));
    }
    return assessment.findings().stream()
        .map(finding -> finding.withRemedy(remedies.getOrDefault(finding, NOTHING)))
        .toList();
  }

  private static void add(Map<Finding, List<String>> remedies, Action action, boolean isInstead) {
    String words = title(action, isInstead) + ". " + particulars(action);
    String stripped = words.strip();
    for (Target target : action.targets()) {
      for (Finding finding : target.findings()) {
        remedies.computeIfAbsent(finding, any -> new ArrayList<>()).add(stripped);
      }
    }
  }

  private static String title(Action action, boolean isInstead) {
    String title = PlanWords.of(action).title();
    return isInstead ? "Or " + PlanWords.asClause(title) : title;
  }

  /** Thousands of findings can share a repair, so that has only its checks here. */
  private static String particulars(Action action) {
    if (!(action.type() instanceof ClusterAction)) {
      return PlanWords.of(action).instructions().stream()
          .map(each -> (each.text() + " " + commands(each, "; ")).strip())
          .collect(Collectors.joining(" "));
    }
    Subject subject = new Subject(action);
    if (action.type() == ClusterAction.DECIDE) {
      return "Give the answer with "
          + Words.and(action.targets().get(0).assessment().question().orElseThrow().options())
          + ".";
    }
    List<String> checks =
        action.preconditions().stream()
            .filter(each -> each != Precondition.SAME_TOPIC_ID)
            .map(each -> "that " + PreconditionWords.clause(each, subject))
            .toList();
    return checks.isEmpty() ? "" : "Check " + Words.and(checks) + ".";
  }

  private static String commands(Advice.Instruction instruction, String separator) {
    return instruction.commands().stream()
        .map(Command::text)
        .collect(Collectors.joining(separator));
  }

  /** Alternatives follow what they stand for, with titles that begin with "Or". */
  public static List<OverallRemedy.Action> actions(Plan plan) {
    List<OverallRemedy.Action> actions = new ArrayList<>();
    for (Plan.Step step : plan.steps()) {
      step.actions().forEach(action -> actions.add(action(action, false)));
      step.alternatives().forEach(action -> actions.add(action(action, true)));
    }
    return actions;
  }

  private static OverallRemedy.Action action(Action action, boolean isInstead) {
    Advice advice = PlanWords.of(action);
    return new OverallRemedy.Action(
        title(action, isInstead),
        advice.instructions().stream().map(Remedies::step).toList(),
        advice.risk() == null ? "None." : advice.risk());
  }

  /** Each action's title, and then its instructions. */
  public static List<OverallRemedy.Step> steps(Plan plan) {
    List<OverallRemedy.Step> steps = new ArrayList<>();
    for (Action action : plan.actions()) {
      Advice advice = PlanWords.of(action);
      for (int i = 0; i < advice.instructions().size(); i++) {
        OverallRemedy.Step step = step(advice.instructions().get(i));
        steps.add(
            i > 0
                ? step
                : new OverallRemedy.Step(advice.title() + ". " + step.text(), step.command()));
      }
    }
    return steps;
  }

  private static OverallRemedy.Step step(Advice.Instruction instruction) {
    return new OverallRemedy.Step(
        instruction.text(),
        instruction.commands().isEmpty() ? null : commands(instruction, " && "));
  }

  /** What is to be done at once, as clauses. */
  public static List<String> urgent(Plan plan) {
    return plan.actions().stream()
        .filter(action -> action.phase().isUrgent())
        .map(action -> PlanWords.asClause(PlanWords.of(action).title()))
        .toList();
  }

  /** How a replica is made anew on its broker's disk, as the end of a sentence. */
  public static String rebuildOnDisk(String partition, boolean isMetadataLog) {
    return isMetadataLog
        ? "stop the node, keep a copy of its __cluster_metadata-0, and replace all in it but quorum-state with the files of the node whose metadata log is the latest (logdiff start --beside names it). Never leave a controller without this directory: it can cost all topics."
        : "stop its broker, move the directory "
            + partition
            + " out of the log dir, check that the broker has left both the ISR and the ELR, and only then start it again.";
  }
}
