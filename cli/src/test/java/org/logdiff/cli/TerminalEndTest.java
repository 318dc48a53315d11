package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;

/** What a person sees last in a terminal. */
class TerminalEndTest {
  @ParameterizedTest
  @CsvSource({
    "compare, lost-tombstone",
    "risk, behind",
    "check, stuck-lso-tv2-killed",
    "start, unclean-election",
    "txns, stuck-lso-tv2-killed"
  })
  @Tag(Effort.SLOW)
  void aTextThatIsTallerThanTheTerminalEndsWithItsVerdict(String command, String sample) {
    String fitting = text(1000, command, sample);
    int lines = (int) fitting.lines().count();
    String scrolled = text(lines, command, sample);

    assertEquals(fitting, text(lines + 1, command, sample));
    assertTrue(scrolled.startsWith(fitting + "\n"), scrolled);
    String verdict = scrolled.substring(fitting.length() + 1);
    assertTrue(fitting.startsWith(verdict) && verdict.endsWith(".\n"), scrolled);
    assertTrue(verdict.lines().count() <= 4, scrolled);
  }

  @Test
  void aWrittenFileIsNamedOnlyInATerminal(@TempDir Path folder) {
    String file = "--incident=" + folder.resolve("incident.json");

    assertEquals(
        "Wrote " + folder.resolve("incident.json") + "\n",
        run(terminal(24), "compare", "lost-tombstone", file).err());
    assertFalse(run(TestConsole.pipe(), "compare", "lost-tombstone", file).err().contains("Wrote"));
  }

  /** Without digits, since risk prints the present time. */
  private static String text(int lines, String command, String sample) {
    return run(terminal(lines), command, sample).out().replaceAll("\\d", "0");
  }

  private static TestConsole terminal(int lines) {
    return new TestConsole(true, Map.of("LINES", Integer.toString(lines)));
  }

  private static TestConsole run(
      TestConsole test, String command, String sample, String... options) {
    List<String> words = new ArrayList<>(List.of(command));
    Samples.named(sample).brokers().forEach(broker -> words.add(broker.toString()));
    words.addAll(List.of(options));
    Program.run(test.console, words.toArray(String[]::new));
    return test;
  }
}
