package org.logdiff.analysis.advice.plan.words;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.Nodes;
import org.logdiff.analysis.advice.plan.Operation;
import org.logdiff.analysis.advice.plan.Origin;
import org.logdiff.analysis.advice.plan.RescueStep;
import org.logdiff.analysis.diagnosis.assess.ShortIsr;
import org.logdiff.analysis.evidence.words.PosixShell;

/** The steps that both ways of getting a deleted topic back have in common. */
final class DeletedTopicWords {

  private DeletedTopicWords() {}

  /**
   * A running broker takes its log dir offline if a file that it is about to erase has gone ({@code
   * LogManager.deleteLogs}, Kafka 3.9.1 and 4.4.0).
   */
  static Advice save(RescueStep.SaveDeletedTopic step) {
    String topic = step.topic();
    AdviceBuilder advice =
        new AdviceBuilder("Save the -delete directories of " + topic + " outside the log dirs")
            .say(
                "A running broker erases them a minute after the deletion, so copy them at once, in each log dir that still has some. The records can be exported or salvaged from the new folders too.",
                onDeleted(topic, "cp -a"))
            .on(Nodes.RUNNING)
            .say(stopInstead(step.assignment()));
    if (!step.stopped().isEmpty()) {
      advice
          .say(HostCommands.checkDown(step.stopped()))
          .asking(Operation.Type.STOP)
          .say(
              "A start erases the directories, so move them out of each log dir there.",
              onDeleted(topic, "mv").changing(true))
          .on(Nodes.of(step.stopped()));
    }
    return advice.risk(
        "Never move these directories while their broker runs. When the broker cannot find their files, it takes the whole log dir offline, and shuts down if it has no other.");
  }

  /** Kafka no longer describes the topic, so the operator cannot look its replicas up. */
  private static String stopInstead(List<List<Integer>> assignment) {
    List<Integer> withAll =
        assignment.stream()
            .flatMap(List::stream)
            .distinct()
            .filter(node -> assignment.stream().allMatch(replicas -> replicas.contains(node)))
            .sorted()
            .toList();
    String brokers;
    if (assignment.isEmpty()) {
      brokers =
          "as few brokers as possible, so that each partition has a replica on a stopped broker";
    } else if (withAll.size() > 1) {
      brokers = "any one of " + ShortIsr.brokers(withAll) + ", each of which had all partitions";
    } else {
      List<Integer> nodes = covering(assignment);
      brokers =
          ShortIsr.brokers(nodes)
              + (nodes.size() > 1 ? ", which together" : ", which")
              + " had all partitions";
    }
    return "Only if that copy would take too long, stop "
        + brokers
        + ". Copy them there before the next start, which erases them. A replica that was out of the ISR lacks the latest records. A stop can take other topics offline, and cost the KRaft controllers their majority. Kafka 4.3 and 4.4 skip the markers of a partition without a leader (KAFKA-20734).";
  }

  /** Few brokers that have a replica of each partition: always the one with most of the rest. */
  private static List<Integer> covering(List<List<Integer>> assignment) {
    List<List<Integer>> rest = new ArrayList<>(assignment);
    rest.removeIf(List::isEmpty);
    SortedSet<Integer> chosen = new TreeSet<>();
    while (!rest.isEmpty()) {
      Map<Integer, Integer> counts = new TreeMap<>();
      rest.forEach(replicas -> replicas.forEach(node -> counts.merge(node, 1, Integer::sum)));
      Integer node = Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey();
      chosen.add(node);
      rest.removeIf(replicas -> replicas.contains(node));
    }
    return List.copyOf(chosen);
  }

  private static Command onDeleted(String topic, String program) {
    return Command.of(
            "(cd " + HostCommands.LOG_DIR + " &&", "old=" + HostCommands.newFolder(topic) + " &&")
        .and("find . -maxdepth 1 -name " + PosixShell.quoted(topic + "-[0-9]*-delete"))
        .and("-exec sh -c '" + program + " \"$@\" \"$0\"' \"$old\" {} +)");
  }

  /**
   * @param overrides settings that it gets in place of its own
   */
  static Advice create(String topic, Origin origin, Map<String, String> overrides) {
    Map<String, String> settings = new TreeMap<>(origin.topicConfig());
    settings.putAll(overrides);
    boolean isKnown = !origin.assignment().isEmpty();
    Command command =
        KafkaTools.WITH_VARIABLES
            .create(topic)
            .and("--if-not-exists")
            .and(
                isKnown
                    ? "--replica-assignment "
                        + origin.assignment().stream()
                            .map(nodes ->
                                nodes.stream()
                                    .map(String::valueOf)
                                    .collect(Collectors.joining(":")))
                            .collect(Collectors.joining(","))
                    : "--partitions \"${PARTITIONS:?}\"");
    for (Map.Entry<String, String> setting : settings.entrySet()) {
      command =
          command.and("--config " + PosixShell.word(setting.getKey() + "=" + setting.getValue()));
    }
    return new AdviceBuilder("Create " + topic + " again")
        .checkAndStart(
            "Check each broker that is stopped.",
            "Skip a step of that plan that creates "
                + topic
                + " again, or the records come back twice.",
            "Start the brokers that are stopped.")
        .say(
            "Keep the topic's producers and consumers stopped, and create it. "
                + (isKnown
                    ? "It gets its old replicas and settings."
                    : "Give it as many partitions as it had, and add its settings.")
                + (overrides.isEmpty() ? "" : " Retention is turned off for now."),
            command)
        .say(
            "If a client or a person had already created the topic again, that command has changed nothing. In that case, make sure that the topic has its old number of partitions and its old settings"
                + (overrides.isEmpty() ? "." : ", and turn retention off."),
            Stream.concat(
                    Stream.of(KafkaTools.WITH_VARIABLES.describe(List.of(topic))),
                    overrides.isEmpty()
                        ? Stream.empty()
                        : Stream.of(
                            KafkaTools.WITH_VARIABLES.alterConfig(
                                List.of(topic), overrides, List.of())))
                .toList())
        .build();
  }
}
