package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** {@code --exclude-topic} with directories and archives. */
class ExcludedTopicsTest {
  private static final String LOST = "samples/captured/lost-abort-marker-tv2-killed";
  private static final String LEFT_OUT = "Left out: foo: the verdict does not cover";

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"compare", "risk"})
  void theFirstScreenNamesTheExcludedTopic(String command) {
    expect(0, LEFT_OUT, command, LOST, "--exclude-topic=f*");
  }

  @Test
  void aTopicInAnArchiveIsExcluded() {
    String zip = folder.resolve("brokers.zip").toString();
    assertEquals(
        0,
        ToolProvider.findFirst("jar")
            .orElseThrow()
            .run(System.out, System.err, "cfM", zip, "-C", LOST, "."));
    expect(0, LEFT_OUT, zip, "--exclude-topic=foo");
  }

  @Test
  void excludingAllThatWasSelectedIsNoSuccess() {
    expect(2, "apart from those of --exclude-topic", LOST, "--exclude-topic=*");
    expect(
        2,
        "apart from those of --exclude-topic",
        "risk",
        LOST,
        "-p",
        "foo-0",
        "--exclude-topic=foo");
  }

  @Test
  void aPatternThatMatchesNothingIsNoted() {
    expect(1, "no topic in the directories matches", LOST, "--exclude-topic=fo", "--verbose");
  }

  @Test
  void excludedInternalTopicsAreStillEvidence() throws IOException {
    JsonNode excluding = JsonRun.of(LOST, "--exclude-topic=__*");
    JsonNode whole = JsonRun.of(LOST);
    assertEquals(1, excluding.path("partitions").size());
    assertEquals(whole.at("/partitions/3"), excluding.at("/partitions/0"));
    assertEquals(whole.path("plan"), excluding.path("plan"));
  }

  @Test
  void theReportIsVerifiedWithTheSameExclusion() {
    String report = folder.resolve("report.json").toString();
    expect(0, LEFT_OUT, LOST, "--exclude-topic=foo", "--json", report);
    expect(0, "--exclude-topic foo", "verify-evidence", report, LOST);
  }

  @Test
  void aRedactedReportHidesTheExcludedTopic() throws IOException {
    String report =
        JsonRun.of(
                LOST,
                "--exclude-topic=foo",
                "--exclude-topic=food*",
                "--redact",
                Files.writeString(folder.resolve("secret"), "q7Lm2Xw9Rk4Tz8Bv1Nc6Hs3Yd5Gp0JaE"),
                "--redact-topics")
            .toString();
    assertTrue(report.contains("does not cover") && !report.contains("foo"), report);
  }

  private static void expect(int status, String sentence, String... words) {
    TestConsole test = TestConsole.pipe();
    assertEquals(status, Program.run(test.console, words), () -> test.out() + test.err());
    assertTrue((test.out() + test.err()).contains(sentence), test.out() + test.err());
  }
}
