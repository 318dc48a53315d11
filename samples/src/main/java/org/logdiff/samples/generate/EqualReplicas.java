package org.logdiff.samples.generate;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** A partition with a batch for each record, which has the same bytes in some log dirs. */
final class EqualReplicas {
  private final List<LogDirFiles> logDirs;
  private final String topic;
  private final int partition;
  private final List<Path> directories = new ArrayList<>();
  private final List<SegmentWriter> writers = new ArrayList<>();
  private final NavigableMap<Integer, Long> epochStarts = new TreeMap<>(Map.of(0, 0L));
  private int leaderEpoch;
  private long endOffset;

  EqualReplicas(List<LogDirFiles> logDirs, String topic, int partition, long segmentBytes)
      throws IOException {
    this.logDirs = logDirs;
    this.topic = topic;
    this.partition = partition;
    for (LogDirFiles logDir : logDirs) {
      Path directory = logDir.newPartition(topic, partition);
      directories.add(directory);
      writers.add(new SegmentWriter(directory, segmentBytes));
    }
  }

  void beginEpoch(int epoch) {
    leaderEpoch = epoch;
    epochStarts.put(epoch, endOffset);
  }

  void append(long timestampMs, byte[] key, byte[] value) throws IOException {
    write(
        MemoryRecords.withRecords(
            endOffset, Compression.NONE, leaderEpoch, new SimpleRecord(timestampMs, key, value)),
        timestampMs);
  }

  void appendTransactional(long producerId, short epoch, int sequence, SimpleRecord record)
      throws IOException {
    write(
        MemoryRecords.withTransactionalRecords(
            endOffset, Compression.NONE, producerId, epoch, sequence, leaderEpoch, record),
        record.timestamp());
  }

  void appendCommit(long producerId, short epoch, long timestampMs) throws IOException {
    write(
        MemoryRecords.withEndTransactionMarker(
            endOffset,
            timestampMs,
            leaderEpoch,
            producerId,
            epoch,
            new EndTransactionMarker(ControlRecordType.COMMIT, 0)),
        timestampMs);
  }

  private void write(MemoryRecords batch, long timestampMs) throws IOException {
    for (SegmentWriter writer : writers) {
      writer.append(batch.buffer(), WrittenBatch.ofOneRecord(endOffset), timestampMs, endOffset);
    }
    endOffset++;
  }

  /**
   * Flips a bit after the first batch's header, so that its checksum fails.
   *
   * @param replica its number from 0 on
   */
  void damageFirstBatch(int replica) throws IOException {
    Path log = directories.get(replica).resolve("%020d.log".formatted(0));
    byte[] bytes = Files.readAllBytes(log);
    bytes[DefaultRecordBatch.RECORD_BATCH_OVERHEAD] ^= 1;
    Files.write(log, bytes);
  }

  void close() throws IOException {
    for (int i = 0; i < logDirs.size(); i++) {
      writers.get(i).close();
      LogDirFiles.writeLeaderEpochs(directories.get(i), epochStarts);
      if (!topic.equals(Topic.CLUSTER_METADATA_TOPIC_NAME)) {
        logDirs.get(i).add(topic, partition, endOffset, -1);
      }
    }
  }
}
