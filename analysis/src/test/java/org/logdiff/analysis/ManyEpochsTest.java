package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.samples.Effort;
import org.logdiff.samples.generate.GenerateReplicas;

@Isolated("counts what the whole program reads")
class ManyEpochsTest {
  @TempDir Path directory;

  @Test
  @Tag(Effort.SLOW)
  void theLogsAreNotReadAgainForEachLeaderEpoch() throws IOException {
    long few = bytesRead(3);
    long many = bytesRead(100);
    assertTrue(many < 3 * few, many + " bytes, and " + few + " with few epochs");
  }

  private long bytesRead(int epochs) throws IOException {
    Path cluster = directory.resolve("epochs-" + epochs);
    GenerateReplicas.generate(
        GenerateReplicas.options(
            cluster.toString(),
            "--shape",
            "broken",
            "--records",
            "40000",
            "--epochs",
            "" + epochs));
    ComparisonRequest request =
        ComparisonRequest.builder()
            .brokers(List.of(List.of(cluster)))
            .threads(1)
            .memoryBytes(64 << 20)
            .listedFindings(1)
            .build();
    long before = ReadOnlyFile.totalBytesRead();
    assertEquals(
        Verdict.INCONSISTENT,
        Comparison.result(EvidenceView.shared().newRun(), request, Progress.NONE)
            .report()
            .verdict());
    return ReadOnlyFile.totalBytesRead() - before;
  }
}
