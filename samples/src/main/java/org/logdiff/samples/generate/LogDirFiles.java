package org.logdiff.samples.generate;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;

/** The small files of a log dir and of its partitions. */
final class LogDirFiles {
  static final String TOPIC = "foo";
  private static final long CLUSTER = 0x6c6f67646966L;

  private final Path logDir;
  private final int nodeId;
  private final long seed;
  private final ActiveIndexes indexes;
  private final List<Path> partitions = new ArrayList<>();
  private final List<String> ends = new ArrayList<>();
  private final List<String> cleanedTo = new ArrayList<>();

  /**
   * @param replica its number from 0 on
   */
  LogDirFiles(ReplicaOptions options, int replica) {
    nodeId = replica + 1;
    logDir = options.directory().resolve("kafka" + nodeId);
    seed = options.seed();
    indexes = options.indexes();
  }

  /** Makes the directory of a partition, with the files that do not depend on the log. */
  Path newPartition(String topic, int partition) throws IOException {
    Path directory = Files.createDirectories(logDir.resolve(topic + "-" + partition));
    partitions.add(directory);
    writeLeaderEpochs(directory, List.of(0L));
    Files.writeString(
        directory.resolve("partition.metadata"), "version: 0\ntopic_id: " + topicId(topic) + "\n");
    return directory;
  }

  /**
   * @param startOffsets of the epochs from 0 on
   */
  static void writeLeaderEpochs(Path partition, List<Long> startOffsets) throws IOException {
    SortedMap<Integer, Long> byEpoch = new TreeMap<>();
    startOffsets.forEach(offset -> byEpoch.put(byEpoch.size(), offset));
    writeLeaderEpochs(partition, byEpoch);
  }

  static void writeLeaderEpochs(Path partition, SortedMap<Integer, Long> startOffsets)
      throws IOException {
    StringBuilder text = new StringBuilder("0\n" + startOffsets.size() + "\n");
    startOffsets.forEach(
        (epoch, offset) -> text.append(epoch).append(' ').append(offset).append('\n'));
    Files.writeString(partition.resolve("leader-epoch-checkpoint"), text);
  }

  Uuid topicId(String topic) {
    return topic.equals(Topic.CLUSTER_METADATA_TOPIC_NAME)
        ? Uuid.METADATA_TOPIC_ID
        : new Uuid(CLUSTER + topic.hashCode() - TOPIC.hashCode(), ~seed);
  }

  /**
   * Notes a partition for the checkpoints.
   *
   * @param firstDirtyOffset -1 if no cleaner came
   */
  void add(String topic, int partition, long endOffset, long firstDirtyOffset) {
    ends.add(topic + " " + partition + " " + endOffset);
    if (firstDirtyOffset >= 0) {
      cleanedTo.add(topic + " " + partition + " " + firstDirtyOffset);
    }
  }

  /** Writes the files of the log dir itself, when all segments are complete. */
  void write() throws IOException {
    String lines =
        "version=1\ncluster.id=%s\nnode.id=%d\ndirectory.id=%s\n"
            .formatted(new Uuid(CLUSTER, seed), nodeId, new Uuid(CLUSTER + nodeId, seed));
    Files.writeString(logDir.resolve("meta.properties"), lines);
    checkpoint("replication-offset-checkpoint", ends);
    checkpoint("recovery-point-offset-checkpoint", ends);
    checkpoint("log-start-offset-checkpoint", List.of());
    checkpoint("cleaner-offset-checkpoint", cleanedTo);
    for (Path partition : partitions) {
      indexes.applyTo(partition);
    }
    if (indexes == ActiveIndexes.TRIMMED) {
      Files.writeString(
          logDir.resolve(".kafka_cleanshutdown"), "{\"version\":0,\"brokerEpoch\":" + nodeId + "}");
    }
  }

  private void checkpoint(String name, List<String> entries) throws IOException {
    StringBuilder text = new StringBuilder("0\n" + entries.size() + "\n");
    entries.forEach(entry -> text.append(entry).append('\n'));
    Files.writeString(logDir.resolve(name), text);
  }
}
