package org.logdiff.cli.compare.script;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.logdiff.analysis.deletion.KeyAnswer;
import org.logdiff.analysis.deletion.KeyForm;
import org.logdiff.analysis.deletion.StoredKey;
import org.logdiff.analysis.deletion.TopicFacts;
import org.logdiff.analysis.plan.NeededFact;
import org.logdiff.cli.output.json.ToolJson;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.format.Bytes;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.RecordHeader;

/** The remedy script for the values that misdirected tombstones have left behind. */
public final class MisdirectedScript {
  /** Without these, Confluent's, Apicurio's and Spring's deserializers cannot read the key. */
  private static final Pattern HEADER_OF_KEY =
      Pattern.compile(
          "__key_schema_id|__Key_TypeId__|apicurio\\.key\\.\\w+|apicurio\\.protobuf\\.type\\.key");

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
    leftOut.forEach(
        (why, count) -> omissions.add(Phrases.count(count, "value", "values") + " of " + why));
    ScriptText script = new ScriptText(out);
    script.comment(
        "Deletes values that misdirected tombstones may have left behind, if their owner confirms them. Made by %s %s."
            .formatted(tool.name(), tool.version()));
    script.comment(List.of("", "    sh FILE HOST:PORT [CLIENT.PROPERTIES]", ""));
    script.comment(
        "The first run only writes the list FILE.candidates. The owner of the application changes keep to delete there, for each value that should be gone. The next run deletes only those values.");
    script.comment(
        "Stop the producers of the listed keys first: Kafka has no conditional write. The script writes nothing unless Kafka's tools are 3.2 or later and run on a JDK, the cluster and the topics are those that were searched, all replicas are in the ISR, no listed key was written since to any partition, and the replicas are backed up. Then it reads back, and reports any write that came between. If logdiff is on the PATH, the script makes that backup itself. It can be run again. Its status is 0 only if it has left out nothing.");
    for (String omission : omissions) {
      script.comment("Left out: " + omission);
    }
    if (rows.isEmpty()) {
      RemedyScript.withoutKeys(omissions, script);
      return counts;
    }
    script.beginCode();
    script.stateFile(Optional.empty());
    List<String> topicIds = new ArrayList<>();
    List<String> rights = new ArrayList<>();
    List<String> searched = new ArrayList<>();
    for (TopicFacts topic : topics.values()) {
      topicIds.add(script.topicRow(topic.name(), topic.topicId().orElse(null)));
      rights.addAll(List.of("Read " + topic.name(), "Write " + topic.name()));
      topic
          .partitions()
          .forEach(
              each ->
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
        "The candidates, each with its topic, its partition, the offset of the value, and the headers that name its schema; the last column has the key again, as in a properties file.");
    script.table("keys", rows);
    script.comment("The same keys as their misdirected tombstones have them. These are only read.");
    script.table("other_serializations", otherSerializations);
    script.omissions(omissions);
    script.end(
        "cluster.sh", "rights.sh", "logdiff.sh", "tombstones.sh", "misdirected.sh", "remedy.sh");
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
      rows.add(
          row(
              topic,
              Integer.toString(left.partition().partition()),
              Long.toString(left.value().orElseThrow().offset()),
              headers(left.key()),
              left.key().bytes()));
      String none = ScriptText.UNKNOWN;
      answer.all().stream()
          .map(each -> each.key().bytes())
          .filter(bytes -> !bytes.equals(left.key().bytes()))
          .forEach(bytes -> otherSerializations.add(row(topic, none, none, none, bytes)));
    }
  }

  private static String row(
      String topic, String partition, String offset, String headers, Bytes key) {
    String printed = printed(key);
    return String.join(
        "\t", topic, partition, offset, headers, printed, Tombstones.asProperty(printed));
  }

  /** As {@code org.apache.kafka.common.utils.Bytes.toString} has it. */
  static String printed(Bytes key) {
    StringBuilder text = new StringBuilder();
    for (byte each : key.toArray()) {
      if (each >= ' ' && each <= '~' && each != '\\') {
        text.append((char) each);
      } else {
        text.append("\\x").append(HexFormat.of().withUpperCase().toHexDigits(each));
      }
    }
    return text.toString();
  }

  private static String headers(KeyForm key) {
    List<String> kept = new ArrayList<>();
    for (RecordHeader header : key.headers()) {
      String name = new String(header.key().toArray(), StandardCharsets.UTF_8);
      if (HEADER_OF_KEY.matcher(name).matches() && header.value().isPresent()) {
        kept.add(name + ":" + Base64.getEncoder().encodeToString(header.value().get().toArray()));
      }
    }
    return kept.isEmpty() ? ScriptText.UNKNOWN : String.join(",", kept);
  }
}
