package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.report.CopyDoubt;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.format.checkpoint.CleanShutdownMarker;
import org.logdiff.format.checkpoint.OffsetCheckpoint;

/** The cleaner of broker 3 merges its second segment into the first, which was already copied. */
class MergedSegmentTest {
  private static final String SKIPPED_TOMBSTONE =
      "x=1 | x=2 | k=1 | roll | pass 1 2 3 | k=- | roll | b=1 | pass 1 2 | lacks 3 1";

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aTombstoneBetweenTwoSegmentsIsOnlyProbablyMissedIfTheBrokerMayHaveRun(boolean mayHaveRun) {
    PartitionReport report = compare(SKIPPED_TOMBSTONE, 4, mayHaveRun);
    assertEquals(List.of("lost-tombstone on kafka3 at 3"), ComparedHistory.findings(report));
    assertEquals(Verdict.INCONSISTENT, report.verdict());
    assertEquals(
        mayHaveRun ? FindingCertainty.PROBABLE : FindingCertainty.PROVEN,
        report.findings().get(0).certainty());
  }

  @Test
  void aTombstoneThatNoReplicaHasIsNotDoubted() {
    String history = "k=1 x=1 | rollnext 3 | kill 3 | k=- | roll | b=1 | clean 1 2 | back 3 | c=1";
    assertEquals(
        List.of(false),
        compare(history, 3, true).findings().stream().map(MergedSegmentTest::isDoubted).toList());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void noPassOfTheCleanerExplainsALossWithinOneSegment(boolean hasPassed) {
    String history =
        "k=1 x=1 | kill 3 | k=- | roll | b=1 | clean 1 | back 3 from 1 | roll | c=1 | d=1";
    PartitionReport report = compare(history, hasPassed ? 6 : 3, true);
    assertEquals(List.of("lost-tombstone on kafka3 at 2"), ComparedHistory.findings(report));
    assertEquals(FindingCertainty.PROVEN, report.findings().get(0).certainty());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aMarkerIsNotDoubtedIfTheSnapshotsShowThatItWasMissed(boolean hasSnapshots) {
    String history =
        "p1: begin k=1 | kill 3 | p1: abort | x=1 | roll | x=2 | clean 1 2 | rollnext 3 | back 3 | c=1 | roll | d=1";
    PartitionReport report =
        ComparedHistory.report(
            History.history(history).replay(),
            logDirs -> {
              Path third = logDirs.get(2);
              Files.writeString(
                  third.resolve(OffsetCheckpoint.Kind.CLEANER.fileName()), "0\n1\nfoo 0 9\n");
              letRun(third);
              if (!hasSnapshots) {
                try (Stream<Path> files = Files.list(third.resolve("foo-0"))) {
                  for (Path file : files.filter(f -> f.toString().endsWith(".snapshot")).toList()) {
                    Files.delete(file);
                  }
                }
              }
            });
    assertEquals(
        List.of(!hasSnapshots),
        report.findings().stream()
            .filter(each -> each.kind().severity() == Severity.ERROR)
            .map(MergedSegmentTest::isDoubted)
            .toList());
  }

  private static void letRun(Path logDir) throws IOException {
    Files.delete(logDir.resolve(CleanShutdownMarker.FILE_NAME));
    // A checkpoint that was just written would count as a sign that logdiff reads in place.
    Files.setLastModifiedTime(
        logDir.resolve(OffsetCheckpoint.Kind.HIGH_WATERMARK.fileName()), FileTime.fromMillis(0));
  }

  private static boolean isDoubted(Finding finding) {
    return finding.isDoubted(CopyDoubt.Reason.CHANGED_DURING_COPY);
  }

  private static PartitionReport compare(String history, long cleanedTo, boolean mayHaveRun) {
    return ComparedHistory.report(
        History.history(history).replay(),
        logDirs -> {
          Path third = logDirs.get(2);
          // The broker deletes the producer snapshot together with the merged segment.
          Files.deleteIfExists(third.resolve("foo-0/00000000000000000003.snapshot"));
          Files.writeString(
              third.resolve(OffsetCheckpoint.Kind.CLEANER.fileName()),
              "0\n1\nfoo 0 " + cleanedTo + "\n");
          if (mayHaveRun) {
            letRun(third);
          }
        });
  }
}
