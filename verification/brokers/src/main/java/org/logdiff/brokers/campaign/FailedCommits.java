package org.logdiff.brokers.campaign;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.coordinator.transaction.TransactionState;
import org.apache.kafka.coordinator.transaction.generated.TransactionLogValue;
import org.logdiff.brokers.campaign.Recording.Fate;
import org.logdiff.brokers.campaign.Recording.Write;
import org.logdiff.brokers.cluster.Cluster;

/**
 * A producer whose commit fails does not learn the outcome, but the coordinator's log has it. The
 * writer then closes the producer, so that transaction is the last one of its producer epoch.
 */
public final class FailedCommits {
  public record Producer(long id, short epoch) {}

  private FailedCommits() {}

  /** Whether the last transaction of each producer epoch was committed. */
  public static Map<Producer, Boolean> wereCommitted(Path coordinatorLog) throws IOException {
    Map<Producer, Boolean> committed = new HashMap<>();
    lastOutcomes(coordinatorLog)
        .forEach((producer, fate) -> committed.put(producer, fate == Fate.COMMITTED));
    return committed;
  }

  /**
   * The recording with the outcome of each such record that a replica still has.
   *
   * @param end the folder with the log dirs from the end of the history
   */
  static Recording settled(Recording recording, Path end) throws IOException {
    Map<Producer, Fate> outcomes =
        lastOutcomes(
            Questions.logDir(end, Cluster.BROKERS.get(0)).resolve("__transaction_state-0"));
    Map<String, List<Write>> writes = new TreeMap<>();
    for (String partition : recording.writes().keySet()) {
      List<Write> own = new ArrayList<>(recording.writes().get(partition));
      for (int broker : Cluster.BROKERS) {
        for (RecordBatch batch :
            LogFiles.batches(Questions.logDir(end, broker).resolve(partition))) {
          Fate outcome =
              outcomes.getOrDefault(
                  new Producer(batch.producerId(), batch.producerEpoch()), Fate.UNKNOWN);
          own.replaceAll(write ->
              write.fate() == Fate.UNKNOWN && LogFiles.has(batch, write)
                  ? write.with(outcome)
                  : write);
        }
      }
      writes.put(partition, own);
    }
    return new Recording(recording.release(), writes, recording.starts(), recording.views());
  }

  /**
   * A Prepare entry can have a higher epoch than the data, so the Ongoing entry gives the epoch.
   */
  private static Map<Producer, Fate> lastOutcomes(Path coordinatorLog) throws IOException {
    Map<Long, Producer> ongoing = new HashMap<>();
    Map<Producer, Fate> outcomes = new HashMap<>();
    for (RecordBatch batch : LogFiles.batches(coordinatorLog)) {
      for (Record record : batch) {
        ByteBuffer bytes = record.value();
        short version = bytes.getShort();
        TransactionLogValue entry = new TransactionLogValue(new ByteBufferAccessor(bytes), version);
        TransactionState state = TransactionState.fromId(entry.transactionStatus());
        Producer open = ongoing.remove(entry.producerId());
        if (state == TransactionState.ONGOING) {
          ongoing.put(entry.producerId(), new Producer(entry.producerId(), entry.producerEpoch()));
        } else if (open != null) {
          outcomes.put(
              open,
              state == TransactionState.PREPARE_COMMIT || state == TransactionState.COMPLETE_COMMIT
                  ? Fate.COMMITTED
                  : Fate.ABORTED);
          if (state == TransactionState.PREPARE_COMMIT) {
            // If the append of this entry has timed out, the coordinator can still abort.
            ongoing.put(entry.producerId(), open);
          }
        }
      }
    }
    return outcomes;
  }
}
