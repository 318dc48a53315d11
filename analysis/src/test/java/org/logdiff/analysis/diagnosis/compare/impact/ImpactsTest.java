package org.logdiff.analysis.diagnosis.compare.impact;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.coordinator.group.generated.OffsetCommitValue;
import org.apache.kafka.coordinator.share.generated.ShareSnapshotKey;
import org.apache.kafka.coordinator.share.generated.ShareSnapshotValue;
import org.apache.kafka.coordinator.transaction.generated.TransactionLogKey;
import org.apache.kafka.coordinator.transaction.generated.TransactionLogValue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.diagnosis.assess.Downstream;
import org.logdiff.analysis.report.Impact;
import org.logdiff.analysis.report.NamedText;
import org.logdiff.analysis.report.PartitionReport;

/** Logs written with Kafka's classes, of which kafka2 misses some batches. */
class ImpactsTest {
  private static final String OFFSETS = "__consumer_offsets";
  private static final long PRODUCER_ID = 7;

  @TempDir Path directory;

  private final ByteArrayOutputStream sound = new ByteArrayOutputStream();
  private final ByteArrayOutputStream late = new ByteArrayOutputStream();
  private long offset;

  /** Who has a batch. */
  private enum On {
    BOTH,
    /** The other missed it. */
    SOUND,
    /** The other's cleaner has removed it. */
    LATE
  }

  @ParameterizedTest
  @CsvSource({
    "ABORT, COMMIT, 300, 10, jumps from 10 to 300: its consumers skip up to 290 records.",
    "COMMIT, ABORT, 10, 300, falls back from 300 to 10: its consumers read up to 290 records again."
  })
  void aTransactionWithTheWrongOutcomeMovesAnOffset(
      ControlRecordType lost, ControlRecordType next, long here, long there, String words)
      throws IOException {
    group(On.BOTH, 1, "billing", new OffsetCommitValue().setOffset(10));
    sent("billing", 300, 0);
    marker(On.SOUND, lost, 1);
    sent("other", 5, 1);
    marker(On.BOTH, next, 2);
    Impact impact = only(OFFSETS);
    assertEquals("The committed offset of group billing for orders-0 " + words, text(impact));
    assertEquals(List.of(here, there), List.of(impact.offset(), impact.expectedOffset()));
  }

  @Test
  void aLaterCommitLeavesNoDifference() throws IOException {
    sent("billing", 300, 0);
    marker(On.SOUND, ControlRecordType.ABORT, 1);
    sent("billing", 20, 1);
    marker(On.BOTH, ControlRecordType.COMMIT, 2);
    assertEquals(List.of(), report(OFFSETS).background().impacts());
  }

  /** A group of one type was deleted or converted, and its id is now that of another type. */
  @ParameterizedTest
  @CsvSource({
    "2, 3, classic, consumer",
    "2, 17, classic, streams",
    "3, 11, consumer, share",
    "11, 3, share, consumer"
  })
  void aGroupOfTwoTypesCannotBeLoaded(int before, int after, String was, String is)
      throws IOException {
    deleted(before, "migrate");
    group(On.BOTH, after, "migrate", CoordinatorRecords.value(after));
    Impact impact = only(OFFSETS);
    assertEquals(Impact.Kind.COORDINATOR_CANNOT_LOAD, impact.kind());
    assertTrue(text(impact).contains("Group migrate is still a " + was + " group"), text(impact));
    assertTrue(text(impact).contains(is + " group record at offset 2"), text(impact));
  }

  /** The record that fails is one that kafka2 has yet to fetch. */
  @Test
  void aReplicaThatIsBehindIsLoadedAsItWillBe() throws IOException {
    group(On.LATE, 2, "migrate", CoordinatorRecords.value(2));
    offset++;
    group(On.SOUND, 3, "migrate", CoordinatorRecords.value(3));
    assertEquals(Impact.Kind.COORDINATOR_CANNOT_LOAD, only(OFFSETS).kind());
  }

  @Test
  void aDeletedGroupIsToldOnce() throws IOException {
    deleted(3, "job");
    deleted(5, "job");
    group(On.BOTH, 1, "between", new OffsetCommitValue());
    group(On.LATE, 1, "job", new OffsetCommitValue().setOffset(42));
    offset++;
    group(On.BOTH, 1, "other", new OffsetCommitValue());
    Impact impact = only(OFFSETS);
    assertEquals(
        "The deleted consumer group job is listed again, with 1 member. A consumer that uses this"
            + " group id again starts at offset 42 of orders-0, not where auto.offset.reset says.",
        text(impact));
    assertEquals(3, impact.fingerprints().size());
  }

  @Test
  void aLaterClassicGroupReplacesWhatHasReturned() throws IOException {
    deleted(5, "job");
    group(On.BOTH, 2, "job", CoordinatorRecords.value(2));
    assertEquals(List.of(), report(OFFSETS).background().impacts());
  }

  @Test
  void aMemberReturns() throws IOException {
    deleted(10, "jobs");
    group(On.BOTH, 11, "jobs", CoordinatorRecords.value(11));
    PartitionReport report = report(OFFSETS);
    assertEquals(
        List.of(Impact.Kind.MEMBERS_RETURN),
        report.background().impacts().stream().map(Impact::kind).toList());
    assertEquals(
        "the metadata of member m of share group jobs",
        report.findings().get(0).key().decoded().text(NamedText.Name::value));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "1; Ongoing; Once it has timed out, at 1970-01-01T00:01:01Z, the coordinator sends ABORT markers to ledger-1.",
        "2; PrepareCommit; The coordinator sends COMMIT markers at once to ledger-1.",
        "4; CompleteCommit; The coordinator writes no markers for it."
      })
  void anExpiredTransactionalIdReturns(byte status, String name, String then) throws IOException {
    TransactionLogValue value =
        new TransactionLogValue()
            .setProducerId(PRODUCER_ID)
            .setTransactionStatus(status)
            .setTransactionStartTimestampMs(1000)
            .setTransactionTimeoutMs(60_000)
            .setTransactionPartitions(
                List.of(
                    new TransactionLogValue.PartitionsSchema()
                        .setTopic("ledger")
                        .setPartitionIds(List.of(1))));
    deleted(new TransactionLogKey().setTransactionalId("pay"), value);
    plain(On.BOTH, CoordinatorRecords.keyBytes(new TransactionLogKey()), null);
    assertEquals(
        "The expired transactional id pay returns as %s (producer id 7, epoch 0). %s"
            .formatted(name, then),
        text(only("__transaction_state")));
  }

  @Test
  void theStateOfASharePartitionReturns() throws IOException {
    ShareSnapshotKey key = new ShareSnapshotKey().setTopicId(new Uuid(1, 2)).setGroupId("jobs");
    deleted(key, new ShareSnapshotValue().setStartOffset(77));
    plain(On.BOTH, CoordinatorRecords.keyBytes(key.setGroupId("other")), null);
    Impact impact = only("__share_group_state");
    assertEquals(77, impact.offset());
    assertTrue(text(impact).startsWith("The start offset of share group jobs for "), text(impact));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "app-store-changelog; a; b; 1; brings deleted keys back",
        "cfg; connector-src; commit-src; {}; config topic",
        "st; status-task-src-0; status-connector-src; {}; status topic",
        "off; [\"src\",{\"file\":\"a\"}]; [\"src\",null]; {}; offset topic",
        "_schemas; a; b; 1; gets permanently deleted schema versions or removed settings back",
        "registry; {\"keytype\":\"SCHEMA\",\"subject\":\"a\",\"version\":1,\"magic\":1}; {\"keytype\":\"NOOP\",\"magic\":0}; {}; topic of a Schema Registry",
        "keys; {\"keytype\":\"RSA\"}; {\"keytype\":\"NOOP\",\"magic\":0}; {};",
        // Users' topics that look a little like Connect's.
        "connect-configs; task-a-1; connector-b; {};",
        "builds; commit-a; commit-b; plain text;",
        "connect-status; status-task-src-0; order-7; {};",
        "changelog-of-app; a; b; 1;"
      })
  void streamsConnectAndSchemaRegistryAreRecognised(
      String topic, String deleted, String other, String value, String words) throws IOException {
    plain(On.LATE, deleted.getBytes(UTF_8), value.getBytes(UTF_8));
    plain(On.SOUND, deleted.getBytes(UTF_8), null);
    plain(On.BOTH, other.getBytes(UTF_8), value.getBytes(UTF_8));
    if (words == null) {
      assertEquals(List.of(), report(topic).background().impacts());
    } else {
      String text = text(only(topic));
      assertTrue(text.contains(words), text);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "my-app-KTABLE-AGGREGATE-STATE-STORE-0000000003-changelog; a; b; the Streams application my-app []",
        "etl-configs; task-my-src-0; commit-x; the Connect cluster of etl-* [connector my-src]",
        "etl-status; status-topic-t:connector-src; status-connector-x; the Connect cluster of etl-* [connector src]",
        "etl-offsets; [\"src\",{\"file\":\"a\"}]; [\"x\",null]; the Connect cluster of etl-* [connector src]",
        "mm2-offset-syncs.west.internal; a; b; MirrorMaker 2 []",
        "west.checkpoints.internal; a; b; MirrorMaker 2 []",
        "_schemas; {\"subject\":\"a-value\"}; b; the Schema Registry of _schemas [subject a-value]",
        "orders; a; b;"
      })
  void theApplicationOfAFrameworksTopicIsNamed(
      String topic, String deleted, String other, String words) throws IOException {
    plain(On.LATE, deleted.getBytes(UTF_8), "{}".getBytes(UTF_8));
    offset++;
    plain(On.BOTH, other.getBytes(UTF_8), "{}".getBytes(UTF_8));
    Downstream known = report(topic).background().differingKeys().disputes().downstream();
    List<String> entries =
        known.entries().stream().map(each -> each.text(NamedText.Name::value)).toList();
    assertEquals(
        Optional.ofNullable(words),
        known.application().map(each -> each.inWords() + " " + entries));
  }

  @Test
  void aNameIsNeverTakenForAPlaceOfOne() throws IOException {
    group(On.LATE, 1, "{} %s", new OffsetCommitValue());
    offset++;
    group(On.BOTH, 2, "{} %s", CoordinatorRecords.value(2));
    Impact impact = only(OFFSETS);
    assertTrue(text(impact).startsWith("The committed offset of group {} %s for orders-0 is 0"));
    assertFalse(impact.statement().template().contains("%s"));
  }

  private void deleted(int type, String group) {
    deleted(CoordinatorRecords.key(type, group, "m"), CoordinatorRecords.value(type));
  }

  /** The tombstone is gone everywhere. */
  private void deleted(ApiMessage key, ApiMessage value) {
    plain(On.LATE, CoordinatorRecords.keyBytes(key), CoordinatorRecords.valueBytes(value));
    offset++;
  }

  private void group(On on, int type, String group, ApiMessage value) {
    plain(
        on,
        CoordinatorRecords.keyBytes(CoordinatorRecords.key(type, group, "m")),
        CoordinatorRecords.valueBytes(value));
  }

  private void plain(On on, byte[] key, byte[] value) {
    add(
        on,
        at -> MemoryRecords.withRecords(at, Compression.NONE, 0, new SimpleRecord(at, key, value)));
  }

  private void sent(String group, long committed, int epoch) {
    SimpleRecord record =
        new SimpleRecord(
            offset,
            CoordinatorRecords.keyBytes(CoordinatorRecords.key(1, group, "")),
            MessageUtil.toVersionPrefixedBytes(
                (short) 3, new OffsetCommitValue().setOffset(committed)));
    add(
        On.BOTH,
        at ->
            MemoryRecords.withTransactionalRecords(
                at, Compression.NONE, PRODUCER_ID, (short) epoch, 0, 0, record));
  }

  private void marker(On on, ControlRecordType type, int epoch) {
    add(
        on,
        at ->
            MemoryRecords.withEndTransactionMarker(
                at, at, 0, PRODUCER_ID, (short) epoch, new EndTransactionMarker(type, 0)));
  }

  private void add(On on, LongFunction<MemoryRecords> batch) {
    ByteBuffer bytes = batch.apply(offset++).buffer();
    if (on != On.LATE) {
      sound.write(bytes.array(), bytes.arrayOffset(), bytes.limit());
    }
    if (on != On.SOUND) {
      late.write(bytes.array(), bytes.arrayOffset(), bytes.limit());
    }
  }

  private PartitionReport report(String topic) throws IOException {
    ComparisonRequest.Builder request = ComparisonRequest.builder().memoryBytes(1 << 20);
    List<ByteArrayOutputStream> logs = List.of(sound, late);
    for (int i = 0; i < logs.size(); i++) {
      Path logDir = directory.resolve("kafka" + (i + 1));
      Path partition = Files.createDirectories(logDir.resolve(topic + "-0"));
      Files.write(partition.resolve("00000000000000000000.log"), logs.get(i).toByteArray());
      request.broker(logDir);
    }
    PartitionReport report = Comparison.run(request.build(), Progress.NONE).partitions().get(0);
    assertEquals("kafka2", report.findings().get(0).replica(), report.findings()::toString);
    return report;
  }

  private Impact only(String topic) throws IOException {
    List<Impact> impacts = report(topic).background().impacts();
    assertEquals(1, impacts.size(), impacts::toString);
    return impacts.get(0);
  }

  private static String text(Impact impact) {
    return impact.statement().text(NamedText.Name::value);
  }
}
