package org.logdiff.cli.output.json;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.PartitionResult;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.words.Advice;
import org.logdiff.analysis.advice.plan.words.Command;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.analysis.advice.plan.words.Remedies;
import org.logdiff.analysis.advice.plan.words.ReplicaWords;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;

/**
 * What to do about a partition, as if there were no other one.
 *
 * @param truthful the correct replicas
 * @param truth which replicas are correct and why, in words
 * @param actions in order; an alternative follows the action that it can replace
 */
public record RemedyJson(
    @BrokerName List<String> truthful, String truth, List<ActionJson> actions) {
  record ActionJson(String title, List<StepJson> steps, String risk) {
    static ActionJson of(Action action, boolean isInstead, UnaryOperator<Command> stating) {
      Advice advice = PlanWords.of(action);
      return new ActionJson(
          /* title= */ Remedies.title(action, isInstead),
          /* steps= */ advice.instructions().stream()
              .map(each -> StepJson.of(each, stating))
              .toList(),
          /* risk= */ advice.risk() == null ? "None." : advice.risk());
    }
  }

  /**
   * One instruction.
   *
   * @param command null if the instruction has none
   */
  public record StepJson(String text, String command) {
    static StepJson of(Advice.Instruction instruction, UnaryOperator<Command> stating) {
      return new StepJson(
          instruction.text(),
          /* command= */ instruction.commands().isEmpty()
              ? null
              : instruction.commands().stream()
                  .map(stating)
                  .map(Command::text)
                  .collect(Collectors.joining(" && ")));
    }
  }

  /**
   * Null if no finding raises the question which replica is correct.
   *
   * @param stating adds the statements of the run to a command
   */
  public static RemedyJson of(PartitionResult partition, UnaryOperator<Command> stating) {
    Assessment assessment = partition.assessment();
    if (assessment.findings().stream().noneMatch(KindMeaning::asksWhoIsCorrect)) {
      return null;
    }
    List<ActionJson> actions = new ArrayList<>();
    for (Plan.Step step : partition.plan().steps()) {
      step.inOrder().forEach(action -> actions.add(ActionJson.of(action, false, stating)));
      step.alternatives().forEach(action -> actions.add(ActionJson.of(action, true, stating)));
    }
    String premises = assessment.facts().comparison().premises().inWords();
    return new RemedyJson(
        /* truthful= */ assessment.correctNames(),
        /* truth= */ (new ReplicaWords(assessment).inWords() + " " + premises).strip(),
        actions);
  }

  /** All instructions of a plan. The first of each action begins with the action's title. */
  public static List<StepJson> steps(Plan plan, UnaryOperator<Command> stating) {
    List<StepJson> steps = new ArrayList<>();
    for (Action action : plan.actions()) {
      Advice advice = PlanWords.of(action);
      for (int i = 0; i < advice.instructions().size(); i++) {
        StepJson step = StepJson.of(advice.instructions().get(i), stating);
        steps.add(
            i > 0
                ? step
                : new StepJson(/* text= */ advice.title() + ". " + step.text(), step.command()));
      }
    }
    return steps;
  }
}
