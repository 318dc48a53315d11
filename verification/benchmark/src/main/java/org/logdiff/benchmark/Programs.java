package org.logdiff.benchmark;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** What is run on a pair of replicas: logdiff, and what it is held against. */
final class Programs {
  /** Kafka's dump tool takes so long that it is not run again and again. */
  private static final int DUMP_RUNS = 1;

  static final String LOGDIFF = "logdiff";
  static final String LOGDIFF_ONE_CORE = "logdiff, one core";
  static final String LOGDIFF_TWICE = "logdiff, one on each of two cores";
  static final String FLOOR_ONE_CORE = "floor, one core";
  static final String CMP = "cmp";
  static final String DUMP = "Kafka's dump of both";

  /** Of the second replica alone. */
  static final String CHECK = "logdiff check, one replica";

  static final String CHECK_ONE_CORE = "logdiff check, one replica, one core";
  static final String CHECK_FLOOR = "floor, the same replica, one core";
  static final String CHECK_DUMP = "Kafka's dump of one";

  /** Of one segment. */
  static final String INSPECT = "logdiff inspect --json";

  static final String EXPORT = "logdiff export";

  static final String INSPECT_DUMP = "Kafka's dump --print-data-log";

  private final Path root;
  private final String classPath;
  private final String java;
  private final String logdiffOptions;

  /**
   * @param root of the checkout
   * @param classPath of this program, with Kafka's jars
   * @param logdiffOptions options of the JVM that logdiff runs in
   */
  Programs(Path root, String classPath, String logdiffOptions) {
    this.root = root;
    this.classPath = classPath;
    this.logdiffOptions = logdiffOptions;
    java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
  }

  /** All that is measured on each pair of replicas. */
  List<Program> on(Replicas replicas) throws IOException {
    Program compare =
        logdiff(LOGDIFF, replicas.broker(1).toString(), replicas.broker(2).toString());
    Program check = logdiff(CHECK, "check", replicas.broker(2).toString());
    List<Program> programs = new ArrayList<>();
    programs.add(compare);
    programs.add(compare.onOneCore(LOGDIFF_ONE_CORE));
    programs.add(compare.twiceAtOnce(LOGDIFF_TWICE));
    programs.add(floor(FLOOR_ONE_CORE, replicas.logs()).onOneCore(FLOOR_ONE_CORE));
    programs.add(check);
    programs.add(check.onOneCore(CHECK_ONE_CORE));
    programs.add(floor(CHECK_FLOOR, replicas.logs(2)).onOneCore(CHECK_FLOOR));
    programs.add(dump(CHECK_DUMP, replicas.logs(2), "--deep-iteration"));
    programs.add(
        logdiff("logdiff check --quick", "check", "--quick", replicas.broker(2).toString()));
    programs.add(cmp(replicas));
    programs.add(
        Program.shell(
            "sha256sum", "sha256sum -- " + Replicas.joined(replicas.logs(), " ") + " >/dev/null"));
    programs.add(dump(DUMP, replicas.logs(), "--deep-iteration"));
    return programs;
  }

  /** What shows each record, on one segment. */
  List<Program> showing(Path log) {
    return List.of(
        logdiff(INSPECT, "inspect", "--json", "-", "--show-keys", "--show-values", log.toString()),
        logdiff("logdiff inspect --tail 1", "inspect", "--tail", "1", log.toString()),
        logdiff(EXPORT, "export", "--isolation", "read_uncommitted", log.toString()),
        dump(INSPECT_DUMP, List.of(log), "--print-data-log"));
  }

  /** How long it takes before anything is done. */
  List<Program> starting(Path sample) {
    return List.of(
        logdiff("logdiff --version", "--version"),
        logdiff(
            "logdiff, sample lost-tombstone",
            sample.resolve("kafka1").toString(),
            sample.resolve("kafka2").toString()));
  }

  private Program logdiff(String name, String... arguments) {
    List<String> words = new ArrayList<>(List.of(root.resolve("bin/logdiff").toString()));
    words.addAll(List.of(arguments));
    Map<String, String> environment =
        logdiffOptions.isEmpty() ? Map.of() : Map.of("LOGDIFF_OPTS", logdiffOptions);
    return new Program(name, words, environment, Integer.MAX_VALUE);
  }

  private Program floor(String name, List<Path> logs) {
    return java(name, List.of(Floor.class.getName()), logs.stream().map(Path::toString).toList());
  }

  private Program dump(String name, List<Path> logs, String option) {
    return java(
            name,
            List.of("org.apache.kafka.tools.DumpLogSegments", option, "--files"),
            List.of(Replicas.joined(logs, ",")))
        .atMost(DUMP_RUNS);
  }

  private Program java(String name, List<String> words, List<String> more) {
    List<String> all = new ArrayList<>(List.of(java, "-Xmx512m", "-cp", classPath));
    all.addAll(words);
    all.addAll(more);
    return new Program(name, all, Map.of(), Integer.MAX_VALUE);
  }

  /** Of files of the same name, as if the replicas were equal; it stops where they differ. */
  private static Program cmp(Replicas replicas) throws IOException {
    StringBuilder command = new StringBuilder();
    for (Path log : replicas.logs(1)) {
      Path other = replicas.broker(2).resolve(replicas.broker(1).relativize(log));
      command.append("cmp -s -- ").append(log).append(' ').append(other).append("; ");
    }
    return Program.shell(CMP, command.toString());
  }
}
