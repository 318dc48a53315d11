package org.logdiff.cli.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.cli.Program;
import org.logdiff.cli.TestConsole;
import org.logdiff.samples.Effort;

/** The verdict and the findings' numbers do not depend on where the user has been. */
class NumberingTest {
  private static final String SAMPLE = "stuck-lso-aborted-tv2-killed";
  private static final String SOUND = "__transaction_state-1";

  @ParameterizedTest
  @ValueSource(strings = {"findings", "markers", "why 1"})
  @Tag(Effort.SLOW)
  void aSoundPartitionDoesNotAnswerForTheCluster(String command, @TempDir Path directory)
      throws IOException {
    String browse = "cd " + SOUND + "; " + command + " > /dev/null; ";
    Path page = directory.resolve("page.html");
    String asked = "findings; findings --json; finding 1";
    assertEquals(
        Sessions.run(SAMPLE, asked).out(), Sessions.run(SAMPLE, browse + "cd /; " + asked).out());
    Sessions.run(SAMPLE, browse + "cd /; export " + page);
    assertTrue(Files.readString(page).contains("<title>logdiff: inconsistent"));
  }

  @Test
  void aNumberMeansTheSameFindingInEveryPartition() {
    assertEquals(
        Sessions.run(SAMPLE, "finding 1"), Sessions.run(SAMPLE, "cd " + SOUND + "; finding 1"));
  }

  @Test
  void browsingGivesNoNumberOfItsOwn() {
    String before = Sessions.run(SAMPLE, "cd foo-0; markers; markers --json").out();
    assertTrue(before.contains("Finding: ") && !before.contains("\"number\""), before);
    String after = Sessions.run(SAMPLE, "findings > /dev/null; cd foo-0; markers").out();
    assertTrue(after.contains("Finding 1: "), after);
  }

  @Test
  void aDiffOfOnePartitionIsSaidToBeOneAndSurvivesBrowsing() {
    Sessions.Result said =
        Sessions.run(SAMPLE, "diff -p " + SOUND + "; cd foo-0; markers; cd /; findings");
    assertTrue(said.err().replace('\n', ' ').contains("compared only " + SOUND), said.err());
    assertFalse(Sessions.run(SAMPLE, "diff; findings").err().contains("compared only"));
  }

  @Test
  void aShellThatWasStartedInAPartitionComparesAllOutsideOfIt() {
    TestConsole test = TestConsole.pipe();
    Program.run(
        test.console,
        "shell",
        Sessions.CAPTURED.resolve(SAMPLE).toString(),
        "-p",
        SOUND,
        "-c",
        "findings; cd /; findings");
    assertTrue(test.out().matches("(?s).*no findings.*INCONSISTENT in foo-0.*"), test.out());
    assertTrue(test.err().contains("You have left " + SOUND), test.err());
  }
}
