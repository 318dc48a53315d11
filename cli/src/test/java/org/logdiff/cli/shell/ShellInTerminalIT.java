package org.logdiff.cli.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.cli.console.Printable;
import org.logdiff.samples.Effort;
import tools.jackson.databind.ObjectMapper;

/** Sessions in a real terminal, driven by tmux if it is there. */
@Tag(Effort.EXTERNAL)
@EnabledIf("org.logdiff.cli.shell.Tmux#isThere")
class ShellInTerminalIT {
  private static final String SAMPLE = "lost-abort-marker-tv2-killed-cleaned";
  private static final String PROMPT = "\\S+>";
  private static final String MORE = "-- more .*";
  private static final String QUESTION = "1 note is not saved .* Leave\\? \\[y/N]";
  private static final String NOTE = "it's lost; see #4711 | \\n !!";

  @TempDir Path folder;

  private Tmux shell(String sample, int columns, int rows, String variables) throws IOException {
    Tmux tmux =
        new Tmux(
            folder,
            columns,
            rows,
            "cd %s && env -u XDG_CACHE_HOME HOME=/nonexistent %s %s shell kafka1 kafka2 kafka3"
                .formatted(
                    Sessions.CAPTURED.resolve(sample).toAbsolutePath(),
                    variables,
                    Path.of("bin/logdiff").toAbsolutePath()));
    try {
      tmux.awaitCursorLine("logdiff>");
    } catch (AssertionError e) {
      tmux.close();
      throw e;
    }
    return tmux;
  }

  /** From the list to the lost record, its transaction, its bytes, a note and verified evidence. */
  @ParameterizedTest
  @CsvSource({
    "lost-tombstone-tv2-killed, lost-tombstone, cites no record of a transaction",
    "lost-abort-marker-tv2-killed, lost-abort-marker, COMPLETE_ABORT",
    "lost-commit-marker-tv2-killed, lost-commit-marker, COMPLETE_COMMIT",
    "stuck-lso-tv2-killed, lost-commit-marker, it is open in this log"
  })
  void theWalkFromAFindingToItsEvidenceFitsInto80Columns(
      String sample, String id, String transaction) throws IOException {
    Path file = folder.resolve("ticket.json");
    try (Tmux tmux = shell(sample, 80, 24, "LC_ALL=C.UTF-8")) {
      String findings = shown(tmux, "findings");
      assertTrue(findings.startsWith("Verdict: INCONSISTENT"), findings);
      Matcher listed = Pattern.compile(" 1 foo-0 " + id + " ").matcher(findings);
      assertTrue(listed.find(), findings);
      String finding = shown(tmux, "finding 1");
      Matcher cited =
          Pattern.compile("[Bb]roker 2, offset (\\d+), [\\d,]+ bytes at position").matcher(finding);
      assertTrue(finding.startsWith("error: " + id + " on broker 2") && cited.find(), finding);
      String offset = cited.group(1);
      String txn = shown(tmux, "txn");
      assertTrue(txn.contains(transaction), txn);
      shown(tmux, "set keys; set values");
      String around = shown(tmux, "around " + offset);
      assertTrue(around.matches(".*> " + offset + " _ data _ [0-9:.]{12} .*\"\\w+\".*"), around);
      String hex = shown(tmux, "hex");
      assertTrue(hex.contains("baseOffset") && hex.contains("kafka2/foo-0"), hex);
      shown(tmux, "note " + NOTE);
      tmux.run("exit", QUESTION);
      tmux.run("n", PROMPT);
      assertTrue(tmux.run("export " + file + " 1", PROMPT).contains("with 1 finding and 1 note"));
      String verified = shown(tmux, "verify-evidence " + file);
      assertTrue(verified.startsWith("The report is verified."), verified);
      tmux.endInput(0);
    }
    assertEquals(
        NOTE, new ObjectMapper().readTree(file.toFile()).at("/session/notes/0/text").asString());
  }

  @Test
  void theListsTurnTheirPagesWithin80Columns() throws IOException {
    try (Tmux tmux = shell(SAMPLE, 80, 24, "")) {
      String first = shown(tmux, "cd kafka2/foo-0; batches 2 --long");
      assertTrue(first.contains("position bytes codec leader epoch"), first);
      assertNotEquals(first, shown(tmux, "batches 2 --long"));
      assertEquals(
          first.replaceFirst("Repeat.*", ""),
          shown(tmux, "batches 2 --long --back").replaceFirst("The list begins here.*", ""));
    }
  }

  @Test
  void aPageOfBatchesNeedsNoPager() throws IOException {
    try (Tmux tmux = shell(SAMPLE, 80, 9, "")) {
      tmux.type("clear; cd foo-0; batches");
      tmux.press("foo-0>", "Enter");
      assertTrue(tmux.screen().contains("for the next page"), tmux.screen());
    }
  }

  @Test
  void aPageOfMarkersLeavesRoomForTheSentenceOfALostOne() throws IOException {
    try (Tmux tmux = shell("lost-commit-marker-tv2-killed", 80, 9, "")) {
      tmux.type("clear; cd foo-0; markers");
      tmux.press("foo-0>", "Enter");
      String screen = tmux.screen();
      assertTrue(screen.contains("MISSING") && screen.contains("for the next page"), screen);
    }
  }

  @Test
  void clearLeavesOnlyThePrompt() throws IOException {
    try (Tmux tmux = shell(SAMPLE, 80, 24, "")) {
      tmux.type("clear; cd foo-0");
      tmux.press("foo-0>", "Enter");
      assertEquals("foo-0>", tmux.screen().stripTrailing());
    }
  }

  /** The output of a command with single blanks, after checking that the terminal broke no line. */
  private static String shown(Tmux tmux, String command) throws IOException {
    String output = tmux.run(command, PROMPT);
    output.lines().forEach(line -> assertTrue(Printable.columns(line) <= 80, line));
    return output.replaceAll("\\s+", " ");
  }

  @Test
  void completionPagesInterruptsHistoryAndTheEnd() throws IOException {
    Path state = folder.resolve("state");
    String prompt = "kafka2/foo-0@5>";
    try (Tmux tmux = shell(SAMPLE, 80, 24, "XDG_STATE_HOME=" + state)) {
      tmux.awaitLine("3 brokers, 4 partitions.");
      tmux.awaitLine("'findings' shows what is wrong; 'help' lists all commands.");
      tmux.press("logdiff> finding", "findi", "Tab");
      tmux.awaitLine("finding +findings");
      tmux.press("logdiff> findings", "s");
      tmux.press("logdiff>", "Enter");
      tmux.awaitLine(" +1  foo-0  lost-abort-marker  offset 5, producer 2000");
      tmux.press("logdiff> finding 1", "finding ", "Tab");
      tmux.press(MORE, "Enter");
      tmux.press(MORE, "Space");
      tmux.awaitLine("  Which replica has what");
      tmux.press("foo-0@5>", "q");
      assertFalse(tmux.everything().contains("Fingerprint"), tmux.everything());

      tmux.press("foo-0@5> cd kafka2/foo-0", "cd kafka2/f", "Tab");
      tmux.press(prompt, "Enter");
      tmux.type("nonsense");
      tmux.press(prompt, "C-c");

      tmux.run("goto 5", prompt);
      tmux.type("diff;diff;mark never");
      tmux.press(MORE, "Enter");
      tmux.press(prompt, "C-c");
      assertEquals("", tmux.run("mark", prompt));
      String marker = tmux.run("goto 7", "kafka2/foo-0@7>");
      assertTrue(marker.matches("(?s).* 7 .* COMMIT +producer 2000"), marker);
      assertEquals("2", tmux.run("goto 7 | wc -l", "kafka2/foo-0@7>").strip());

      tmux.press("kafka2/foo-0@7> diff;diff;mark never", "Up", "Up", "Up", "Up");
      tmux.press("kafka2/foo-0@7>", "C-c");
      assertEquals(
          "0",
          tmux.run("batches | grep -c 'Up to 20'", "kafka2/foo-0@7>")
              .lines()
              .reduce((a, b) -> b)
              .orElseThrow()
              .strip());
      tmux.press("kafka2/foo-0@7> inspect leader-epoch-checkpoint", "inspect leader-e", "Tab");
      tmux.press("kafka2/foo-0@7>", "C-c");
      tmux.run("note unsaved", "kafka2/foo-0@7>");
      tmux.press(QUESTION, "C-d");
      tmux.press("kafka2/foo-0@7>", "C-c");
      tmux.press(QUESTION, "C-d");
      tmux.endInput(0);
    }
    String history = Files.readString(state.resolve("logdiff/history"));
    assertTrue(history.contains("findings"), history);
    assertTrue(history.contains("goto 7"), history);
  }

  @Test
  void theSideBySideViewUsesTheWidthOfTheTerminal() throws IOException {
    try (Tmux tmux = shell(SAMPLE, 40, 30, "LC_ALL=C.UTF-8")) {
      List<String> lines = tmux.run("cd foo-0; around 6", "foo-0@6>").lines().toList();
      assertTrue(lines.get(0).matches(" +broker 1 +broker 2 +broker 3.*"), lines::toString);
      assertEquals(
          1, lines.stream().filter(line -> line.matches("> +6 +data +data +data.*")).count());
      lines.stream()
          .filter(line -> line.contains("data"))
          .forEach(line -> assertTrue(line.length() <= 40, line));
    }
    try (Tmux tmux = shell(SAMPLE, 132, 30, "LC_ALL=C.UTF-8")) {
      String around = tmux.run("cd foo-0; set keys; set values; around 2", "foo-0@2>");
      assertTrue(
          around.contains("2026-11-30T21:59:19.000Z  p2000  \"ghost\"  \"never committed\""),
          around);
    }
  }

  @Test
  void aDumbTerminalGetsPlainLines() throws IOException {
    try (Tmux tmux = shell(SAMPLE, 80, 24, "TERM=dumb")) {
      tmux.type("abc");
      // The terminal echoes ^C by itself, before or after the shell's new prompt.
      tmux.press("logdiff>( \\^C)?", "C-c");
      tmux.run("cd kafka2/foo-0", "kafka2/foo-0>");
      assertTrue(tmux.run("next", PROMPT).contains("empty batch"));
      tmux.run("note unsaved", PROMPT);
      tmux.run("exit", QUESTION);
      tmux.type("y");
      tmux.press(".*", "Enter");
      tmux.awaitLine("exit status 0");
    }
  }
}
