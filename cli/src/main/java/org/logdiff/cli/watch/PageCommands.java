package org.logdiff.cli.watch;

import static org.logdiff.cli.watch.Concerns.step;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.advice.plan.words.Command;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.cli.risk.ForecastSteps;
import org.logdiff.cli.risk.ShownStep;
import org.logdiff.format.TopicPartition;

/**
 * The commands of the status page, for the host or the pod in which {@code watch} runs.
 *
 * @param script where a comparison can write the repair script
 */
record PageCommands(RunArguments arguments, WatchMemory memory, Optional<Pod> pod, Path script) {
  private static final int MOST_PARTITIONS = 10;
  private static final String SCRIPT = "plan.sh";
  private static final String NO_REPAIR_POD =
      "The pod of logdiff watch has none of Kafka's tools. If your host cannot reach the brokers, set the chart's values repair.image and repair.userSecret, and this page gives the commands for a repair pod.";

  /** The working directory of a service or a container is seldom writable. */
  static PageCommands of(RunArguments arguments, Optional<Pod> pod, Path stateFile) {
    return new PageCommands(
        arguments,
        WatchMemory.of(arguments.comparison()),
        pod,
        pod.isEmpty() && Files.isWritable(Path.of("."))
            ? Path.of(SCRIPT)
            : WatchDirectory.pathBeside(stateFile).resolve(SCRIPT));
  }

  /** Compares some partitions with the same cluster and state file. */
  ShownStep comparison(String why, List<TopicPartition> partitions, String... options) {
    List<String> words = new ArrayList<>(memory.limit(arguments.ofCluster()));
    partitions.stream().limit(MOST_PARTITIONS).forEach(each -> words.add("--partition=" + each));
    words.addAll(List.of(options));
    return logdiff(
        why
            + (partitions.size() > MOST_PARTITIONS
                ? " The command names the first " + MOST_PARTITIONS + " partitions."
                : ""),
        words);
  }

  ShownStep openTransactions(String why) {
    List<String> words = new ArrayList<>(List.of("txns", "--open"));
    words.addAll(arguments.ofTransactions());
    return logdiff(why, words);
  }

  /** The options that {@code watch} has in LOGDIFF_OPTS can hold secrets, so they are not shown. */
  private ShownStep logdiff(String why, List<String> words) {
    String heap = "LOGDIFF_OPTS=\"${LOGDIFF_OPTS:-} " + memory.heapOption() + "\"";
    // In the pod's shell, the limit must also hold for the commands that the report prints.
    Command command =
        Command.of(pod.isPresent() ? "export " + heap + ";" : heap, "logdiff")
            .and(words.stream().map(PosixShell::word).toList());
    return pod.isPresent()
        ? step(
            why + " Open a shell in the pod, and run the second command there:",
            pod.get().exec("-it", "bash"),
            command)
        : step(why + " Run this where logdiff watch runs, as its user or as root:", command);
  }

  /** Writes the repair script, and takes it to where Kafka's tools are. */
  List<ShownStep> repair(List<TopicPartition> partitions) {
    ShownStep compare =
        comparison(
            "Compare the replicas. The report says which replicas are correct, and the command writes the repair script.",
            partitions,
            "--plan-script=" + script);
    if (pod.isEmpty()) {
      return List.of(compare);
    }
    Pod own = pod.get();
    Command print = own.exec("", "cat", PosixShell.path(script));
    if (!own.hasRepairPod()) {
      return List.of(
          compare,
          step(
              "Leave that shell, and copy the script to your host. " + NO_REPAIR_POD,
              print.and(">" + SCRIPT)));
    }
    return List.of(
        compare,
        step(
            "Leave that shell. Start the repair pod, copy the script there, and let the script show what it would do:",
            own.startRepairPod()
                .and("&&")
                .and(print.parts())
                .and("|")
                .and(
                    own.execInRepairPod(
                            "-i",
                            "sh -c",
                            PosixShell.quoted(
                                "umask 077; cat >new && test -s new && mv new %1$s && bash %1$s"
                                    .formatted(SCRIPT)))
                        .parts())),
        step(
            "Carry out the plan. If the script has you run kubectl, do that in another terminal, after TOPIC_NAMESPACE="
                + PosixShell.word(own.namespace())
                + ". When the script succeeds, the pod stops, and its volume keeps the backup:",
            own.execInRepairPod("-it", "bash", SCRIPT, "--execute")
                .and("&&")
                .and(own.stopRepairPod().parts())),
        step(
            "If the script asks for another round, begin again with the first command. If it has you run logdiff or one of Kafka's tools, open a second shell for that:",
            own.execInRepairPod("-it", "bash")));
  }

  /** Prepares a shell for Kafka's tools. */
  ShownStep forTools() {
    if (pod.filter(Pod::hasRepairPod).isPresent()) {
      return step(
          "Open a shell in the repair pod, and run Kafka's tools there:",
          pod.get()
              .startRepairPod()
              .and("&&")
              .and(pod.get().execInRepairPod("-it", "bash").parts()));
    }
    ShownStep variables = ForecastSteps.forTools(arguments.bootstrapServer(), arguments.hasLogin());
    return pod.isPresent()
        ? new ShownStep(NO_REPAIR_POD + " " + variables.text(), variables.commands())
        : variables;
  }
}
