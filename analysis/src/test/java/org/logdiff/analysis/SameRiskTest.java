package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.walk.ParallelWalk;
import org.logdiff.analysis.report.RiskReport;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/** As {@link SameAnswerTest}, of the other command that works with several threads. */
class SameRiskTest {
  private static final long AMPLE_BYTES = 64L << 20;
  private static final long LEAST_BYTES = 1;

  /** Before any delete horizon, so that much is still at risk. */
  private static final long AT_MS = 0;

  @TestFactory
  @Tag(Effort.SLOW)
  Stream<DynamicTest> howeverItIsWorkedOut() {
    return Effort.oneIn(3, 0, Samples.all()).stream()
        .map(sample -> DynamicTest.dynamicTest(sample.name(), () -> check(sample)));
  }

  private static void check(Sample sample) {
    List<Path> reversed = new ArrayList<>(sample.brokers());
    Collections.reverse(reversed);
    RiskReport whole = assess(sample.brokers(), 1, AMPLE_BYTES, ParallelWalk.CHUNK_BYTES);
    assertTrue(!whole.partitions().isEmpty());
    String expected = whole.toString();
    assertEquals(expected, assess(sample.brokers(), 2, AMPLE_BYTES, 64).toString());
    assertEquals(expected, assess(sample.brokers(), 1, LEAST_BYTES, 1 << 10).toString());
    assertEquals(expected, assess(reversed, 2, LEAST_BYTES, 200).toString());
  }

  private static RiskReport assess(
      List<Path> brokers, int threads, long memoryBytes, long chunkBytes) {
    ComparisonRequest comparison =
        ComparisonRequest.builder()
            .brokers(brokers.stream().map(List::of).toList())
            .threads(threads)
            .memoryBytes(memoryBytes)
            .listedFindings(1000)
            .build();
    return RiskAssessment.run(
        EvidenceView.shared(),
        new RiskRequest(comparison, AT_MS, GivenConfig.NONE),
        Progress.NONE,
        chunkBytes);
  }
}
