package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.evidence.witness.InternalLog;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.report.FindingKind;

/** The proof of a marker of unknown type asks only for files that were not given. */
class MissingWitnessesTest {
  private static final int COORDINATOR_PARTITIONS = 50;

  @ParameterizedTest
  @CsvSource({"false, false", "true, false", "false, true", "true, true"})
  void givenFilesAreNotAskedFor(boolean hasCoordinators, boolean hasOtherPartition) {
    String proof =
        ComparedHistory.report(
                History.history(
                        "p1: begin k=1 | away 2 | p1: abort | k=2 | clean 1 3 | back 2 | z=1")
                    .replay(),
                logDirs -> {
                  for (int n = 0; hasCoordinators && n < COORDINATOR_PARTITIONS; n++) {
                    new InternalLog().writeTo(logDirs.get(0), "__transaction_state-" + n);
                  }
                  if (hasOtherPartition) {
                    new InternalLog().writeTo(logDirs.get(0), "__consumer_offsets-0");
                  }
                })
            .findings()
            .stream()
            .filter(finding -> finding.kind() == FindingKind.LOST_END_MARKER)
            .map(ComparedHistory::words)
            .findFirst()
            .orElseThrow();
    assertEquals(!hasCoordinators, proof.contains("add all brokers' __transaction_state"), proof);
    assertEquals(!hasOtherPartition, proof.contains("any other partitions that"), proof);
    assertEquals(hasCoordinators && hasOtherPartition, proof.contains("no longer show"), proof);
  }
}
