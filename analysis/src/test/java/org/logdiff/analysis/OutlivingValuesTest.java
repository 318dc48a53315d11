package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.diagnosis.assess.KeyLists;
import org.logdiff.analysis.model.Aftermath;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.model.RamDirectory;
import org.logdiff.analysis.model.ReplicaWriter;
import org.logdiff.analysis.model.TopicConfig;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.format.Bytes;
import org.logdiff.samples.Effort;

/** What counts as a value that outlives its tombstone, and what a copy can only seem to show. */
class OutlivingValuesTest {
  private static final String CHECKPOINT = "cleaner-offset-checkpoint";
  private static final String FIRST_SEGMENT = "foo-0/00000000000000000000.log";

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "k=1 k=- | roll | z; 2; 1",
        "k=1 k=- | roll | z; 1; 0",
        "k=1 k=- k=- j=1 j=- | roll | z; 5; 2",
        "k=- | roll | z; 1; 0",
        "k=1 k=- | roll | k=2; 2; 0",
        "k=1 k=- | roll | k=-; 2; 0",
        "k=1 k=- | roll | p1: begin k=2 abort; 2; 1",
        "k=1 k=- | roll | p1: begin k=-; 2; 1",
        "k=1 | p1: begin k=- commit | roll | z; 3; 1",
        "k=1 | p1: begin k=- abort | roll | z; 3; 0",
        "k=1 | p1: begin k=- | roll | z; 2; 0",
        "p1: begin k=1 abort | k=- | roll | z; 3; 0",
        "[k=1 j=1]zstd [k=-]gzip | roll | z; 3; 1",
        "k=1 k=- | roll | z | start 1; 2; 0",
        // The cleaner resets a checkpoint beyond the log end.
        "k=1 k=- | roll | z; 9; 0"
      })
  void onlyACommittedValueBeforeItsKeysLastTombstoneCounts(String history, long end, int keys) {
    assertEquals(keys, KeyLists.affected(underCheckpoint(history, end)).size());
  }

  @Test
  @Tag(Effort.SLOW)
  void moreKeysThanTheMemoryHoldsAreAllListed() {
    int count = 30_000;
    String history =
        Stream.of("1", "-")
            .map(value ->
                IntStream.range(0, count)
                    .mapToObj(key -> "k" + key + "=" + value)
                    .collect(Collectors.joining(" ", "[", "]")))
            .collect(Collectors.joining(" ", "", " | roll | z"));

    List<Bytes> listed = KeyLists.affected(underCheckpoint(history, 2L * count));

    assertEquals(List.of(count, count), List.of(listed.size(), new HashSet<>(listed).size()));
  }

  @Test
  void aCheckpointThatWasCopiedAfterAPassIsNoAlarm() {
    Aftermath before = History.history("k=1 | roll | k=- | roll | z").replay();

    PartitionReport report =
        ComparedHistory.report(
            before,
            logDirs -> {
              writeCheckpoint(logDirs.get(0), 2);
              asRunning(logDirs.get(0), before);
            });

    assertEquals(List.of(), report.findings());
  }

  @Test
  void aValueBesideItsTombstoneIsAProbableErrorInAFreshCopy() {
    // The follower's first segment gets the tombstone with the leader's delete horizon.
    Aftermath after =
        History.history("k=1 | away 1 | k=- | roll 2 | z | pass 2 | back 1 from 2 | roll | y")
            .replay();

    PartitionReport report =
        ComparedHistory.report(
            after,
            logDirs -> {
              writeCheckpoint(logDirs.get(0), 3);
              asRunning(logDirs.get(0), after);
            });

    assertEquals(Verdict.INCONSISTENT, report.verdict());
    assertEquals(FindingKind.VALUE_OUTLIVES_TOMBSTONE, report.findings().get(0).kind());
    assertEquals(FindingCertainty.PROBABLE, report.findings().get(0).certainty());
  }

  @Test
  void segmentsOfBeforeAndAfterAPassAreNoError() throws IOException {
    String written =
        "k=1 j=" + "v".repeat(200) + " | roll | k=- i=" + "v".repeat(200) + " | roll | z";
    TopicConfig config = TopicConfig.standard().withSegmentBytes(400);
    Aftermath after = History.history(config, written + " | pass").replay();
    try (RamDirectory earlier = new RamDirectory()) {
      Path old =
          ReplicaWriter.write(History.history(config, written).replay(), earlier.path()).get(0);

      PartitionReport report =
          ComparedHistory.report(
              after,
              logDirs -> {
                Files.copy(
                    old.resolve(FIRST_SEGMENT),
                    logDirs.get(0).resolve(FIRST_SEGMENT),
                    StandardCopyOption.REPLACE_EXISTING);
                asRunning(logDirs.get(0), after);
              });

      assertEquals(
          List.of(List.of(FindingKind.VALUE_OUTLIVES_TOMBSTONE, Severity.WARNING)),
          report.findings().stream().map(OutlivingValuesTest::kindAndSeverity).toList());
    }
  }

  private static List<Enum<?>> kindAndSeverity(Finding finding) {
    return List.of(finding.kind(), finding.severity());
  }

  private static PartitionReport underCheckpoint(String history, long checkpoint) {
    return ComparedHistory.report(
        History.history(history).replay(),
        logDirs -> {
          writeCheckpoint(logDirs.get(0), checkpoint);
          Files.writeString(
              logDirs.get(0).resolve(".kafka_cleanshutdown"), "{\"version\":0,\"brokerEpoch\":1}");
        });
  }

  private static void writeCheckpoint(Path logDir, long offset) throws IOException {
    Files.writeString(logDir.resolve(CHECKPOINT), "0\n1\nfoo 0 " + offset + "\n");
  }

  private static void asRunning(Path logDir, Aftermath aftermath) throws IOException {
    Files.deleteIfExists(logDir.resolve(".kafka_cleanshutdown"));
    try (Stream<Path> files = Files.walk(logDir)) {
      for (Path file : files.toList()) {
        Files.setLastModifiedTime(file, FileTime.fromMillis(aftermath.nowMs()));
      }
    }
  }
}
