package org.logdiff.samples.generate;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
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
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.coordinator.group.generated.OffsetCommitKey;
import org.apache.kafka.coordinator.group.generated.OffsetCommitValue;
import org.apache.kafka.coordinator.transaction.TransactionLog;
import org.apache.kafka.coordinator.transaction.TransactionState;
import org.apache.kafka.coordinator.transaction.generated.TransactionLogValue;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.server.common.ApiMessageAndVersion;

/**
 * Writes one broker's internal topics as they fit the generated transactions: the cluster metadata,
 * the coordinator's three records for each transaction, and a group's offset for each COMMIT. None
 * of them was cleaned yet.
 */
final class InternalTopics {
  /** The default of offsets.topic.num.partitions and transaction.state.log.num.partitions. */
  private static final int PARTITIONS = 50;

  private static final int TIMEOUT_MS = 60_000;
  private static final short TRANSACTION_VERSION = 2;
  private static final short TRANSACTION_VALUE_VERSION = 1;
  private static final short OFFSET_VALUE_VERSION = 3;

  private final ReplicaOptions options;
  private final LogDirFiles files;

  InternalTopics(ReplicaOptions options, LogDirFiles files) {
    this.options = options;
    this.files = files;
  }

  void write() throws IOException {
    writeMetadata();
    Log[] states = open(Topic.TRANSACTION_STATE_TOPIC_NAME);
    Log[] offsets = open(Topic.GROUP_METADATA_TOPIC_NAME);
    for (int partition = 0; partition < options.partitions(); partition++) {
      History history = new History(options, partition);
      WrittenBatches batches = WrittenBatches.of(options, partition);
      long[] startMs = new long[options.producers()];
      for (WrittenBatch batch = batches.next(); batch != null; batch = batches.next()) {
        int producer = (int) (batch.number() % options.producers());
        long nowMs = history.timestampMs(batch.firstRecord());
        if (startMs[producer] == 0) {
          startMs[producer] = nowMs;
          state(states, partition, batch, TransactionState.ONGOING, nowMs, nowMs);
        } else if (batch.marker() != null) {
          for (TransactionState state : endOf(batch)) {
            state(states, partition, batch, state, startMs[producer], nowMs);
          }
          startMs[producer] = 0;
          if (!batch.isAbort()) {
            commit(offsets, partition, batch.baseOffset(), nowMs);
          }
        }
      }
    }
    close(Topic.TRANSACTION_STATE_TOPIC_NAME, states);
    close(Topic.GROUP_METADATA_TOPIC_NAME, offsets);
  }

  private static List<TransactionState> endOf(WrittenBatch marker) {
    return marker.isAbort()
        ? List.of(TransactionState.PREPARE_ABORT, TransactionState.COMPLETE_ABORT)
        : List.of(TransactionState.PREPARE_COMMIT, TransactionState.COMPLETE_COMMIT);
  }

  private void state(
      Log[] logs,
      int partition,
      WrittenBatch batch,
      TransactionState state,
      long startMs,
      long nowMs)
      throws IOException {
    TransactionLogValue value =
        new TransactionLogValue()
            .setProducerId(batch.producerId())
            .setProducerEpoch(batch.producerEpoch())
            .setTransactionTimeoutMs(TIMEOUT_MS)
            .setTransactionStatus(state.id())
            .setTransactionStartTimestampMs(startMs)
            .setTransactionLastUpdateTimestampMs(nowMs)
            .setClientTransactionVersion(TRANSACTION_VERSION);
    if (state != TransactionState.COMPLETE_ABORT && state != TransactionState.COMPLETE_COMMIT) {
      value.setTransactionPartitions(
          List.of(
              new TransactionLogValue.PartitionsSchema()
                  .setTopic(LogDirFiles.TOPIC)
                  .setPartitionIds(List.of(partition))));
    }
    String id = "app-" + partition + "-" + batch.number() % options.producers();
    logOf(id, logs)
        .append(
            nowMs,
            TransactionLog.keyToBytes(id),
            MessageUtil.toVersionPrefixedBytes(TRANSACTION_VALUE_VERSION, value));
  }

  private static void commit(Log[] logs, int partition, long offset, long nowMs)
      throws IOException {
    String group = "group-" + partition % PARTITIONS;
    logOf(group, logs)
        .append(
            nowMs,
            MessageUtil.toCoordinatorTypePrefixedBytes(
                new OffsetCommitKey()
                    .setGroup(group)
                    .setTopic(LogDirFiles.TOPIC)
                    .setPartition(partition)),
            MessageUtil.toVersionPrefixedBytes(
                OFFSET_VALUE_VERSION,
                new OffsetCommitValue()
                    .setOffset(offset)
                    .setLeaderEpoch(0)
                    .setCommitTimestamp(nowMs)));
  }

  /** Source: {@code TransactionStateManager.partitionFor}, and likewise for groups. */
  private static Log logOf(String id, Log[] logs) {
    return logs[Utils.abs(id.hashCode()) % PARTITIONS];
  }

  private void writeMetadata() throws IOException {
    Log log = new Log(Topic.CLUSTER_METADATA_TOPIC_NAME, 0);
    List<Integer> brokers = IntStream.rangeClosed(1, options.replicas()).boxed().toList();
    for (int broker : brokers) {
      metadata(
          log,
          new RegisterBrokerRecord().setBrokerId(broker).setBrokerEpoch(broker).setFenced(false));
    }
    topic(log, LogDirFiles.TOPIC, options.partitions(), brokers);
    topic(log, Topic.TRANSACTION_STATE_TOPIC_NAME, PARTITIONS, brokers);
    topic(log, Topic.GROUP_METADATA_TOPIC_NAME, PARTITIONS, brokers);
    log.segments.close();
  }

  private void topic(Log log, String name, int partitions, List<Integer> brokers)
      throws IOException {
    Uuid id = files.topicId(name);
    metadata(log, new TopicRecord().setName(name).setTopicId(id));
    metadata(
        log,
        new ConfigRecord()
            .setResourceType(ConfigResource.Type.TOPIC.id())
            .setResourceName(name)
            .setName("cleanup.policy")
            .setValue("compact"));
    for (int partition = 0; partition < partitions; partition++) {
      metadata(
          log,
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

  private static void metadata(Log log, ApiMessage message) throws IOException {
    ApiMessageAndVersion record = new ApiMessageAndVersion(message, (short) 0);
    ObjectSerializationCache cache = new ObjectSerializationCache();
    ByteBuffer value = ByteBuffer.allocate(MetadataRecordSerde.INSTANCE.recordSize(record, cache));
    MetadataRecordSerde.INSTANCE.write(record, cache, new ByteBufferAccessor(value));
    log.append(History.FIRST_TIMESTAMP_MS, null, value.array());
  }

  private Log[] open(String topic) throws IOException {
    Log[] logs = new Log[PARTITIONS];
    for (int partition = 0; partition < PARTITIONS; partition++) {
      logs[partition] = new Log(topic, partition);
    }
    return logs;
  }

  private void close(String topic, Log[] logs) throws IOException {
    for (int partition = 0; partition < PARTITIONS; partition++) {
      logs[partition].segments.close();
      files.add(topic, partition, logs[partition].endOffset, -1);
    }
  }

  /** A partition with a batch for each record. */
  private final class Log {
    private final SegmentWriter segments;
    private long endOffset;

    Log(String topic, int partition) throws IOException {
      segments = new SegmentWriter(files.newPartition(topic, partition), options.segmentBytes());
    }

    void append(long timestampMs, byte[] key, byte[] value) throws IOException {
      long offset = endOffset++;
      ByteBuffer bytes =
          MemoryRecords.withRecords(
                  offset, Compression.NONE, 0, new SimpleRecord(timestampMs, key, value))
              .buffer();
      segments.append(bytes, WrittenBatch.ofOneRecord(offset), timestampMs, offset);
    }
  }
}
