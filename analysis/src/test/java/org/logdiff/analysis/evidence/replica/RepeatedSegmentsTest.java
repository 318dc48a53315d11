package org.logdiff.analysis.evidence.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.analysis.ComparedHistory;
import org.logdiff.analysis.model.Aftermath;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.model.ReplicaWriter;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.format.checkpoint.CleanShutdownMarker;

/** A running broker's directory, copied while its cleaner made several segments one. */
class RepeatedSegmentsTest {
  /** Segments at 0, 2, 4 and 6; the first pass makes those below 6 one. */
  private static final String WRITTEN =
      "replicas 2 | k=1 i=1 | roll | k=2 j=1 | roll | k=3 x=1 | roll | y=1";

  private static final String TIME_INDEX = "00000000000000000000.timeindex";

  @TempDir Path temporary;

  @Test
  void theOldOnesAreLeftAside() throws IOException {
    PartitionReport report = reportWithOld("00000000000000000002", "00000000000000000004");
    assertEquals(List.of(), ComparedHistory.findings(report));
    assertEquals(Verdict.CONSISTENT, report.verdict());
    assertEquals(
        List.of("00000000000000000002.log", "00000000000000000004.log"),
        report.notExamined().stream().map(note -> note.what()).toList());
  }

  @Test
  void oneAloneTooAndItsSnapshotTellsOfNoOutage() throws IOException {
    PartitionReport report = reportWithOld("00000000000000000004");
    assertEquals(List.of(), ComparedHistory.findings(report));
    assertEquals(Verdict.CONSISTENT, report.verdict());
  }

  /** The log was copied before, its time index when the cleaner was done. */
  @Test
  void anIndexOfTheNewOneSaysNothingOfTheOld() throws IOException {
    Path cleaned = partition(History.history(WRITTEN + " | pass 1").replay());
    PartitionReport report =
        ComparedHistory.report(
            History.history(WRITTEN).replay(),
            logDirs -> {
              Files.delete(logDirs.get(0).resolve(CleanShutdownMarker.FILE_NAME));
              Files.copy(
                  cleaned.resolve(TIME_INDEX),
                  logDirs.get(0).resolve(ReplicaWriter.PARTITION + "/" + TIME_INDEX),
                  StandardCopyOption.REPLACE_EXISTING);
            });
    assertEquals(List.of(), ComparedHistory.findings(report));
    // As in check, the answer asks whether the broker was running.
    assertEquals(
        List.of("the indexes of the segment at 0"),
        report.notExamined().stream()
            .filter(note -> note.leavesVerdictOpen())
            .map(note -> note.what())
            .toList());
  }

  /** Replica 1 is cleaned, and its directory has the files of these old segments as well. */
  private PartitionReport reportWithOld(String... names) throws IOException {
    Path old = partition(History.history(WRITTEN).replay());
    Aftermath cleaned = History.history(WRITTEN + " | pass 1").replay();
    return ComparedHistory.report(
        cleaned,
        logDirs -> {
          Path copy = logDirs.get(0).resolve(ReplicaWriter.PARTITION.toString());
          Files.delete(logDirs.get(0).resolve(CleanShutdownMarker.FILE_NAME));
          for (String name : names) {
            copyAll(old, name, copy);
          }
        });
  }

  /** The directory of replica 1. */
  private Path partition(Aftermath aftermath) {
    return ReplicaWriter.write(aftermath, temporary)
        .get(0)
        .resolve(ReplicaWriter.PARTITION.toString());
  }

  private static void copyAll(Path from, String name, Path to) throws IOException {
    try (Stream<Path> files = Files.list(from)) {
      for (Path file : files.filter(f -> f.getFileName().toString().startsWith(name)).toList()) {
        Files.copy(file, to.resolve(file.getFileName()));
      }
    }
  }
}
