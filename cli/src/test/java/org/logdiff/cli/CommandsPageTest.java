package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * {@code docs/reference/commands.md} has a section or a link for each command, and the manual names
 * no option that is not there.
 */
class CommandsPageTest {
  private static final Pattern OPTION = Pattern.compile("(?<![\\w-])--?[a-z][a-z0-9-]*");
  private static final Pattern COMMAND = Pattern.compile("(?m)(?:^    |`)logdiff ([^`#\\n]+)");
  private static final CommandLine PROGRAM = CommandTree.of(new TestConsole().console, "help");

  private static String page(String name) throws IOException {
    return Files.readString(Path.of("docs", name));
  }

  @Test
  void eachCommandHasASection() throws IOException {
    String page = page("reference/commands.md");
    assertEquals(
        List.of("compare", "help"),
        CommandTree.names().stream()
            .filter(name ->
                !page.contains("\n## logdiff " + name + "\n")
                    && !page.contains("[`" + name + "`]("))
            .toList());
  }

  /** Each option has its own help, which the manual pages are made from. */
  @Test
  void eachOptionIsDescribed() {
    for (CommandLine command : PROGRAM.getSubcommands().values()) {
      for (OptionSpec option : command.getCommandSpec().options()) {
        assertTrue(option.description().length > 0, option.longestName());
      }
    }
  }

  @Test
  void sharedOptionsAreInExactlyTheCommandsNamed() throws IOException {
    List<String> rows =
        page("reference/commands.md")
            .lines()
            .filter(line -> line.matches("\\| `-.*\\| compare, .*"))
            .toList();
    assertFalse(rows.isEmpty());
    for (String row : rows) {
      String[] cells = row.split(" ?\\| ?", -1);
      List<String> options = OPTION.matcher(cells[1]).results().map(MatchResult::group).toList();
      assertEquals(
          CommandTree.names().stream()
              .filter(name ->
                  PROGRAM
                      .getSubcommands()
                      .get(name)
                      .getCommandSpec()
                      .optionsMap()
                      .keySet()
                      .containsAll(options))
              .collect(Collectors.toSet()),
          Set.of(cells[3].split(", ", -1)),
          cells[1]);
    }
  }

  /** The commands of the chapters, in blocks of code and in the text. */
  @Test
  void theChaptersUseOptionsThatExist() throws IOException {
    List<String> lines = new ArrayList<>();
    for (Path page : DocumentLinksTest.documents()) {
      if (page.getFileName().toString().matches("\\d\\d-.*")) {
        COMMAND
            .matcher(Files.readString(page).replace("\\\n", ""))
            .results()
            .forEach(command -> lines.add(command.group(1)));
      }
    }
    assertTrue(lines.size() > 40, lines.toString());
    for (String line : lines) {
      String word = line.split(" ", -1)[0];
      if (!line.equals("--version")) {
        assertHas(CommandTree.names().contains(word) ? word : "compare", line);
      }
    }
  }

  /** A cell of the table is filled if, and only if, the command's help lists that status. */
  @Test
  void theTableHasTheExitStatusesOfEachCommand() throws IOException {
    String page = page("reference/exit-statuses.md");
    for (String name : CommandTree.names()) {
      Set<String> listed =
          PROGRAM
              .getSubcommands()
              .get(name)
              .getCommandSpec()
              .usageMessage()
              .exitCodeList()
              .keySet();
      Set<String> filled =
          page.lines()
              .filter(line -> line.startsWith("| `" + name + "` |"))
              .map(row -> row.split("\\|", -1))
              .flatMap(cells ->
                  IntStream.range(0, 4)
                      .filter(status -> !cells[status + 2].isBlank())
                      .mapToObj(String::valueOf))
              .collect(Collectors.toSet());
      assertEquals(listed, filled, name);
      assertTrue(page.contains("`" + name + "`"), name);
    }
  }

  private static void assertHas(String command, String options) {
    CommandSpec spec = PROGRAM.getSubcommands().get(command).getCommandSpec();
    OPTION
        .matcher(options)
        .results()
        .forEach(option ->
            assertTrue(
                spec.optionsMap().containsKey(option.group()), command + " " + option.group()));
  }
}
