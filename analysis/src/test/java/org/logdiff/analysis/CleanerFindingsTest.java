package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.config.InvalidConfigException;
import org.logdiff.analysis.model.Aftermath;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.model.RamDirectory;
import org.logdiff.analysis.model.ReplicaWriter;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.PartitionRisk;
import org.logdiff.analysis.report.Verdict;

/** Cleaners that do not do their work, in histories of two replicas. */
class CleanerFindingsTest {
  private static final String DIRTY = "replicas 2 | a=1 | a=2 | roll | ";
  private static final String A_DAY_LATER = " | b=0 | wait 90000000 | b=1 | roll | b=2";

  /** As {@code id on replica at offset}. */
  private static List<String> findings(String history, String... config) {
    return findings(history, -1, config);
  }

  /**
   * @param checkpoint of replica 2, written by hand; -1 to leave it
   */
  private static List<String> findings(String history, long checkpoint, String... config) {
    PartitionRisk risk = assess(history, checkpoint, logDir -> {}, config);
    assertEquals(PartitionRisk.Answer.NOT_AT_RISK, risk.answer());
    return risk.findings().stream().map(each -> text(Planned.of(risk), each)).toList();
  }

  /** What is done to the log dir of replica 2 before it is looked at. */
  private interface Deed {
    void on(Path logDir) throws IOException;
  }

  private static PartitionRisk assess(
      String history, long checkpoint, Deed deed, String... config) {
    Aftermath aftermath = History.history(history).replay();
    try (RamDirectory directory = new RamDirectory()) {
      List<Path> logDirs = ReplicaWriter.write(aftermath, directory.path());
      if (checkpoint >= 0) {
        Files.writeString(
            logDirs.get(1).resolve("cleaner-offset-checkpoint"),
            "0\n1\n" + ReplicaWriter.PARTITION.topic() + " 0 " + checkpoint + "\n");
      }
      deed.on(logDirs.get(1));
      ComparisonRequest comparison =
          ComparisonRequest.builder()
              .brokers(logDirs.stream().map(List::of).toList())
              .threads(1)
              .memoryBytes(1 << 20)
              .listedFindings(100)
              .build();
      List<String> all =
          Stream.concat(Stream.of("cleanup.policy=compact"), Arrays.stream(config)).toList();
      return RiskAssessment.run(
              new RiskRequest(comparison, aftermath.nowMs(), GivenConfig.of(all)), Progress.NONE)
          .partitions()
          .get(0);
    } catch (IOException | InvalidConfigException e) {
      throw new AssertionError(e);
    }
  }

  private static String text(Planned planned, Finding finding) {
    assertTrue(!finding.reasoning().isEmpty() && !planned.remedyOf(finding).isEmpty());
    return finding.kind().id() + " on " + finding.replica() + " at " + finding.offset();
  }

  @Test
  void aCleanerThatNeverRan() {
    assertEquals(
        List.of("stalled-cleaner on kafka1 at 0", "stalled-cleaner on kafka2 at 0"),
        findings(DIRTY + A_DAY_LATER));
  }

  @Test
  void aCleanerThatHasStopped() {
    assertEquals(
        List.of("stalled-cleaner on kafka2 at 2"),
        findings(
            DIRTY + "pass | a=3 | a=4 | a=5 | a=6 | roll | pass 1 " + A_DAY_LATER,
            "min.cleanable.dirty.ratio=0.2"));
  }

  /** Up to Kafka 1.1 a cleaner stopped at it; what the batches have is more than ten bytes. */
  @Test
  void anOversizedBatchAtTheDirtyPoint() {
    PartitionRisk risk =
        assess(
            DIRTY + A_DAY_LATER,
            -1,
            logDir -> {},
            "message.max.bytes=10",
            "log.cleaner.io.buffer.size=10");
    Finding finding = risk.findings().get(0);
    assertEquals(FindingKind.STALLED_CLEANER, finding.kind());
    assertTrue(hasStep(finding, "the batch at 0 has "), () -> finding.reasoning().toString());
    assertTrue(hasStep(finding, "KAFKA-6834"), () -> finding.reasoning().toString());
    assertTrue(Planned.of(risk).remedyOf(finding).get(0).contains("raise max.message.bytes"));
    assertFalse(
        hasStep(assess(DIRTY + A_DAY_LATER, -1, logDir -> {}).findings().get(0), "KAFKA-6834"));
  }

  @Test
  void damageInTheDirtyPart() {
    PartitionRisk risk =
        assess(
            DIRTY + A_DAY_LATER,
            -1,
            logDir -> {
              Path log = logDir.resolve(ReplicaWriter.PARTITION + "/00000000000000000000.log");
              byte[] bytes = Files.readAllBytes(log);
              bytes[bytes.length - 1] ^= 1;
              Files.write(log, bytes);
            });
    Finding finding =
        risk.findings().stream()
            .filter(f -> f.kind() == FindingKind.STALLED_CLEANER && f.replica().equals("kafka2"))
            .findFirst()
            .orElseThrow();
    assertTrue(
        hasStep(finding, "00000000000000000000.log is damaged at position "),
        () -> finding.reasoning().toString());
    assertTrue(Planned.of(risk).remedyOf(finding).get(0).startsWith("Check the disk of kafka2"));
  }

  private static boolean hasStep(Finding finding, String part) {
    return finding.reasoning().stream().anyMatch(step -> step.statement().contains(part));
  }

  /** A segment with the checkpoint inside counts as clean and as dirty: half is not above half. */
  @Test
  void aCheckpointWithinASegment() {
    String history = "replicas 2 | a=1 | a=2 | b=1 | b=2 | roll | " + A_DAY_LATER;
    assertEquals(
        List.of("stalled-cleaner on kafka1 at 0"),
        findings(history, 2, "min.cleanable.dirty.ratio=0.8"));
  }

  @Test
  void recordsThatWaitLongerThanTheyMay() {
    String clean = "replicas 2 | [a=1 b=1 c=1 d=1 e=1 f=1] | roll | pass | a=2 | roll";
    assertEquals(
        List.of("stalled-cleaner on kafka1 at 6", "stalled-cleaner on kafka2 at 6"),
        findings(
            clean + A_DAY_LATER, "min.cleanable.dirty.ratio=0.9", "max.compaction.lag.ms=1000"));
    assertEquals(
        List.of(),
        findings(
            clean + A_DAY_LATER,
            "min.cleanable.dirty.ratio=0.9",
            "max.compaction.lag.ms=80000000"));
  }

  /** What the main job tells of cleaners, without any configuration given. */
  private static List<String> ofComparison(String history) {
    Aftermath aftermath = History.history(history).replay();
    try (RamDirectory directory = new RamDirectory()) {
      List<Path> logDirs = ReplicaWriter.write(aftermath, directory.path());
      ComparisonReport report =
          Comparison.run(
              ComparisonRequest.builder()
                  .brokers(logDirs.stream().map(List::of).toList())
                  .threads(1)
                  .memoryBytes(1 << 20)
                  .listedFindings(100)
                  .build(),
              Progress.NONE);
      assertEquals(Verdict.CONSISTENT, report.verdict());
      return report.partitions().get(0).findings().stream()
          .map(each -> text(Planned.of(report.partitions().get(0)), each))
          .toList();
    }
  }

  @Test
  void theMainJobTellsTheCleanerBehindADifference() {
    String oneCleans = "replicas 2 | pass | a=3 | a=4 | a=5 | a=6 | roll | pass 1";
    assertEquals(List.of("stalled-cleaner on kafka2 at 0"), ofComparison(oneCleans + A_DAY_LATER));
    assertEquals(List.of(), ofComparison(oneCleans + "| b=1 | roll | b=2"), "not a day");
    assertEquals(List.of(), ofComparison(DIRTY + A_DAY_LATER), "no difference");
    assertEquals(List.of(), ofComparison(oneCleans + " | pass" + A_DAY_LATER), "all cleaned");
    assertEquals(
        List.of(),
        ofComparison("replicas 2 | a=1 | b=1 | c=1 | roll | pass 2 | pass 1" + A_DAY_LATER),
        "a difference that no cleaner is behind");
  }

  @Test
  void anOpenTransactionHoldsIt() {
    assertEquals(
        List.of("stalled-cleaner on kafka1 at 0", "stalled-cleaner on kafka2 at 0"),
        findings("replicas 2 | p1: begin z=1 | a=1 | a=2 | roll | " + A_DAY_LATER));
  }

  @Test
  void cleanersThatHaveNothingToDo() {
    assertEquals(List.of(), findings(DIRTY + "pass" + A_DAY_LATER), "cleaned");
    assertEquals(List.of(), findings(DIRTY + "b=1 | roll | b=2"), "not a day");
    assertEquals(List.of(), findings(DIRTY + "wait 90000000"), "no traffic");
    assertEquals(
        List.of(), findings(DIRTY + A_DAY_LATER, "min.compaction.lag.ms=900000000"), "too young");
    assertEquals(
        List.of(),
        findings(
            "replicas 2 | [a=1 b=1 c=1 d=1 e=1 f=1] | roll | pass | a=2 | roll" + A_DAY_LATER,
            "min.cleanable.dirty.ratio=0.9"),
        "not dirty enough");
    assertEquals(
        List.of(), findings("replicas 2 | a=1 | a=2 | wait 90000000 | roll | b=1"), "just closed");
    assertEquals(
        List.of(),
        findings(
            "replicas 2 | [a=1 b=1 c=1 d=1 e=1 f=1] | roll | pass | a=2 | roll | b=0"
                + " | wait 90000000 | [a=3 b=3 c=3 d=3 e=3 f=3] | roll | b=2",
            "min.cleanable.dirty.ratio=0.6"),
        "dirty enough for a moment only");
  }

  @Test
  void aCheckpointBeyondTheLog() {
    assertEquals(
        List.of("cleaner-checkpoint-out-of-range on kafka2 at 99"),
        findings(DIRTY + "pass | b=1", 99));
    assertEquals(List.of(), findings(DIRTY + "pass | b=1", 3), "at its end");
  }

  @Test
  void tombstonesThatNoPassHasStamped() {
    String history = "replicas 2 | a=- | roll | pass 1" + A_DAY_LATER + " | roll | pass 1 | c=1";
    assertEquals(
        List.of("lingering-tombstones on kafka2 at 0"),
        findings(history, 2, "delete.retention.ms=1000"));
    assertEquals(List.of(), findings(history, 2, "delete.retention.ms=90000000"), "not old enough");
  }
}
