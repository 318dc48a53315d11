package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.advice.plan.Planner;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.config.OperatorStatement;
import org.logdiff.analysis.model.Aftermath;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.model.ModelRecord;
import org.logdiff.analysis.model.RamDirectory;
import org.logdiff.analysis.model.ReplicaWriter;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.samples.Effort;

/**
 * If the verdict is "consistent", electing any member of the ISR changes nothing that consumers
 * get, apart from what the present settings remove anyway. And no other replica is blamed.
 */
class ElectionLawTest {
  private static final int LIVES = Effort.of(400, 2000);
  private static final long HOUR_MS = 3_600_000;

  /** Time passes in whole hours, so no record is near its expiry. */
  private static final long KEPT_MS = 5 * HOUR_MS / 2;

  private static final List<String> KNOWN = List.of("log.retention.bytes=-1");
  private static final String PURGE =
      "a=1 b=1 | policy delete | keep 1 | wait 9 | sweep 2 | keep 9000000";

  @Test
  void exactlyTheReplicasWhoseElectionCostsRecordsAreBlamed() throws Exception {
    int harmful = 0;
    int harmlessDifferences = 0;
    for (int seed = 0; seed < LIVES; seed++) {
      String policy = List.of("delete", "compact", "compact,delete").get(seed % 3);
      String life = life(new Random(seed), policy);
      Set<Long> now = consumed(life, 1, policy);
      List<String> costly =
          Stream.of(2, 3)
              .filter(node -> !consumed(life + " | leader " + node, node, policy).equals(now))
              .map(node -> "kafka" + node)
              .toList();
      PartitionReport report = report(life, KNOWN, logDirs -> {});

      assertEquals(
          costly,
          report.findings().stream()
              .filter(KindTable::lacksBeginning)
              .map(Finding::replica)
              .toList(),
          life);
      assertEquals(costly.isEmpty(), report.verdict() == Verdict.CONSISTENT, life);
      harmful += costly.isEmpty() ? 0 : 1;
      harmlessDifferences +=
          costly.isEmpty()
                  && report.replicas().stream()
                          .map(each -> each.logStartOffset())
                          .distinct()
                          .count()
                      > 1
              ? 1
              : 0;
    }
    assertTrue(
        harmful > LIVES / 10 && harmlessDifferences > LIVES / 20,
        harmful + " and " + harmlessDifferences);
  }

  /** Broker 1 leads at the end. */
  private static String life(Random random, String policy) {
    String usual = " | policy " + policy + " | keep " + KEPT_MS;
    StringBuilder life = new StringBuilder("replicas 3" + usual);
    for (int step = random.nextInt(4, 16); step > 0; step--) {
      int node = random.nextInt(step > 5 ? 1 : 2, 4);
      life.append(" | k" + random.nextInt(6) + "=" + (random.nextInt(8) == 0 ? "-" : step));
      life.append(
          switch (random.nextInt(13)) {
            case 0, 1, 8 -> " | policy delete | keep 1 | wait 9 | sweep " + node + usual;
            case 2, 3, 4 -> " | wait " + random.nextInt(1, 3) * HOUR_MS + " | sweep " + node;
            case 5, 6 -> " | pass " + node;
            case 7 -> " | leader " + node + " | leader 1";
            default -> " | roll " + node;
          });
    }
    // Often a follower is one retention check ahead.
    return life
        + (random.nextBoolean() ? "" : " | roll | wait " + 2 * HOUR_MS + " | k0=0 | sweep 3");
  }

  /** The offsets that a new consumer gets, and that neither retention nor compaction may remove. */
  private static Set<Long> consumed(String life, int leader, String policy) {
    Aftermath end = History.history(life).replay();
    Map<Object, ModelRecord> latest = new HashMap<>();
    end.replica(leader)
        .records()
        .forEach(each -> latest.put(policy.contains("compact") ? each.key() : each.offset(), each));
    return latest.values().stream()
        .filter(each -> !policy.contains("compact") || each.value() != null)
        .filter(each -> !policy.contains("delete") || end.nowMs() - each.timestampMs() <= KEPT_MS)
        .map(ModelRecord::offset)
        .collect(Collectors.toSet());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "log.retention.hours=168 log.retention.bytes=-1; INCONSISTENT",
        "log.retention.hours=168 log.retention.bytes=100000; INCONSISTENT",
        "log.retention.hours=168 log.retention.bytes=10; CONSISTENT",
        "log.retention.hours=1 log.retention.bytes=-1; CONSISTENT",
        "log.retention.hours=168 log.retention.bytes=-1 remote.storage.enable=true; CONSISTENT",
        "log.retention.bytes=-1; CONSISTENT"
      })
  void onlyKnownSettingsThatKeepTheRecordsRaiseAnAlarm(String settings, Verdict verdict)
      throws Exception {
    assertEquals(
        verdict,
        report(
                "policy delete | a=1 | roll | wait 7200000 | b=1 | old 2 1",
                List.of(settings.split(" ")),
                logDirs -> {})
            .verdict());
  }

  @Test
  void aCopyWithoutItsFirstSegmentIsConfirmedAndNeverPurged() throws Exception {
    PartitionReport report =
        report(
            "a=1 | roll | b=1",
            KNOWN,
            logDirs -> {
              try (Stream<Path> files = Files.list(logDirs.get(2).resolve("foo-0"))) {
                for (Path file :
                    files
                        .filter(each -> each.getFileName().toString().matches("0+\\..*"))
                        .toList()) {
                  Files.delete(file);
                }
              }
            });

    assertEquals(Verdict.UNDETERMINED, report.verdict());
    assertEquals(
        "avoid-elections confirm-log-starts save-copies export-beginning rebuild-by-reassignment rebuild-on-disk compare",
        steps(report));
  }

  @Test
  void thePlanProtectsTheRecordsAndThenOffersBothWays() throws Exception {
    PartitionReport report = report(PURGE + " | policy compact | b=2", KNOWN, logDirs -> {});

    assertEquals(
        List.of("a"),
        report.background().differingKeys().listed().stream()
            .map(each -> each.key().bytes().toString())
            .toList());
    assertEquals(
        "avoid-elections move-leadership save-copies export-beginning rebuild-by-reassignment rebuild-on-disk finish-purge compare restore-preferred-leaders",
        steps(report));
  }

  /**
   * Each broker checks its retention every three minutes. Broker 2 is one check ahead at the end.
   */
  private static String steadyRetention(int checks) {
    return "policy delete | keep 200000"
        + " | a=1 | roll | wait 180000 | sweep 1 | sweep 2 | sweep 3".repeat(checks)
        + " | b=1 | roll | wait 100000 | sweep 2";
  }

  @ParameterizedTest
  @CsvSource({
    "3, keep 90000000",
    "30, keep 90000000",
    "3, policy compact",
    "3, keep 90000000 | wait 9 | keep 1 | wait 9 | keep 90000000"
  })
  void aRaisedRetentionIsAWarningWithAnExport(int checks, String change) throws Exception {
    PartitionReport report = report(steadyRetention(checks) + " | " + change, KNOWN, logDirs -> {});
    assertEquals(Verdict.CONSISTENT, report.verdict());
    assertEquals("export-beginning", steps(report));
  }

  @ParameterizedTest
  @CsvSource({"12000", "90000"})
  void aShortPurgeAfterALastingRetentionIsAnError(long purgeMs) throws Exception {
    String life =
        steadyRetention(30) + " | keep 1 | wait " + purgeMs + " | c=1 | sweep 2 | keep 90000000";
    assertEquals(Verdict.INCONSISTENT, report(life, KNOWN, logDirs -> {}).verdict());
  }

  @Test
  void aPurgeOfMinutesThatTheLeaderHasMissedIsAnError() throws Exception {
    String life =
        "policy delete | a=1 | wait 9000 | keep 1 | wait 400000 | sweep 2 | keep 90000000";
    assertEquals(Verdict.INCONSISTENT, report(life, KNOWN, logDirs -> {}).verdict());
  }

  @ParameterizedTest
  @CsvSource({
    "keep 90000000, 9, UNDETERMINED",
    "roll, 3600000, UNDETERMINED",
    "roll, 9, CONSISTENT"
  })
  void unknownBrokerFilesDoNotExplainAPurgeBeforeTheSnapshot(
      String setting, long apartMs, Verdict verdict) throws Exception {
    String life =
        "policy delete | %s | a=1 | roll | wait %d | b=1 | roll | c=1 | old 2 2 | wait 9000"
            .formatted(setting, apartMs);
    assertEquals(
        verdict, report(life, List.of(), NotedHistory::snapshotted, logDirs -> {}).verdict());
  }

  @Test
  void anOverrideMayHaveRaisedTheRetentionOfTheBrokersFiles() throws Exception {
    String life =
        "policy delete | a=1 | roll | b=1 | roll | c=1 | old 1 1 | old 2 2 | wait 9 | keep 90000000";
    assertEquals(Verdict.UNDETERMINED, report(life, KNOWN, logDirs -> {}).verdict());
  }

  @Test
  void withoutAHistoryBothCausesAreNamed() throws Exception {
    PartitionReport report =
        report(
            "policy delete | a=1 | roll | b=1 | roll | c=1 | old 1 1 | old 2 2",
            List.of("log.retention.hours=168", "log.retention.bytes=-1"),
            logDirs -> {});
    assertEquals(Verdict.UNDETERMINED, report.verdict());
    assertTrue(report.findings().get(0).summary().matches(".*was raised.*or a short purge.*"));
  }

  @ParameterizedTest
  @CsvSource({
    "delete, 100, true",
    "delete, 100000, false",
    "'compact,delete', 200, true",
    "'compact,delete', 100000, false"
  })
  void aSizeLimitExplainsOnlyALogThatIsNearIt(String policy, long limit, boolean isExplained)
      throws Exception {
    PartitionReport report =
        report(
            "policy " + policy + " | a=1 | roll | b=1 | old 2 1",
            List.of("log.retention.hours=168", "log.retention.bytes=" + limit),
            logDirs -> Files.delete(logDirs.get(1).resolve(".kafka_cleanshutdown")));
    assertEquals(isExplained, report.verdict() == Verdict.CONSISTENT);
  }

  private static String steps(PartitionReport report) {
    return Planner.resultOf(PartitionFacts.of(report)).plan().steps().stream()
        .flatMap(step -> Stream.concat(step.actions().stream(), step.alternatives().stream()))
        .map(each -> each.type().id())
        .collect(Collectors.joining(" "));
  }

  private static PartitionReport report(
      String life, List<String> settings, ComparedHistory.Change change) throws Exception {
    return report(life, settings, NotedHistory::noted, change);
  }

  private static PartitionReport report(
      String life,
      List<String> settings,
      Function<History, ComparedHistory.Change> metadata,
      ComparedHistory.Change change)
      throws Exception {
    // The last event dates the metadata log, as a controller's NoOpRecords do.
    History history = History.history(life + " | retention 1000");
    Aftermath end = history.replay();
    try (RamDirectory directory = new RamDirectory()) {
      List<Path> logDirs = ReplicaWriter.write(end, directory.path());
      metadata.apply(history).apply(logDirs);
      change.apply(logDirs);
      setFileTimes(directory.path(), end.nowMs());
      return ComparedHistory.compare(logDirs, OperatorStatement.NONE, GivenConfig.of(settings))
          .partitions()
          .get(0);
    }
  }

  private static void setFileTimes(Path root, long timeMs) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.toList()) {
        Files.setLastModifiedTime(file, FileTime.fromMillis(timeMs));
      }
    }
  }
}
