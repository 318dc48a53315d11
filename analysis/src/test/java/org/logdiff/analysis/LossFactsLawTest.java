package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.PartitionReport;

/** Seeded histories for the facts of a loss that no captured sample varies. */
class LossFactsLawTest {
  static IntStream seeds() {
    return IntStream.range(0, 24);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aTombstoneWasNotInTheBatchOfItsValue(int seed) {
    SplittableRandom random = new SplittableRandom(seed);
    int others = random.nextInt(2, 8);
    String batch =
        random.ints(others, 0, 3).mapToObj(key -> "o" + key).collect(Collectors.joining(" "));

    Finding finding =
        ComparedHistory.report(
                "[k " + batch + "] o0 o1 x | clean | away 2 | k=- y | clean | back 2 | z | clean")
            .findings()
            .get(0);

    assertEquals(List.of(new OffsetRange(others + 4, others + 4)), finding.candidateOffsets());
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void hiddenRecordsAreObsoleteExactlyIfConsumersGetTheSameForTheirKeys(int seed)
      throws IOException {
    SplittableRandom random = new SplittableRandom(seed);
    boolean deletes = random.nextBoolean();
    boolean isWrittenAgain = !deletes || random.nextBoolean();
    boolean losesOtherTombstone = random.nextBoolean();
    String history =
        "brokers 4 | a=0 b=0 other | p: begin a=1 b=%s | kill 2 | p: commit | a=2 %s %s | y | clean | y | clean | back 2 | p: begin c abort | z"
            .formatted(
                deletes ? "-" : "1",
                isWrittenAgain ? "b=2" : "",
                losesOtherTombstone ? "other=-" : "");

    PartitionReport report =
        new RealLife(History.history(history), 0).compare(Knowledge.METADATA).partitions().get(0);

    Finding finding =
        report.findings().stream()
            .filter(each -> each.kind() == FindingKind.LOST_COMMIT_MARKER)
            .findFirst()
            .orElseThrow(() -> new AssertionError(history + ComparedHistory.findings(report)));

    assertEquals(isWrittenAgain, finding.detail().marker().hidesOnlyObsoleteRecords(), history);
  }
}
