package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What several commands take means the same in each. */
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
            "clean --at 2027-01-01 " + SAMPLE + "kafka1 ")) {
      assertEquals(run(command + "-p foo-0"), run(command + spelling), command);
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
  void aReportWithoutFindingsHidesNone() throws IOException {
    String healthy = run(BROKERS + " -p __consumer_offsets-0").out;
    Run again = run(BROKERS + " --known " + Files.writeString(folder.resolve("report"), healthy));
    assertEquals(1, again.status);
    assertTrue(again.err.contains("has no fingerprints"), again.err);
  }
}
