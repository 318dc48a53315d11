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
 */
record Measurement(double wallSeconds, double cpuSeconds, long peakBytes, int exit) {

  /** Reads what {@code time -f "%e %U %S %M %x"} wrote last. */
  static Measurement parse(List<String> lines) {
    String[] fields = lines.get(lines.size() - 1).split(" ");
    return new Measurement(
        Double.parseDouble(fields[0]),
        Double.parseDouble(fields[1]) + Double.parseDouble(fields[2]),
        Long.parseLong(fields[3]) << 10,
        Integer.parseInt(fields[4]));
  }

  /** The middle one of several runs; of an even count the lower of both. */
  static double median(List<Measurement> runs, ToDoubleFunction<Measurement> of) {
    double[] values = runs.stream().mapToDouble(of).toArray();
    Arrays.sort(values);
    return values[(values.length - 1) / 2];
  }
}
