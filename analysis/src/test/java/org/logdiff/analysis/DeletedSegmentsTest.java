package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.analysis.model.History.history;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.model.RamDirectory;
import org.logdiff.analysis.model.ReplicaWriter;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/**
 * A cleaner has replaced the segment that had the end marker, and the broker has not deleted it yet
 * (docs/internals/semantics.md, section 6).
 */
class DeletedSegmentsTest {
  private static final String SEGMENT = "00000000000000000000.log";

  /** An ABORT at 4 and a tombstone at 2, while kafka2 is away. */
  private static final String BEFORE =
      """
      replicas 3 | k0=v1 | p1: begin | p1: k1=v2 | kill 2 | k0=- | k5=v7 | p1: abort | k6=v8
      """;

  private static final String CLEANED =
      """
      roll 1 | roll 3 | pass 1 | pass 3 | fullpass 1 | fullpass 3 | wait 1000 | fullpass 1
      fullpass 3 | fullpass 1 | fullpass 3 | wait 1000 | filler=v2 | roll 1 | roll 3 | pass 1
      pass 3 | fullpass 1 | fullpass 3
      """;

  @Test
  void theMarkerIsObservedInASegmentThatAwaitsDeletion() throws IOException {
    Finding finding =
        only(FindingKind.LOST_ABORT_MARKER, BEFORE, CLEANED + "| back 2 from 3", BEFORE);
    assertEquals(Confidence.OBSERVED, finding.confidence());
    assertEquals("kafka2", finding.replica());
    assertEquals(4, finding.offset());
    assertTrue(citesDeleted(finding));
  }

  @Test
  void itIsOfNoUseToAReplicaThatIsStillBehind() throws IOException {
    Finding finding = only(FindingKind.MARKER_GONE_BEFORE_CATCH_UP, BEFORE, CLEANED, BEFORE);
    assertEquals(4, finding.offset());
    assertTrue(citesDeleted(finding));
  }

  /** The plain tombstone at 1 deleted the key; the one at 2 was aborted at 3. */
  @Test
  void anAbortedTombstoneIsNoWitness() throws IOException {
    String before =
        """
        replicas 3 | k0=v1 | kill 2 | k0=- | p1: begin | p1: k0=- | p1: abort | k5=v7
        """;
    Finding finding = only(FindingKind.LOST_TOMBSTONE, before, CLEANED + "| back 2 from 3", before);
    assertEquals(Confidence.OBSERVED, finding.confidence());
    assertEquals(1, finding.offset());
  }

  /** What was cut off awaits deletion too, but never was part of this log. */
  @Test
  void aTailThatWasCutOffIsNoWitness() throws IOException {
    String otherLineage =
        """
        replicas 3 | leader 3 | leader 1 | k0=v1 | p1: begin | p1: k1=v2 | k0=- | k5=v7 | p1: commit
        """;
    Finding finding =
        only(FindingKind.LOST_END_MARKER, BEFORE, CLEANED + "| back 2 from 3", otherLineage);
    assertFalse(citesDeleted(finding));
  }

  /** Brokers 1 and 3 were stopped before they had deleted the segments. */
  @Test
  void aCapturedSegmentStillHasTheCommit() {
    Sample sample =
        Samples.all().stream()
            .filter(s -> s.directory().endsWith("lost-group-offsets"))
            .findFirst()
            .orElseThrow();
    List<List<Path>> directories =
        sample.brokers().stream().map(b -> List.of(b.resolve("__consumer_offsets-0"))).toList();
    List<Finding> findings = compare(directories);
    assertEquals(
        List.of(FindingKind.LOST_TOMBSTONE, FindingKind.LOST_COMMIT_MARKER),
        findings.stream().map(Finding::kind).toList());
    assertEquals(List.of(2L, 3L), findings.stream().map(Finding::offset).toList());
    for (Finding finding : findings) {
      assertEquals(Confidence.OBSERVED, finding.confidence());
      assertTrue(citesDeleted(finding));
    }
  }

  /**
   * The only finding of a kind after two parts of a history.
   *
   * @param deleted the history of which kafka1 still has the first segment, awaiting deletion
   */
  private static Finding only(FindingKind kind, String before, String after, String deleted)
      throws IOException {
    try (RamDirectory directory = new RamDirectory()) {
      Path now = Files.createDirectory(directory.path().resolve("now"));
      Path then = Files.createDirectory(directory.path().resolve("then"));
      List<Path> logDirs = ReplicaWriter.write(history(before + "| " + after).replay(), now);
      Path old = ReplicaWriter.write(history(deleted).replay(), then).get(0);
      Files.copy(
          old.resolve("foo-0").resolve(SEGMENT),
          logDirs.get(0).resolve("foo-0").resolve(SEGMENT + ".deleted"));
      List<Finding> findings = compare(logDirs.stream().map(List::of).toList());
      List<Finding> ofKind = findings.stream().filter(f -> f.kind() == kind).toList();
      assertEquals(1, ofKind.size(), findings::toString);
      return ofKind.get(0);
    }
  }

  private static List<Finding> compare(List<List<Path>> directories) {
    return Comparison.run(
            ComparisonRequest.builder()
                .brokers(directories)
                .threads(1)
                .memoryBytes(1 << 20)
                .listedFindings(1000)
                .build(),
            Progress.NONE)
        .partitions()
        .get(0)
        .findings();
  }

  private static boolean citesDeleted(Finding finding) {
    return finding.exhibits().stream().anyMatch(e -> e.file().toString().endsWith(".log.deleted"));
  }
}
