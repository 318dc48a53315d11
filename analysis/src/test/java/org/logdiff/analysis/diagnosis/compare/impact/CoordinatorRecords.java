package org.logdiff.analysis.diagnosis.compare.impact;

import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupCurrentMemberAssignmentValue;
import org.apache.kafka.coordinator.group.generated.CoordinatorRecordType;
import org.apache.kafka.coordinator.group.generated.GroupMetadataValue;

/** Records of {@code __consumer_offsets}, made by Kafka's own classes. */
final class CoordinatorRecords {
  private CoordinatorRecords() {}

  /** Sets what the type has of a group, a member and partition {@code orders-0}. */
  static ApiMessage key(int type, String group, String member) {
    ApiMessage key = CoordinatorRecordType.fromId((short) type).newRecordKey();
    set(key, "setGroup", group);
    set(key, "setGroupId", group);
    set(key, "setMemberId", member);
    set(key, "setTopic", "orders");
    return key;
  }

  static ApiMessage value(int type) {
    ApiMessage value = CoordinatorRecordType.fromId((short) type).newRecordValue();
    return value instanceof GroupMetadataValue classic
        ? classic.setProtocolType("consumer")
        : value;
  }

  static ApiMessage assignment(int epoch, int partition) {
    return new ConsumerGroupCurrentMemberAssignmentValue()
        .setMemberEpoch(epoch)
        .setAssignedPartitions(
            List.of(
                new ConsumerGroupCurrentMemberAssignmentValue.TopicPartitions()
                    .setTopicId(new Uuid(1, 2))
                    .setPartitions(List.of(partition))));
  }

  static byte[] keyBytes(ApiMessage key) {
    return MessageUtil.toCoordinatorTypePrefixedBytes(key);
  }

  /** Null for null. */
  static byte[] valueBytes(ApiMessage value) {
    return value == null
        ? null
        : MessageUtil.toVersionPrefixedBytes(value.highestSupportedVersion(), value);
  }

  private static void set(ApiMessage message, String setter, String text) {
    try {
      message.getClass().getMethod(setter, String.class).invoke(message, text);
    } catch (NoSuchMethodException e) {
      return; // the type has no such field
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(setter, e);
    }
  }
}
