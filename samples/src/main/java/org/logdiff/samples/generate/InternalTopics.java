package org.logdiff.samples.generate;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.coordinator.group.generated.OffsetCommitKey;
import org.apache.kafka.coordinator.group.generated.OffsetCommitValue;
import org.apache.kafka.coordinator.transaction.TransactionLog;
import org.apache.kafka.coordinator.transaction.TransactionState;
import org.apache.kafka.coordinator.transaction.generated.TransactionLogValue;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.server.common.ApiMessageAndVersion;

/** Writes the cluster metadata and both coordinators' topics. None of them was cleaned yet. */
final class InternalTopics {
  /** The default of offsets.topic.num.partitions and transaction.state.log.num.partitions. */
  static final int PARTITIONS = 50;

  private static final int TIMEOUT_MS = 60_000;

  private static final short TRANSACTION_VALUE_VERSION = 1;
  private static final short OFFSET_VALUE_VERSION = 3;

  private final ReplicaOptions options;
  private final List<LogDirFiles> logDirs;
  private final EqualReplicas metadata;
  private final EqualReplicas[] states;
  private final EqualReplicas[] offsets;

  /** Begins with the brokers and the topics. */
  InternalTopics(ReplicaOptions options, List<LogDirFiles> logDirs) throws IOException {
    this.options = options;
    this.logDirs = logDirs;
    metadata =
        new EqualReplicas(logDirs, Topic.CLUSTER_METADATA_TOPIC_NAME, 0, options.segmentBytes());
    states = open(Topic.TRANSACTION_STATE_TOPIC_NAME);
    offsets = open(Topic.GROUP_METADATA_TOPIC_NAME);
    writeMetadata();
  }

  static List<TransactionLogValue.PartitionsSchema> only(String topic, int partition) {
    return List.of(
        new TransactionLogValue.PartitionsSchema()
            .setTopic(topic)
            .setPartitionIds(List.of(partition)));
  }

  /** Writes the decision and the completion of a transaction. */
  void end(String id, TransactionLogValue value, boolean isCommit, long nowMs) throws IOException {
    state(
        id,
        value,
        isCommit ? TransactionState.PREPARE_COMMIT : TransactionState.PREPARE_ABORT,
        nowMs);
    value.setTransactionPartitions(List.of());
    state(
        id,
        value,
        isCommit ? TransactionState.COMPLETE_COMMIT : TransactionState.COMPLETE_ABORT,
        nowMs);
  }

  void state(String id, TransactionLogValue value, TransactionState state, long nowMs)
      throws IOException {
    value
        .setTransactionTimeoutMs(TIMEOUT_MS)
        .setTransactionStatus(state.id())
        .setTransactionLastUpdateTimestampMs(nowMs);
    logOf(id, states)
        .append(
            nowMs,
            TransactionLog.keyToBytes(id),
            MessageUtil.toVersionPrefixedBytes(TRANSACTION_VALUE_VERSION, value));
  }

  void commit(String group, String topic, int partition, long offset, long nowMs)
      throws IOException {
    logOf(group, offsets)
        .append(
            nowMs,
            MessageUtil.toCoordinatorTypePrefixedBytes(
                new OffsetCommitKey().setGroup(group).setTopic(topic).setPartition(partition)),
            MessageUtil.toVersionPrefixedBytes(
                OFFSET_VALUE_VERSION,
                new OffsetCommitValue()
                    .setOffset(offset)
                    .setLeaderEpoch(0)
                    .setCommitTimestamp(nowMs)));
  }

  /** Source: {@code TransactionStateManager.partitionFor}, and likewise for groups. */
  private static EqualReplicas logOf(String id, EqualReplicas[] logs) {
    return logs[Utils.abs(id.hashCode()) % PARTITIONS];
  }

  private void writeMetadata() throws IOException {

    List<Integer> brokers = IntStream.rangeClosed(1, options.replicas()).boxed().toList();
    for (int broker : brokers) {
      metadata(
          History.FIRST_TIMESTAMP_MS,
          new RegisterBrokerRecord().setBrokerId(broker).setBrokerEpoch(broker).setFenced(false));
    }
    topic(LogDirFiles.TOPIC, options.partitions(), brokers);
    topic(Topic.TRANSACTION_STATE_TOPIC_NAME, PARTITIONS, brokers);
    topic(Topic.GROUP_METADATA_TOPIC_NAME, PARTITIONS, brokers);
  }

  private void topic(String name, int partitions, List<Integer> brokers) throws IOException {
    Uuid id = logDirs.get(0).topicId(name);
    metadata(History.FIRST_TIMESTAMP_MS, new TopicRecord().setName(name).setTopicId(id));
    metadata(
        History.FIRST_TIMESTAMP_MS,
        new ConfigRecord()
            .setResourceType(ConfigResource.Type.TOPIC.id())
            .setResourceName(name)
            .setName("cleanup.policy")
            .setValue("compact"));
    for (int partition = 0; partition < partitions; partition++) {
      metadata(
          History.FIRST_TIMESTAMP_MS,
          new PartitionRecord()
              .setTopicId(id)
              .setPartitionId(partition)
              .setReplicas(brokers)
              .setIsr(brokers)
              .setLeader(brokers.get(partition % brokers.size()))
              .setLeaderEpoch(0)
              .setPartitionEpoch(0));
    }
  }

  void metadata(long nowMs, ApiMessage message) throws IOException {
    ApiMessageAndVersion record = new ApiMessageAndVersion(message, (short) 0);
    ObjectSerializationCache cache = new ObjectSerializationCache();
    ByteBuffer value = ByteBuffer.allocate(MetadataRecordSerde.INSTANCE.recordSize(record, cache));
    MetadataRecordSerde.INSTANCE.write(record, cache, new ByteBufferAccessor(value));
    metadata.append(nowMs, null, value.array());
  }

  private EqualReplicas[] open(String topic) throws IOException {
    EqualReplicas[] logs = new EqualReplicas[PARTITIONS];
    for (int partition = 0; partition < PARTITIONS; partition++) {
      logs[partition] = new EqualReplicas(logDirs, topic, partition, options.segmentBytes());
    }
    return logs;
  }

  void close() throws IOException {
    metadata.close();
    for (EqualReplicas[] logs : List.of(states, offsets)) {
      for (EqualReplicas log : logs) {
        log.close();
      }
    }
  }
}
