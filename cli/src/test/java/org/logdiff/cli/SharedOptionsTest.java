package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;

/** What several commands take means the same in each. */
@Tag(Effort.SLOW)
class SharedOptionsTest {
  private static final String SAMPLE = "samples/captured/lost-tombstone/";
  private static final String BROKERS = "%skafka1 %<skafka2 %<skafka3".formatted(SAMPLE);

  @TempDir Path folder;

  private record Run(int status, String out, String err) {}

  private static Run run(String words) {
    TestConsole test = new TestConsole();
    int status = Program.run(test.console, words.split(" +"));
    return new Run(status, test.out(), test.err());
  }

  @ParameterizedTest
  @ValueSource(strings = {"compare", "diff"})
  void theComparisonHasNames(String name) {
    assertEquals(run(BROKERS + " --markdown -"), run(name + " " + BROKERS + " --markdown -"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"-p foo:0", "--topic foo --partition 0", "-t foo:0", "-p foo:0,0"})
  void aPartitionIsSpeltAsInKafkasTools(String spelling) {
    for (String command :
        List.of(
            BROKERS + " --markdown - ",
            "check " + SAMPLE + "kafka1 ",
            "txns " + SAMPLE + "kafka1 ",
            "inspect " + SAMPLE + "kafka1 ",
            "clean --at 2027-01-01 " + SAMPLE + "kafka1 ")) {
      assertEquals(run(command + "-p foo-0"), run(command + spelling), command);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"-p -keys-0", "--partition=-keys-0", "-t -keys -p 0", "-p -keys:0"})
  void aTopicMayBeginWithAHyphen(String spelling) throws IOException {
    Path partition = Files.createDirectories(folder.resolve("broker/-keys-0"));
    try (Stream<Path> files = Files.list(Path.of(SAMPLE, "kafka1", "foo-0"))) {
      for (Path file : files.toList()) {
        Files.copy(file, partition.resolve(file.getFileName()));
      }
    }
    for (String command : List.of("check", "inspect", "export")) {
      String words = command + " " + partition.getParent();
      Run named = run(words + " " + spelling);
      assertEquals(run(words).status, named.status, named.err);
      assertTrue((named.out + named.err).contains("-keys-0"), named.err);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "-p 0, needs a topic",
    "-t fo* -p 0, not the pattern",
    "-p foo:, is not a partition",
    "-t check, check",
    "--json - --junit -, both --json and --junit to standard output"
  })
  void whatCannotBeMeantIsRefused(String options, String complaint) {
    Run run = run(BROKERS + " " + options);
    assertEquals(2, run.status);
    assertTrue(run.err.contains(complaint) && !run.err.contains("Expected parameter"), run.err);
  }

  @ParameterizedTest
  @CsvSource({"--metrics, # HELP", "--junit, <?xml", "--markdown, **logdiff", "--report, <!"})
  void aDashIsStandardOutput(String option, String beginning) {
    Run run = run(BROKERS + " " + option + " -");
    assertEquals(1, run.status);
    assertTrue(run.out.startsWith(beginning), run.out);
    assertFalse(Files.exists(Path.of("-")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "-p foo-0",
        "--color always",
        "--json -",
        "--junit -",
        "--markdown -",
        "--report -"
      })
  void everyReportIsTakenAsKnown(String form) throws IOException {
    Path report = Files.writeString(folder.resolve("report"), run(BROKERS + " " + form).out);
    Run again = run(BROKERS + " --known " + report);
    assertEquals("", again.err);
    assertEquals(0, again.status);
  }

  @Test
  void oneBrokerIsToldWhatItCanDo() {
    Run run = run(SAMPLE + "kafka1");
    assertEquals(2, run.status);
    assertTrue(
        run.err.contains("logdiff check " + SAMPLE + "kafka1\n")
            && run.err.contains("logdiff start " + SAMPLE + "kafka1\n"),
        run.err);
  }

  @ParameterizedTest
  @CsvSource({
    "risk, last-surviving-tombstone, tombstone-at-risk",
    "check, stuck-lso-gravestone-tv2-killed, lost-",
    "start, unclean-election, conflicting-record"
  })
  void theOtherVerdictsGoToMonitoring(String command, String sample, String id) {
    String words = command + " samples/captured/" + sample;
    Run metrics = run(words + " --metrics - --run-name nightly");
    assertEquals(1, metrics.status);
    assertTrue(
        metrics.out.contains("logdiff_" + command + "_exit_status{run=\"nightly\"} 1\n"),
        metrics.out);
    assertTrue(metrics.out.contains("id=\"" + id), metrics.out);
    String junit = run(words + " --junit -").out;
    assertTrue(junit.contains("<failure") && junit.contains(id), junit);
    String markdown = run(words + " --markdown -").out;
    assertTrue(markdown.startsWith("**logdiff " + command) && markdown.contains(id), markdown);
  }

  @Test
  void aFleetGoesToMonitoring() throws IOException {
    Samples.named("lost-tombstone").copyTo(folder.resolve("fleet"));
    Run run = run("fleet %s/fleet --out %<s/out --metrics -".formatted(folder));
    assertEquals(1, run.status);
    assertTrue(run.out.startsWith("# HELP"), run.out);
    assertTrue(run.out.contains("group=\"lost-tombstone\",id=\"lost-tombstone\"} 1"), run.out);
    assertEquals(1, run("fleet --merge --out %s/out --junit -".formatted(folder)).status);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "--json -", "--junit -", "--markdown -"})
  void aCheckTakesItsOwnReportAsKnown(String form) throws IOException {
    String words = "check samples/captured/stuck-lso-gravestone-tv2-killed/kafka2 ";
    Run first = run(words + form);
    assertEquals(1, first.status);
    Run again = run(words + "--known " + Files.writeString(folder.resolve("report"), first.out));
    assertEquals(0, again.status);
    assertTrue(again.out.contains("--known"), again.out);
  }

  @ParameterizedTest
  @CsvSource({
    "risk, last-surviving-tombstone",
    "risk, last-surviving-marker",
    "check, stuck-lso-gravestone-tv2-killed",
    "start, unclean-election",
    "start, lost-abort-marker-read-tv2-killed"
  })
  void aRedactedReportHasNoNames(String command, String sample) throws IOException {
    String words = command + " samples/captured/" + sample;
    for (String form : List.of("", " --json -", " --metrics -", " --junit -")) {
      Run run = run(words + form + " --redact-topics --redact " + secret());
      assertEquals(run(words).status, run.status, run.err);
      Matcher name =
          Pattern.compile("kafka\\d|foo|samples/|captured|payments|(?<!-)sha256:").matcher(run.out);
      assertFalse(name.find(), () -> run.out.substring(Math.max(0, name.start() - 80), name.end()));
    }
  }

  /** The coordinator's log names topics and ids that the listing does not ask for. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "stuck-lso-tv2-killed/kafka2 -p foo-0",
        "stuck-lso-tv0-killed/kafka2/foo-0",
        "stuck-lso-tv0-killed/kafka2",
        "hanging-on-all/kafka1 -p foo-0",
        "hanging-on-all/kafka1 -p foolish-0",
        "lost-abort-marker-read-tv2-killed --transactional-id payments",
        "lost-abort-marker-read-tv2-killed --transactional-id payments-unknown"
      })
  void redactedTransactionsHaveNoNames(String arguments) throws IOException {
    String words = "txns " + Path.of("samples/captured").toAbsolutePath() + "/" + arguments;
    for (String form : List.of(" --verbose", " --json -")) {
      Run plain = run(words + form);
      Run run = run(words + form + " --redact-topics --redact " + secret());
      assertEquals(plain.status, run.status, run.err);
      assertEquals(plain.out.contains("foo-0"), run.out.matches("(?s).*topic-\\w{8}-0.*"), run.out);
      assertEquals(ofTransactions(plain.out), ofTransactions(run.out));
      Matcher name =
          Pattern.compile("kafka\\d|foo|samples/|captured|payments|(?<!-)sha256:").matcher(run.out);
      assertFalse(name.find(), () -> run.out.substring(Math.max(0, name.start() - 80), name.end()));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "compare, lost-tombstone",
    "check, stuck-lso-gravestone-tv2-killed",
    "start, unclean-election"
  })
  void aRedactedReportIsKnownWithItsSecret(String command, String sample) throws IOException {
    String words = command + " samples/captured/" + sample + " --redact " + secret();
    Path report = Files.writeString(folder.resolve("report"), run(words).out);
    assertEquals(0, run(words + " --known " + report).status);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "--verbose", "--json -", "--junit -", "--markdown -"})
  void aStartWithKnownErrorsIsNotCalledSafe(String form) throws IOException {
    String words = "start samples/starts/stray-directory/kafka2 ";
    Run first = run(words + form);
    assertEquals(1, first.status);
    Run again = run(words + "--known " + Files.writeString(folder.resolve("report"), first.out));
    assertEquals(0, again.status, again.err);
    assertTrue(again.out.startsWith("Broker 2 (kafka2): no new errors."), again.out);
    assertFalse(again.out.contains("What to do"), again.out);
  }

  private static List<String> ofTransactions(String report) {
    return Pattern.compile("(?i)committed|aborted|open|producer(Id\" :)? \\d+")
        .matcher(report.replaceAll("\\s+", " "))
        .results()
        .map(MatchResult::group)
        .toList();
  }

  private Path secret() throws IOException {
    return Files.writeString(folder.resolve("secret"), "0123456789abcdef");
  }

  @Test
  void aReportWithoutFindingsHidesNone() throws IOException {
    String healthy = run(BROKERS + " -p __consumer_offsets-0").out;
    Run again = run(BROKERS + " --known " + Files.writeString(folder.resolve("report"), healthy));
    assertEquals(1, again.status);
    assertTrue(again.err.contains("has no fingerprints"), again.err);
  }
}
