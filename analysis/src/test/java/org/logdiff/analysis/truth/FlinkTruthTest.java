package org.logdiff.analysis.truth;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Severity;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/**
 * Under Flink's exactly-once sink, committed transactions whose keys were all deleted look aborted.
 * With less evidence too, no marker is called lost, and the keys stay the same.
 */
class FlinkTruthTest {
  @ParameterizedTest
  @ValueSource(strings = {"nothing", "__transaction_state-0", "__cluster_metadata-0", "__.*"})
  void onlyTombstonesAreLost(String leftOut, @TempDir Path folder) throws IOException {
    Sample copy = Samples.named("lost-under-flink").copyTo(folder.resolve("copy"));
    for (Path broker : copy.brokers()) {
      try (Stream<Path> entries = Files.list(broker)) {
        for (Path entry : entries.toList()) {
          if (entry.getFileName().toString().matches(leftOut)) {
            Files.move(entry, folder.resolve(broker.getFileName() + "-" + entry.getFileName()));
          }
        }
      }
    }
    List<ExpectedFinding> truth = SampleTruth.read(copy.truthJson());
    List<PartitionReport> sinks =
        new CapturedCase(copy.directory())
            .compare().partitions().stream()
                .filter(partition -> !partition.topic().startsWith("__"))
                .toList();
    assertEquals(2, sinks.size());
    for (PartitionReport sink : sinks) {
      Set<String> deleted =
          truth.stream()
              .filter(lost -> lost.partition().equals(sink.partition()))
              .map(ExpectedFinding::key)
              .collect(Collectors.toSet());
      assertEquals(7, deleted.size());
      assertEquals(
          deleted,
          sink.background().differingKeys().listed().stream()
              .map(each -> new String(each.key().bytes().toArray(), StandardCharsets.UTF_8))
              .collect(Collectors.toSet()));
      List<Finding> errors =
          sink.findings().stream().filter(each -> each.severity() == Severity.ERROR).toList();
      assertEquals(
          Set.of(FindingKind.LOST_TOMBSTONE + " on kafka2"),
          errors.stream()
              .map(each -> each.kind() + " on " + each.replica())
              .collect(Collectors.toSet()));
    }
  }
}
