package org.logdiff.brokers.trial;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.utils.Utils;
import org.logdiff.brokers.cluster.DataFiles;
import org.logdiff.brokers.stage.KeyValue;
import org.logdiff.oracle.KafkaStart;

/**
 * What Kafka's LogManager makes of one partition in a copy of a log dir.
 *
 * @param failure why the broker does not start or cannot read the log; null if it can
 * @param records that read_committed gets, by offset
 */
record LoadedReplica(String failure, SortedMap<Long, KeyValue> records) {

  /**
   * @param scratch a directory that does not exist yet
   * @param topicId the content of the partition's real {@code partition.metadata}
   */
  static LoadedReplica of(Path logDir, String partition, String topicId, Path scratch)
      throws Exception {
    Path own = Files.createDirectories(scratch.resolve("data"));
    for (Path entry : DataFiles.list(logDir)) {
      String name = entry.getFileName().toString();
      if (name.equals(partition) || !name.matches(".*-\\d+")) {
        AccidentCluster.copy(entry, own.resolve(name));
      }
    }
    Path metadata = Files.createDirectories(scratch.resolve("metadata"));
    Files.writeString(
        metadata.resolve("meta.properties"),
        Files.readString(logDir.resolve("meta.properties"))
            .replaceFirst("directory.id=.*", "directory.id=" + Uuid.randomUuid()));
    Path directory = own.resolve(partition);
    Path idFile = directory.resolve("partition.metadata");
    boolean isStray = !Files.exists(idFile) || !Files.readString(idFile).equals(topicId);
    try {
      Map<String, String> result =
          KafkaStart.serve(own.toString(), metadata.toString(), 1, System.currentTimeMillis());
      if (!result.get("broker").equals("starts")) {
        return new LoadedReplica("the broker " + result.get("broker"), new TreeMap<>());
      }
      return new LoadedReplica(
          null, isStray ? new TreeMap<>() : read(directory, result.get("committed")));
    } catch (RuntimeException e) {
      return new LoadedReplica("a read fails", new TreeMap<>());
    }
  }

  private static SortedMap<Long, KeyValue> read(Path directory, String committed)
      throws IOException {
    Set<String> offsets = Set.copyOf(List.of(committed.split("\\D+", -1)));
    SortedMap<Long, KeyValue> records = new TreeMap<>();
    for (Path file : DataFiles.list(directory)) {
      if (file.toString().endsWith(".log")) {
        try (FileRecords segment = FileRecords.open(file.toFile(), false)) {
          for (Record record : segment.records()) {
            if (offsets.contains(Long.toString(record.offset()))) {
              records.put(
                  record.offset(),
                  new KeyValue(Utils.utf8(record.key()), Utils.utf8(record.value()), Map.of()));
            }
          }
        }
      }
    }
    return records;
  }

  /** For a compacted topic, only the latest value of each key counts. */
  boolean servesSameAs(LoadedReplica intact, boolean isCompacted) {
    return failure == null
        && (isCompacted ? table().equals(intact.table()) : records.equals(intact.records));
  }

  /** Whether only the end of the log is missing, which a follower fetches again. */
  boolean isBeginningOf(LoadedReplica intact) {
    return failure == null
        && (records.isEmpty() || records.equals(intact.records.headMap(records.lastKey() + 1)));
  }

  private Map<String, String> table() {
    Map<String, String> table = new TreeMap<>();
    records.values().forEach(record -> table.put(record.key(), record.value()));
    return table;
  }
}
