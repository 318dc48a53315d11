package org.logdiff.brokers.campaign;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.logdiff.brokers.cluster.DataFiles;

/** Reads and shortens logs with Kafka's own classes. */
public final class LogFiles {
  private LogFiles() {}

  private static List<Path> segments(Path partition) throws IOException {
    return Files.exists(partition)
        ? DataFiles.list(partition).stream()
            .filter(file -> file.toString().matches(".*\\.log(\\.swap)?"))
            .toList()
        : List.of();
  }

  private static List<RecordBatch> batchesIn(Path segment) throws IOException {
    List<RecordBatch> batches = new ArrayList<>();
    MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(segment)))
        .batches()
        .forEach(batches::add);
    return batches;
  }

  public static List<RecordBatch> batches(Path partition) throws IOException {
    List<RecordBatch> batches = new ArrayList<>();
    for (Path segment : segments(partition)) {
      batches.addAll(batchesIn(segment));
    }
    return batches;
  }

  static boolean has(RecordBatch batch, Recording.Write write) {
    for (Record record : batch.isControlBatch() ? List.<Record>of() : batch) {
      if (record.offset() == write.offset()) {
        return write.key().equals(Utils.utf8(record.key()))
            && Objects.equals(write.value(), record.hasValue() ? Utils.utf8(record.value()) : null);
      }
    }
    return false;
  }

  /**
   * Whether the producer's next marker gives a record the other outcome than the producer was told.
   * The consumers' final values do not show that of a tombstone, or of a record that was
   * overwritten.
   */
  static boolean hasWrongMarker(Path partition, List<Recording.Write> writes) throws IOException {
    Map<Long, Set<Recording.Fate>> open = new HashMap<>();
    for (RecordBatch batch : batches(partition)) {
      Set<Recording.Fate> fates = open.computeIfAbsent(batch.producerId(), any -> new HashSet<>());
      if (batch.isControlBatch() && batch.iterator().hasNext()) {
        boolean isCommit =
            ControlRecordType.parse(batch.iterator().next().key()) == ControlRecordType.COMMIT;
        if (fates.contains(isCommit ? Recording.Fate.ABORTED : Recording.Fate.COMMITTED)) {
          return true;
        }
        fates.clear();
      } else if (batch.isTransactional()) {
        // After a truncation, a key's tombstone can be written at the same offset again.
        writes.stream()
            .filter(write -> has(batch, write))
            .reduce((earlier, later) -> later)
            .ifPresent(write -> fates.add(write.fate()));
      }
    }
    return false;
  }

  /**
   * Removes the last batches of the active segment, but none below the recovery point. With an even
   * limit, half of the first lost batch remains.
   *
   * @return the new log end offset; empty if everything was flushed
   */
  static OptionalLong loseUnflushedTail(Path logDir, TopicPartition partition, int mostBatches)
      throws IOException {
    List<Path> segments = segments(logDir.resolve(partition.toString()));
    if (segments.isEmpty()) {
      return OptionalLong.empty();
    }
    String prefix = partition.topic() + " " + partition.partition() + " ";
    long flushed =
        Files.readAllLines(logDir.resolve("recovery-point-offset-checkpoint")).stream()
            .filter(line -> line.startsWith(prefix))
            .mapToLong(line -> Long.parseLong(line.substring(prefix.length())))
            .sum();
    Path active = segments.get(segments.size() - 1);
    List<RecordBatch> batches = batchesIn(active);
    List<RecordBatch> lost =
        batches.stream()
            .skip(Math.max(0, batches.size() - mostBatches))
            .filter(batch -> batch.baseOffset() >= flushed)
            .toList();
    FileTime modified = Files.getLastModifiedTime(active);
    try (FileChannel file = FileChannel.open(active, StandardOpenOption.WRITE)) {
      int tornBytes = lost.isEmpty() || mostBatches % 2 != 0 ? 0 : lost.get(0).sizeInBytes() / 2;
      file.truncate(
          file.size() + tornBytes - lost.stream().mapToLong(RecordBatch::sizeInBytes).sum());
    }
    Files.setLastModifiedTime(active, modified);
    return lost.stream().mapToLong(RecordBatch::baseOffset).findFirst();
  }

  /** The partitions in which the controller has ever marked an election as unclean. */
  static Set<String> electedUncleanly(Path controller) throws IOException {
    Map<Uuid, String> topics = new HashMap<>();
    Set<String> partitions = new HashSet<>();
    for (RecordBatch batch : batches(controller.resolve("__cluster_metadata-0"))) {
      for (Record record : batch.isControlBatch() ? List.<Record>of() : batch) {
        ApiMessage message =
            MetadataRecordSerde.INSTANCE
                .read(new ByteBufferAccessor(record.value()), record.valueSize())
                .message();
        if (message instanceof TopicRecord topic) {
          topics.put(topic.topicId(), topic.name());
        } else if (message instanceof PartitionChangeRecord change
            && change.leaderRecoveryState() == 1) {
          partitions.add(topics.get(change.topicId()) + "-" + change.partitionId());
        }
      }
    }
    return partitions;
  }
}
