package org.logdiff.analysis.evidence.witness;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.coordinator.transaction.TransactionLog;
import org.apache.kafka.coordinator.transaction.generated.TransactionLogValue;
import org.logdiff.analysis.model.Brokers;
import org.logdiff.analysis.model.CoordinatorNote;

/** The coordinator's log of a history, written with Kafka's own classes. */
public final class NotedTransactions {
  private NotedTransactions() {}

  /** Those of {@code __transaction_state-0}, by their paths within a log dir. */
  public static Map<String, byte[]> files(List<CoordinatorNote> notes, Brokers brokers) {
    InternalLog log = new InternalLog();
    for (CoordinatorNote note : notes) {
      log.record(
          note.offset(),
          note.atMs(),
          TransactionLog.keyToBytes(note.transactionalId()),
          value(note, brokers));
    }
    return log.files(TransactionCoordinatorLog.TOPIC + "-0", 0);
  }

  private static byte[] value(CoordinatorNote note, Brokers brokers) {
    TransactionLogValue value =
        new TransactionLogValue()
            .setProducerId(note.producerId())
            .setProducerEpoch(note.producerEpoch())
            .setTransactionTimeoutMs(CoordinatorNote.TIMEOUT_MS)
            .setTransactionStatus((byte) note.state().ordinal())
            .setTransactionLastUpdateTimestampMs(note.atMs())
            .setTransactionStartTimestampMs(note.startMs());
    if (note.state() == CoordinatorNote.State.EMPTY) {
      value.setTransactionPartitions(null);
    } else if (!note.topic().isEmpty()) {
      value
          .transactionPartitions()
          .add(
              new TransactionLogValue.PartitionsSchema()
                  .setTopic(note.topic())
                  .setPartitionIds(List.of(0)));
    }
    if (brokers == Brokers.V3) {
      return MessageUtil.toVersionPrefixedBytes((short) 0, value);
    }
    value
        .setPreviousProducerId(note.producerId())
        .setClientTransactionVersion((short) note.clientTransactionVersion());
    return MessageUtil.toVersionPrefixedBytes((short) 1, value);
  }
}
