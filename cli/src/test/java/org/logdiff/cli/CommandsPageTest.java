package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** {@code docs/commands.md} has a section for each command, with its options and no others. */
class CommandsPageTest {
  private static final String COMMON = "For all commands";
  private static final Pattern OPTION = Pattern.compile("--[a-z][a-z0-9-]*");
  private static final CommandLine PROGRAM = CommandTree.of(new TestConsole().console, "help");

  static Stream<String> titles() {
    return Stream.concat(
        Stream.of("logdiff"),
        PROGRAM.getSubcommands().keySet().stream()
            .filter(name -> !name.equals("help") && !name.equals("compare"))
            .map(name -> "logdiff " + name));
  }

  @ParameterizedTest
  @MethodSource("titles")
  void aSectionNamesAllOptions(String title) throws IOException {
    Set<String> missing = options(title);
    missing.removeAll(optionsIn(sections().get(COMMON)));
    missing.removeAll(optionsIn(sections().get(title)));
    assertEquals(Set.of(), missing);
  }

  /** Rows of tables that begin with an option are about the command's own. */
  @ParameterizedTest
  @MethodSource("titles")
  void aSectionNamesNoOptionThatIsNotThere(String title) throws IOException {
    Set<String> named =
        optionsIn(
            sections()
                .get(title)
                .lines()
                .filter(line -> line.startsWith("| `-"))
                .map(line -> line.split(" \\| ", 2)[0])
                .collect(Collectors.joining("\n")));
    named.removeAll(options(title));
    assertEquals(Set.of(), named);
  }

  private static Set<String> options(String title) {
    CommandLine command =
        title.equals("logdiff")
            ? PROGRAM
            : PROGRAM.getSubcommands().get(title.substring("logdiff ".length()));
    return command.getCommandSpec().options().stream()
        .filter(option -> !option.hidden())
        .map(CommandLine.Model.OptionSpec::longestName)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Set<String> optionsIn(String text) {
    return OPTION
        .matcher(text)
        .results()
        .map(result -> result.group())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** By title. */
  private static Map<String, String> sections() throws IOException {
    return Arrays.stream(Files.readString(Path.of("docs", "commands.md")).split("(?m)^## "))
        .collect(
            Collectors.toMap(
                section -> section.lines().findFirst().orElse(""), Function.identity()));
  }
}
