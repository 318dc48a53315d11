package org.logdiff.analysis.diagnosis.transaction.survey;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.NoOpRecord;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.coordinator.transaction.TransactionLog;
import org.logdiff.analysis.evidence.witness.InternalLog;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.internal.TransactionLogRecord;
import org.logdiff.format.internal.TransactionStatus;

/**
 * A stopped broker with the partition foo-0 and a coordinator's log, written by Kafka's classes.
 * Times are seconds after {@link #T0}.
 */
final class WrittenBroker {
  static final long T0 = 1_700_000_000_000L;
  static final long PRODUCER = 7;
  static final long OTHER = 8;

  private final ByteArrayOutputStream log = new ByteArrayOutputStream();
  private final InternalLog states = new InternalLog();
  private final InternalLog otherStates = new InternalLog();
  private final List<String> leaderEpochs = new ArrayList<>(List.of("0 0\n"));
  private int leaderEpoch;
  private final Map<Long, byte[]> snapshots = new HashMap<>();

  /** By base offset, where each segment begins in the log. */
  private final NavigableMap<Long, Integer> segments = new TreeMap<>(Map.of(0L, 0));

  private WrittenBroker otherPartition;
  private double[] leaderlessSeconds;
  private Double uncleanElectionSeconds;
  private boolean endsOutageUncleanly;
  private long nextOffset;
  private long nextStateOffset;
  private Long stateHighWatermark;
  private long cleanedTo;
  private long logStartOffset;
  private int version;
  private int timeoutMs = 60_000;
  private double startSeconds;
  private int statePartitions = 1;
  private boolean hasMetadataLog;
  private boolean isRunning;
  private boolean hasLogAppendTime;
  private double metadataEndSeconds = 20;
  private final Map<String, Isr> isrs = new HashMap<>();

  /** Of three replicas. Broker 1 is the leader, unless the ISR is empty. */
  record Isr(int size, Integer minIsr) {}

  static long ms(double seconds) {
    return T0 + Math.round(1000 * seconds);
  }

  WrittenBroker data(long producerId, int epoch, double seconds, int count) {
    SimpleRecord[] records = new SimpleRecord[count];
    Arrays.setAll(
        records,
        i -> new SimpleRecord(ms(seconds), ("k" + (nextOffset + i)).getBytes(UTF_8), new byte[1]));
    return add(
        MemoryRecords.withTransactionalRecords(
            nextOffset, Compression.NONE, producerId, (short) epoch, 0, 0, records),
        count);
  }

  WrittenBroker data(int epoch, double seconds) {
    return data(PRODUCER, epoch, seconds, 2);
  }

  WrittenBroker marker(long producerId, int epoch, double seconds, boolean isCommit) {
    return add(
        MemoryRecords.withEndTransactionMarker(
            nextOffset,
            ms(seconds),
            0,
            producerId,
            (short) epoch,
            new EndTransactionMarker(
                isCommit ? ControlRecordType.COMMIT : ControlRecordType.ABORT, 0)),
        1);
  }

  /** Another producer commits a record, which shows that the partition went on until then. */
  WrittenBroker goesOn(double seconds) {
    return data(OTHER, 0, seconds, 1).marker(OTHER, 0, seconds, true);
  }

  /** A producer snapshot at the log end, whose last batch is the producer's, at epoch 0. */
  WrittenBroker snapshot(long openFromOffset) {
    ByteBuffer file = ByteBuffer.allocate(56).putShort((short) 1).putInt(0).putInt(1);
    file.putLong(PRODUCER).putShort((short) 0).putInt(1).putLong(nextOffset - 1).putInt(1);
    file.putLong(T0).putInt(0).putLong(openFromOffset);
    CRC32C crc = new CRC32C();
    crc.update(file.array(), 6, file.capacity() - 6);
    snapshots.put(nextOffset, file.putInt(2, (int) crc.getValue()).array());
    return this;
  }

  /** The timestamps of all later batches are the broker's. */
  WrittenBroker logAppendTime() {
    hasLogAppendTime = true;
    return this;
  }

  WrittenBroker gap() {
    nextOffset++;
    return this;
  }

  WrittenBroker rolls() {
    segments.put(nextOffset, log.size());
    return this;
  }

  WrittenBroker cleanedToHere() {
    cleanedTo = nextOffset;
    return this;
  }

  private WrittenBroker add(MemoryRecords batch, int offsets) {
    batch.batches().forEach(each -> each.setPartitionLeaderEpoch(leaderEpoch));
    if (hasLogAppendTime) {
      batch
          .batches()
          .forEach(
              each -> each.setMaxTimestamp(TimestampType.LOG_APPEND_TIME, each.maxTimestamp()));
    }
    log.write(batch.buffer().array(), batch.buffer().arrayOffset(), batch.sizeInBytes());
    nextOffset += offsets;
    return this;
  }

  WrittenBroker compactedEntries(int count) {
    nextStateOffset += count;
    return this;
  }

  WrittenBroker protocol(int clientVersion) {
    version = clientVersion;
    return this;
  }

  WrittenBroker timeout(int ms) {
    timeoutMs = ms;
    return this;
  }

  /** As many as a cluster has by default, so that the whole topic is there. */
  WrittenBroker allStatePartitions() {
    statePartitions = 50;
    return this;
  }

  /** Each of the other partitions of the whole topic has a record of that time. */
  WrittenBroker allCoordinatorsGoOn(double seconds) {
    otherStates.record(0, ms(seconds), TransactionLog.keyToBytes("another"), null);
    return allStatePartitions();
  }

  /** A metadata log shows how many partitions the coordinators' topic has. */
  WrittenBroker withMetadataLog() {
    hasMetadataLog = true;
    return this;
  }

  WrittenBroker isr(String topic, Isr isr) {
    isrs.put(topic, isr);
    return withMetadataLog();
  }

  WrittenBroker metadataEnds(double seconds) {
    metadataEndSeconds = seconds;
    return this;
  }

  /**
   * The checkpointed high watermark of the coordinator's partition stays below all later entries.
   */
  WrittenBroker highWatermarkStays() {
    stateHighWatermark = nextStateOffset;
    return this;
  }

  /** The broker is copied while it runs. */
  WrittenBroker running() {
    isRunning = true;
    return this;
  }

  /** The producer's transactional id expires. */
  WrittenBroker expires(double seconds) {
    states.record(
        nextStateOffset++, ms(seconds), TransactionLog.keyToBytes("id-" + PRODUCER), null);
    return this;
  }

  /** DeleteRecords moves the log start to the log end. */
  WrittenBroker deleteRecords() {
    logStartOffset = nextOffset;
    return this;
  }

  /** A time without a leader takes a leader epoch of its own. */
  WrittenBroker outage() {
    leaderEpoch++;
    return newLeader();
  }

  /** The same, and a metadata log shows it. */
  WrittenBroker outage(double fromSeconds, double toSeconds) {
    leaderlessSeconds = new double[] {fromSeconds, toSeconds};
    return outage().withMetadataLog();
  }

  /**
   * The election that ends the outage is marked as unclean, as that of the last known leader is.
   */
  WrittenBroker electedUncleanly() {
    endsOutageUncleanly = true;
    return this;
  }

  /** After the outage. */
  WrittenBroker uncleanElection(double seconds) {
    uncleanElectionSeconds = seconds;
    return newLeader();
  }

  /** The other one's batches are those of foo-1, which all later transactions add too. */
  WrittenBroker beside(WrittenBroker other) {
    otherPartition = other;
    return this;
  }

  WrittenBroker newLeader() {
    leaderEpoch++;
    leaderEpochs.add(leaderEpoch + " " + nextOffset + "\n");
    return this;
  }

  WrittenBroker entry(TransactionStatus status, int epoch, double seconds) {
    startSeconds = status == TransactionStatus.ONGOING ? seconds : startSeconds;
    return entry(PRODUCER, status, epoch, seconds);
  }

  /** An entry of another transactional id shows that the coordinator's log went on until then. */
  WrittenBroker coordinatorGoesOn(double seconds) {
    return entry(OTHER, TransactionStatus.EMPTY, 0, seconds);
  }

  /** The Prepare and the Complete entry of an end, 200 ms apart. */
  WrittenBroker decided(boolean isCommit, int epoch, double seconds) {
    return entry(
            isCommit ? TransactionStatus.PREPARE_COMMIT : TransactionStatus.PREPARE_ABORT,
            epoch,
            seconds)
        .entry(
            isCommit ? TransactionStatus.COMPLETE_COMMIT : TransactionStatus.COMPLETE_ABORT,
            epoch,
            seconds + 0.2);
  }

  /** The coordinator has lost the transactional id, and gives it a new producer id. */
  WrittenBroker forgets(double seconds) {
    return entry("id-" + PRODUCER, PRODUCER + 100, TransactionStatus.EMPTY, 0, seconds);
  }

  WrittenBroker entry(long producerId, TransactionStatus status, int epoch, double seconds) {
    return entry("id-" + producerId, producerId, status, epoch, seconds);
  }

  private WrittenBroker entry(
      String id, long producerId, TransactionStatus status, int epoch, double seconds) {
    boolean isEmpty = status == TransactionStatus.EMPTY;
    states.state(
        nextStateOffset++,
        ms(seconds),
        new TransactionLogRecord.State(
            id,
            (short) 1,
            producerId,
            -1,
            -1,
            (short) epoch,
            (short) -1,
            timeoutMs,
            (byte) status.id(),
            isEmpty || status.isComplete()
                ? List.of()
                : IntStream.range(0, otherPartition == null ? 1 : 2)
                    .mapToObj(each -> new TopicPartition("foo", each))
                    .toList(),
            ms(seconds),
            isEmpty ? -1 : ms(startSeconds),
            (short) version,
            List.of()));
    return this;
  }

  Path writeTo(Path folder, int nodeId) throws IOException {
    Path logDir = folder.resolve("kafka" + nodeId);
    writePartition(logDir.resolve("foo-0"));
    if (otherPartition != null) {
      otherPartition.writePartition(logDir.resolve("foo-1"));
    }
    Files.writeString(
        logDir.resolve("meta.properties"),
        "version=1\nnode.id=" + nodeId + "\ncluster.id=afnsffthQmKv3uQLiOjwqA\n");
    if (!isRunning) {
      Files.writeString(logDir.resolve(".kafka_cleanshutdown"), "");
    }
    Files.writeString(
        logDir.resolve("cleaner-offset-checkpoint"),
        cleanedTo == 0 ? "0\n0\n" : "0\n1\nfoo 0 " + cleanedTo + "\n");
    Files.writeString(
        logDir.resolve("log-start-offset-checkpoint"), "0\n1\nfoo 0 " + logStartOffset + "\n");
    for (String name :
        List.of("recovery-point-offset-checkpoint", "replication-offset-checkpoint")) {
      Files.writeString(logDir.resolve(name), "0\n1\nfoo 0 " + nextOffset + "\n");
    }
    if (stateHighWatermark != null) {
      Files.writeString(
          logDir.resolve("replication-offset-checkpoint"),
          "0\n2\nfoo 0 " + nextOffset + "\n__transaction_state 0 " + stateHighWatermark + "\n");
    }
    for (int i = 0; i < statePartitions && nextStateOffset > 0; i++) {
      (i == 0 ? states : otherStates).writeTo(logDir, "__transaction_state-" + i);
    }
    if (hasMetadataLog) {
      metadataLog(nodeId).writeTo(logDir, "__cluster_metadata-0");
    }
    return logDir;
  }

  private void writePartition(Path partition) throws IOException {
    Files.createDirectories(partition);
    for (Map.Entry<Long, byte[]> each : snapshots.entrySet()) {
      Files.write(partition.resolve("%020d.snapshot".formatted(each.getKey())), each.getValue());
    }
    int end = log.size();
    for (Map.Entry<Long, Integer> each : segments.reversed().entrySet()) {
      String segment = "%020d".formatted(each.getKey());
      Files.write(
          partition.resolve(segment + ".log"),
          Arrays.copyOfRange(log.toByteArray(), each.getValue(), end));
      Files.write(partition.resolve(segment + ".index"), new byte[0]);
      Files.write(partition.resolve(segment + ".timeindex"), new byte[0]);
      end = each.getValue();
    }
    Files.writeString(
        partition.resolve("leader-epoch-checkpoint"),
        "0\n" + leaderEpochs.size() + "\n" + String.join("", leaderEpochs));
  }

  private InternalLog metadataLog(int nodeId) {
    InternalLog metadata = new InternalLog();
    long offset = 0;
    for (String topic : List.of("foo", "__transaction_state")) {
      Uuid id = new Uuid(1, offset);
      metadata.metadata(offset++, T0, new TopicRecord().setName(topic).setTopicId(id), 0);
      Isr isr = isrs.get(topic);
      if (isr != null && isr.minIsr() != null) {
        metadata.metadata(
            offset++,
            T0,
            new ConfigRecord()
                .setResourceType(ConfigResource.Type.TOPIC.id())
                .setResourceName(topic)
                .setName("min.insync.replicas")
                .setValue(isr.minIsr().toString()),
            0);
      }
      for (int i = 0; i < (topic.equals("foo") ? 1 : statePartitions); i++) {
        metadata.metadata(
            offset++,
            T0,
            new PartitionRecord()
                .setTopicId(id)
                .setPartitionId(i)
                .setReplicas(isr == null ? List.of(nodeId, nodeId + 1) : List.of(1, 2, 3))
                .setIsr(
                    isr == null
                        ? List.of(nodeId)
                        : List.of(1, 2, 3).subList(0, Math.max(1, isr.size())))
                .setLeader(isr == null ? nodeId : isr.size() == 0 ? -1 : 1)
                .setLeaderEpoch(0)
                .setPartitionEpoch(0),
            0);
      }
    }
    for (int i = 0; leaderlessSeconds != null && i < 2; i++) {
      metadata.metadata(
          offset++,
          ms(leaderlessSeconds[i]),
          new PartitionChangeRecord()
              .setTopicId(new Uuid(1, 0))
              .setPartitionId(0)
              .setLeader(i == 0 ? -1 : nodeId)
              .setLeaderRecoveryState((byte) (i == 1 && endsOutageUncleanly ? 1 : -1)),
          0);
    }
    if (uncleanElectionSeconds != null) {
      metadata.metadata(
          offset++,
          ms(uncleanElectionSeconds),
          new PartitionChangeRecord()
              .setTopicId(new Uuid(1, 0))
              .setPartitionId(0)
              .setLeader(nodeId + 1)
              .setIsr(List.of(nodeId + 1))
              .setLeaderRecoveryState((byte) 1),
          0);
    }
    if (!isrs.isEmpty()) {
      metadata.metadata(offset, ms(metadataEndSeconds), new NoOpRecord(), 0);
    }
    return metadata;
  }
}
