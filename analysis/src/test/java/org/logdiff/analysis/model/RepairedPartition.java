package org.logdiff.analysis.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;

/** Starts Kafka's own logs on a copy of a partition's files, and does a repair to them. */
public final class RepairedPartition {
  /** Compaction needs new records to run at all. */
  private static final String FILLER_KEY = "filler";

  /** What an operator does to the cluster. */
  public sealed interface Change {}

  public record Elect(int nodeId) implements Change {}

  /** The replica is copied anew from the leader. */
  public record Rebuild(int nodeId, boolean keepsCleanerCheckpoint) implements Change {}

  /**
   * The broker stops, and starts without some files.
   *
   * @param files relative to its log dir
   */
  public record RemoveFiles(int nodeId, List<String> files) implements Change {}

  /**
   * @param value empty for a tombstone
   */
  public record Produce(String key, Optional<String> value) implements Change {}

  /**
   * The values that a consumer gets, by node id and key.
   *
   * @param afterEachChange what the leader serves
   * @param later after delete.retention.ms has passed twice, with three passes of each cleaner
   */
  public record Values(
      List<Map<String, String>> afterEachChange,
      Map<Integer, Map<String, String>> atOnce,
      Map<Integer, Map<String, String>> later) {}

  private final FixedTime time;
  private final List<KafkaReplica> replicas;
  private KafkaReplica leader;
  private int leaderEpoch;

  private RepairedPartition(KafkaPartition partition, Path parent) {
    time = new FixedTime(partition.nowMs());
    replicas = partition.replicas.stream().map(each -> each.copiedTo(parent, time)).toList();
    leader = replicas.get(partition.leaderId() - 1);
    leaderEpoch = partition.leaderEpoch() + 1;
  }

  public static Values after(KafkaPartition partition, List<Change> changes) {
    try (RamDirectory directory = new RamDirectory()) {
      write(partition.files(), directory.path());
      return new RepairedPartition(partition, directory.path()).undergo(changes);
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * @param files by their relative paths
   */
  public static void write(Map<String, byte[]> files, Path parent) throws IOException {
    for (Map.Entry<String, byte[]> file : files.entrySet()) {
      Path path = parent.resolve(file.getKey());
      Files.createDirectories(path.getParent());
      Files.write(path, file.getValue());
    }
  }

  private Values undergo(List<Change> changes) throws IOException, GeneralSecurityException {
    try {
      for (KafkaReplica replica : replicas) {
        replica.start();
      }
      List<Map<String, String>> afterEachChange = new ArrayList<>();
      for (Change change : changes) {
        undergo(change);
        afterEachChange.add(valuesOn(leader));
      }
      Map<Integer, Map<String, String>> atOnce = values();
      for (int pass = 0; pass < 3; pass++) {
        undergo(new Produce(FILLER_KEY, Optional.of("")));
        for (KafkaReplica replica : replicas) {
          replica.log().roll();
          replica.clean();
        }
        time.sleep(KafkaPartition.DELETE_RETENTION_MS + KafkaPartition.HOUR_MS);
      }
      return new Values(afterEachChange, atOnce, values());
    } finally {
      for (KafkaReplica replica : replicas) {
        replica.close();
      }
    }
  }

  private void undergo(Change change) throws IOException {
    time.sleep(1000);
    if (change instanceof Elect elect) {
      leader = replicas.get(elect.nodeId() - 1);
      leaderEpoch++;
    } else if (change instanceof Rebuild rebuild) {
      KafkaReplica replica = replicas.get(rebuild.nodeId() - 1);
      if (replica == leader) {
        throw new IllegalStateException("the leader cannot be rebuilt");
      }
      replica.close();
      replica.removeDirectory(rebuild.keepsCleanerCheckpoint());
      replica.start();
    } else if (change instanceof RemoveFiles removal) {
      KafkaReplica replica = replicas.get(removal.nodeId() - 1);
      replica.close();
      for (String file : removal.files()) {
        Files.delete(replica.logDir.resolve(file));
      }
      replica.start();
    } else if (change instanceof Produce produce) {
      SimpleRecord record =
          new SimpleRecord(
              time.milliseconds(),
              produce.key().getBytes(UTF_8),
              produce.value().map(value -> value.getBytes(UTF_8)).orElse(null));
      leader.log().appendAsLeader(MemoryRecords.withRecords(Compression.NONE, record), leaderEpoch);
    }
    for (KafkaReplica replica : replicas) {
      replica.follow(leader, leaderEpoch);
    }
  }

  private Map<Integer, Map<String, String>> values() throws IOException {
    Map<Integer, Map<String, String>> byNode = new TreeMap<>();
    for (KafkaReplica replica : replicas) {
      byNode.put(replica.nodeId, valuesOn(replica));
    }
    return byNode;
  }

  private static Map<String, String> valuesOn(KafkaReplica replica) throws IOException {
    Map<String, String> values = new TreeMap<>();
    for (Record record : replica.consume()) {
      if (record.hasValue()) {
        values.put(Utils.utf8(record.key()), Utils.utf8(record.value()));
      } else {
        values.remove(Utils.utf8(record.key()));
      }
    }
    values.remove(FILLER_KEY);
    return values;
  }
}
