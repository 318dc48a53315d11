package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.diagnosis.compare.job.Sequel;
import org.logdiff.analysis.evidence.bulk.LossOptions;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.samples.Effort;
import org.logdiff.samples.generate.GenerateReplicas;

/** How often a comparison reads the logs. */
@Tag(Effort.SLOW)
@Isolated
class PassesTest {
  private static final long CHUNK_BYTES = 256 << 10;

  @TempDir Path directory;

  /**
   * The first logs are so large that the start in their plan does not count their records. In the
   * second, the notes do not fit. Up to one pass is the search of {@code RewrittenKeys}, which a
   * log above 256 MiB does not get. {@code FrameworkTopics} reads the first 128 KiB of each replica
   * twice, which is up to 0.04 passes for the lost commits. {@code OutlivingValues} takes up to one
   * more pass if the cleaner has passed a tombstone, and {@code LackedRuns} up to 25 MB.
   */
  @ParameterizedTest
  @CsvSource({
    "large, 3000, 6000, 64, true, 4.35",
    "large, 20000, 400, 1, true, 5.6",
    "broken, 3000, 2000, 64, true, 3.9",
    "lost-aborts, 3000, 2000, 64, true, 4.2",
    "lost-commits, 3000, 2000, 64, true, 3.85",
    "uneven, 3000, 2000, 64, false, 1.6",
    "changelog, 3000, 2000, 64, false, 1.55"
  })
  void theLogsAreReadAtMostSoOften(
      String shape,
      String records,
      String valueBytes,
      long memoryMib,
      boolean hasLoss,
      double mostPasses)
      throws IOException {
    GenerateReplicas.generate(
        GenerateReplicas.options(
            directory.toString(),
            "--shape",
            shape,
            "--records",
            records,
            "--value-bytes",
            valueBytes,
            "--records-per-batch",
            "5",
            "--epochs",
            "1",
            "--producers",
            "2"));
    List<List<Path>> brokers =
        Stream.of("kafka1", "kafka2", "kafka3")
            .map(name -> List.of(directory.resolve(name)))
            .toList();
    ComparisonRequest request =
        ComparisonRequest.builder()
            .brokers(brokers)
            .threads(1)
            .memoryBytes(memoryMib << 20)
            .listedFindings(1)
            .build()
            .withLosses(LossOptions.DEFAULT.storingFindings(false));

    long beforeBytes = ReadOnlyFile.totalBytesRead();
    PartitionReport report =
        Comparison.result(
                EvidenceView.shared().newRun(), request, Progress.NONE, CHUNK_BYTES, Sequel.NONE)
            .report()
            .partitions()
            .get(0);
    double passes = (ReadOnlyFile.totalBytesRead() - beforeBytes) / (double) logBytes();

    assertEquals(hasLoss, !report.background().differingKeys().listed().isEmpty());
    assertTrue(1 <= passes && passes <= mostPasses, passes + " passes");
  }

  private long logBytes() throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files
          .filter(file -> file.toString().endsWith(".log"))
          .mapToLong(file -> file.toFile().length())
          .sum();
    }
  }
}
