package org.logdiff.cli.risk;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.words.Advice;
import org.logdiff.analysis.advice.plan.words.Command;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.live.Observation;

/** The steps that pause or resume compaction, with each shell variable set before its first use. */
public final class ForecastSteps {
  private ForecastSteps() {}

  /**
   * @param forTools prepares a shell for Kafka's tools
   */
  public static List<ShownStep> of(
      List<Action> actions, Observation observation, ShownStep forTools) {
    Map<String, ShownStep> unset = new HashMap<>(Map.of("BOOTSTRAP_SERVER", forTools));
    forKubectl(observation).ifPresent(each -> unset.put("TOPIC_NAMESPACE", each));
    List<ShownStep> steps = new ArrayList<>();
    for (Action action : actions) {
      Advice advice = PlanWords.of(action);
      for (String variable : PlanWords.variables(List.of(advice)).keySet()) {
        Optional.ofNullable(unset.remove(variable)).ifPresent(steps::add);
      }
      String lead = advice.title() + ". ";
      for (Advice.Instruction each : advice.instructions()) {
        steps.add(new ShownStep(lead + each.text(), each.commands()));
        lead = "";
      }
      if (advice.risk() != null) {
        steps.add(new ShownStep("Risk: " + advice.risk(), List.of()));
      }
    }
    return steps;
  }

  /** The credentials of the observation need only read, so the commands do not repeat them. */
  public static ShownStep forTools(String bootstrapServer, boolean hasLogin) {
    Command variables = Command.of("BOOTSTRAP_SERVER=" + PosixShell.word(bootstrapServer));
    return hasLogin
        ? new ShownStep(
            "For the following commands, replace admin.properties with the file of a client that has the AlterConfigs permission on the topics:",
            List.of(variables.and("COMMAND_CONFIG=admin.properties")))
        : new ShownStep("For the following commands, set:", List.of(variables));
  }

  /** Empty without Strimzi. Its Topic Operator watches the brokers' namespace by default. */
  private static Optional<ShownStep> forKubectl(Observation observation) {
    return observation
        .strimziNamespace()
        .map(namespace ->
            new ShownStep(
                "Where you run kubectl, set the namespace of the KafkaTopic resources, which is usually that of the brokers:",
                List.of(Command.of("TOPIC_NAMESPACE=" + PosixShell.word(namespace)))));
  }
}
