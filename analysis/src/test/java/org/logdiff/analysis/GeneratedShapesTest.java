package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.advice.plan.NeededStarts;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.evidence.replica.walk.ParallelWalk;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Effort;
import org.logdiff.samples.generate.GenerateReplicas;

/**
 * The shapes that speed is measured on, small: the planted loss is found, nothing else, and the
 * answer is the same whatever the threads, the chunks, the memory and the order of directories.
 */
@Tag(Effort.SLOW)
class GeneratedShapesTest {
  private static final int RECORDS = 4_000;
  private static final long AMPLE_BYTES = 64L << 20;
  private static final long SCARCE_BYTES = 1;

  /** With which the keys' notes are given up on the way, in the first pass or the second. */
  private static final long[] SHORT_BYTES = {60 << 10, 150 << 10, 300 << 10};

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "equal, none, 1, true",
    "equal, none, 1, false",
    "rewritten, none, 1, true",
    "rewritten, none, 1, false",
    "rewritten, zstd, 1, true",
    "rewritten, lz4, 1, true",
    "rewritten, snappy, 1, true",
    "rewritten, gzip, 1, true",
    "behind, none, 1, true",
    "behind, none, 1, false",
    "single, none, 1, true",
    "transactions, none, 1, false",
    "changelog, none, 1, false",
    "uneven, none, 1, false",
    "rewritten, none, 5, true"
  })
  void sameAnswerHoweverItIsWorkedOut(String shape, String codec, int partitions, boolean isLost)
      throws IOException {
    List<Path> brokers = generate(shape, codec, partitions, isLost);
    ComparisonReport whole = compare(brokers, 1, AMPLE_BYTES, ParallelWalk.CHUNK_BYTES);
    List<Finding> findings =
        whole.partitions().stream().flatMap(p -> p.findings().stream()).toList();
    assertEquals(isLost ? partitions : 0, findings.size());
    // Of two replicas, the one without a whole batch may have lost it with a segment instead.
    FindingKind kind =
        shape.equals("single") ? FindingKind.DISPUTED_VALUE : FindingKind.LOST_TOMBSTONE;
    assertTrue(findings.stream().allMatch(f -> f.kind() == kind));
    String expected = ReportText.of(whole);
    List<Path> reversed = List.of(brokers.get(1), brokers.get(0));
    assertEquals(expected, ReportText.of(compare(brokers, 2, AMPLE_BYTES, 8 << 10)));
    assertEquals(expected, ReportText.of(compare(brokers, 1, SCARCE_BYTES, 16 << 10)));
    assertEquals(expected, ReportText.of(compare(reversed, 2, SCARCE_BYTES, 20 << 10)));
    for (long memoryBytes : SHORT_BYTES) {
      assertEquals(expected, ReportText.of(compare(brokers, 2, memoryBytes, 16 << 10)));
    }
  }

  @Test
  void generatedClusterIsConsistentWithItsInternalTopics() throws IOException {
    ComparisonReport report =
        compare(generate("cluster", "none", 2, false), 2, AMPLE_BYTES, ParallelWalk.CHUNK_BYTES);
    assertEquals(Verdict.CONSISTENT, report.verdict());
    assertTrue(report.partitions().size() > 100);
    assertTrue(report.partitions().stream().allMatch(p -> p.findings().isEmpty()));
  }

  @ParameterizedTest
  @CsvSource({"busy, 0", "busy-broken, 1"})
  void aBusyClusterHasOnlyItsSkippedMarker(String shape, int losses) throws IOException {
    GenerateReplicas.generate(
        GenerateReplicas.options(
            directory.toString(),
            "--shape",
            shape,
            "--records",
            "200",
            "--producers",
            "8",
            "--partitions",
            "2",
            "--replicas",
            "2"));
    ComparisonReport report =
        compare(
            List.of(directory.resolve("kafka1"), directory.resolve("kafka2")),
            2,
            AMPLE_BYTES,
            ParallelWalk.CHUNK_BYTES);
    assertEquals(losses == 0 ? Verdict.CONSISTENT : Verdict.INCONSISTENT, report.verdict());
    assertEquals(
        losses,
        report.partitions().stream()
            .flatMap(p -> p.findings().stream())
            .filter(f -> f.kind() == FindingKind.MARKER_LOST_ON_ALL_REPLICAS)
            .count());
  }

  @Test
  void theCopyOfABusyClusterLeavesTheStartToTheOperator() throws IOException {
    GenerateReplicas.generate(
        GenerateReplicas.options(
            directory.toString(),
            "--shape",
            "busy-copied",
            "--records",
            "200",
            "--producers",
            "8"));
    ComparisonRequest request =
        ComparisonRequest.builder()
            .brokers(List.of(List.of(directory)))
            .partition("foo-0")
            .threads(1)
            .memoryBytes(AMPLE_BYTES)
            .listedFindings(1)
            .build();
    Plan plan = Comparison.result(EvidenceView.shared().newRun(), request, Progress.NONE).plan();
    assertEquals(
        List.of(1, 2, 3),
        new NeededStarts(plan).leftToOperator().stream().map(Broker::nodeId).toList());
  }

  private List<Path> generate(String shape, String codec, int partitions, boolean isLost)
      throws IOException {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                directory.resolve("shape").toString(),
                "--shape",
                shape,
                "--codec",
                codec,
                "--partitions",
                Integer.toString(partitions),
                "--records",
                Integer.toString(RECORDS),
                "--segment-bytes",
                "100k",
                "--producers",
                "10",
                "--replicas",
                "2"));
    if (!shape.equals("single")) {
      arguments.addAll(List.of("--records-per-batch", "10"));
    }
    if (isLost) {
      arguments.add("--lost-tombstone");
    }
    GenerateReplicas.generate(GenerateReplicas.options(arguments.toArray(String[]::new)));
    return List.of(directory.resolve("shape/kafka1"), directory.resolve("shape/kafka2"));
  }

  private static ComparisonReport compare(
      List<Path> brokers, int threads, long memoryBytes, long chunkBytes) {
    return Comparison.run(
        EvidenceView.shared(), request(brokers, threads, memoryBytes), Progress.NONE, chunkBytes);
  }

  private static ComparisonRequest request(List<Path> brokers, int threads, long memoryBytes) {
    return ComparisonRequest.builder()
        .brokers(brokers.stream().map(List::of).toList())
        .threads(threads)
        .memoryBytes(memoryBytes)
        .listedFindings(1000)
        .build();
  }
}
