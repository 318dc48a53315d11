package org.logdiff.format.message;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.coordinator.group.generated.ShareGroupCurrentMemberAssignmentKey;
import org.apache.kafka.coordinator.group.generated.ShareGroupCurrentMemberAssignmentValue;
import org.apache.kafka.coordinator.group.modern.MemberState;
import org.apache.kafka.coordinator.share.generated.ShareUpdateKey;
import org.apache.kafka.coordinator.share.generated.ShareUpdateValue;
import org.apache.kafka.server.share.fetch.RecordState;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.logdiff.format.Bytes;

/** The states of share groups have the names that Kafka's own classes give them. */
class StateNamesTest {
  @ParameterizedTest
  @EnumSource
  void ofRecords(RecordState state) {
    String text =
        text(
            InternalTopic.SHARE_GROUP_STATE,
            new ShareUpdateKey(),
            new ShareUpdateValue()
                .setStateBatches(
                    List.of(new ShareUpdateValue.StateBatch().setDeliveryState(state.id()))));
    assertTrue(text.contains("deliveryState=" + state.name() + ","), text);
  }

  @ParameterizedTest
  @EnumSource(names = "UNKNOWN", mode = EnumSource.Mode.EXCLUDE)
  void ofMembers(MemberState state) {
    String text =
        text(
            InternalTopic.CONSUMER_OFFSETS,
            new ShareGroupCurrentMemberAssignmentKey(),
            new ShareGroupCurrentMemberAssignmentValue().setState(state.value()));
    assertTrue(text.contains("state=" + state.name() + ","), text);
  }

  private static String text(InternalTopic topic, ApiMessage key, ApiMessage value) {
    RecordReading reading =
        topic.read(
            Optional.of(Bytes.copyOf(MessageUtil.toCoordinatorTypePrefixedBytes(key))),
            Optional.of(Bytes.copyOf(MessageUtil.toVersionPrefixedBytes((short) 0, value))));
    return MessageText.of(reading.value().orElseThrow(), false);
  }
}
