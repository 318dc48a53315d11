package org.logdiff.brokers.stage;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.cluster.ReplicaLog;

/** A transaction that a scenario has begun. */
public final class OpenTransaction {
  private final Stage stage;
  private final TransactionalWriter writer;
  private final String name;
  private final Map<TopicPartition, List<Long>> offsets =
      new TreeMap<>(Comparator.comparing(TopicPartition::toString));

  public OpenTransaction(Stage stage, TransactionalWriter writer, String name) throws Exception {
    this.stage = stage;
    this.writer = writer;
    this.name = name;
    writer.begin(name);
  }

  /** Writes one record to foo-0; returns its offset. */
  public long write(String key, String value) throws Exception {
    return write(Stage.FOO_0, List.of(KeyValue.of(key, value))).get(0);
  }

  public List<Long> write(TopicPartition partition, List<KeyValue> records) throws Exception {
    List<Long> written = writer.write(partition, records);
    offsets.computeIfAbsent(partition, p -> new ArrayList<>()).addAll(written);
    return written;
  }

  /** Commits and waits for the markers; returns the marker's offset in the last partition. */
  public long commit() throws Exception {
    writer.commit();
    return ended("COMMIT");
  }

  /** Aborts and waits for the markers; returns the marker's offset in the last partition. */
  public long abort() throws Exception {
    writer.abort();
    return ended("ABORT");
  }

  /** Waits for the markers of a transaction that the coordinator aborts by itself. */
  public void abortedByCoordinator() throws Exception {
    writer.abandon();
    ended("ABORT");
  }

  /** Leaves it open and says so. */
  public void leaveOpen() throws Exception {
    writer.abandon();
    tellWithoutMarker("OPEN");
  }

  /** Ends the transaction while its partitions have no leader, and waits for no marker. */
  public void endWithoutMarker(boolean isCommit) throws Exception {
    if (isCommit) {
      writer.commit();
    } else {
      writer.abort();
    }
    tellWithoutMarker(isCommit ? "COMMIT" : "ABORT");
  }

  private void tellWithoutMarker(String outcome) throws Exception {
    for (Map.Entry<TopicPartition, List<Long>> entry : offsets.entrySet()) {
      List<Long> data = entry.getValue();
      ReplicaLog.Batch first = stage.log(entry.getKey(), 1).batchAt(data.get(0)).orElseThrow();
      tell(entry.getKey(), data, first, outcome, -1, -1);
    }
  }

  private long ended(String outcome) throws Exception {
    long marker = -1;
    for (Map.Entry<TopicPartition, List<Long>> entry : offsets.entrySet()) {
      List<Long> data = entry.getValue();
      long last = data.get(data.size() - 1);
      ReplicaLog.Batch batch = stage.awaitBatchAt(entry.getKey(), last);
      ReplicaLog.Batch end = stage.awaitMarker(entry.getKey(), batch.producerId(), last);
      marker = end.baseOffset();
      tell(entry.getKey(), data, batch, outcome, marker, end.producerEpoch());
    }
    return marker;
  }

  private void tell(
      TopicPartition partition,
      List<Long> data,
      ReplicaLog.Batch batch,
      String outcome,
      long markerOffset,
      int markerEpoch) {
    stage
        .truth()
        .transaction(
            new Truth.Transaction(
                name,
                writer.transactionalId(),
                partition.toString(),
                batch.producerId(),
                batch.producerEpoch(),
                data.get(0),
                data.get(data.size() - 1),
                outcome,
                markerOffset,
                markerEpoch));
    stage
        .truth()
        .event(
            String.format(
                "%s of %s: %s, data %d to %d of %s, marker at %d",
                name,
                writer.transactionalId(),
                outcome,
                data.get(0),
                data.get(data.size() - 1),
                partition,
                markerOffset));
  }
}
