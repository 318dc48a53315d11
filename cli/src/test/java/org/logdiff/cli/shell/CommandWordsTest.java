package org.logdiff.cli.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommandWordsTest {
  private static List<List<String>> words(String line) {
    return CommandWords.parse(line).commands().stream().map(CommandWords.Typed::words).toList();
  }

  @Test
  void blanksSeparateWordsAndSemicolonsCommands() {
    assertEquals(List.of(List.of("goto", "3"), List.of("next")), words("  goto 3;; next ; "));
  }

  @Test
  void quotesAndBackslashesTakeCharactersAsTheyAre() {
    assertEquals(
        List.of(List.of("find", "a; b # c", "it's", "\"", "x y", "", ">")),
        words("find 'a; b # c' \"it's\" \"\\\"\" x\\ y '' \\>"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"id\":7", "\"status\":\"not paid\"", "{\"id\":7}"})
  void aSearchKeepsTheQuotesOfJson(String json) {
    assertEquals(
        List.of(List.of("find", "value", json), List.of("find", "-b", "key", json)),
        words("find value " + json + "; find -b key " + json));
  }

  @Test
  void quotesAroundAWholeSearchAreRemoved() {
    assertEquals(
        List.of(List.of("find", "value", "a b"), List.of("find", "header", "h=a b")),
        words("find value \"a b\"; find header h=\"a b\""));
  }

  @Test
  void anyOtherBackslashStays() {
    assertEquals(
        List.of(List.of("inspect", "%o\\n", "%k\\t\\n", "\\d+\\.")),
        words("inspect %o\\n \"%k\\t\\n\" '\\d+\\.'"));
  }

  @Test
  void aRemarkBeginsAWordAndEndsTheLine() {
    assertEquals(List.of(List.of("ls", "a#b")), words("ls a#b # and; more"));
    assertEquals(List.of(), words("# nothing"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"find 'x", "findings >", "> file", "findings > ; ls"})
  void anUnfinishedLineIsRefused(String line) {
    assertThrows(IllegalArgumentException.class, () -> words(line));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "it's lost; see #4711",
        "#4711  has two blanks",
        "'lost' means \"gone\" | 3 > 2",
        "--all is an option \\",
        "'never closed"
      })
  void aNoteIsTheRestOfTheLine(String text) {
    CommandWords.Line line = CommandWords.parse("next; note " + text);
    assertEquals(List.of("note", "--", text), line.commands().get(1).words());
    assertEquals(Optional.empty(), line.commands().get(1).output());
    assertEquals(Optional.empty(), line.program());
  }

  @Test
  void aCommandMayFollowANoteInQuotes() {
    assertEquals(
        List.of(List.of("note", "--", "a; b"), List.of("note"), List.of("ls")),
        words("note 'a; b' ; note ; ls"));
  }

  @Test
  void aFileBelongsToOneCommandAndAPipeToTheLine() {
    CommandWords.Line line =
        CommandWords.parse("ls >a; next 2 >> 'b c'; find value x|y | wc -l; true");
    assertEquals(
        List.of(
            new CommandWords.Typed(
                "ls >a", List.of("ls"), Optional.of(new CommandWords.Output("a", false))),
            new CommandWords.Typed(
                "next 2 >> 'b c'",
                List.of("next", "2"),
                Optional.of(new CommandWords.Output("b c", true))),
            new CommandWords.Typed(
                "find value x|y", List.of("find", "value", "x|y"), Optional.empty())),
        line.commands());
    assertEquals(Optional.of("wc -l; true"), line.program());
  }
}
