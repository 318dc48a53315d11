package org.logdiff.cli.compare.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.cli.Program;
import org.logdiff.cli.TestConsole;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Effort;
import org.logdiff.samples.generate.GenerateReplicas;

class JsonSizeTest {
  @TempDir Path cluster;
  @TempDir Path results;

  @Test
  void theEstimateIsNearTheSizeOfTheFile() throws IOException {
    Result<ComparisonReport> report = afterOutage(20_000);
    Path json = results.resolve("all.json");
    Program.run(
        new TestConsole().console,
        cluster.toString(),
        "--max-keys",
        "600",
        "--json",
        json.toString());
    assertEquals(
        1, JsonSize.bytes(report, 600, KeyDisclosure.of(false)) / (double) Files.size(json), 0.2);
    assertEquals(Optional.empty(), JsonSize.warning(report, 600, KeyDisclosure.of(false)));
  }

  @Test
  @Tag(Effort.SLOW)
  void aVeryLargeFileIsAnnounced() throws IOException {
    String warning =
        JsonSize.warning(afterOutage(300_000), 50_000, KeyDisclosure.of(false)).orElseThrow();
    assertTrue(
        warning.matches("--json will write about [\\d.]+ MiB, for [\\d,]+ findings. --incident .*"),
        warning);
  }

  private Result<ComparisonReport> afterOutage(int records) throws IOException {
    GenerateReplicas.generate(
        GenerateReplicas.options(
            cluster.toString(),
            "--shape",
            "broken",
            "--records",
            "" + records,
            "--value-bytes",
            "8"));
    ComparisonRequest request =
        ComparisonRequest.builder()
            .brokers(List.of(List.of(cluster)))
            .threads(1)
            .memoryBytes(64 << 20)
            .listedFindings(1)
            .build();
    return Comparison.result(EvidenceView.shared().newRun(), request, Progress.NONE);
  }
}
