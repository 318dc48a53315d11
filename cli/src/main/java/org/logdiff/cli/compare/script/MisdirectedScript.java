package org.logdiff.cli.compare.script;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.logdiff.analysis.advice.repair.Ruling;
import org.logdiff.analysis.command.key.KeyAnswer;
import org.logdiff.analysis.command.key.StoredKey;
import org.logdiff.analysis.command.key.TopicFacts;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.cli.output.json.ToolJson;
import org.logdiff.cli.row.Messages;
import org.logdiff.cli.row.Row;
import org.logdiff.format.TopicPartition;

/** The remedy script for the values that misdirected tombstones have left behind. */
public final class MisdirectedScript {
  private final ToolJson tool;
  private final Function<KeyAnswer.Doubt, String> reasons;
  private final Map<String, TopicFacts> topics = new LinkedHashMap<>();
  private final List<String> rows = new ArrayList<>();
  private final Set<String> otherSerializations = new LinkedHashSet<>();
  private final Map<String, Long> leftOut = new LinkedHashMap<>();
  private final ScriptedKeys counts = new ScriptedKeys();

  /**
   * @param reasons why a value is left out, as a clause
   */
  public MisdirectedScript(ToolJson tool, Function<KeyAnswer.Doubt, String> reasons) {
    this.tool = tool;
    this.reasons = reasons;
  }

  public Script of(List<KeyAnswer> answers) {
    answers.forEach(this::add);
    List<String> omissions = new ArrayList<>();
    leftOut.forEach((why, count) -> omissions.add(Figures.count(count, "value") + " of " + why));
    Map<String, String> topicIds = new LinkedHashMap<>();
    Map<org.apache.kafka.common.TopicPartition, Long> searched = new LinkedHashMap<>();
    for (TopicFacts topic : topics.values()) {
      topicIds.put(topic.name(), topic.topicId().orElse(RepairPlan.UNKNOWN));
      topic
          .partitions()
          .forEach(each ->
              searched.put(PlanFields.partition(each.partition().toString()), each.endOffset()));
    }
    String clusterId =
        topics.values().stream()
            .flatMap(topic -> topic.clusterId().stream())
            .findFirst()
            .orElse(RepairPlan.UNKNOWN);
    return new Script(
        comments(omissions),
        RemedyScript.withoutSteps(
            RepairPlan.Kind.MISDIRECTED,
            new RepairPlan.Origin(
                UUID.randomUUID().toString(),
                "",
                "",
                clusterId,
                topicIds,
                Map.of(),
                List.of(),
                List.of(),
                "",
                "",
                ""),
            new RepairPlan.Deletions(Ruling.Ground.CANDIDATES, List.of(), searched),
            omissions),
        Map.of(Listing.KEYS, rows, Listing.OTHER_SERIALIZATIONS, List.copyOf(otherSerializations)),
        counts);
  }

  private List<String> comments(List<String> omissions) {
    List<String> lines =
        new ArrayList<>(
            ScriptText.wrapped(
                "Deletes values that misdirected tombstones may have left behind, if their owner confirms them. Made by %s %s."
                    .formatted(tool.name(), tool.version())));
    lines.addAll(List.of("", "    sh FILE HOST:PORT [CLIENT.PROPERTIES]", ""));
    lines.addAll(
        ScriptText.wrapped(
            "The first run only writes the list FILE.candidates. The owner of the application changes keep to delete there, for each value that should be gone. The next run deletes those values, and only those. It needs no --execute, has no dry run, and asks first only at a terminal."));
    lines.addAll(
        ScriptText.wrapped(
            "Stop the producers of the listed keys first: Kafka has no conditional write. The program logdiff-repair writes nothing unless the cluster and the topics are those that were searched, all replicas are in the ISR, no listed key was written since to any partition, and it has backed up the replicas. Then it reads back, and reports any write that came between. It can be run again. Its status is 0 only if it has left out nothing."));
    omissions.forEach(each -> lines.addAll(ScriptText.wrapped("Left out: " + each)));
    return lines;
  }

  private void add(KeyAnswer answer) {
    String topic = answer.topic().name();
    for (StoredKey left : answer.leftBehind()) {
      Optional<String> doubt =
          TopicPartition.isLegalTopic(topic)
              ? answer.doubt(left).map(reasons)
              : Optional.of("no topic of Kafka can have that name");
      if (doubt.isPresent()) {
        leftOut.merge(topic + ", because " + doubt.get() + ".", 1L, Long::sum);
        counts.leaveOut(1, doubt.get());
        continue;
      }
      counts.list(1);
      topics.put(topic, answer.topic());
      int partition = left.partition().partition();
      long offset = left.value().orElseThrow().offset();
      rows.add(
          new Row(
                  topic,
                  partition,
                  offset,
                  Messages.tombstone(left.key().bytes(), left.key().headers()))
              .line());
      answer.all().stream()
          .map(each -> each.key().bytes())
          .filter(bytes -> !bytes.equals(left.key().bytes()))
          .forEach(bytes ->
              otherSerializations.add(
                  new Row(topic, partition, offset, Messages.tombstone(bytes, List.of())).line()));
    }
  }
}
