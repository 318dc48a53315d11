package org.logdiff.analysis.evidence.witness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;

/** Other clients' traffic in the internal topics changes no finding. */
class OtherTrafficLawTest {
  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "skipped-markers, 1",
    "skipped-markers, 2",
    "hanging-on-all, 3",
    "healthy-transactions-tv0, 4",
    "lost-abort-marker-read-tv2-killed, 5",
    "lost-abort-marker-client-3.9.1, 6",
    "lost-commit-marker-tv0-killed-cleaned, 7",
    "stuck-lso-tv2-killed, 8",
    "vanished-abort-tv2-killed-cleaned, 9"
  })
  @Tag(Effort.SLOW)
  void trafficBetweenTheEntriesChangesNoFinding(String sample, long seed) throws IOException {
    assertSameAnswer(sample, new OtherTraffic(seed, 150 + new Random(seed).nextInt(150)));
  }

  @Test
  @Tag(Effort.SLOW)
  void hundredsOfThousandsOfEntriesHideNoSkippedMarker() throws IOException {
    assertSameAnswer("skipped-markers", new OtherTraffic(10, 10_000));
  }

  private void assertSameAnswer(String sample, OtherTraffic traffic) throws IOException {
    List<Path> brokers = Samples.named(sample).copyTo(directory).brokers();
    List<Object> quiet = answerOn(brokers);
    for (Path broker : brokers) {
      traffic.addTo(broker);
    }
    assertTrue(
        TransactionCoordinatorLog.readAll(EvidenceView.shared(), brokers, 1)
            .names(new TopicPartition("other", 0)));
    assertEquals(quiet, answerOn(brokers));
  }

  private static List<Object> answerOn(List<Path> brokers) {
    ComparisonReport report =
        Comparison.run(
            ComparisonRequest.builder()
                .topic("foo")
                .build()
                .withDirectories(brokers.stream().map(List::of).toList()),
            Progress.NONE);
    assertFalse(report.partitions().isEmpty());
    List<Object> answer = new ArrayList<>(List.of(report.verdict(), report.notExamined()));
    for (PartitionReport partition : report.partitions()) {
      answer.add(partition.verdict());
      Stream.ofNullable(partition.background().readers())
          .flatMap(List::stream)
          .forEach(reader -> answer.add(reader.standing()));
      for (Finding finding : partition.findings()) {
        answer.add(
            List.of(
                finding.fingerprint(),
                finding.severity(),
                finding.confidence(),
                finding.summary()));
      }
    }
    return answer;
  }
}
