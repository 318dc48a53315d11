package org.logdiff.benchmark;

import java.util.Arrays;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * One run of a program.
 *
 * @param wallSeconds from start to end
 * @param cpuSeconds of the processor, in user and system mode, of all threads
 * @param peakBytes largest resident size
 * @param readBytes by all read calls, whether from the page cache or from the disk
 */
record Measurement(
    double wallSeconds, double cpuSeconds, long peakBytes, long readBytes, int exit) {

  /**
   * Reads what {@code time -f "%e %U %S %M %x"} wrote last, and then the line {@code rchar} of
   * {@code /proc/PID/io}.
   */
  static Measurement parse(List<String> lines) {
    String[] fields = lines.get(lines.size() - 2).split(" ");
    return new Measurement(
        Double.parseDouble(fields[0]),
        Double.parseDouble(fields[1]) + Double.parseDouble(fields[2]),
        Long.parseLong(fields[3]) << 10,
        Long.parseLong(lines.get(lines.size() - 1).split(" ")[1]),
        Integer.parseInt(fields[4]));
  }

  /** The middle one of several runs; of an even count the lower of both. */
  static double median(List<Measurement> runs, ToDoubleFunction<Measurement> of) {
    double[] values = runs.stream().mapToDouble(of).toArray();
    Arrays.sort(values);
    return values[(values.length - 1) / 2];
  }
}
