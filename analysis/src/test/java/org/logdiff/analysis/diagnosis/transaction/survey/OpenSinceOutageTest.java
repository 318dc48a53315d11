package org.logdiff.analysis.diagnosis.transaction.survey;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.logdiff.format.internal.TransactionStatus.ONGOING;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.check.CheckRequest;
import org.logdiff.analysis.check.Checkup;

/** Check lists no open transactions, so it must ask about one that may have lost its marker. */
class OpenSinceOutageTest {
  @TempDir Path temporary;

  /** The gap may have held the ABORT, so the data may also have come after its marker. */
  @ParameterizedTest
  @CsvSource({"0, 21", "0, 36", "3, 21", "3, 36"})
  void checkAsksOnceIfTheCoordinatorsLogMayBeOlder(int compactedEntries, int lastEntrySeconds)
      throws IOException {
    Path logDir =
        new WrittenBroker()
            .running()
            .isr("foo", new WrittenBroker.Isr(1, 1))
            .goesOn(1)
            .gap()
            .compactedEntries(compactedEntries)
            .entry(ONGOING, 0, 10)
            .data(0, 11)
            .decided(false, 0, 20)
            .outage(26, 30)
            .electedUncleanly()
            .goesOn(35)
            .coordinatorGoesOn(lastEntrySeconds)
            .metadataEnds(40)
            .writeTo(temporary, 1);
    var report =
        Checkup.result(CheckRequest.builder().broker(logDir).build(), Progress.NONE).report();
    assertEquals(
        1,
        report.notExamined().stream()
            .filter(
                note -> note.leavesVerdictOpen() && note.what().contains("marker of producer 7"))
            .count(),
        report.notExamined()::toString);
  }
}
