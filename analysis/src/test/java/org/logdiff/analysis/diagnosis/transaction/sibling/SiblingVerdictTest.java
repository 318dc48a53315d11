package org.logdiff.analysis.diagnosis.transaction.sibling;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.TopicPartition;

/** What markers in other partitions say of data at epoch 5, written at time 100. */
class SiblingVerdictTest {
  /** A trace is: epoch and time of its data, or dashes; kind, epoch and time of its marker. */
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "5 90 COMMIT 6 200; proven COMMIT",
        "5 90 ABORT 6 200, 6 300 ABORT 7 400; proven ABORT",
        "- - ABORT 6 200, 6 300 COMMIT 7 400; proven ABORT",
        // The older protocol fences like this, and may have committed our data before.
        "5 90 ABORT 6 200; likely ABORT",
        "5 900 ABORT 6 1000; silent",
        "5 90 COMMIT 5 200, 5 300 ABORT 6 400; likely COMMIT",
        // Of the producer's next incarnation.
        "6 300 COMMIT 6 400; silent",
        "- - COMMIT 6 400, 8 500 COMMIT 9 600; silent",
        // The next transaction was aborted by hand.
        "5 90 COMMIT 6 200, 6 300 ABORT 6 400; proven COMMIT",
        "5 90 COMMIT 6 200, - - ABORT 6 400; silent",
        "- - COMMIT 5 110, 5 120 ABORT 5 400; silent"
      })
  void says(String traces, String expected) {
    assertEquals(
        expected,
        SiblingVerdict.of(
                Stream.of(traces.split(", ")).map(SiblingVerdictTest::trace).toList(),
                new TopicPartition("foo", 0),
                (short) 5,
                100)
            .map(verdict -> (verdict.isProven() ? "proven " : "likely ") + verdict.marker().kind())
            .orElse("silent"));
  }

  private static Trace trace(String text) {
    List<String> words = List.of(text.split(" "));
    Trace.Data data =
        words.get(0).equals("-")
            ? null
            : new Trace.Data(
                Short.parseShort(words.get(0)),
                new OffsetRange(0, 0),
                Long.parseLong(words.get(1)),
                Long.parseLong(words.get(1)),
                null,
                0);
    return new Trace(
        new TopicPartition("bar", 0),
        "kafka1",
        data,
        new Trace.Marker(
            words.get(2).equals("COMMIT"),
            Short.parseShort(words.get(3)),
            1,
            Long.parseLong(words.get(4)),
            null,
            null),
        data != null);
  }
}
