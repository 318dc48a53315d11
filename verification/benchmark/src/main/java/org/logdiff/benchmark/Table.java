package org.logdiff.benchmark;

import java.util.List;
import java.util.Locale;

/** Results as a table in Markdown, for docs/internals/performance.md. */
final class Table {
  private final StringBuilder text = new StringBuilder();

  Table() {
    text.append("| program | wall s | CPU s | runs, wall s | peak MiB | read MiB | exit |\n");
    text.append("|---|---:|---:|---|---:|---:|---:|\n");
  }

  void add(String program, List<Measurement> runs) {
    StringBuilder each = new StringBuilder();
    for (Measurement run : runs) {
      each.append(each.isEmpty() ? "" : ", ").append(seconds(run.wallSeconds()));
    }
    text.append(
        String.format(
            Locale.ROOT,
            "| %s | %s | %s | %s | %.0f | %.0f | %d |%n",
            program,
            seconds(Measurement.median(runs, Measurement::wallSeconds)),
            seconds(Measurement.median(runs, Measurement::cpuSeconds)),
            each,
            Measurement.median(runs, Measurement::peakBytes) / (1 << 20),
            Measurement.median(runs, Measurement::readBytes) / (1 << 20),
            runs.get(0).exit()));
  }

  private static String seconds(double seconds) {
    return String.format(Locale.ROOT, "%.2f", seconds);
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
