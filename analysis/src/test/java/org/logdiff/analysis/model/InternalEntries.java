package org.logdiff.analysis.model;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.coordinator.group.generated.GroupMetadataKey;
import org.apache.kafka.coordinator.group.generated.GroupMetadataValue;
import org.apache.kafka.coordinator.group.generated.OffsetCommitKey;
import org.apache.kafka.coordinator.group.generated.OffsetCommitValue;
import org.apache.kafka.coordinator.transaction.generated.TransactionLogKey;
import org.apache.kafka.coordinator.transaction.generated.TransactionLogValue;
import org.logdiff.format.Bytes;

/**
 * Gives the model's texts the bytes of Kafka's internal topics, with Kafka's own classes. Any other
 * key or value is UTF-8.
 *
 * <ul>
 *   <li>{@code offset/GROUP/PARTITION=MS} is an offset of the topic "events", committed at that
 *       time.
 *   <li>{@code group/GROUP=MS} is a classic group that has been empty since then. With {@code +MS}
 *       the group has a member.
 *   <li>{@code txn/ID=MS} is a transactional id whose last transaction was committed then.
 * </ul>
 */
public final class InternalEntries {
  public static final String OFFSETS_TOPIC = "__consumer_offsets";
  public static final String TRANSACTIONS_TOPIC = "__transaction_state";

  private static final String CONSUMED_TOPIC = "events";

  private InternalEntries() {}

  /** Empty for the key of an application, and for null. */
  static Optional<String> topicOf(String key) {
    return switch (kindOf(key)) {
      case "offset", "group" -> Optional.of(OFFSETS_TOPIC);
      case "txn" -> Optional.of(TRANSACTIONS_TOPIC);
      default -> Optional.empty();
    };
  }

  private static String kindOf(String key) {
    return key == null ? "" : key.substring(0, Math.max(0, key.indexOf('/')));
  }

  private static String part(String key, int index) {
    return key.split("/", -1)[index];
  }

  static byte[] keyBytes(String key) {
    return switch (kindOf(key)) {
      case "offset" ->
          MessageUtil.toCoordinatorTypePrefixedBytes(
              new OffsetCommitKey()
                  .setGroup(part(key, 1))
                  .setTopic(CONSUMED_TOPIC)
                  .setPartition(Integer.parseInt(part(key, 2))));
      case "group" ->
          MessageUtil.toCoordinatorTypePrefixedBytes(new GroupMetadataKey().setGroup(part(key, 1)));
      case "txn" ->
          MessageUtil.toCoordinatorTypePrefixedBytes(
              new TransactionLogKey().setTransactionalId(part(key, 1)));
      default -> key.getBytes(StandardCharsets.UTF_8);
    };
  }

  /** The model's text for a key that a report names. */
  public static String keyText(Bytes key) {
    byte[] bytes = key.toArray();
    if (bytes.length == 0 || bytes[0] != 0) {
      return key.toString();
    }
    ByteBufferAccessor in = new ByteBufferAccessor(ByteBuffer.wrap(bytes));
    return switch (in.readShort()) {
      case 0 -> "txn/" + new TransactionLogKey(in, (short) 0).transactionalId();
      case 2 -> "group/" + new GroupMetadataKey(in, (short) 0).group();
      default -> {
        OffsetCommitKey commit = new OffsetCommitKey(in, (short) 0);
        yield "offset/" + commit.group() + "/" + commit.partition();
      }
    };
  }

  static byte[] valueBytes(String key, String value) {
    return switch (kindOf(key)) {
      case "offset" -> offsetCommit(Long.parseLong(value));
      case "group" -> group(Long.parseLong(value), value.startsWith("+"));
      case "txn" -> transaction(key, Long.parseLong(value));
      default -> value.getBytes(StandardCharsets.UTF_8);
    };
  }

  private static byte[] offsetCommit(long timeMs) {
    return MessageUtil.toVersionPrefixedBytes(
        (short) 3, new OffsetCommitValue().setOffset(timeMs / 1000).setCommitTimestamp(timeMs));
  }

  private static byte[] group(long timeMs, boolean hasMember) {
    GroupMetadataValue group =
        new GroupMetadataValue()
            .setProtocolType("consumer")
            .setGeneration(hasMember ? 1 : 2)
            .setProtocol(hasMember ? "range" : null)
            .setLeader(hasMember ? "member" : null)
            .setCurrentStateTimestamp(timeMs);
    if (hasMember) {
      group
          .members()
          .add(
              new GroupMetadataValue.MemberMetadata()
                  .setMemberId("member")
                  .setSessionTimeout(45_000)
                  .setSubscription(
                      Utils.toArray(
                          ConsumerProtocol.serializeSubscription(
                              new Subscription(List.of(CONSUMED_TOPIC))))));
    }
    return MessageUtil.toVersionPrefixedBytes((short) 3, group);
  }

  private static byte[] transaction(String key, long timeMs) {
    return MessageUtil.toVersionPrefixedBytes(
        (short) 0,
        new TransactionLogValue()
            .setProducerId(Integer.toUnsignedLong(key.hashCode()))
            .setTransactionTimeoutMs(CoordinatorNote.TIMEOUT_MS)
            .setTransactionStatus((byte) CoordinatorNote.State.COMPLETE_COMMIT.ordinal())
            .setTransactionStartTimestampMs(timeMs)
            .setTransactionLastUpdateTimestampMs(timeMs));
  }
}
