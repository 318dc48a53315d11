package org.logdiff.cli.compare.script;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.logdiff.analysis.advice.plan.NeededFact;
import org.logdiff.analysis.command.key.KeyAnswer;
import org.logdiff.analysis.command.key.StoredKey;
import org.logdiff.analysis.command.key.TopicFacts;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.cli.output.json.ToolJson;
import org.logdiff.cli.step.Messages;
import org.logdiff.cli.writer.Row;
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

  public ScriptedKeys render(List<KeyAnswer> answers, Appendable out) throws IOException {
    answers.forEach(this::add);
    List<String> omissions = new ArrayList<>();
    leftOut.forEach((why, count) -> omissions.add(Figures.count(count, "value") + " of " + why));
    ScriptText script = new ScriptText(out);
    script.comment(
        "Deletes values that misdirected tombstones may have left behind, if their owner confirms them. Made by %s %s."
            .formatted(tool.name(), tool.version()));
    script.comment(List.of("", "    sh FILE HOST:PORT [CLIENT.PROPERTIES]", ""));
    script.comment(
        "The first run only writes the list FILE.candidates. The owner of the application changes keep to delete there, for each value that should be gone. The next run deletes only those values.");
    script.comment(
        "Stop the producers of the listed keys first: Kafka has no conditional write. The script writes nothing unless Kafka's tools are 3.2 or later, the cluster and the topics are those that were searched, all replicas are in the ISR, no listed key was written since to any partition, and the replicas are backed up. Then it reads back, and reports any write that came between. If logdiff is on the PATH, the script makes that backup itself. It can be run again. Its status is 0 only if it has left out nothing.");
    for (String omission : omissions) {
      script.comment("Left out: " + omission);
    }
    if (rows.isEmpty()) {
      RemedyScript.withoutKeys(omissions, script);
      return counts;
    }
    FixedPart.MISDIRECTED.describe(script);
    script.beginCode();
    script.lastComparison(Optional.empty());
    List<String> topicIds = new ArrayList<>();
    List<String> rights = new ArrayList<>();
    List<String> searched = new ArrayList<>();
    for (TopicFacts topic : topics.values()) {
      topicIds.add(script.topicRow(topic.name(), topic.topicId().orElse(null)));
      rights.addAll(List.of("Read " + topic.name(), "Write " + topic.name()));
      topic
          .partitions()
          .forEach(each ->
              searched.add(
                  topic.name() + " " + each.partition().partition() + " " + each.endOffset()));
    }
    script.identity(
        topics.values().stream().flatMap(topic -> topic.clusterId().stream()).findFirst(),
        topicIds,
        List.of());
    script.table("rights", rights);
    script.table(
        "needed_facts", NeededFact.TO_DELETE_CANDIDATES.stream().map(NeededFact::name).toList());
    script.table("searched_partitions", searched);
    script.comment(
        "The candidates, each with its topic, its partition, the offset of the value, and the headers that name its schema.");
    script.table("keys", rows);
    script.comment("The same keys as their misdirected tombstones have them. These are only read.");
    script.table("other_serializations", otherSerializations);
    script.omissions(omissions);
    script.end(FixedPart.MISDIRECTED);
    return counts;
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
