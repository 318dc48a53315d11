package org.logdiff.analysis.diagnosis.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.check.CheckLevel;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.model.OpenedByKafka;
import org.logdiff.analysis.model.ReplicaWriter;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;

/** The finding is made exactly if Kafka's own log forgets the open transaction. */
class MissingSnapshotCheckTest {
  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a=1 | p1: begin k=1 | away 2",
        "a=1 | roll | p1: begin k=1 | roll | b=1 | roll | c=1 | away 2"
      })
  void theRecoveryOfTheNamedSegmentRestoresTheTransaction(String history) throws IOException {
    Path logDir = ReplicaWriter.write(History.history(history).replay(), folder).get(1);
    Path log = logDir.resolve("foo-0");
    assertEquals(List.of(), mismatches(logDir));
    try (Stream<Path> files = Files.list(log)) {
      for (Path file : files.filter(each -> each.toString().endsWith(".snapshot")).toList()) {
        Files.delete(file);
      }
    }
    OpenedByKafka forgetful = OpenedByKafka.open(log, true, 0);
    assertEquals(forgetful.logEndOffset(), forgetful.lastStableOffset());
    Finding finding = mismatches(logDir).get(0);
    assertEquals(1L, finding.offset());

    Path segment = finding.exhibits().get(0).file();
    Files.delete(log.resolve(segment.getFileName().toString().replace(".log", ".index")));
    assertEquals(1, OpenedByKafka.open(log, true, forgetful.logEndOffset()).lastStableOffset());
    assertEquals(List.of(), mismatches(logDir));
  }

  private static List<Finding> mismatches(Path logDir) {
    return CheckedPaths.report(CheckLevel.NORMAL, logDir).partitions().get(0).findings().stream()
        .filter(each -> each.kind() == FindingKind.SNAPSHOT_MISMATCH)
        .toList();
  }
}
