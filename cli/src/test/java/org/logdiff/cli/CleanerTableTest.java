package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.analysis.diagnosis.cleaner.Fate;
import org.logdiff.cli.output.json.Names;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The cleaners' table, against what the captures recorded. ForecastOracleTest has the future. */
@Tag(Effort.SLOW)
class CleanerTableTest {
  private static final String LOST = "samples/captured/lost-tombstone";

  @TempDir Path folder;

  private static String run(int status, String line, String... more) {
    TestConsole test = TestConsole.pipe();
    assertEquals(
        status,
        Program.run(
            test.console,
            Stream.concat(Stream.of(line.split(" ", -1)), Stream.of(more)).toArray(String[]::new)),
        test::err);
    return test.err() + test.out();
  }

  private static void assertHas(String pattern, String text) {
    assertTrue(Pattern.compile(pattern).matcher(text).find(), text);
  }

  static Stream<Sample> losses() {
    return Samples.all().stream()
        .filter(sample ->
            sample.name().matches("(lost-(tombstone|abort|commit)|stuck|last-surv|two-late).*"))
        .filter(sample -> Files.isDirectory(sample.broker("kafka1").resolve("foo-0")));
  }

  @ParameterizedTest
  @MethodSource("losses")
  void aBrokerNeverReceivedOnlyWhatItReallyMissed(Sample sample) throws IOException {
    JsonNode table = JsonRun.of("clean", sample.directory(), "-p", "foo-0", "--records");
    JsonNode truths = new ObjectMapper().readTree(sample.truthJson().toFile()).get("findings");
    assertFalse(table.get("sections").isEmpty());
    for (JsonNode row : table.findParents("lost")) {
      for (int i = 0; row.get("lost").asBoolean() && i < row.get("cells").size(); i++) {
        boolean hasMissed = false;
        for (JsonNode truth : truths) {
          long offset = truth.path("offset").asLong();
          hasMissed |=
              table
                      .get("replicas")
                      .get(i)
                      .get("name")
                      .asString()
                      .equals("kafka" + truth.get("broker"))
                  && row.get("firstOffset").asLong() <= offset
                  && offset <= row.get("lastOffset").asLong();
        }
        String fate = row.get("cells").get(i).get("fate").asString();
        assertEquals(
            hasMissed,
            Set.of("never-received", "received-empty", "beyond-log-end").contains(fate),
            row::toString);
      }
    }
  }

  @Test
  void theShellShowsTheSameTable() {
    String text = run(1, "clean " + LOST);
    // The hints of the shell name its own commands.
    String inShell = run(1, "shell " + LOST + " -p foo-0 -c clean");
    assertEquals(table(text), table(inShell));
    String why = run(0, "shell " + LOST + " -p foo-0 -c", "why 1");
    assertTrue(inShell.startsWith(why.substring(0, why.indexOf("The comparison")).strip()), why);
  }

  private static String table(String text) {
    return text.substring(text.indexOf("  record  "), text.indexOf("The files do not confirm"));
  }

  @Test
  void manyLossesGetOneExample() throws IOException {
    ManyFindingsTest.write(folder, "foo-0", 500);
    JsonNode table = JsonRun.of("clean", folder);
    assertEquals(1, table.get("sections").size());
    assertTrue(table.get("moreLosses").asBoolean());
    assertEquals(5, JsonRun.of("clean", folder, "--records", "--limit", 10).get("sections").size());
    assertEquals(
        321,
        JsonRun.of("clean", folder, "--explain", 321)
            .at("/sections/0/rows/0/firstOffset")
            .asLong());
  }

  @Test
  void aCandidateOffsetIsShownWithItsLoss() throws IOException {
    JsonNode sections = JsonRun.of("clean", LOST, "--explain", 6).get("sections");
    assertEquals("absent", sections.at("/0/rows/0/cells/1/fate").asString());
    assertEquals("lost-tombstone", sections.at("/1/finding").asString());
    String why = run(0, "shell " + LOST + " -p foo-0 -c", "why 6");
    assertHas("No replica has a record at offset 6", why);
    assertFalse(why.contains("Absent"), why);
  }

  @Test
  void theKeyIsNamedAsFarAsItIsAskedFor() {
    String hidden = run(1, "clean " + LOST);
    assertFalse(hidden.contains("user-17"), hidden);
    assertHas("Key: hidden", hidden);
    assertHas("Key: \"user-17\"", run(1, "clean -k " + LOST));
    assertHas("Key: \"size\"", run(1, "clean -k --explain 2 " + LOST));
    assertHas("Offset 1, key \"user-17\"", run(0, "clean --key user-17 " + LOST + "/kafka2"));
    String pass = "clean --suppose-pass --records " + LOST + "/kafka2";
    assertHas("4 key \"color\", kept", run(0, pass, "-k"));
    assertFalse(run(0, pass).contains("color"));
  }

  @Test
  void aKeyChoosesItsRecordsAndItsLoss() throws IOException {
    String other = run(1, "clean --key size " + LOST);
    assertHas("Key: \"size\"", other);
    assertFalse(other.contains("Finding"), other);
    assertHas("has no record of this key", run(2, "clean --key nobody " + LOST + "/kafka2"));
    assertHas("give only one of them", run(2, "clean --key size --explain 2 " + LOST));

    ManyFindingsTest.write(folder, "foo-0", 500);
    JsonNode rows = JsonRun.of("clean", folder, "--explain", 321).get("sections");
    Matcher key =
        Pattern.compile("Key: \"(.+?)\"").matcher(run(1, "clean -k --explain 321 " + folder));
    assertTrue(key.find());
    assertEquals(rows, JsonRun.of("clean", folder, "--key", key.group(1)).get("sections"));
  }

  @Test
  void theCommandThatKeyAdvisesShowsTheLoss() {
    TestConsole test = TestConsole.pipe();
    Program.run(test.console, "key", "user-17", LOST, "-k");
    Matcher advice = Pattern.compile("logdiff clean .* (-p \\S+ --key \\S+)").matcher(test.out());
    assertTrue(advice.find(), test::out);
    assertHas("value at 1", run(1, "clean " + LOST + " " + advice.group(1)));
  }

  @Test
  void retentionMeansThatNothingIsKeptForEver() {
    String text =
        run(
            1,
            "clean "
                + LOST
                + " --config cleanup.policy=compact,delete --config retention.ms=3000000000000");
    assertHas("Kept until retention", text);
    assertFalse(text.contains("for ever"), text);
  }

  @Test
  void aLostSegmentIsNotCalledCompaction() throws IOException {
    Sample copy = Samples.named("lost-tombstone").copyTo(folder);
    Files.write(copy.broker("kafka1").resolve("foo-0/00000000000000000000.log"), new byte[0]);
    assertEquals(
        "unknown",
        JsonRun.of("clean", copy.broker("kafka1"), copy.broker("kafka3"), "--explain", 2)
            .at("/sections/0/rows/0/cells/0/fate")
            .asString());
  }

  @Test
  void aSupposedPassListsDecisionsWhereNoneIsDue() {
    assertHas("add --suppose-pass", run(0, "clean " + LOST + "/kafka1 --records"));
    assertHas(
        "1 kept: the latest value", run(0, "clean " + LOST + "/kafka2 --records --suppose-pass"));
    assertHas("give only one broker", run(2, "clean " + LOST + " --passes 2"));
  }

  @Test
  void theManualListsEachFate() throws IOException {
    String page = Files.readString(Path.of("docs/reference/clean.md"));
    for (Fate fate : Fate.values()) {
      assertTrue(page.contains("`" + Names.hyphenated(fate) + "`"), fate.name());
    }
  }
}
