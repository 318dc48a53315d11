package org.logdiff.analysis.advice.plan.words;

import static org.logdiff.analysis.advice.plan.Precondition.ALL_REPLICAS_IN_ISR;
import static org.logdiff.analysis.advice.plan.Precondition.COMPARISON_CLEAN;
import static org.logdiff.analysis.advice.plan.Provision.END_EARLIER_PAUSE;
import static org.logdiff.analysis.advice.plan.Provision.NOTE_DOWN_UNREAD_LAGS;
import static org.logdiff.analysis.advice.plan.Provision.PAUSE_AT_ONCE;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.logdiff.analysis.advice.plan.Precondition;
import org.logdiff.analysis.advice.plan.Provision;
import org.logdiff.analysis.advice.plan.Target;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.evidence.words.PosixShell;

/** The words for pausing and resuming compaction, and Strimzi's reconciliation around it. */
record PauseWords(Subject subject) {
  private static final KafkaTools TOOLS = KafkaTools.WITH_VARIABLES;
  private static final String ANNOTATION = "strimzi.io/pause-reconciliation";
  private static final String KUBECTL = "kubectl -n \"${TOPIC_NAMESPACE:?}\"";

  Advice pause() {
    if (subject.has(PAUSE_AT_ONCE)) {
      return pauseBeforeLoss();
    }

    return new AdviceBuilder("Pause compaction of " + subject.topics())
        .sayIf(
            subject.has(Provision.PAUSE_FOR_DAMAGE),
            "The cleaner can rewrite a damaged batch with a valid checksum. Consumers then get a wrong value without an error.")
        .sayIf(
            subject.action().isPrecaution(),
            "After a wrong marker, the cleaner would remove committed records. If no broker runs yet, pause compaction before you write the marker.")
        .say("Note down the present settings.", TOOLS.describeConfig(subject.topicNames()))
        .say("Pause compaction.", byLags(partitions(), TOOLS::pauseCompaction))
        .risk("The logs grow while compaction is paused.");
  }

  private Advice pauseBeforeLoss() {
    Map<String, Map<String, String>> lags = new LinkedHashMap<>();
    partitions().forEach(each -> lags.putIfAbsent(each.topic(), each.lagsBeforePause()));

    return new AdviceBuilder("Pause compaction of " + subject.topics())
        .sayIf(
            subject.has(NOTE_DOWN_UNREAD_LAGS),
            "Note down any compaction lags that these topics have now.",
            TOOLS.describeConfig(subject.topicNames(NOTE_DOWN_UNREAD_LAGS)))
        .say(
            "Set both compaction lags"
                + (lags.size() == 1 ? "" : ", for the most urgent topics first")
                + ". This needs a client with the AlterConfigs permission on the topics, which logdiff itself does not need.",
            TOOLS.pauseCompactionQuickly(lags))
        .risk("The logs grow while compaction is paused.");
  }

  List<String> checksBeforeResume() {
    return subject.checkSentences(
        ALL_REPLICAS_IN_ISR, COMPARISON_CLEAN, Precondition.OUTCOME_CONFIRMED);
  }

  Advice resume() {
    boolean awaitsComparison = subject.action().preconditions().contains(COMPARISON_CLEAN);
    return new AdviceBuilder("Resume compaction")
        .say(
            (subject.has(END_EARLIER_PAUSE)
                    ? "If a script has set the pause, run that script again instead, because it proves the repair first. The earlier pause may protect any partition of its topic, so compare the whole topic with -t first. After a marker that was written by hand, also wait until the application's team confirms the result. "
                    : "")
                + String.join(" ", checksBeforeResume())
                + (awaitsComparison && !subject.has(END_EARLIER_PAUSE)
                    ? " That run must cover all partitions of " + subject.topics() + "."
                    : "")
                + " Then resume compaction, if this gives the lags that you noted.",
            byLags(partitions(), TOOLS::resumeCompaction))
        .ifFails(
            awaitsComparison,
            "If another partition of the topic has an error, leave compaction paused, and follow the plan for that partition.")
        .ifFails("If you noted other lags, set those with kafka-configs.sh --alter.")
        .sayIf(
            subject.has(END_EARLIER_PAUSE),
            stillPaused()
                + " If that plan has moved preferred leaders, restore them with its last step, or with the script of --plan-script.")
        .risk("What a replica still lacks then can be lost for good.");
  }

  /** Empty unless the pause of an earlier plan is in force. */
  Optional<Advice.Instruction> pauseInForce() {
    return paused().isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Advice.Instruction(
                stillPaused()
                    + " Once the whole topic (-t) is consistent and in sync, end the pause with:",
                byLags(paused(), TOOLS::resumeCompaction)));
  }

  private String stillPaused() {
    return "Compaction of "
        + Subject.few(subject.topicNames(END_EARLIER_PAUSE), "topics")
        + " is still paused by an earlier plan of logdiff, so the logs grow.";
  }

  /** By "Pausing reconciliation of custom resources" and "Topic management" of Strimzi's manual. */
  Advice pauseReconciliation() {
    return new AdviceBuilder("Pause Strimzi's reconciliation of " + subject.topics())
        .say(
            "The evidence shows Strimzi. Its Topic Operator reverts settings that are changed outside a KafkaTopic, and expects the number of replicas that the KafkaTopic has. This command annotates the KafkaTopic of each topic that the operator manages, and waits until the operator has seen that.",
            annotate(ANNOTATION + "=true")
                .and(
                    "-o name",
                    "| xargs -r",
                    KUBECTL,
                    "wait --timeout=5m",
                    "--for=condition=ReconciliationPaused"))
        .risk("Changes to these KafkaTopic resources have no effect meanwhile.");
  }

  Advice resumeReconciliation() {
    return new AdviceBuilder("Resume Strimzi's reconciliation")
        .say(
            "Remove the annotation from each KafkaTopic that was paused for the repair.",
            annotate(ANNOTATION + "-"))
        .build();
  }

  /**
   * A topic's name, such as __consumer_offsets, need not be a valid name of a resource. A
   * KafkaTopic manages the topic of its {@code spec.topicName}, or else the topic of its own name.
   * With strimzi.io/managed=false it manages none, and never gets the condition
   * ReconciliationPaused.
   */
  private Command annotate(String annotation) {
    return Command.of(
            KUBECTL,
            "get kafkatopics --no-headers",
            "-o 'custom-columns=:.metadata.name,:.spec.topicName,:.metadata.annotations.strimzi\\.io/managed'",
            "| awk '$3 != \"false\" { print \"=\" ($2 == \"<none>\" ? $1 : $2) \"=\" $1 }'",
            "| grep -F")
        .and(
            subject.topicNames().stream()
                .map(topic -> "-e " + PosixShell.quoted("=" + topic + "="))
                .toList())
        .and(
            "| cut -d= -f3",
            "| xargs -I NAME",
            KUBECTL,
            "annotate --overwrite kafkatopic NAME",
            annotation);
  }

  private List<Assessment> partitions() {
    return subject.targets().stream().map(Target::assessment).toList();
  }

  private List<Assessment> paused() {
    return subject.targets(END_EARLIER_PAUSE).stream().map(Target::assessment).toList();
  }

  /** One command for all topics that had the same lags. */
  private static List<Command> byLags(
      List<Assessment> partitions, BiFunction<List<String>, Map<String, String>, Command> command) {
    return partitions.stream()
        .collect(
            Collectors.groupingBy(
                Assessment::lagsBeforePause,
                LinkedHashMap::new,
                Collectors.mapping(Assessment::topic, Collectors.toList())))
        .entrySet()
        .stream()
        .map(same -> command.apply(same.getValue().stream().distinct().toList(), same.getKey()))
        .toList();
  }
}
