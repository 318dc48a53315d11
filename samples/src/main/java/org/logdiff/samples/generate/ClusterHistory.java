package org.logdiff.samples.generate;

import java.io.IOException;
import java.util.List;
import org.apache.kafka.coordinator.transaction.TransactionState;
import org.apache.kafka.coordinator.transaction.generated.TransactionLogValue;

/**
 * Writes one broker's internal topics as they fit the generated transactions: the coordinator's
 * three records for each transaction, and a group's offset for each COMMIT.
 */
final class ClusterHistory {
  private static final short TRANSACTION_VERSION = 2;

  private ClusterHistory() {}

  static void write(ReplicaOptions options, LogDirFiles files) throws IOException {
    InternalTopics internal = new InternalTopics(options, List.of(files));
    for (int partition = 0; partition < options.partitions(); partition++) {
      History history = new History(options, partition);
      WrittenBatches batches = WrittenBatches.of(options, partition);
      long[] startMs = new long[options.producers()];
      for (WrittenBatch batch = batches.next(); batch != null; batch = batches.next()) {
        int producer = (int) (batch.number() % options.producers());
        String id = "app-" + partition + "-" + producer;
        long nowMs = history.timestampMs(batch.firstRecord());
        if (startMs[producer] == 0) {
          startMs[producer] = nowMs;
          internal.state(id, stateOf(batch, partition, nowMs), TransactionState.ONGOING, nowMs);
        } else if (batch.marker() != null) {
          internal.end(id, stateOf(batch, partition, startMs[producer]), !batch.isAbort(), nowMs);
          startMs[producer] = 0;
          if (!batch.isAbort()) {
            String group = "group-" + partition % InternalTopics.PARTITIONS;
            internal.commit(group, LogDirFiles.TOPIC, partition, batch.baseOffset(), nowMs);
          }
        }
      }
    }
    internal.close();
  }

  private static TransactionLogValue stateOf(WrittenBatch batch, int partition, long startMs) {
    return new TransactionLogValue()
        .setProducerId(batch.producerId())
        .setProducerEpoch(batch.producerEpoch())
        .setTransactionStartTimestampMs(startMs)
        .setClientTransactionVersion(TRANSACTION_VERSION)
        .setTransactionPartitions(InternalTopics.only(LogDirFiles.TOPIC, partition));
  }
}
