package org.logdiff.analysis.evidence.witness;

import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ApiMessage;

/** A metadata log with one topic, written by Kafka's classes. */
public final class WrittenMetadata {

  public static final Uuid TOPIC_ID = Uuid.fromString("c0qhth5BTCiYb1kfZt6KVw");

  private final InternalLog log = new InternalLog();
  private long timestampMs;
  private long nextOffset;

  public WrittenMetadata(String topic, long timestampMs) {
    this.timestampMs = timestampMs;
    add(new TopicRecord().setName(topic).setTopicId(TOPIC_ID));
  }

  public WrittenMetadata add(ApiMessage message) {
    log.metadata(nextOffset++, timestampMs, message, 0);
    return this;
  }

  /** The time of the records that follow. */
  public WrittenMetadata at(long laterMs) {
    timestampMs = laterMs;
    return this;
  }

  public WrittenMetadata electsController(int epoch) {
    log.leaderEpoch(epoch, nextOffset);
    return this;
  }

  public WrittenMetadata registers(int broker) {
    return add(new RegisterBrokerRecord().setBrokerId(broker).setBrokerEpoch(nextOffset));
  }

  /** The first replica is the leader. */
  public WrittenMetadata partition(int number, Integer... replicas) {
    return add(
        new PartitionRecord()
            .setTopicId(TOPIC_ID)
            .setPartitionId(number)
            .setReplicas(List.of(replicas))
            .setIsr(List.of(replicas))
            .setLeader(replicas[0])
            .setLeaderEpoch(0));
  }

  /** Begins the next leader epoch, with the first replica as the leader. */
  public WrittenMetadata changes(int number, Integer... replicas) {
    return add(
        new PartitionChangeRecord()
            .setTopicId(TOPIC_ID)
            .setPartitionId(number)
            .setReplicas(List.of(replicas))
            .setIsr(List.of(replicas))
            .setLeader(replicas[0]));
  }

  public void writeTo(Path logDir) {
    log.writeTo(logDir, "__cluster_metadata-0");
  }
}
