package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.report.PartitionReport;

/** Broker 3 has lacks a tombstone, and the files of broker 2 end before those of broker 1. */
class EarlierCopyTest {
  private static final String LOSS = "k=1 | away 3 | k=- a=1 | clean 1 2 | back 3 | b=1 | ";

  @ParameterizedTest
  @CsvSource({"c=1, kafka1 kafka2", "cut 2 | c=1, kafka1"})
  void aShorterLogIsCorrectOnlyInTheIsr(String noted, String correct) {
    PartitionReport report =
        ComparedHistory.report(
            History.history(LOSS + "cut 2 | c=1").replay(),
            logDirs -> {
              NotedHistory.noted(History.history(LOSS + noted)).apply(logDirs);
              Files.deleteIfExists(logDirs.get(1).resolve(".kafka_cleanshutdown"));
            });
    assertEquals(
        correct, String.join(" ", Assessment.of(PartitionFacts.of(report)).correctNames()));
  }
}
