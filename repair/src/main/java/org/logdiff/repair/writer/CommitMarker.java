package org.logdiff.repair.writer;

import java.lang.reflect.Method;
import java.util.Set;
import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.KafkaAdminClient;
import org.apache.kafka.clients.admin.internals.AbortTransactionHandler;
import org.apache.kafka.clients.admin.internals.AdminApiFuture;
import org.apache.kafka.clients.admin.internals.AdminApiHandler;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.requests.WriteTxnMarkersRequest;
import org.apache.kafka.common.utils.internals.LogContext;

/** Kafka's Admin client can only abort, so this changes the result in the request of an abort. */
public final class CommitMarker extends AbortTransactionHandler {
  private final TopicPartition partition;

  public CommitMarker(AbortTransactionSpec marker) {
    super(marker, new LogContext());
    partition = marker.topicPartition();
  }

  @Override
  public WriteTxnMarkersRequest.Builder buildBatchedRequest(
      int broker, Set<TopicPartition> partitions) {
    WriteTxnMarkersRequest.Builder request = super.buildBatchedRequest(broker, partitions);
    request.data.markers().getFirst().setTransactionResult(true);
    return request;
  }

  public KafkaFuture<Void> send(Admin admin) {
    // Were the method above not called, as with another kafka-clients, the request would abort.
    WriteTxnMarkersRequest sample =
        (WriteTxnMarkersRequest)
            buildRequest(0, Set.of(partition)).iterator().next().request.build();
    if (!sample.data().markers().getFirst().transactionResult()) {
      throw new IllegalStateException("this kafka-clients builds another request");
    }
    AdminApiFuture.SimpleAdminApiFuture<TopicPartition, Void> written =
        AdminApiFuture.forKeys(Set.of(partition));
    try {
      Method send =
          KafkaAdminClient.class.getDeclaredMethod(
              "invokeDriver", AdminApiHandler.class, AdminApiFuture.class, Integer.class);
      send.setAccessible(true);
      send.invoke(admin, this, written, null);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this kafka-clients sends its requests in another way", e);
    }
    return written.get(partition);
  }
}
