package org.logdiff.benchmark;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** One line for each shape and command: how logdiff's medians relate to those of the others. */
final class Summary {
  private static final double GIB = 1 << 30;
  private static final double MIB = 1 << 20;

  private final StringBuilder compared = new StringBuilder();
  private final StringBuilder beside = new StringBuilder();
  private final StringBuilder outages = new StringBuilder();
  private final StringBuilder checked = new StringBuilder();
  private final StringBuilder shown = new StringBuilder();
  private final StringBuilder listed = new StringBuilder();

  Summary() {
    header(
        listed,
        "shape, by CPU time",
        "inspect -k to dump",
        "inspect --batches to dump",
        "batches to comparison",
        "absent key to comparison",
        "present key to comparison",
        "risk to comparison");
    header(
        compared,
        "shape",
        "GiB",
        "logdiff, s",
        "to cmp",
        "to md5sum",
        "one core, CPU s",
        "to floor",
        "cores' gain",
        "of two processes",
        "dump to logdiff",
        "peak MiB");
    header(
        outages,
        "shape",
        "MiB",
        "bare, CPU s",
        "stated, CPU s",
        "correct brokers, CPU s",
        "JSON, CPU s",
        "dump and diff, CPU s",
        "bare to stated",
        "stated to correct",
        "JSON to bare",
        "peak MiB");
    header(
        checked,
        "shape",
        "GiB",
        "check, s",
        "one core, CPU s",
        "to floor",
        "cores' gain",
        "dump to check",
        "peak MiB",
        "check to md5sum",
        "start to md5sum",
        "txns to md5sum");
    header(
        shown,
        "shape",
        "GiB",
        "inspect --json, s",
        "dump to inspect",
        "dump to export",
        "peak MiB");
  }

  private static void header(StringBuilder table, String... columns) {
    table.append("| ").append(String.join(" | ", columns)).append(" |\n|---|");
    table.append("---:|".repeat(columns.length - 1)).append('\n');
  }

  /**
   * All replicas compared, and the second one checked.
   *
   * @param bytes of all
   * @param checkedBytes of the second one
   * @param results by the programs' names; what was not run leaves its cells empty
   */
  void add(
      Workload workload, long bytes, long checkedBytes, Map<String, List<Measurement>> results) {
    double wall = wall(results, Programs.LOGDIFF);
    double oneCore = cpu(results, Programs.LOGDIFF_ONE_CORE);
    line(
        compared,
        workload,
        bytes / GIB,
        wall,
        wall / wall(results, Programs.CMP),
        wall / wall(results, Programs.MD5SUM),
        oneCore,
        oneCore / cpu(results, Programs.FLOOR_ONE_CORE),
        wall(results, Programs.LOGDIFF_ONE_CORE) / wall,
        2 * wall(results, Programs.LOGDIFF_ONE_CORE) / wall(results, Programs.LOGDIFF_TWICE),
        wall(results, Programs.DUMP) / wall,
        peakMib(results, Programs.LOGDIFF));
    if (results.containsKey(Programs.BESIDE)) {
      addBeside(workload, bytes, results);
    }
    if (workload.hasOutage()) {
      addOutage(workload, bytes, results);
    }
    double check = wall(results, Programs.CHECK);
    double md5sum = wall(results, Programs.MD5SUM_OF_ONE);
    double checkOneCore = cpu(results, Programs.CHECK_ONE_CORE);
    line(
        checked,
        workload,
        checkedBytes / GIB,
        check,
        checkOneCore,
        checkOneCore / cpu(results, Programs.CHECK_FLOOR),
        wall(results, Programs.CHECK_ONE_CORE) / check,
        wall(results, Programs.CHECK_DUMP) / check,
        peakMib(results, Programs.CHECK),
        check / md5sum,
        wall(results, Programs.START) / md5sum,
        wall(results, Programs.TXNS) / md5sum);
  }

  private void addOutage(Workload workload, long bytes, Map<String, List<Measurement>> results) {
    double bare = cpu(results, Programs.LOGDIFF);
    double stated = cpu(results, Programs.STATED);
    double correct = cpu(results, Programs.CORRECT);
    double json = cpu(results, Programs.LOGDIFF_JSON);
    line(
        outages,
        workload,
        bytes / MIB,
        bare,
        stated,
        correct,
        json,
        cpu(results, Programs.DUMP_AND_DIFF),
        bare / stated,
        stated / correct,
        json / bare,
        peakMib(results, Programs.LOGDIFF));
  }

  private void addBeside(Workload workload, long bytes, Map<String, List<Measurement>> results) {
    if (beside.isEmpty()) {
      header(
          beside,
          "shape",
          "GiB",
          "this build, s",
          "the other, s",
          "times as fast",
          "this build, CPU s",
          "the other, CPU s",
          "this build, peak MiB",
          "the other, peak MiB");
    }
    line(
        beside,
        workload,
        bytes / GIB,
        wall(results, Programs.LOGDIFF),
        wall(results, Programs.BESIDE),
        wall(results, Programs.BESIDE) / wall(results, Programs.LOGDIFF),
        cpu(results, Programs.LOGDIFF),
        cpu(results, Programs.BESIDE),
        peakMib(results, Programs.LOGDIFF),
        peakMib(results, Programs.BESIDE));
  }

  /**
   * A segment shown record by record.
   *
   * @param bytes of it
   */
  void addShown(Workload workload, long bytes, Map<String, List<Measurement>> results) {
    double wall = wall(results, Programs.INSPECT);
    line(
        shown,
        workload,
        bytes / GIB,
        wall,
        wall(results, Programs.INSPECT_DUMP) / wall,
        wall(results, Programs.INSPECT_DUMP) / wall(results, Programs.EXPORT),
        peakMib(results, Programs.INSPECT));
  }

  /** A partition listed and searched. */
  void addListed(Workload workload, Map<String, List<Measurement>> results) {
    double comparison = cpu(results, Programs.LIST_COMPARISON);
    line(
        listed,
        workload,
        cpu(results, Programs.LIST_RECORDS) / cpu(results, Programs.LIST_RECORDS_DUMP),
        cpu(results, Programs.LIST_BATCHES) / cpu(results, Programs.LIST_BATCHES_DUMP),
        cpu(results, Programs.LIST_SHELL) / comparison,
        cpu(results, Programs.LIST_ABSENT_KEY) / comparison,
        cpu(results, Programs.LIST_PRESENT_KEY) / comparison,
        cpu(results, Programs.LIST_RISK) / comparison);
  }

  private static void line(StringBuilder table, Workload workload, double... numbers) {
    table.append("| ").append(workload);
    for (double number : numbers) {
      table.append(Double.isFinite(number) ? String.format(Locale.ROOT, " | %.2f", number) : " | ");
    }
    table.append(" |\n");
  }

  private static double wall(Map<String, List<Measurement>> results, String program) {
    return median(results, program, Measurement::wallSeconds);
  }

  private static double cpu(Map<String, List<Measurement>> results, String program) {
    return median(results, program, Measurement::cpuSeconds);
  }

  private static double peakMib(Map<String, List<Measurement>> results, String program) {
    return median(results, program, run -> run.peakBytes() / MIB);
  }

  private static double median(
      Map<String, List<Measurement>> results, String program, ToDoubleFunction<Measurement> of) {
    List<Measurement> runs = results.getOrDefault(program, List.of());
    return runs.isEmpty() ? Double.NaN : Measurement.median(runs, of);
  }

  @Override
  public String toString() {
    return String.join("\n", compared, outages, checked, shown, listed, beside);
  }
}
