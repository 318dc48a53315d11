package org.logdiff.repair.writer;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.WriteTxnMarkersRequest;
import org.apache.kafka.common.requests.WriteTxnMarkersResponse;
import org.logdiff.live.KafkaConnection;
import org.logdiff.repair.cluster.Clients;

/**
 * Kafka's Admin client can only abort. This sends the request of its {@code
 * AbortTransactionHandler} with the other result.
 *
 * @param producer as the leader has it
 */
public record CommitMarker(TopicPartition partition, Node leader, ProducerState producer) {
  /** A failed request is not repeated, because the checks before it may no longer hold. */
  public void send(Clients clients) throws IOException {
    try (KafkaConnection connection =
        clients.create(settings -> new KafkaConnection(new AdminClientConfig(settings), leader))) {
      WriteTxnMarkersResponse response = (WriteTxnMarkersResponse) connection.exchange(request());
      response
          .errorsByProducerId()
          .getOrDefault(producer.producerId(), Map.of())
          .getOrDefault(partition, Errors.UNKNOWN_SERVER_ERROR)
          .maybeThrow();
    }
  }

  private WriteTxnMarkersRequest.Builder request() {
    WritableTxnMarker marker =
        new WritableTxnMarker()
            .setProducerId(producer.producerId())
            .setProducerEpoch((short) producer.producerEpoch())
            .setCoordinatorEpoch(Math.max(0, producer.coordinatorEpoch().orElse(0)))
            .setTransactionResult(true)
            .setTopics(
                List.of(
                    new WritableTxnMarkerTopic()
                        .setName(partition.topic())
                        .setPartitionIndexes(List.of(partition.partition()))));
    return new WriteTxnMarkersRequest.Builder(
        new WriteTxnMarkersRequestData().setMarkers(List.of(marker)));
  }
}
