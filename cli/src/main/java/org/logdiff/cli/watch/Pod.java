package org.logdiff.cli.watch;

import java.util.Optional;
import java.util.function.UnaryOperator;
import org.logdiff.analysis.advice.plan.words.Command;
import org.logdiff.analysis.evidence.words.PosixShell;

/**
 * Where {@code watch} runs in Kubernetes, as deploy/templates/watch.yaml tells it.
 *
 * @param repairSet the StatefulSet of the pod with Kafka's tools; empty if the chart has none
 */
record Pod(String namespace, String name, String repairSet) {
  /**
   * @param variables of the environment; empty for one that is not set
   */
  static Optional<Pod> of(UnaryOperator<String> variables) {
    Pod pod =
        new Pod(
            variables.apply("LOGDIFF_POD_NAMESPACE"),
            variables.apply("LOGDIFF_POD_NAME"),
            variables.apply("LOGDIFF_REPAIR_STATEFULSET"));
    return pod.namespace.isEmpty() || pod.name.isEmpty() ? Optional.empty() : Optional.of(pod);
  }

  boolean hasRepairPod() {
    return !repairSet.isEmpty();
  }

  /**
   * @param words the command in the container, quoted already
   */
  Command exec(String options, String... words) {
    return exec(name, "logdiff", options).and(words);
  }

  Command execInRepairPod(String options, String... words) {
    return exec(repairSet + "-0", "repair", options).and(words);
  }

  /** Waits until the repair pod is ready. */
  Command startRepairPod() {
    return scale(1)
        .and("&&", kubectl(), "rollout status", PosixShell.word("statefulset/" + repairSet));
  }

  Command stopRepairPod() {
    return scale(0);
  }

  private Command scale(int replicas) {
    return Command.of(
        kubectl(), "scale", PosixShell.word("statefulset/" + repairSet), "--replicas=" + replicas);
  }

  private Command exec(String pod, String container, String options) {
    return Command.of(
        kubectl(), ("exec " + options).strip(), PosixShell.word(pod), "-c " + container, "--");
  }

  private String kubectl() {
    return "kubectl -n " + PosixShell.word(namespace);
  }
}
