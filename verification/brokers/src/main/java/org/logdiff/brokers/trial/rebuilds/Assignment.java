package org.logdiff.brokers.trial.rebuilds;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.metadata.LeaderConstants;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.KraftNode;

/** The replicas, the ISR and the leader of a partition, from one change to the next. */
record Assignment(List<Integer> replicas, List<Integer> isr, int leader) {
  /**
   * Reads the history of a topic's only partition from the controller's log. Asking a broker would
   * miss the states that last only a moment.
   */
  static List<Assignment> historyOf(String topic, Cluster cluster) throws IOException {
    List<Assignment> history = new ArrayList<>();
    Set<Uuid> ids = new HashSet<>();
    for (ApiMessage message : metadataRecords(cluster)) {
      switch (message) {
        case TopicRecord created when created.name().equals(topic) -> ids.add(created.topicId());
        case PartitionRecord first when ids.contains(first.topicId()) ->
            history.add(new Assignment(first.replicas(), first.isr(), first.leader()));
        case PartitionChangeRecord change when ids.contains(change.topicId()) ->
            history.add(history.getLast().after(change));
        default -> {}
      }
    }
    return history;
  }

  private Assignment after(PartitionChangeRecord change) {
    return new Assignment(
        Objects.requireNonNullElse(change.replicas(), replicas),
        Objects.requireNonNullElse(change.isr(), isr),
        change.leader() == LeaderConstants.NO_LEADER_CHANGE ? leader : change.leader());
  }

  /** The trial is too short for a second segment. */
  private static List<ApiMessage> metadataRecords(Cluster cluster) throws IOException {
    Path directory = cluster.node(Cluster.CONTROLLER).home().resolve(KraftNode.METADATA);
    List<ApiMessage> messages = new ArrayList<>();
    try (FileRecords records =
        FileRecords.open(directory.resolve("0".repeat(20) + ".log").toFile(), false)) {
      for (RecordBatch batch : records.batches()) {
        if (!batch.isControlBatch()) {
          for (Record each : batch) {
            messages.add(
                MetadataRecordSerde.INSTANCE
                    .read(new ByteBufferAccessor(each.value()), each.valueSize())
                    .message());
          }
        }
      }
    }
    return messages;
  }
}
