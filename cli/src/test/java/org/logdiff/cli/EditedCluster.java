package org.logdiff.cli;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.metadata.BrokerRegistrationChangeRecord;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.NoOpRecord;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/**
 * Three stopped brokers with offsets 0 to 39 of foo-0 and foo-1, whose history a test continues.
 * Broker 1 wrote all records, and has the latest metadata log.
 */
final class EditedCluster {
  private final Sample sample;

  EditedCluster(Path folder) throws IOException {
    sample = Samples.named("not-compacted").copyTo(folder);
    for (Path broker : sample.brokers()) {
      forgetElections(broker.resolve("__cluster_metadata-0"));
      for (String partition : List.of("foo-0", "foo-1")) {
        Path epochs = broker.resolve(partition + "/leader-epoch-checkpoint");
        Files.write(epochs, List.of("0", "1", Files.readAllLines(epochs).get(2)));
      }
    }
    for (int node = 1; node <= 3; node++) {
      append(new BrokerRegistrationChangeRecord().setBrokerId(node).setFenced((byte) 1));
    }
    append(change(0, 1).setLeader(-1).setIsr(List.of()))
        .append(change(1, 1).setLeader(-1).setIsr(List.of()));
    set("min.insync.replicas", "2");
  }

  /** Cuts the metadata log before the first change of a partition. */
  private static void forgetElections(Path directory) throws IOException {
    Path log = directory.resolve("00000000000000000000.log");
    byte[] kept =
        before(
            log,
            batch ->
                !batch.isControlBatch()
                    && batch.iterator().next().value().get(1)
                        == new PartitionChangeRecord().apiKey());
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file :
          files.filter(each -> each.getFileName().toString().startsWith("0")).toList()) {
        Files.delete(file);
      }
    }
    Files.write(log, kept);
  }

  static byte[] before(Path log, Predicate<RecordBatch> isFirstToGo) throws IOException {
    byte[] bytes = Files.readAllBytes(log);
    int length = 0;
    for (RecordBatch batch : MemoryRecords.readableRecords(ByteBuffer.wrap(bytes)).batches()) {
      if (isFirstToGo.test(batch)) {
        break;
      }
      length += batch.sizeInBytes();
    }
    return Arrays.copyOf(bytes, length);
  }

  Path broker(int node) {
    return sample.broker("kafka" + node);
  }

  EditedCluster killed(int... nodes) throws IOException {
    for (int node : nodes) {
      Files.deleteIfExists(broker(node).resolve(".kafka_cleanshutdown"));
    }
    return this;
  }

  EditedCluster running(int... nodes) throws IOException {
    for (int node : nodes) {
      append(new BrokerRegistrationChangeRecord().setBrokerId(node).setFenced((byte) -1));
    }
    return killed(nodes);
  }

  /** The replica ends at offset 36, and none of its own files shows that it had more. */
  EditedCluster shortened(int node, int partition) throws IOException {
    cut(node, partition);
    lower(broker(node).resolve("replication-offset-checkpoint"), partition);
    return this;
  }

  /** The replica ends at offset 36, below its own checkpointed high watermark. */
  EditedCluster cut(int node, int partition) throws IOException {
    Path directory = broker(node).resolve("foo-" + partition);
    String active = "%020d".formatted(partition == 0 ? 36 : 30);
    Path log = directory.resolve(active + ".log");
    Files.write(log, before(log, batch -> batch.baseOffset() >= 36));
    Files.write(directory.resolve(active + ".timeindex"), new byte[0]);
    Files.delete(directory.resolve("00000000000000000040.snapshot"));
    lower(broker(node).resolve("recovery-point-offset-checkpoint"), partition);
    return this;
  }

  EditedCluster withHighWatermarksAt36() throws IOException {
    for (Path broker : sample.brokers()) {
      lower(broker.resolve("replication-offset-checkpoint"), 0);
    }
    return this;
  }

  private static void lower(Path checkpoint, int partition) throws IOException {
    Files.writeString(
        checkpoint,
        Files.readString(checkpoint)
            .replace("foo " + partition + " 40", "foo " + partition + " 36"));
  }

  EditedCluster offline(int partition, int lastKnownLeader, Integer... elr) throws IOException {
    return append(
        change(partition, elr).setIsr(List.of()).setLastKnownElr(List.of(lastKnownLeader)));
  }

  EditedCluster ledBy(int leader, boolean isUnclean, Integer... elr) throws IOException {
    Files.writeString(broker(leader).resolve("foo-0/leader-epoch-checkpoint"), "0\n2\n0 0\n2 40\n");
    return running(leader)
        .append(
            change(0, elr)
                .setLeader(leader)
                .setIsr(List.of(leader))
                .setLastKnownElr(List.of())
                .setLeaderRecoveryState((byte) (isUnclean ? 1 : 0)));
  }

  /** The controller has fenced no broker. */
  EditedCluster inSync(int partition) throws IOException {
    Files.writeString(
        broker(1).resolve("foo-" + partition + "/leader-epoch-checkpoint"), "0\n2\n0 0\n2 40\n");
    return running(1, 2, 3).append(change(partition).setLeader(1).setIsr(List.of(1, 2, 3)));
  }

  /** The broker registers again, without a controlled shutdown before. */
  EditedCluster crashed(int node) throws IOException {
    return append(new RegisterBrokerRecord().setBrokerId(node));
  }

  /** The broker registers twice, each time with another directory id. */
  EditedCluster withNewDisk(int node) throws IOException {
    return append(new RegisterBrokerRecord().setBrokerId(node).setLogDirs(List.of(new Uuid(7, 1))))
        .append(new RegisterBrokerRecord().setBrokerId(node).setLogDirs(List.of(new Uuid(7, 2))));
  }

  /** All replicas of foo-0 are empty, and leader epoch 2 begins at offset 0. */
  EditedCluster emptied() throws IOException {
    for (Path broker : sample.brokers()) {
      try (Stream<Path> files = Files.list(broker.resolve("foo-0"))) {
        for (Path file :
            files.filter(each -> each.getFileName().toString().startsWith("0")).toList()) {
          Files.delete(file);
        }
      }
      Files.createFile(broker.resolve("foo-0/00000000000000000000.log"));
      Files.writeString(broker.resolve("foo-0/leader-epoch-checkpoint"), "0\n1\n2 0\n");
      for (String kind : List.of("recovery-point", "replication", "log-start")) {
        Path checkpoint = broker.resolve(kind + "-offset-checkpoint");
        Files.writeString(
            checkpoint, Files.readString(checkpoint).replaceAll("foo 0 \\d+", "foo 0 0"));
      }
    }
    return this;
  }

  EditedCluster withIsr(Integer... nodes) throws IOException {
    return append(change(0).setIsr(List.of(nodes)));
  }

  EditedCluster set(String name, String value) throws IOException {
    return append(
        new ConfigRecord()
            .setResourceType((byte) 2)
            .setResourceName("foo")
            .setName(name)
            .setValue(value));
  }

  private PartitionChangeRecord change(int partition, Integer... elr) throws IOException {
    String topicId =
        Files.readString(broker(1).resolve("foo-0/partition.metadata")).replaceFirst("(?s).* ", "");
    return new PartitionChangeRecord()
        .setTopicId(Uuid.fromString(topicId))
        .setPartitionId(partition)
        .setEligibleLeaderReplicas(List.of(elr));
  }

  private EditedCluster append(ApiMessage message) throws IOException {
    append(broker(1).resolve("__cluster_metadata-0/00000000000000000000.log"), message);
    return this;
  }

  /** The controller writes a record twice a second. */
  EditedCluster idleFor(int seconds) throws IOException {
    for (int i = 0; i < 2 * seconds; i++) {
      append(metadataLog(1), new NoOpRecord(), 500);
    }
    return this;
  }

  EditedCluster fenced(int node) throws IOException {
    return append(new BrokerRegistrationChangeRecord().setBrokerId(node).setFenced((byte) 1));
  }

  /** These brokers get the latest metadata log, and their files get the time of its last record. */
  EditedCluster copiedNow(int... nodes) throws IOException {
    byte[] latest = Files.readAllBytes(metadataLog(1));
    FileTime now =
        FileTime.fromMillis(
            MemoryRecords.readableRecords(ByteBuffer.wrap(latest))
                .lastBatch()
                .orElseThrow()
                .maxTimestamp());
    for (int node : nodes) {
      Files.write(metadataLog(node), latest);
      try (Stream<Path> files = Files.walk(broker(node))) {
        for (Path file : files.toList()) {
          Files.setLastModifiedTime(file, now);
        }
      }
    }
    return this;
  }

  EditedCluster assignedTo(Integer... nodes) throws IOException {
    return append(change(0).setReplicas(List.of(nodes)).setIsr(List.of(nodes)));
  }

  private Path metadataLog(int node) {
    return broker(node).resolve("__cluster_metadata-0/00000000000000000000.log");
  }

  static void append(Path log, ApiMessage message) throws IOException {
    append(log, message, 1);
  }

  private static void append(Path log, ApiMessage message, long laterMs) throws IOException {
    RecordBatch last =
        MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(log)))
            .lastBatch()
            .orElseThrow();
    ApiMessageAndVersion record =
        new ApiMessageAndVersion(message, message.highestSupportedVersion());
    ObjectSerializationCache cache = new ObjectSerializationCache();
    ByteBuffer value = ByteBuffer.allocate(MetadataRecordSerde.INSTANCE.recordSize(record, cache));
    MetadataRecordSerde.INSTANCE.write(record, cache, new ByteBufferAccessor(value));
    ByteBuffer batch =
        MemoryRecords.withRecords(
                last.nextOffset(),
                Compression.NONE,
                last.partitionLeaderEpoch(),
                new SimpleRecord(last.maxTimestamp() + laterMs, null, value.array()))
            .buffer();
    Files.write(log, Arrays.copyOf(batch.array(), batch.limit()), StandardOpenOption.APPEND);
  }
}
