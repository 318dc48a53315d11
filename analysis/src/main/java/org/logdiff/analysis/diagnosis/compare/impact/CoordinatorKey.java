package org.logdiff.analysis.diagnosis.compare.impact;

import java.util.Optional;
import org.logdiff.analysis.report.NamedText;
import org.logdiff.analysis.report.NamedText.Name;
import org.logdiff.analysis.report.NamedText.Role;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.message.InternalTopic;
import org.logdiff.format.message.MessageReading;
import org.logdiff.format.message.MessageValue;

/**
 * A key of a coordinator's topic.
 *
 * @param owner the group or the transactional id
 * @param member null if it is about none
 * @param partition null if it is about none
 */
record CoordinatorKey(InternalTopic topic, int type, Name owner, Name member, Name partition) {
  /** Empty if it is damaged, or of a type that Kafka 4.4 does not load. */
  static Optional<CoordinatorKey> of(InternalTopic topic, Bytes bytes) {
    if (!(topic.read(Optional.of(bytes), Optional.empty()).key().orElse(null)
            instanceof MessageReading.Read read)
        || read.damage().isPresent()) {
      return Optional.empty();
    }
    int type = read.type().orElseThrow();
    if (topic == InternalTopic.CONSUMER_OFFSETS && GroupRecordType.of(type).isEmpty()) {
      return Optional.empty();
    }
    MessageValue.Struct fields = read.fields();
    Role role = topic == InternalTopic.TRANSACTION_STATE ? Role.TRANSACTIONAL_ID : Role.GROUP;
    return Optional.of(
        new CoordinatorKey(
            topic,
            type,
            new Name(role, text(fields.fields().get(0).value())),
            fields.field("memberId").map(id -> new Name(Role.MEMBER, text(id))).orElse(null),
            fields.field("partition").isEmpty() ? null : partition(fields)));
  }

  /** The fields of a record's value; empty for a tombstone, and if they cannot be read. */
  Optional<MessageValue.Struct> valueOf(RecordCursor record) {
    return topic.read(record.key(), record.record().value()).value().orElse(null)
                instanceof MessageReading.Read read
            && read.damage().isEmpty()
        ? Optional.of(read.fields())
        : Optional.empty();
  }

  static long number(MessageValue.Struct fields, String name) {
    return ((MessageValue.Whole) fields.field(name).orElseThrow()).value();
  }

  static String text(MessageValue value) {
    return value instanceof MessageValue.Id id
        ? id.value().toString()
        : ((MessageValue.Text) value).value();
  }

  private static Name partition(MessageValue.Struct fields) {
    String topic =
        fields
            .field("topic")
            .map(name -> text(name) + "-")
            .orElseGet(() -> text(fields.field("topicId").orElseThrow()) + ":");
    return new Name(Role.PARTITION, topic + number(fields, "partition"));
  }

  /** Of a key of {@code __consumer_offsets}. */
  GroupRecordType groupRecord() {
    return GroupRecordType.of(type).orElseThrow();
  }

  /** As in {@code the committed offset of group billing for orders-0}. */
  NamedText inWords() {
    if (topic == InternalTopic.TRANSACTION_STATE) {
      return NamedText.of("the state of transactional id ", owner);
    }
    if (topic == InternalTopic.SHARE_GROUP_STATE) {
      String what = type == 0 ? "snapshot" : "update";
      return NamedText.of("the state ", what, " of share group ", owner, " for ", partition);
    }
    GroupRecordType record = groupRecord();
    return NamedText.of(
        "the " + record.part().words + " of ",
        member == null ? "" : NamedText.of("member ", member, " of "),
        record.group() == null ? "group " : record.group().inWords() + " ",
        owner,
        partition == null ? "" : NamedText.of(" for ", partition));
  }
}
