package org.logdiff.benchmark;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class MeasurementTest {
  @Test
  void readsWhatTimeWrote() {
    Measurement run =
        Measurement.parse(
            List.of(
                "Command exited with non-zero status 1", "1.50 2.25 0.50 2048 1", "rchar: 700"));
    assertEquals(new Measurement(1.5, 2.75, 2 << 20, 700, 1), run);
  }

  @Test
  void medianIsTheMiddleOne() {
    List<Measurement> runs = List.of(of(9), of(1), of(2));
    assertEquals(2, Measurement.median(runs, Measurement::wallSeconds));
    assertEquals(1, Measurement.median(runs.subList(1, 3), Measurement::wallSeconds));
  }

  @Test
  void tableNamesMedianAndEachRun() {
    Table table = new Table();
    table.add("cmp", List.of(of(9), of(1), of(2)));
    assertEquals(
        """
        | program | wall s | CPU s | runs, wall s | peak MiB | read MiB | exit |
        |---|---:|---:|---|---:|---:|---:|
        | cmp | 2.00 | 0.50 | 9.00, 1.00, 2.00 | 3 | 5 | 0 |
        """,
        table.toString());
  }

  private static Measurement of(double wallSeconds) {
    return new Measurement(wallSeconds, 0.5, 3 << 20, 5 << 20, 0);
  }
}
