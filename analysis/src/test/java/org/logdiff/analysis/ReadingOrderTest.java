package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.PartitionRisk;
import org.logdiff.analysis.report.RiskReport;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/** Compacted and internal topics are read first, and the reports stay in the order of the names. */
class ReadingOrderTest {
  private static final List<String> BY_NAME =
      List.of("A-0", "B-0", "__transaction_state-0", "bar-0", "foo-0");

  private final Set<String> events = new LinkedHashSet<>();
  private final Progress progress =
      new Progress() {
        @Override
        public void advanced(String step, long bytesDone, long bytesTotal) {
          events.add(step.replaceFirst(":.*", ""));
        }

        @Override
        public void found(PartitionReport partition) {
          events.add("found " + partition.partition());
        }
      };
  private ComparisonRequest request;

  /** The policy of B is unknown, and only the cleaner's checkpoint shows that foo is compacted. */
  @BeforeEach
  void addTopics(@TempDir Path folder) throws Exception {
    Sample sample =
        Samples.named("lost-tombstone-and-abort-zookeeper").copyTo(folder.resolve("copy"));
    Path segment =
        Samples.named("healthy").broker("kafka1").resolve("bar-0/00000000000000000000.log");
    ComparisonRequest.Builder builder = ComparisonRequest.builder().threads(1);
    for (String broker : List.of("kafka1", "kafka2", "kafka3")) {
      builder.broker(sample.broker(broker));
      for (String partition : List.of("A-0", "B-0", "bar-0")) {
        Files.copy(
            segment,
            Files.createDirectory(sample.broker(broker).resolve(partition))
                .resolve(segment.getFileName()));
      }
    }
    request =
        builder
            .config(
                GivenConfig.of(List.of("A:cleanup.policy=delete", "bar:cleanup.policy=compact")))
            .build();
  }

  @Test
  void aLossIsToldBeforeTheOtherTopicsAreRead() {
    ComparisonReport report = Comparison.run(request, progress);
    assertEquals(
        List.of("__transaction_state-0", "bar-0", "foo-0", "found foo-0", "B-0", "A-0"),
        List.copyOf(events));
    assertEquals(BY_NAME, report.partitions().stream().map(PartitionReport::partition).toList());
  }

  @Test
  void theReportOfRiskKeepsItsOrder() {
    RiskReport report = RiskAssessment.run(new RiskRequest(request, 0, request.config()), progress);
    assertEquals(BY_NAME, report.partitions().stream().map(PartitionRisk::partition).toList());
  }
}
