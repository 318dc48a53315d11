package org.logdiff.analysis.diagnosis.compare.outline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.report.PartitionOutline;
import org.logdiff.analysis.report.PartitionOutline.Cell;
import org.logdiff.analysis.report.PartitionOutline.ReplicaOutline;
import org.logdiff.analysis.report.PartitionOutline.SegmentOutline;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/** What is drawn of captured partitions is what lies there. */
class OutlineTest {
  @Test
  void everyOffsetOfASmallLog() {
    PartitionReport report = compare(Samples.named("lost-abort-marker-tv2-killed"), true);
    PartitionOutline outline = report.outline();
    assertEquals(1, outline.offsetsPerCell());
    assertTrue(outline.tellsTombstones());
    List<String> letters =
        outline.replicas().stream().map(r -> r.name() + " " + letters(r.cells())).toList();
    assertEquals(EXPECTED, letters);
  }

  @Test
  void nothingUnlessItIsAskedFor() {
    assertNull(compare(Samples.named("lost-tombstone"), false).outline());
  }

  static Stream<Sample> samples() {
    return Stream.of("healthy", "stuck-lso-tv0-killed", "rebuilt-replica", "behind")
        .map(Samples::named);
  }

  @ParameterizedTest
  @MethodSource("samples")
  void segmentsAndCellsFillTheLog(Sample sample) {
    PartitionReport report = compare(sample, true);
    PartitionOutline outline = report.outline();
    for (ReplicaOutline replica : outline.replicas()) {
      ReplicaSummary summary =
          report.replicas().stream()
              .filter(r -> r.name().equals(replica.name()))
              .findFirst()
              .orElseThrow();
      assertEquals(summary.segments(), replica.segments().size());
      assertEquals(
          summary.bytes(), replica.segments().stream().mapToLong(SegmentOutline::bytes).sum());
      SegmentOutline last = replica.segments().get(replica.segments().size() - 1);
      assertTrue(last.isActive());
      assertEquals(summary.logEndOffset(), last.endOffset());
      assertTrue(replica.cells().size() <= OutlineReader.MOST_CELLS);
      assertTrue(
          replica.cells().size() * outline.offsetsPerCell() >= outline.offsets().count()
              && (replica.cells().size() - 1) * outline.offsetsPerCell()
                  < outline.offsets().count());
    }
  }

  @Test
  void cellsOfManyOffsetsAddUpToTheRecords() {
    PartitionReport report = compare(Samples.named("healthy"), true);
    PartitionOutline outline = report.outline();
    assertTrue(outline.offsetsPerCell() > 1);
    for (ReplicaOutline replica : outline.replicas()) {
      for (Cell cell : replica.cells()) {
        assertTrue(cell.present() <= outline.offsetsPerCell(), () -> replica.name() + cell);
      }
    }
  }

  /** The ABORT at 5 is on no replica any more; kafka2 still has what it aborted. */
  private static final List<String> EXPECTED =
      List.of(
          "kafka1 rr....rC......rrrrrrr",
          "kafka2 rrrrt.rC......rrrrrrr",
          "kafka3 rr....rC......rrrrrrr");

  private static String letters(List<Cell> cells) {
    StringBuilder letters = new StringBuilder();
    for (Cell cell : cells) {
      letters.append(
          cell.hidden() > 0
              ? '?'
              : cell.commits() > 0
                  ? 'C'
                  : cell.aborts() > 0
                      ? 'A'
                      : cell.tombstones() > 0
                          ? 't'
                          : cell.records() > 0 ? 'r' : cell.emptied() > 0 ? 'e' : '.');
    }
    return letters.toString();
  }

  private static PartitionReport compare(Sample sample, boolean outline) {
    List<List<java.nio.file.Path>> directories = new ArrayList<>();
    for (String broker : List.of("kafka1", "kafka2", "kafka3")) {
      directories.add(List.of(sample.broker(broker)));
    }
    return Comparison.run(
            ComparisonRequest.builder()
                .brokers(directories)
                .partition("foo-0")
                .threads(1)
                .memoryBytes(1 << 20)
                .listedFindings(100)
                .outline(outline)
                .build(),
            Progress.NONE)
        .partitions()
        .get(0);
  }
}
