package org.logdiff.cli.compare.script;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.cli.console.Printable;

/** A {@link Step} before it has its number and its title. */
final class Call {
  final Task task;
  final Map<String, Map<String, String>> lags = new TreeMap<>();
  final Map<TopicPartition, Step.Move> moves = new LinkedHashMap<>();
  final Map<TopicPartition, Step.Copying> rebuilds = new LinkedHashMap<>();
  final Map<TopicPartition, Step.Saving> saves = new LinkedHashMap<>();
  final Map<TopicPartition, Long> openOffsets = new LinkedHashMap<>();
  final List<String> exportOptions = new ArrayList<>();

  private final Set<String> topics = new TreeSet<>();
  private final List<TopicPartition> partitions = new ArrayList<>();
  private final List<String> text = new ArrayList<>();
  private Integer broker;

  Call(Task task) {
    this.task = task;
  }

  Call on(Integer nodeId) {
    broker = nodeId;
    return this;
  }

  Call of(Collection<Assessment> assessments) {
    partitions.addAll(Scripted.partitions(assessments));
    return this;
  }

  Call ofTopics(Collection<Assessment> assessments) {
    assessments.forEach(each -> topics.add(each.topic()));
    return this;
  }

  Call with(List<String> lines) {
    text.addAll(lines);
    return this;
  }

  Step toStep(String number, String title) {
    return new Step(
        number,
        ScriptText.printable(title),
        task,
        broker,
        List.copyOf(topics),
        lags,
        partitions,
        moves,
        rebuilds,
        saves,
        openOffsets,
        exportOptions,
        text.stream()
            .map(line -> new Printable(true).text(line).stripTrailing() + "\n")
            .collect(Collectors.joining()));
  }
}
