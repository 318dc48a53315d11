package org.logdiff.live.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.live.state.StoredVerdict.StoredFindings;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;

/**
 * In the logs of real brokers, a wrong replica shows its loss by itself, and no correct one does.
 */
class SymptomsTest {
  static List<String> samples() {
    return Samples.names().stream().filter(name -> name.matches("(lost|stuck)-.*")).toList();
  }

  @ParameterizedTest
  @MethodSource("samples")
  @Tag(Effort.SLOW)
  void aCopyOfTheWrongReplicaIsToldFromACopyOfACorrectOne(String sample) throws IOException {
    List<List<Path>> brokers = Samples.named(sample).brokers().stream().map(List::of).toList();
    ComparisonRequest request =
        ComparisonRequest.builder()
            .brokers(brokers)
            .threads(1)
            .memoryBytes(64 << 20)
            .listedFindings(1000)
            .build();
    int losses = 0;
    for (PartitionReport report : Comparison.run(request, Progress.NONE).partitions()) {
      List<StoredFindings> stored =
          StoredVerdict.NONE.foundIn(report, 0, Set.of(), each -> each).stream()
              .filter(StoredFindings::canBeCopied)
              .toList();
      for (StoredFindings loss : stored) {
        losses++;
        assertTrue(loss.symptoms().isComplete(), () -> report.partition() + " " + loss);
        for (ReplicaSummary replica : report.replicas()) {
          Recurrence shown =
              Recurrence.of(EvidenceView.shared(), List.of(loss), List.of(replica.directory()))
                  .get(loss.fingerprint());
          String where = report.partition() + " on " + replica.name() + ": " + loss;
          if (replica.nodeId() == loss.node().orElseThrow()) {
            assertTrue(shown.isOnAll() || !shown.absent().isEmpty(), where);
          } else if (stored.stream()
              .noneMatch(each -> each.node().orElseThrow() == replica.nodeId())) {
            assertFalse(shown.isOnAny(), where);
            assertEquals(Set.of(), shown.absent(), where);
          }
        }
      }
    }
    assertTrue(losses > 0);
  }
}
