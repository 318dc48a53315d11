package org.logdiff.benchmark;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What to measure.
 *
 * @param root of the checkout
 * @param directory where replicas are generated, each set in a folder of the workload's name; what
 *     is there already is used
 * @param scale 1 for the sizes in {@link Workload}
 * @param scales of those workloads that have one of their own
 * @param runs of each program
 * @param programs only those whose name starts with one of these; empty for all
 * @param keeps whether the replicas stay
 * @param isCold whether the logs are evicted from the page cache before each run
 * @param logdiffOptions for the JVM of logdiff
 * @param beside the launcher of another build, whose comparison is measured in turn with this one's
 */
record BenchmarkOptions(
    Path root,
    Path directory,
    List<Workload> workloads,
    double scale,
    Map<Workload, Double> scales,
    int runs,
    List<String> programs,
    boolean keeps,
    boolean isCold,
    String logdiffOptions,
    Optional<Path> beside) {

  /**
   * Reads arguments; the first is the root of the checkout, the second the directory.
   *
   * @throws IllegalArgumentException if they are wrong
   */
  static BenchmarkOptions of(String... arguments) {
    if (arguments.length < 2 || arguments[1].startsWith("--")) {
      throw new IllegalArgumentException("name a directory to generate replicas in");
    }
    List<Workload> workloads = List.of(Workload.values());
    List<String> programs = List.of();
    double scale = 1;
    Map<Workload, Double> scales = new EnumMap<>(Workload.class);
    int runs = 3;
    boolean keeps = false;
    boolean isCold = false;
    String logdiffOptions = "";
    Optional<Path> beside = Optional.empty();
    for (int i = 2; i < arguments.length; i++) {
      String name = arguments[i];
      if (name.equals("--keep")) {
        keeps = true;
        continue;
      }
      if (name.equals("--cold")) {
        isCold = true;
        continue;
      }
      if (i + 1 == arguments.length) {
        throw new IllegalArgumentException(name + ": no such option, or no value");
      }
      String value = arguments[++i];
      switch (name) {
        case "--shapes" ->
            workloads = Arrays.stream(value.split(",")).map(Workload::named).toList();
        case "--programs" -> programs = List.of(value.split(","));
        case "--scale" -> {
          for (String word : value.split(",")) {
            String[] ofOne = word.split("=", 2);
            if (ofOne.length == 1) {
              scale = Double.parseDouble(word);
            } else {
              scales.put(Workload.named(ofOne[0]), Double.parseDouble(ofOne[1]));
            }
          }
        }
        case "--runs" -> runs = Integer.parseInt(value);
        case "--logdiff-opts" -> logdiffOptions = value;
        case "--beside" -> beside = Optional.of(launcher(value));
        default -> throw new IllegalArgumentException(name + ": no such option");
      }
    }
    if (scale <= 0 || scales.values().stream().anyMatch(own -> own <= 0) || runs < 1) {
      throw new IllegalArgumentException("wanted: a scale above 0 and at least one run");
    }
    return new BenchmarkOptions(
        Path.of(arguments[0]).toAbsolutePath(),
        Path.of(arguments[1]).toAbsolutePath(),
        workloads,
        scale,
        scales,
        runs,
        programs,
        keeps,
        isCold,
        logdiffOptions,
        beside);
  }

  private static Path launcher(String name) {
    Path path = Path.of(name).toAbsolutePath();
    if (!Files.isRegularFile(path) || !Files.isExecutable(path)) {
      throw new IllegalArgumentException(name + ": no program; name another build's bin/logdiff");
    }
    return path;
  }

  double scaleOf(Workload workload) {
    return scales.getOrDefault(workload, scale);
  }

  boolean wants(Program program) {
    return programs.isEmpty() || programs.stream().anyMatch(program.name()::startsWith);
  }
}
