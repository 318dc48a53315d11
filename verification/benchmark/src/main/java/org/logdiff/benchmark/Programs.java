package org.logdiff.benchmark;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What is run on replicas: logdiff, and what it is held against. */
final class Programs {
  /** Kafka's dump tool takes so long that it is not run again and again. */
  private static final int DUMP_RUNS = 1;

  static final String LOGDIFF = "comparison";
  static final String BESIDE = "comparison by the other build";
  static final String LOGDIFF_ONE_CORE = "one core, comparison";
  static final String LOGDIFF_TWICE = "two comparisons, one on each core";
  static final String FLOOR_ONE_CORE = "floor, one core";
  static final String LOGDIFF_JSON = "JSON of the comparison";
  static final String CMP = "cmp";
  static final String MD5SUM = "md5sum";
  static final String DUMP = "Kafka's dump of all";

  /** Only after an outage of broker 2. */
  static final String STATED = "stated comparison";

  static final String CORRECT = "correct brokers alone";
  static final String DUMP_AND_DIFF = "dump and diff";

  /** Of the second replica alone. */
  static final String CHECK = "check of one replica";

  static final String CHECK_ONE_CORE = "one core, check of one replica";
  static final String CHECK_FLOOR = "floor, the same replica, one core";
  static final String CHECK_DUMP = "Kafka's dump of one";

  static final String START = "start of one broker";
  static final String TXNS = "txns of one broker";
  static final String MD5SUM_OF_ONE = "md5sum of one broker";

  /** Of one segment. */
  static final String INSPECT = "inspect --json";

  static final String EXPORT = "export";

  static final String INSPECT_DUMP = "Kafka's dump --print-data-log";

  /** Of one partition. */
  static final String LIST_RECORDS = "listing: inspect -k";

  static final String LIST_RECORDS_DUMP = "listing: Kafka's dump --deep-iteration";
  static final String LIST_BATCHES = "listing: inspect --batches";
  static final String LIST_BATCHES_DUMP = "listing: Kafka's dump";
  static final String LIST_COMPARISON = "listing: comparison";
  static final String LIST_SHELL = "listing: the shell's batches";
  static final String LIST_ABSENT_KEY = "listing: key, absent";
  static final String LIST_PRESENT_KEY = "listing: key, present";
  static final String LIST_RISK = "listing: risk";

  private final Path root;
  private final String classPath;
  private final String java;
  private final String logdiffOptions;
  private final Optional<Path> beside;

  /**
   * @param root of the checkout
   * @param classPath of this program, with Kafka's jars
   * @param logdiffOptions options of the JVM that logdiff runs in
   * @param beside the launcher of another build
   */
  Programs(Path root, String classPath, String logdiffOptions, Optional<Path> beside) {
    this.beside = beside;
    this.root = root;
    this.classPath = classPath;
    this.logdiffOptions = logdiffOptions;
    java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
  }

  /** All that is measured on each set of replicas. */
  List<Program> on(Replicas replicas) throws IOException {
    String[] brokers = replicas.brokers().stream().map(Path::toString).toArray(String[]::new);
    Program compare = logdiff(LOGDIFF, brokers);
    Program check = logdiff(CHECK, "check", replicas.broker(2).toString());
    List<Program> programs = new ArrayList<>();
    programs.add(compare);
    beside.ifPresent(launcher -> programs.add(logdiff(launcher, BESIDE, brokers)));
    programs.add(
        logdiff(
            LOGDIFF_JSON,
            Stream.concat(Stream.of(brokers), Stream.of("--json", "-")).toArray(String[]::new)));
    programs.add(
        logdiff(
            "incident document",
            Stream.concat(Stream.of(brokers), Stream.of("--incident", "-"))
                .toArray(String[]::new)));
    programs.add(compare.onOneCore(LOGDIFF_ONE_CORE));
    programs.add(compare.twiceAtOnce(LOGDIFF_TWICE));
    programs.add(floor(FLOOR_ONE_CORE, replicas.logs()).onOneCore(FLOOR_ONE_CORE));
    programs.add(check);
    programs.add(check.onOneCore(CHECK_ONE_CORE));
    programs.add(floor(CHECK_FLOOR, replicas.logs(2)).onOneCore(CHECK_FLOOR));
    programs.add(dump(CHECK_DUMP, replicas.logs(2), "--deep-iteration"));
    programs.add(logdiff("quick check", "check", "--quick", replicas.broker(2).toString()));
    programs.add(logdiff(START, "start", replicas.broker(2).toString()));
    programs.add(logdiff(TXNS, "txns", replicas.broker(2).toString()));
    programs.add(
        logdiff("collect of one broker", "collect", replicas.broker(2).toString(), "--to")
            .withTemporaryTarget("slim"));
    programs.add(md5sum(MD5SUM_OF_ONE, replicas.broker(2).toString()));
    programs.add(cmp(replicas));
    programs.add(md5sum(MD5SUM, brokers));
    programs.add(dump(DUMP, replicas.logs(), "--deep-iteration"));
    return programs;
  }

  /** The commands on a tiny partition, whose cost is that of the internal topics. */
  List<Program> onOnePartition(Replicas replicas) {
    String all = replicas.directory().toString();
    String one = replicas.broker(2).toString();
    List<Program> programs = new ArrayList<>();
    for (String command : List.of("compare", "risk", "txns", "check", "clean")) {
      programs.add(logdiff("foo-0: " + command, command, all, "-p", "foo-0"));
    }
    beside.ifPresent(launcher ->
        programs.add(
            logdiff(launcher, "foo-0: compare, other build", "compare", all, "-p", "foo-0")));
    programs.add(logdiff("foo-0: key", "key", "key-0", all, "-p", "foo-0"));
    for (String command : List.of("usage", "inspect", "export")) {
      programs.add(logdiff("foo-0: " + command, command, one, "-p", "foo-0"));
    }
    programs.add(
        logdiff("foo-0: collect", "collect", one, "-p", "foo-0", "--to")
            .withTemporaryTarget("slim"));
    programs.add(
        logdiff("foo-0: salvage", "salvage", one, "-p", "foo-0", "--out")
            .withTemporaryTarget("foo-0"));
    return programs;
  }

  /** What is measured besides where broker 2 of three has missed an outage. */
  List<Program> afterOutage(Replicas replicas) {
    String[] brokers = replicas.brokers().stream().map(Path::toString).toArray(String[]::new);
    return List.of(
        logdiff(STATED, brokers[0], brokers[1], brokers[2], "--no-unclean-election", "--away", "2"),
        logdiff(CORRECT, brokers[0], brokers[2]),
        dumpAndDiff(brokers));
  }

  /**
   * The quickest way without logdiff: the records of each replica as text, and their differences.
   * That shows the same lines for a lost tombstone as for a cleaner that is only behind. One
   * argument cannot name all segments of a cluster.
   */
  private Program dumpAndDiff(String[] brokers) {
    String script =
        """
        set -o pipefail
        text=$(mktemp -d) && trap 'rm -r "$text"' EXIT
        for i in 1 2 3; do
          (cd "${!i}" && find . -name '*.log' | sort | xargs -n 2000 bash -c \\
            'IFS=,; "$JAVA" -Xmx512m org.apache.kafka.tools.DumpLogSegments --print-data-log --files "$*"' dump |
            grep -a '^| offset' >"$text/$i") || exit 2
        done
        diff -a "$text/1" "$text/3"
        diff -a "$text/1" "$text/2"
        """;
    List<String> words = new ArrayList<>(List.of("bash", "-c", script, "bash"));
    words.addAll(List.of(brokers));
    return new Program(
        DUMP_AND_DIFF, words, Map.of("JAVA", java, "CLASSPATH", classPath), DUMP_RUNS);
  }

  /** What shows each record, on one segment. */
  List<Program> showing(Path log) {
    return List.of(
        logdiff(INSPECT, "inspect", "--json", "-", "--show-keys", "--show-values", log.toString()),
        logdiff("inspect --tail 1", "inspect", "--tail", "1", log.toString()),
        logdiff(EXPORT, "export", "--isolation", "read_uncommitted", log.toString()),
        dump(INSPECT_DUMP, List.of(log), "--print-data-log"));
  }

  /** What lists or searches the largest partition, on the first replica or on all. */
  List<Program> listing(Replicas replicas) throws IOException {
    Path replica = replicas.largestLog(1).getParent();
    List<Path> logs = replicas.logs(1).stream().filter(log -> log.startsWith(replica)).toList();
    String one = replica.toString();
    String all = replicas.directory().toString();
    String partition = replica.getFileName().toString();
    String key = Replicas.latestKey(replica);
    return Stream.of(
            ofBothBuilds(LIST_RECORDS, "inspect", "-k", one),
            List.of(dump(LIST_RECORDS_DUMP, logs, "--deep-iteration")),
            ofBothBuilds(LIST_BATCHES, "inspect", "--batches", one),
            List.of(dump(LIST_BATCHES_DUMP, logs)),
            ofBothBuilds(LIST_COMPARISON, "compare", all, "-p", partition),
            ofBothBuilds(LIST_SHELL, "shell", all, "-p", partition, "-c", "batches"),
            ofBothBuilds(LIST_ABSENT_KEY, "key", "absent-key", all, "-p", partition),
            ofBothBuilds(LIST_PRESENT_KEY, "key", key, all, "-p", partition),
            ofBothBuilds(LIST_RISK, "risk", all, "-p", partition))
        .flatMap(List::stream)
        .toList();
  }

  private List<Program> ofBothBuilds(String name, String... arguments) {
    return Stream.concat(
            Stream.of(logdiff(name, arguments)),
            beside.map(launcher -> logdiff(launcher, name + ", other build", arguments)).stream())
        .toList();
  }

  /** How long it takes before anything is done. */
  List<Program> starting(Path sample) {
    return List.of(
        new Program("java -version", List.of(java, "-version"), Map.of(), Integer.MAX_VALUE),
        logdiff("logdiff --version", "--version"),
        logdiff(
            "logdiff, the README's comparison",
            sample.resolve("kafka1").toString(),
            sample.resolve("kafka2").toString(),
            sample.resolve("kafka3").toString(),
            "--partition",
            "foo-0"));
  }

  private Program logdiff(String name, String... arguments) {
    return logdiff(root.resolve("bin/logdiff"), name, arguments);
  }

  private Program logdiff(Path launcher, String name, String... arguments) {
    List<String> words = new ArrayList<>(List.of(launcher.toString()));
    words.addAll(List.of(arguments));
    // An archive of classes that is made in the background would take a core from the next run.
    Map<String, String> environment =
        Map.of("LOGDIFF_ARCHIVE", "now", "LOGDIFF_OPTS", logdiffOptions);
    return new Program(name, words, environment, Integer.MAX_VALUE);
  }

  private Program floor(String name, List<Path> logs) {
    return java(name, List.of(Floor.class.getName()), logs.stream().map(Path::toString).toList());
  }

  private Program dump(String name, List<Path> logs, String... options) {
    return java(
            name,
            List.of(
                "org.apache.kafka.tools.DumpLogSegments", "--files", Replicas.joined(logs, ",")),
            List.of(options))
        .atMost(DUMP_RUNS);
  }

  private Program java(String name, List<String> words, List<String> more) {
    List<String> all = new ArrayList<>(List.of(java, "-Xmx512m", "-cp", classPath));
    all.addAll(words);
    all.addAll(more);
    return new Program(name, all, Map.of(), Integer.MAX_VALUE);
  }

  /** Of all logs. A cluster has too many of them to name them in one command. */
  private static Program md5sum(String name, String... brokers) {
    List<String> words = new ArrayList<>(List.of("find"));
    words.addAll(List.of(brokers));
    words.addAll(List.of("-name", "*.log", "-exec", "md5sum", "--", "{}", "+"));
    return new Program(name, words, Map.of(), Integer.MAX_VALUE);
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
