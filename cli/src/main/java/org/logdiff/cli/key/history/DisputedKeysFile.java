package org.logdiff.cli.key.history;

import java.io.IOException;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.advice.plan.PartitionResult;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.advice.repair.DisputedKey;
import org.logdiff.analysis.advice.repair.DisputedKeys;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.NamedText;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.cli.file.ScratchFile;
import org.logdiff.cli.output.decode.ReadableKeys;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.Record;
import org.logdiff.format.batch.RecordHeader;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.message.InternalTopic;
import org.logdiff.format.message.MessageReading;
import org.logdiff.format.message.MessageValue;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The file of {@code --disputed-keys}: a line of JSON for each key (docs/reference/plan.md). */
public record DisputedKeysFile(EvidenceView view, BrokerNames names, RecordDecoder decoder) {

  /** Whether {@link #write} may have to read a partition's replicas. */
  public static boolean mayHaveKeysOf(PartitionReport partition) {
    return !partition.background().differingKeys().disputes().keys().isEmpty();
  }

  /**
   * @param isAlsoDecided whether the partitions are written too whose repair needs no saved keys
   * @param gaps is told why the list may be incomplete
   * @return how many keys were written
   */
  public long write(
      Result<ComparisonReport> result,
      boolean isAlsoDecided,
      Appendable out,
      Collection<String> gaps)
      throws IOException {
    Set<String> needed = DisputedKeys.partitionsOf(result.plan());
    long count = 0;
    for (PartitionResult partition : result.partitions()) {
      if (isAlsoDecided || needed.contains(partition.assessment().partition())) {
        count +=
            DisputedKeys.read(
                view,
                result.plan(),
                partition.assessment(),
                ScratchFile.next(),
                key -> out.append(line(key).toString()).append('\n'),
                gaps);
      }
    }
    return count;
  }

  private ObjectNode line(DisputedKey key) {
    Assessment partition = key.partition();
    String topic = partition.topic();
    int number = partition.topicPartition().orElseThrow().partition();
    ObjectNode line = JsonNodeFactory.instance.objectNode();
    line.put("topic", topic).put("partition", number).set("key", bytes(key.key().bytes()));
    decodedKey(key).ifPresent(text -> line.put("decodedKey", text));
    line.put("id", DisputedKey.idOf(topic, number, key.key().bytes()));
    Optional.ofNullable(partition.topicId()).ifPresent(id -> line.put("topicId", id));
    line.put("endOffset", partition.disputes().endOffset());
    key.proposal()
        .ifPresent(proposal ->
            line.putObject("proposal")
                .put("offset", proposal.valueOffset() < 0 ? null : proposal.valueOffset())
                .put("proven", proposal.isProven()));
    if (key.proposal().isPresent() && partition.restsOnStatement()) {
      line.withObjectProperty("proposal").put("stated", true);
    }
    ArrayNode replicas = line.putArray("replicas");
    for (DisputedKey.OnReplica replica : key.replicas()) {
      ObjectNode node =
          replicas
              .addObject()
              .put("replica", names.stored(replica.broker().name()))
              .put("nodeId", replica.broker().nodeId());
      replica
          .committed()
          .ifPresentOrElse(
              record -> put(node, topic, record),
              () -> node.putNull("offset").putNull("timestampMs").putNull("value"));
      if (replica.committed().flatMap(Record::value).isPresent()) {
        node.put("outdated", replica.isOutdated());
      }
      replica.open().ifPresent(record -> put(node.putArray("open").addObject(), topic, record));
    }
    return line;
  }

  private Optional<String> decodedKey(DisputedKey key) {
    if (key.key().decoded() != null) {
      return Optional.of(key.key().decoded().text(NamedText.Name::value));
    }
    List<RecordHeader> headers =
        key.records()
            .filter(record -> !record.isTombstone())
            .findFirst()
            .map(Record::headers)
            .orElse(List.of());
    return ReadableKeys.of(decoder, key.partition().topic(), key.key().bytes(), headers);
  }

  private void put(ObjectNode node, String topic, Record record) {
    node.put("offset", record.offset())
        .put("timestampMs", record.timestamp())
        .set("value", record.value().map(DisputedKeysFile::bytes).orElse(null));
    decodedValue(topic, record).ifPresent(text -> node.put("decodedValue", text));
    ArrayNode headers = node.putArray("headers");
    for (RecordHeader header : record.headers()) {
      headers
          .addObject()
          .set("key", bytes(header.key()))
          .set("value", header.value().map(DisputedKeysFile::bytes).orElse(null));
    }
  }

  /** Of an internal topic, only a committed offset can be set again. */
  private Optional<String> decodedValue(String topic, Record record) {
    if (InternalTopic.of(topic)
                .flatMap(internal -> internal.read(record.key(), record.value()).value())
                .orElse(null)
            instanceof MessageReading.Read read
        && read.fields().field("offset").orElse(null) instanceof MessageValue.Whole offset) {
      return Optional.of("offset " + offset.value());
    }
    return record
        .value()
        .flatMap(value ->
            decoder.translate(RecordDecoder.Part.VALUE, topic, value, record.headers()).json());
  }

  private static ObjectNode bytes(Bytes bytes) {
    ObjectNode node = JsonNodeFactory.instance.objectNode();
    return ReadableKeys.text(bytes)
        .map(text -> node.put("text", text))
        .orElseGet(() -> node.put("base64", Base64.getEncoder().encodeToString(bytes.toArray())));
  }
}
