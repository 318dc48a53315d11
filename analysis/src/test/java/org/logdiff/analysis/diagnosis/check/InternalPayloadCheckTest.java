package org.logdiff.analysis.diagnosis.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.SnapshotFooterRecord;
import org.apache.kafka.common.message.SnapshotHeaderRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.coordinator.group.generated.OffsetCommitKey;
import org.apache.kafka.coordinator.group.generated.OffsetCommitValue;
import org.apache.kafka.coordinator.share.generated.ShareSnapshotKey;
import org.apache.kafka.coordinator.share.generated.ShareSnapshotValue;
import org.apache.kafka.coordinator.transaction.generated.TransactionLogKey;
import org.apache.kafka.coordinator.transaction.generated.TransactionLogValue;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.server.log.remote.metadata.storage.serialization.RemoteLogMetadataSerde;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentId;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.analysis.check.CheckLevel;

/** Records of internal topics as Kafka writes them, and as nobody does. */
class InternalPayloadCheckTest {
  private static final Uuid TOPIC_ID = new Uuid(7, 8);
  private static final String SNAPSHOT = "00000000000000000009-0000000001.checkpoint";

  @TempDir Path temporary;

  static Stream<Arguments> topics() {
    org.apache.kafka.common.TopicIdPartition partition =
        new org.apache.kafka.common.TopicIdPartition(TOPIC_ID, 0, "foo");
    byte[] tiered =
        new RemoteLogMetadataSerde()
            .serialize(
                new RemoteLogSegmentMetadata(
                    new RemoteLogSegmentId(partition, new Uuid(1, 2)),
                    0,
                    99,
                    5,
                    1,
                    6,
                    1000,
                    Map.of(0, 0L)));
    return Stream.of(
        Arguments.of(
            "__consumer_offsets",
            framed(1, new OffsetCommitKey().setGroup("g").setTopic("foo"), 0),
            framed(3, new OffsetCommitValue().setOffset(12).setMetadata("m"), 3)),
        Arguments.of(
            "__transaction_state",
            framed(0, new TransactionLogKey().setTransactionalId("t"), 0),
            framed(0, new TransactionLogValue().setProducerId(4), 0)),
        Arguments.of(
            "__share_group_state",
            framed(0, new ShareSnapshotKey().setGroupId("s").setTopicId(TOPIC_ID), 0),
            framed(0, new ShareSnapshotValue().setSnapshotEpoch(2), 0)),
        Arguments.of("__cluster_metadata", null, metadata()),
        Arguments.of("__remote_log_metadata", null, tiered));
  }

  @ParameterizedTest
  @MethodSource("topics")
  void aRecordThatIsCutShortIsToldByADeepCheckOnly(String topic, byte[] key, byte[] value)
      throws IOException {
    byte[] cut = Arrays.copyOf(value, value.length - 1);
    Path log = log(topic, new SimpleRecord(5, key, value), new SimpleRecord(5, key, cut));
    assertEquals(List.of(), lines(CheckLevel.NORMAL, log));
    assertEquals(List.of("undecodable-payload 1"), lines(CheckLevel.DEEP, log));
  }

  @ParameterizedTest
  @MethodSource("topics")
  void soIsOneWithBytesBehindIt(String topic, byte[] key, byte[] value) throws IOException {
    byte[] longer = Arrays.copyOf(value, value.length + 1);
    Path log = log(topic, new SimpleRecord(5, key, longer));
    assertEquals(List.of("undecodable-payload 0"), lines(CheckLevel.DEEP, log));
  }

  @ParameterizedTest
  @MethodSource("topics")
  void aNewerVersionIsNoFault(String topic, byte[] key, byte[] value) throws IOException {
    byte[] newer = value.clone();
    newer[key == null ? 2 : 1] = 99;
    List<SimpleRecord> records = new ArrayList<>(List.of(new SimpleRecord(5, key, newer)));
    if (key != null) {
      byte[] newerKey = key.clone();
      newerKey[1] = 99;
      records.add(new SimpleRecord(5, newerKey, value));
      records.add(new SimpleRecord(5, key, null));
    }
    Path log = log(topic, records.toArray(SimpleRecord[]::new));
    assertEquals(List.of(), lines(CheckLevel.DEEP, log));
  }

  @Test
  void aSnapshotOfTheMetadata() throws IOException {
    Path snapshot = snapshot(header(), record(metadata()), footer());
    for (CheckLevel level : CheckLevel.values()) {
      assertEquals(List.of(), lines(level, snapshot.getParent()));
      assertEquals(List.of(), lines(level, snapshot));
    }
  }

  @Test
  void aSnapshotWithoutItsBeginning() throws IOException {
    isDamagedAtEachLevel(snapshot(record(metadata()), footer()));
  }

  @Test
  void aSnapshotWithoutItsEnd() throws IOException {
    isDamagedAtEachLevel(snapshot(header(), record(metadata())));
  }

  @Test
  void aSnapshotOfNoBytes() throws IOException {
    isDamagedAtEachLevel(snapshot());
  }

  @Test
  void aSnapshotThatIsCutShort() throws IOException {
    byte[] record = record(metadata());
    isDamagedAtEachLevel(snapshot(header(), Arrays.copyOf(record, record.length - 3)));
  }

  @Test
  void aSnapshotThatEndsInZeros() throws IOException {
    isDamagedAtEachLevel(snapshot(header(), record(metadata()), footer(), new byte[100]));
  }

  @Test
  void aSnapshotWithAFlippedBit() throws IOException {
    byte[] record = record(metadata());
    record[record.length - 5] ^= 1;
    Path snapshot = snapshot(header(), record, footer());
    assertEquals(List.of(), lines(CheckLevel.QUICK, snapshot));
    assertEquals(List.of("damaged-metadata-snapshot"), lines(CheckLevel.NORMAL, snapshot));
  }

  @Test
  void aSnapshotWithARecordThatIsCutShort() throws IOException {
    byte[] value = metadata();
    Path snapshot = snapshot(header(), record(Arrays.copyOf(value, value.length - 1)), footer());
    assertEquals(List.of(), lines(CheckLevel.NORMAL, snapshot));
    assertEquals(List.of("undecodable-payload 1"), lines(CheckLevel.DEEP, snapshot));
  }

  private static void isDamagedAtEachLevel(Path snapshot) {
    for (CheckLevel level : CheckLevel.values()) {
      assertEquals(List.of("damaged-metadata-snapshot"), lines(level, snapshot));
    }
  }

  private static List<String> lines(CheckLevel level, Path path) {
    return CheckedPaths.lines(CheckedPaths.report(level, path)).stream()
        .map(line -> line.substring(line.lastIndexOf("-0 ") + 3))
        .filter(line -> !line.startsWith("missing-index"))
        .toList();
  }

  private Path log(String topic, SimpleRecord... records) throws IOException {
    Path partition = Files.createDirectories(temporary.resolve(topic + "-0"));
    Files.writeString(partition.resolve("leader-epoch-checkpoint"), "0\n1\n0 0\n");
    byte[] batch = array(MemoryRecords.withRecords(0, Compression.NONE, 0, records).buffer());
    Files.write(partition.resolve("%020d.log".formatted(0)), batch);
    return partition;
  }

  private Path snapshot(byte[]... batches) throws IOException {
    ByteBuffer all = ByteBuffer.allocate(Stream.of(batches).mapToInt(b -> b.length).sum());
    Stream.of(batches).forEach(all::put);
    Path partition = Files.createDirectories(temporary.resolve("__cluster_metadata-0"));
    Files.write(partition.resolve("%020d.log".formatted(9)), new byte[0]);
    return Files.write(partition.resolve(SNAPSHOT), all.array());
  }

  private static byte[] header() {
    return array(
        MemoryRecords.withSnapshotHeaderRecord(
                0, 5, 1, ByteBuffer.allocate(512), new SnapshotHeaderRecord())
            .buffer());
  }

  private static byte[] footer() {
    return array(
        MemoryRecords.withSnapshotFooterRecord(
                2, 5, 1, ByteBuffer.allocate(512), new SnapshotFooterRecord())
            .buffer());
  }

  private static byte[] record(byte[] value) {
    return array(
        MemoryRecords.withRecords(1, Compression.NONE, 1, new SimpleRecord(5, null, value))
            .buffer());
  }

  private static byte[] metadata() {
    ApiMessageAndVersion record =
        new ApiMessageAndVersion(new TopicRecord().setName("foo").setTopicId(TOPIC_ID), (short) 0);
    ObjectSerializationCache cache = new ObjectSerializationCache();
    ByteBuffer value = ByteBuffer.allocate(MetadataRecordSerde.INSTANCE.recordSize(record, cache));
    MetadataRecordSerde.INSTANCE.write(record, cache, new ByteBufferAccessor(value));
    return value.array();
  }

  private static byte[] framed(int head, ApiMessage message, int version) {
    ByteBuffer written =
        MessageUtil.toVersionPrefixedByteBuffer((short) version, message).duplicate();
    return array(written.putShort(0, (short) head));
  }

  private static byte[] array(ByteBuffer buffer) {
    byte[] bytes = new byte[buffer.limit()];
    buffer.duplicate().get(0, bytes);
    return bytes;
  }
}
