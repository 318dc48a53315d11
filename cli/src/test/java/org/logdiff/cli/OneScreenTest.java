package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;
import tools.jackson.databind.ObjectMapper;

/** How much is printed by default, and with --plan, --verbose and --quiet. */
class OneScreenTest {
  private static final String CAPTURED = "samples/captured/";

  @TempDir Path folder;

  static List<String> samples() throws IOException {
    try (Stream<Path> all = Files.list(Path.of(CAPTURED))) {
      return all.filter(sample -> Files.isDirectory(sample.resolve("kafka2")))
          .map(sample -> sample.getFileName().toString())
          .sorted()
          .toList();
    }
  }

  /** On a terminal of 80 columns. */
  @ParameterizedTest
  @MethodSource("samples")
  @Tag(Effort.SLOW)
  void theComparisonFitsAScreen(String sample) throws IOException {
    Path json = folder.resolve("report.json");
    String text = run(TestConsole.screen(), "", sample, "--json", json.toString());
    int findings = 0;
    for (var partition : new ObjectMapper().readTree(json.toFile()).get("partitions")) {
      findings += partition.get("findings").size();
    }
    long lines = text.lines().count();
    assertTrue(
        lines
            <= (findings == 0
                ? 5
                : findings == 1 ? (text.contains("  Missing on ") ? 24 : 30) : 40),
        text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"healthy", "healthy-after-outage", "healthy-transactions-tv2"})
  @Tag(Effort.SLOW)
  void everyCommandTellsOfAHealthyClusterInFiveLines(String sample) {
    for (String command : List.of("start", "check", "risk")) {
      String text = run(TestConsole.screen(), command, sample);
      // A green start has two more lines, which say what was established.
      assertTrue(linesBesidesListeners(text) <= (command.equals("start") ? 7 : 5), text);
    }
    TestConsole alone = TestConsole.screen();
    assertEquals(0, Program.run(alone.console, "start", CAPTURED + sample + "/kafka1"));
    assertTrue(
        linesBesidesListeners(alone.out()) <= 5 && alone.out().contains("--beside"), alone::out);
  }

  /** A green answer of start has one more line, which says what no start is checked for. */
  private static long linesBesidesListeners(String text) {
    return text.lines().filter(line -> !line.startsWith("  Not examined: listeners")).count();
  }

  @ParameterizedTest
  @CsvSource({
    "'', lost-abort-marker-tv2-killed",
    "risk, behind",
    "check, stuck-lso-tv2-killed",
    "start, unclean-election"
  })
  @Tag(Effort.SLOW)
  void eachOptionShowsMore(String command, String sample) {
    List<String> quiet = run(TestConsole.pipe(), command, sample, "--quiet").lines().toList();
    String screen = run(TestConsole.pipe(), command, sample);
    String plan = run(TestConsole.pipe(), command, sample, "--plan");
    String verbose = run(TestConsole.pipe(), command, sample, "--verbose");
    assertEquals(command.equals("start") ? 3 : 1, quiet.size(), quiet.toString());
    for (String text : List.of(screen, plan, verbose)) {
      assertTrue(text.startsWith(quiet.get(0) + "\n"), text);
    }
    assertTrue(screen.length() < plan.length() && plan.length() < verbose.length());
    assertFalse(screen.contains("kafka-configs.sh"), screen);
    assertFalse(verbose.matches("(?s).*\\b(law [A-Z]|section \\d|5\\.\\d [a-z])\\b.*"), verbose);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--quiet", "--color=never", "--plan", "--verbose"})
  void whatLeavesTheVerdictOpenIsNeverHidden(String option) {
    TestConsole test = TestConsole.pipe();
    String healthy = CAPTURED + "healthy/";
    assertEquals(
        3,
        Program.run(
            test.console,
            healthy + "kafka1",
            healthy + "kafka2",
            "-p",
            "foo-0",
            "--require-all-replicas",
            option));
    assertTrue(test.out().contains("was not compared"), test::out);
    assertTrue(test.out().contains("a fault may hide there"), test::out);
    assertTrue(test.out().contains("all are required"), test::out);
  }

  @Test
  @Tag(Effort.SLOW)
  void manyKindsOfFaultFitATallScreenAndKeepTheNumbersOfTheirSteps() throws IOException {
    Path cluster = Samples.named("skipped-markers").copyTo(folder.resolve("cluster")).directory();
    List<String> others =
        List.of(
            "two-late-replicas",
            "unclean-election",
            "vanished-abort-tv2-killed-cleaned",
            "tombstone-gone-before-catch-up");
    for (String name : others) {
      for (Path broker : Samples.named(name).copyTo(folder.resolve(name)).brokers()) {
        Files.move(
            broker.resolve("foo-0"), cluster.resolve(broker.getFileName()).resolve(name + "-0"));
      }
    }
    String logDirs = cluster.resolve("kafka").toString();
    TestConsole screen = TestConsole.screen();
    TestConsole plan = TestConsole.pipe();

    Program.run(
        screen.console, logDirs + 1, logDirs + 2, logDirs + 3, "--ignore-ids", "--cannot-answer");
    Program.run(
        plan.console,
        logDirs + 1,
        logDirs + 2,
        logDirs + 3,
        "--ignore-ids",
        "--cannot-answer",
        "--plan");

    assertTrue(screen.out().lines().count() <= 40, screen::out);
    for (String kept :
        List.of(
            "marker-lost-on-all-replicas",
            "possibly-committed-tail",
            "Do not start",
            "Do not abort",
            "Finish the repair")) {
      assertTrue(screen.out().contains(kept), screen::out);
    }
    assertEquals(stepNumbers(plan.out()), stepNumbers(screen.out()), screen::out);
  }

  private static List<Integer> stepNumbers(String text) {
    return Pattern.compile("(?m)^  (?:(\\d+)-)?(\\d+)\\. ")
        .matcher(text)
        .results()
        .flatMap(step ->
            IntStream.rangeClosed(
                    Integer.parseInt(Objects.requireNonNullElse(step.group(1), step.group(2))),
                    Integer.parseInt(step.group(2)))
                .boxed())
        .toList();
  }

  @Test
  void aPipeGetsTheSameWordsUnwrapped() {
    String piped = run(TestConsole.pipe(), "", "lost-tombstone", "--plan");
    String wrapped = run(TestConsole.screen(), "", "lost-tombstone", "--plan");
    assertFalse(piped.contains("\\\n"), piped);
    assertTrue(piped.lines().count() < wrapped.lines().count());
    assertEquals(
        piped.replaceAll("\\s+", " "), wrapped.replace("\\\n", "").replaceAll("\\s+", " "));
  }

  @ParameterizedTest
  @ValueSource(strings = {"two-late-replicas", "lost-in-streams-changelog"})
  @Tag(Effort.SLOW)
  void severalFindingsAreMutedByTheFileThatTheProofNames(String sample) throws IOException {
    Path known = folder.resolve("known");
    String screen = run(TestConsole.pipe(), "", sample, "--json", known.toString());
    String proof = run(TestConsole.pipe(), "", sample, "--verbose");
    assertTrue(proof.contains("save them with --json FILE"), proof);
    assertFalse(screen.matches("(?s).*\\b[0-9a-f]{24}\\b.*"), screen);
    String text = run(TestConsole.pipe(), "", sample, "--known", known.toString());
    assertTrue(text.startsWith("Verdict: no new findings."), text);
  }

  @Test
  void quietContradictsTheOthers() {
    TestConsole test = TestConsole.pipe();
    assertEquals(2, Program.run(test.console, "check", CAPTURED + "healthy/kafka1", "-q", "-v"));
    assertTrue(test.err().contains("--quiet cannot be combined with --verbose"), test::err);
  }

  private static String run(TestConsole test, String command, String sample, String... options) {
    List<String> words = new ArrayList<>(command.isEmpty() ? List.of() : List.of(command));
    Samples.named(sample).brokers().forEach(broker -> words.add(broker.toString()));
    words.addAll(List.of(options));
    Program.run(test.console, words.toArray(String[]::new));
    return test.out();
  }
}
