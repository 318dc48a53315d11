package org.logdiff.analysis.command.usage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.BrokerRegistrationChangeRecord;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.NoOpRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.ActionType;
import org.logdiff.analysis.advice.plan.Phase;
import org.logdiff.analysis.advice.plan.Relief;
import org.logdiff.analysis.advice.plan.SpaceAction;
import org.logdiff.analysis.advice.plan.Target;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.Obstacle;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.Obstacle.Kind;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.evidence.witness.InternalLog;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Samples;

/**
 * The reasons and the steps for one real partition, with offsets 0 to 139 in six segments, under
 * metadata logs that tell different histories.
 */
class UsageAdviceTest {
  private static final Path SAMPLE = Samples.directory().resolveSibling("usage");
  private static final Uuid TOPIC_ID = Uuid.fromString("0scGh6TeSeShHXRKgkmRMw");
  private static final String METADATA_LOG = "__cluster_metadata-0";
  private static final String DAY = "86400000";

  @TempDir Path scratch;
  private Path logDir;
  private long writtenMs;
  private final InternalLog metadata = new InternalLog();
  private long nextOffset;
  private final List<String> serverProperties = new ArrayList<>(List.of("log.retention.hours=168"));
  private final List<String> overrides = new ArrayList<>();
  private final List<Path> logDirs = new ArrayList<>();

  @BeforeEach
  void copy() throws IOException {
    writtenMs = Instant.parse(Files.readString(SAMPLE.resolve("time.txt")).strip()).toEpochMilli();
    logDir = scratch.resolve("kafka1");
    logDirs.add(logDir);
    copyPartitionTo(logDir.resolve("events-0"));
    Files.copy(SAMPLE.resolve("kafka1/meta.properties"), logDir.resolve("meta.properties"));
    highWatermark(140);
  }

  @Test
  void settingsThatPrecedeTheirTopicKeepItsSegments() throws Exception {
    set(0, "retention.ms", "-1");
    create();
    UsageReport report = usage(20 * 24, true);
    assertEquals(0, report.sum(DirectoryUsage::excessBytes));
    assertEquals(List.of(), moved(report));
  }

  @Test
  void makingRoomNamesTheExpiredRecordsThatLeaveTheLog() throws Exception {
    create("retention.ms", DAY);
    UsageReport report = usage(96, true);
    Action action = action(report, SpaceAction.MAKE_ROOM).orElseThrow();
    assertEquals(130, relief(action).offset());
    assertTrue(PlanWords.of(action).title().contains("130 expired records"));
    assertTrue(PlanWords.of(action).toString().contains("events-0: offsets 0 to 129"));
    assertFalse(isOpen(report), report.notExamined()::toString);
  }

  @Test
  void aRetentionThatWasJustLoweredMovesSegmentsOnlyOnceItIsConfirmed() throws Exception {
    create();
    set(96, "retention.ms", DAY);
    UsageReport report = usage(96, true);
    assertEquals(List.of(), moved(report));
    assertTrue(isOpen(report));
    assertTrue(
        PlanWords.of(action(report, SpaceAction.CONFIRM_RETENTION).orElseThrow())
            .toString()
            .contains("--topic events --config retention.ms=" + DAY));
    overrides.add("retention.ms=" + DAY);
    assertFalse(moved(usage(96, true)).isEmpty());
  }

  @Test
  void noSegmentIsMovedByAMetadataLogThatCannotBeReadToItsEnd() throws Exception {
    create("retention.ms", DAY);
    nextOffset++;
    set(50, "retention.ms", "-1");
    UsageReport report = usage(96, true);
    assertEquals(List.of(), moved(report));
    assertTrue(isOpen(report));
  }

  @Test
  void aTornLastBatchOfTheMetadataLogHidesNoSetting() throws Exception {
    create("retention.ms", DAY);
    usage(96, true);
    Files.write(
        logDir.resolve(METADATA_LOG).resolve("00000000000000000000.log"),
        new byte[] {0, 0, 0, 0, 0, 0, 0, 9, 0, 0, 1},
        StandardOpenOption.APPEND);
    assertFalse(moved(judged(96, true)).isEmpty());
  }

  @Test
  void noSegmentIsMovedByTheSettingsOfAnotherTopicOfThatName() throws Exception {
    create("retention.ms", DAY);
    Files.writeString(
        logDir.resolve("events-0/partition.metadata"), "version: 0\ntopic_id: " + new Uuid(1, 2));
    UsageReport report = usage(96, true);
    assertEquals(List.of(), moved(report));
    assertTrue(isOpen(report));
  }

  @Test
  void retentionThatARunningBrokerMissedForDaysNeedsARestart() throws Exception {
    create("retention.ms", DAY);
    UsageReport report = usage(96, false);
    assertEquals(Optional.empty(), obstacle(report, Kind.RETENTION_CHECK));
    assertTrue(obstacle(report, Kind.RETENTION_OVERDUE).orElseThrow().why().contains("3 d later"));
    assertEquals(
        140, relief(action(report, SpaceAction.RESTART_FOR_RETENTION).orElseThrow()).records());
  }

  @Test
  void aLimitBySizeCanBeOverdueToo() throws Exception {
    create("retention.bytes", "8000");
    assertTrue(action(usage(5, false), SpaceAction.RESTART_FOR_RETENTION).isPresent());
  }

  @Test
  void retentionIsNotOverdueWhileTheBrokerWasDown() throws Exception {
    create("retention.ms", DAY);
    record(2, new BrokerRegistrationChangeRecord().setBrokerId(1).setFenced((byte) 1));
    register(96);
    assertNextCheckDeletes(usage(96, false));
  }

  @Test
  void aBrokerThatRanForHoursShouldHaveWrittenAMetadataSnapshot() throws Exception {
    create();
    assertTrue(obstacle(usage(5, false), Kind.NO_METADATA_SNAPSHOT).isPresent());
  }

  @Test
  void noMetadataSnapshotIsDueWhileTheBrokerIsDown() throws Exception {
    create();
    record(0.5, new BrokerRegistrationChangeRecord().setBrokerId(1).setFenced((byte) 1));
    register(4.5);
    assertEquals(Optional.empty(), obstacle(usage(5, false), Kind.NO_METADATA_SNAPSHOT));
  }

  @Test
  void retentionIsNotOverdueIfItWasLoweredJustNow() throws Exception {
    create();
    set(96, "retention.ms", DAY);
    assertNextCheckDeletes(usage(96, false));
  }

  @Test
  void retentionIsNotOverdueIfOldRecordsArrivedJustNow() throws Exception {
    create("retention.ms", DAY);
    for (Path file : list(logDir.resolve("events-0"))) {
      touch(file, 96);
    }
    assertNextCheckDeletes(usage(96, false));
  }

  @Test
  void withoutMetadataTheTimesOfTheSegmentsShowThatTheBrokerRan() throws Exception {
    overrides.addAll(List.of("cleanup.policy=delete", "retention.ms=" + DAY));
    assertNextCheckDeletes(judged(96, false));
    touch(logDir.resolve("events-0/00000000000000000104.log"), 50);
    touch(logDir.resolve("events-0/00000000000000000130.log"), 96);
    assertTrue(
        obstacle(judged(96, false), Kind.RETENTION_OVERDUE)
            .orElseThrow()
            .outlook()
            .startsWith("Unless that limit was lowered just now"));
  }

  @Test
  void noRestartIsAdvisedByAnAssumedRetention() throws Exception {
    serverProperties.clear();
    create();
    assertOverdueNeeds(usage(20 * 24, false), SpaceAction.GIVE_SETTINGS);
  }

  @Test
  void aHighWatermarkThatStandsStillHoldsRetentionBack() throws Exception {
    create("retention.ms", DAY);
    highWatermark(3);
    assertOverdueNeeds(usage(96, false), SpaceAction.ADVANCE_HIGH_WATERMARK);
  }

  @Test
  void aMoveBetweenLogDirsPausesRetention() throws Exception {
    create("retention.ms", DAY);
    copyPartitionTo(secondLogDir().resolve("events-0." + "a".repeat(32) + "-future"));
    assertOverdueNeeds(usage(96, false), SpaceAction.FINISH_LOG_DIR_MOVE);
  }

  @Test
  void eachLogDirHasItsBytesAndItsOwnRemedy() throws Exception {
    create("retention.ms", DAY);
    Path second = secondLogDir();
    UsageReport report = usage(96, true);
    assertEquals(
        List.of(logDir, second),
        report.byLogDir().stream().map(UsageReport.LogDirUsage::path).toList());
    assertEquals(Files.size(second.resolve("meta.properties")), report.byLogDir().get(1).bytes());
    assertEquals(report.bytes(), report.byLogDir().stream().mapToLong(each -> each.bytes()).sum());
    assertTrue(
        PlanWords.of(action(report, SpaceAction.ENLARGE_VOLUME_IF_FULL).orElseThrow())
            .title()
            .startsWith("If the full disk is that of " + second + ","));
  }

  @Test
  void uploadsThatWereSwitchedOffAreNamedAndTheLocalLimitComesBack() throws Exception {
    create("remote.storage.enable", "true", "retention.ms", "-1", "local.retention.ms", DAY);
    set(1, "local.retention.ms", "-2");
    set(1, "remote.log.copy.disable", "true");
    UsageReport report = usage(96, true);
    assertTrue(
        obstacle(report, Kind.UPLOADS_DISABLED)
            .orElseThrow()
            .why()
            .contains("remote.log.copy.disable=true"));
    assertEquals(
        Map.of("remote.log.copy.disable", "false", "local.retention.ms", DAY),
        relief(action(report, SpaceAction.ENABLE_UPLOADS).orElseThrow()).settings());
    assertEquals(List.of(), moved(report));
  }

  @Test
  void aTieredTopicWithoutALocalLimitIsNamed() throws Exception {
    create("remote.storage.enable", "true", "retention.ms", "-1");
    assertTrue(obstacle(usage(96, false), Kind.NO_LOCAL_RETENTION).isPresent());
  }

  @Test
  void nothingOfATopicThatConfluentServerTiersIsMoved() throws Exception {
    create("retention.ms", DAY);
    serverProperties.add("confluent.tier.enable=true");
    assertConfluentTiers(usage(96, true));
    serverProperties.remove("confluent.tier.enable=true");
    set(96, "confluent.tier.enable", "true");
    assertConfluentTiers(usage(96, true));
  }

  @Test
  void unknownFilesInAPartitionAreNamedAndStay() throws Exception {
    create();
    String name = "00000000000000000000.tierstate.adler";
    Files.write(logDir.resolve("events-0").resolve(name), new byte[90_000]);
    UsageReport report = usage(1, true);
    assertTrue(obstacle(report, Kind.UNKNOWN_FILES).orElseThrow().why().contains(name));
    assertEquals(0, report.sum(DirectoryUsage::excessBytes));
    assertEquals(List.of(), moved(report));
    assertEquals(List.of(), usage(1, false).plan().steps());
  }

  @Test
  void aStrayCopyIsMovedOnlyIfTheLogHasItsRecords() throws Exception {
    create();
    String stray = "events-0." + "a".repeat(32) + "-stray";
    copyPartitionTo(logDir.resolve(stray));
    UsageReport withLog = usage(1, true);
    assertEquals(List.of(stray), moved(withLog));
    assertFalse(isOpen(withLog));

    for (Path file : list(logDir.resolve("events-0"))) {
      Files.delete(file);
    }
    Files.delete(logDir.resolve("events-0"));
    for (boolean makesRoom : List.of(true, false)) {
      UsageReport alone = usage(1, makesRoom);
      assertEquals(List.of(), moved(alone));
      assertEquals(0, alone.sum(DirectoryUsage::excessBytes));
      assertEquals(SpaceAction.CHECK_UNSERVED_RECORDS, alone.plan().actions().get(0).type());
      assertTrue(isOpen(alone));
      // The plan of logdiff start would start the broker, so it has to wait until there is room.
      assertEquals(
          makesRoom ? Phase.KEEP_STOPPED : Phase.DECIDE, alone.plan().actions().get(0).phase());
    }
  }

  @Test
  void segmentsThatWereDeletedUnderAMistakenRetentionStay() throws Exception {
    create();
    set(2, "retention.ms", "1000");
    set(2.1, "retention.ms", "-1");
    for (Path file : list(logDir.resolve("events-0"))) {
      if (file.getFileName().toString().matches("0{18}\\d\\d\\..*")) {
        Files.move(file, file.resolveSibling(file.getFileName() + ".deleted"));
      }
    }
    UsageReport report = usage(2.2, true);
    assertEquals(List.of(), moved(report));
    assertTrue(
        obstacle(report, Kind.UNSERVED_RECORDS).orElseThrow().why().startsWith("Offsets 0 to 103"));
  }

  private static void assertConfluentTiers(UsageReport report) {
    assertTrue(obstacle(report, Kind.CONFLUENT_TIERED_STORAGE).isPresent());
    assertEquals(List.of(), moved(report));
  }

  private static void assertNextCheckDeletes(UsageReport report) {
    assertTrue(obstacle(report, Kind.RETENTION_CHECK).isPresent());
    assertEquals(List.of(), steps(report));
  }

  private static void assertOverdueNeeds(UsageReport report, SpaceAction type) {
    assertTrue(obstacle(report, Kind.RETENTION_OVERDUE).isPresent());
    assertEquals(List.of(type), steps(report));
  }

  /** These metadata logs run for days without a snapshot, which has a step of its own. */
  private static List<ActionType> steps(UsageReport report) {
    return report.plan().actions().stream()
        .map(Action::type)
        .filter(type -> type != SpaceAction.RESUME_METADATA_SNAPSHOTS)
        .toList();
  }

  private static Optional<Obstacle> obstacle(UsageReport report, Kind kind) {
    return report.directories().stream().flatMap(each -> each.obstacle(kind).stream()).findFirst();
  }

  private static Optional<Action> action(UsageReport report, SpaceAction type) {
    return report.plan().actions().stream().filter(action -> action.type() == type).findFirst();
  }

  private static Relief relief(Action action) {
    return action.targets().get(0).relief();
  }

  private static List<String> moved(UsageReport report) {
    return report.plan().actions().stream()
        .flatMap(action -> action.targets().stream())
        .map(Target::files)
        .flatMap(List::stream)
        .toList();
  }

  private static boolean isOpen(UsageReport report) {
    return report.notExamined().stream().anyMatch(NotExamined::leavesVerdictOpen);
  }

  /** The broker joins, and the topic is created with these names and values. */
  private void create(String... settings) {
    register(0);
    record(0, new TopicRecord().setName("events").setTopicId(TOPIC_ID));
    record(
        0,
        new PartitionRecord()
            .setTopicId(TOPIC_ID)
            .setPartitionId(0)
            .setReplicas(List.of(1))
            .setIsr(List.of(1))
            .setLeader(1));
    for (int i = 0; i < settings.length; i += 2) {
      set(0, settings[i], settings[i + 1]);
    }
  }

  private void register(double hours) {
    record(hours, new RegisterBrokerRecord().setBrokerId(1).setFenced(false));
  }

  private void set(double hours, String name, String value) {
    record(
        hours,
        new ConfigRecord()
            .setResourceType((byte) 2)
            .setResourceName("events")
            .setName(name)
            .setValue(value));
  }

  private void record(double hours, ApiMessage message) {
    metadata.metadata(nextOffset++, time(hours), message, 0);
  }

  /** The broker ran until so many hours after the records were written. */
  private UsageReport usage(double hours, boolean makesRoom) throws Exception {
    record(hours, new NoOpRecord());
    metadata.writeTo(logDir, METADATA_LOG);
    return judged(hours, makesRoom);
  }

  private UsageReport judged(double hours, boolean makesRoom) throws Exception {
    touch(logDir.resolve("replication-offset-checkpoint"), hours);
    touch(logDir.resolve("meta.properties"), 0);
    UsageReport report =
        Usage.of(
            EvidenceView.shared(),
            new UsageRequest(
                List.of(logDirs),
                List.of(),
                new PartitionSelection(List.of(), List.of()),
                GivenConfig.of(
                    overrides,
                    serverProperties.isEmpty()
                        ? List.of()
                        : List.of("node.id=1\n" + String.join("\n", serverProperties))),
                OptionalLong.empty(),
                time(hours),
                false,
                makesRoom,
                BrokerNames.STORED),
            (step, done, total) -> {});
    assertEquals(List.of(), report.failures());
    return report;
  }

  private Path secondLogDir() throws IOException {
    Path second = Files.createDirectory(scratch.resolve("disk2"));
    Files.writeString(
        second.resolve("meta.properties"),
        Files.readString(logDir.resolve("meta.properties"))
            .replaceFirst("directory.id=.*", "directory.id=" + new Uuid(7, 7)));
    touch(second.resolve("meta.properties"), 0);
    logDirs.add(second);
    return second;
  }

  private void copyPartitionTo(Path directory) throws IOException {
    Files.createDirectories(directory);
    for (Path file : list(SAMPLE.resolve("kafka1/events-0"))) {
      touch(Files.copy(file, directory.resolve(file.getFileName())), 0);
    }
  }

  private void highWatermark(long offset) throws IOException {
    Files.writeString(
        logDir.resolve("replication-offset-checkpoint"), "0\n1\nevents 0 " + offset + "\n");
  }

  private void touch(Path file, double hours) throws IOException {
    Files.setLastModifiedTime(file, FileTime.fromMillis(time(hours)));
  }

  private long time(double hours) {
    return writtenMs + (long) (hours * Duration.ofHours(1).toMillis());
  }

  private static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.toList();
    }
  }
}
