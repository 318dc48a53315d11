package org.logdiff.analysis.diagnosis.check.account;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RemoveTopicRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.LogDir;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.ReplicaOpener;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.InternalLog;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/**
 * On a captured log with segments at 0, 6, 16, 26 and 36, and a metadata log that each test writes.
 */
class BrokerAccountTest {
  private static final TopicPartition FOO = new TopicPartition("foo", 0);
  private static final Uuid ID = Uuid.fromString("TKz79JmWQYOmWcdrnBiW8w");
  private static final String UNIQUE = "foo-0." + "0".repeat(32);
  private static final long WRITTEN_MS = 1_796_075_285_000L;
  private static final long MINUTE_MS = 60_000;
  private static final long STOPPED_MS = WRITTEN_MS + 10 * MINUTE_MS;

  @TempDir Path folder;
  private final InternalLog metadata = new InternalLog();
  private long nextOffset;
  private Path logDir;
  private Path directory;

  @BeforeEach
  void copy() throws IOException {
    logDir = Samples.named("not-compacted").copyTo(folder.resolve("copy")).broker("kafka1");
    directory = logDir.resolve("foo-0");
    Files.setLastModifiedTime(logDir.resolve("meta.properties"), FileTime.fromMillis(STOPPED_MS));
    write(
        WRITTEN_MS - 120 * MINUTE_MS,
        new TopicRecord().setName("foo").setTopicId(ID),
        new PartitionRecord()
            .setTopicId(ID)
            .setPartitionId(0)
            .setReplicas(List.of(1))
            .setIsr(List.of(1))
            .setLeader(1)
            .setDirectories(List.of(Uuid.ZERO_UUID)),
        setting("cleanup.policy", "delete"));
  }

  @Test
  @Tag(Effort.SLOW)
  void everyCapturedRecordIsAccountedFor() throws IOException {
    for (Sample sample : Samples.all()) {
      for (Path broker : sample.brokers()) {
        List<Path> own = List.of(broker);
        BrokerAccount account =
            new BrokerAccount(
                EvidenceView.shared(),
                own,
                ClusterMetadataLog.readMatching(EvidenceView.shared(), own, topic -> true, false),
                GivenConfig.NONE);
        for (TopicPartition partition : account.partitions()) {
          assertEquals(List.of(), unaccounted(account.of(partition)), broker::toString);
        }
      }
    }
  }

  @Test
  void segmentsThatWentUnderARetentionThatWasPutBackAreWanted() throws IOException {
    write(STOPPED_MS - 2 * MINUTE_MS, setting("retention.ms", "1000"));
    write(STOPPED_MS - MINUTE_MS, setting("retention.ms", null));
    expire(0);
    assertEquals(List.of("0-5 DELETED_SEGMENTS RETENTION_RAISED_AGAIN"), notServed());
  }

  @Test
  void aRetentionThatWasJustLoweredLeavesDoubt() throws IOException {
    write(STOPPED_MS - 2 * MINUTE_MS, setting("retention.ms", "1000"));
    assertEquals(
        Reason.RETENTION_LOWERED, account().expiring(FOO, 5, STOPPED_MS).orElseThrow().reason());
    expire(0, 6, 16, 26);
    assertEquals(List.of("0-35 DELETED_SEGMENTS RETENTION_LOWERED"), notServed());
  }

  @Test
  void aRetentionThatIsOlderThanTheRecordsIsIntended() throws IOException {
    write(WRITTEN_MS - MINUTE_MS, setting("retention.ms", "1000"));
    expire(0, 6, 16, 26);
    assertEquals(List.of("0-35 DELETED_SEGMENTS EXPIRED"), notServed());
  }

  @ParameterizedTest
  @CsvSource({
    // An hour is the usual retention, and the segments were deleted when it was over.
    "retention.ms=3600000, 65, EXPIRED",
    "retention.ms=3600000, 600, RETENTION_LOWERED",
    "retention.bytes=1, 10, EXPIRED",
    "retention.bytes=1, 600, RETENTION_LOWERED",
    "retention.ms=1000, 10, RETENTION_LOWERED"
  })
  void onZooKeeperTheLogShowsThatRetentionWasLowered(
      String setting, int minutesLater, Reason reason) throws Exception {
    expire(0, 6, 16, 26);
    try (Stream<Path> files = Files.walk(logDir)) {
      for (Path file : files.toList()) {
        Files.setLastModifiedTime(file, FileTime.fromMillis(WRITTEN_MS));
      }
    }
    Files.setLastModifiedTime(
        logDir.resolve("replication-offset-checkpoint"),
        FileTime.fromMillis(WRITTEN_MS + minutesLater * MINUTE_MS));
    String described =
        "Topic: foo\tTopicId: %s\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: cleanup.policy=delete,%s\n"
            .formatted(ID, setting);
    assertEquals(reason, reasonOfDeleted(GivenConfig.of(List.of(), List.of(described))));
    assertEquals(
        Reason.EXPIRED, reasonOfDeleted(GivenConfig.of(List.of(setting), List.of(described))));
  }

  private Reason reasonOfDeleted(GivenConfig given) throws IOException {
    return new BrokerAccount(
            EvidenceView.shared(),
            List.of(logDir),
            ClusterMetadataLog.read(EvidenceView.shared(), List.of(), Set.of()),
            given)
        .of(FOO)
        .entries()
        .get(0)
        .reason();
  }

  @Test
  void aDeletionThatNoSettingExplainsLeavesDoubtHoweverSmall() throws IOException {
    expire(0);
    assertEquals(List.of("0-5 DELETED_SEGMENTS DELETION_UNEXPLAINED"), notServed());
    expire(6, 16, 26);
    assertEquals(List.of("0-35 DELETED_SEGMENTS DELETION_UNEXPLAINED"), notServed());
  }

  @Test
  void aSegmentThatARunningBrokerHasWrittenAndCleanedSinceShowsNoTruncation() throws IOException {
    Path later = Files.createDirectory(folder.resolve("later"));
    Path log = Files.move(directory.resolve(name(36) + ".log"), later.resolve("log"));
    remove(36);
    ReplicaSource source =
        new ReplicaSource("", LogDir.unknown(EvidenceView.shared(), directory), directory, FOO);
    try (Replica replica =
        ReplicaOpener.openLean(source, new ArrayList<>(), new ArrayList<>()).orElseThrow()) {
      Files.move(log, directory.resolve(name(36) + ".log.deleted"));
      assertTrue(isTruncated(replica));

      Files.createFile(directory.resolve(name(40) + ".log"));

      assertFalse(isTruncated(replica));
    }
  }

  private boolean isTruncated(Replica replica) throws IOException {
    return account().of(FOO, replica, List.of()).entries().stream()
        .anyMatch(entry -> entry.reason() == Reason.TRUNCATED);
  }

  @Test
  void truncatedSegmentsLeaveDoubt() throws IOException {
    rename(36);
    assertEquals(
        List.of("36-39 DELETED_SEGMENTS TRUNCATED", "36-39 NOWHERE END_MISSING"), notServed());
  }

  @Test
  void missingSegmentsAreFoundAtEveryPosition() throws IOException {
    remove(0, 16, 36);
    assertEquals(
        List.of("0-5 NOWHERE MISSING", "16-25 NOWHERE MISSING", "36-39 NOWHERE END_MISSING"),
        notServed());
    assertEquals(
        List.of(new OffsetRange(6, 15), new OffsetRange(26, 35)), account().of(FOO).served());
  }

  @Test
  void tieredStorageServesWhatIsBeforeTheFirstSegment() throws IOException {
    write(WRITTEN_MS - MINUTE_MS, setting("remote.storage.enable", "true"));
    remove(0);
    rename(6);
    assertEquals(List.of("6-15 DELETED_SEGMENTS SUPERSEDED"), notServed());
    assertEquals(
        List.of("0-5 TIERED_STORAGE IN_LOG"),
        lines(account().of(FOO).dropouts(List.of(new OffsetRange(6, 39)))));
  }

  @Test
  void aGapInALoneDirectoryMayBeCompaction() throws IOException {
    remove(16);
    BrokerAccount lone =
        new BrokerAccount(
            EvidenceView.shared(),
            List.of(),
            ClusterMetadataLog.readMatching(EvidenceView.shared(), List.of(), any -> true, false),
            GivenConfig.NONE);
    ReplicaSource source =
        new ReplicaSource("", LogDir.unknown(EvidenceView.shared(), directory), directory, FOO);
    try (Replica replica =
        ReplicaOpener.openLean(source, new ArrayList<>(), new ArrayList<>()).orElseThrow()) {
      assertEquals(
          List.of("16-25 NOWHERE PERHAPS_MISSING"),
          lines(unaccounted(lone.of(FOO, replica, List.of()))));
    }
  }

  @Test
  void aStrayDirectoryIsWantedUntilTheClusterGivesItUp() throws IOException {
    Files.move(directory, logDir.resolve(UNIQUE + "-stray"));
    assertEquals(List.of("0-39 STRAY_DIRECTORY SET_ASIDE"), notServed());
    write(
        STOPPED_MS,
        new PartitionChangeRecord()
            .setTopicId(ID)
            .setPartitionId(0)
            .setReplicas(List.of(2))
            .setIsr(List.of(2))
            .setDirectories(List.of(Uuid.ZERO_UUID)));
    assertEquals(List.of("0-39 STRAY_DIRECTORY REASSIGNED"), notServed());
    write(STOPPED_MS, new RemoveTopicRecord().setTopicId(ID));
    assertEquals(List.of("0-39 STRAY_DIRECTORY TOPIC_DELETED"), notServed());
  }

  @Test
  void aLogThatBeganAnewDoesNotCoverItsStrayDirectory() throws IOException {
    Path stray = Files.createDirectory(logDir.resolve(UNIQUE + "-stray"));
    Files.copy(directory.resolve(name(0) + ".log"), stray.resolve(name(0) + ".log"));
    Files.writeString(stray.resolve("leader-epoch-checkpoint"), "0\n1\n0 0\n");
    assertEquals(List.of("0-5 STRAY_DIRECTORY SUPERSEDED"), notServed());
    Files.writeString(directory.resolve("leader-epoch-checkpoint"), "0\n1\n2 0\n");
    assertEquals(List.of("0-5 STRAY_DIRECTORY SET_ASIDE"), notServed());
  }

  @Test
  void aDeleteDirectoryOfTheOnlyReplicaIsWanted() throws IOException {
    Files.move(directory, logDir.resolve(UNIQUE + "-delete"));
    assertEquals(List.of("0-39 DELETE_DIRECTORY SET_ASIDE"), notServed());
  }

  @Test
  void aCopyWithNewModificationTimesStillShowsThatRetentionWasLowered() throws IOException {
    write(STOPPED_MS - 2 * MINUTE_MS, setting("retention.ms", "1000"));
    expire(0, 6, 16, 26);
    Files.setLastModifiedTime(
        logDir.resolve("meta.properties"), FileTime.fromMillis(STOPPED_MS + 600 * MINUTE_MS));
    assertEquals(List.of("0-35 DELETED_SEGMENTS RETENTION_LOWERED"), notServed());
  }

  @ParameterizedTest
  @CsvSource({"6, true", "26, false"})
  void compactionExplainsOnlyAGapBelowTheCleanersCheckpoint(long checkpoint, boolean isNamed)
      throws IOException {
    write(WRITTEN_MS - MINUTE_MS, setting("cleanup.policy", "compact"));
    Files.writeString(
        logDir.resolve("cleaner-offset-checkpoint"), "0\n1\nfoo 0 " + checkpoint + "\n");
    for (Path file : files(16)) {
      if (file.toString().endsWith(".snapshot")) {
        Files.delete(file);
      }
    }
    rename(16);
    String gap = "16-25 NOWHERE PERHAPS_COMPACTED";
    assertEquals(
        isNamed
            ? List.of("16-25 DELETED_SEGMENTS SET_ASIDE")
            : List.of(gap, "16-25 DELETED_SEGMENTS SUPERSEDED"),
        notServed());
    remove(16);
    assertEquals(isNamed ? List.of("16-25 NOWHERE PERHAPS_MISSING") : List.of(gap), notServed());
  }

  @ParameterizedTest
  @CsvSource({"-1, 0-5 OTHER_REPLICA DELETION_UNEXPLAINED", "1000,"})
  void segmentsThatOnlyThisReplicaHasDeletedAreJudgedByRetention(String retentionMs, String entry)
      throws IOException {
    write(WRITTEN_MS - MINUTE_MS, setting("retention.ms", retentionMs));
    expire(0);
    remove(0);
    assertEquals(Stream.ofNullable(entry).toList(), unaccountedBesideBroker2());
  }

  @Test
  void aReplicaWithTheSameGapIsNotSaidToHaveTheOffsets() throws IOException {
    remove(16);
    assertEquals(List.of("16-25 OTHER_REPLICA MISSING"), unaccountedBesideBroker2());
    try (Stream<Path> files = Files.list(logDir.resolveSibling("kafka2").resolve("foo-0"))) {
      for (Path file : files.toList()) {
        if (file.getFileName().toString().startsWith(name(16))) {
          Files.delete(file);
        }
      }
    }
    assertEquals(List.of("16-25 NOWHERE MISSING"), unaccountedBesideBroker2());
  }

  private List<String> unaccountedBesideBroker2() throws IOException {
    BrokerAccount other =
        new BrokerAccount(
            EvidenceView.shared(),
            List.of(logDir.resolveSibling("kafka2")),
            ClusterMetadataLog.read(EvidenceView.shared(), List.of(), Set.of()),
            GivenConfig.NONE);
    return lines(unaccounted(account().of(FOO, List.of(other))));
  }

  private static ConfigRecord setting(String name, String value) {
    return new ConfigRecord()
        .setResourceType((byte) 2)
        .setResourceName("foo")
        .setName(name)
        .setValue(value);
  }

  private void write(long atMs, ApiMessage... messages) {
    for (ApiMessage message : messages) {
      metadata.metadata(nextOffset++, atMs, message, message.highestSupportedVersion());
    }
  }

  private BrokerAccount account() throws IOException {
    Path controller = Files.createTempDirectory(folder, "controller");
    metadata.writeTo(controller, "__cluster_metadata-0");
    return new BrokerAccount(
        EvidenceView.shared(),
        List.of(logDir),
        ClusterMetadataLog.readMatching(
            EvidenceView.shared(), List.of(controller), topic -> true, false),
        GivenConfig.NONE);
  }

  private List<String> notServed() throws IOException {
    return lines(
        account().of(FOO).entries().stream()
            .filter(entry -> entry.status() != Reason.Status.SERVED)
            .toList());
  }

  private static List<String> lines(List<Entry> entries) {
    return entries.stream()
        .map(entry ->
            "%d-%d %s %s"
                .formatted(
                    entry.offsets().first(),
                    entry.offsets().last(),
                    entry.location(),
                    entry.reason()))
        .toList();
  }

  private static String name(long baseOffset) {
    return "%020d".formatted(baseOffset);
  }

  private List<Path> files(long baseOffset) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(file -> file.getFileName().toString().startsWith(name(baseOffset)))
          .toList();
    }
  }

  private void remove(long... baseOffsets) throws IOException {
    for (long base : baseOffsets) {
      for (Path file : files(base)) {
        Files.delete(file);
      }
    }
  }

  private void rename(long baseOffset) throws IOException {
    for (Path file : files(baseOffset)) {
      Files.move(file, file.resolveSibling(file.getFileName() + ".deleted"));
    }
  }

  /** As retention does: it renames the files, and trims the leader epochs. */
  private void expire(long... baseOffsets) throws IOException {
    for (long base : baseOffsets) {
      rename(base);
    }
    long last = baseOffsets[baseOffsets.length - 1];
    Path epochs = directory.resolve("leader-epoch-checkpoint");
    Files.writeString(epochs, "0\n1\n0 " + (last == 0 ? 6 : last + 10) + "\n");
    Files.setLastModifiedTime(epochs, FileTime.fromMillis(STOPPED_MS));
  }

  private static List<Entry> unaccounted(PartitionAccount account) {
    return account.entries().stream().filter(entry -> entry.status().isOpen()).toList();
  }
}
