package org.logdiff.cli;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import org.logdiff.analysis.evidence.words.NearestNames;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.cli.console.Console;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Says which option a user probably meant. */
final class UnknownOption {
  private static final Set<String> OUTPUT_WORDS =
      Set.of(
          "--format",
          "--output-format",
          "--output",
          "--output-file",
          "--out",
          "--file",
          "-o",
          "-f",
          "--html");

  /** The options that write a result, in the order in which they are offered. */
  private static final List<Output> OUTPUTS =
      List.of(
          new Output("--out", "", "--out names the place to write to"),
          new Output("--as", "", "--as chooses the format of the records"),
          new Output("--json", "json", "--json - prints JSON, and --json FILE writes it to a file"),
          new Output("--report", "html?", "--report FILE writes an HTML page"),
          new Output("--markdown", "md|markdown", "--markdown FILE writes a summary in Markdown"),
          new Output("--junit", "xml|junit", "--junit FILE writes JUnit XML"));

  /**
   * @param formats matches the names and file endings of its format; empty for any
   */
  private record Output(String option, String formats, String advice) {
    boolean fits(String value) {
      return formats.isEmpty() || value.matches("(?i)(.*[.-])?(" + formats + ")");
    }
  }

  private UnknownOption() {}

  /** The complaint about the first unknown option. */
  static String complaint(
      UnmatchedArgumentException problem, List<String> arguments, Console console) {
    String typed = problem.getUnmatched().get(0);
    String name = typed.split("=", 2)[0];
    int next = arguments.indexOf(typed) + 1;
    String value =
        typed.contains("=")
            ? typed.substring(name.length() + 1)
            : next < arguments.size() ? arguments.get(next) : "";
    List<String> options = namesIn(problem.getCommandLine());
    Optional<String> advice =
        OUTPUT_WORDS.contains(name)
            ? outputs(options, name, value)
            : ofOtherCommands(name, console).or(() -> nearest(name, options));
    return "Unknown option: '" + name + "'" + advice.map("; "::concat).orElse("");
  }

  /**
   * Finds a long option with one dash. picocli would read {@code -partition} as {@code -p
   * artition}.
   */
  static Optional<ParameterException> withOneDash(CommandLine tree, List<String> arguments) {
    CommandLine command =
        arguments.isEmpty() ? tree : tree.getSubcommands().getOrDefault(arguments.get(0), tree);
    Map<String, OptionSpec> options = command.getCommandSpec().optionsMap();
    boolean isValue = false;
    for (String word : arguments.stream().takeWhile(each -> !each.equals("--")).toList()) {
      String name = word.split("=", 2)[0];
      OptionSpec meant = name.startsWith("-") ? options.get("-" + name) : null;
      if (!isValue && meant != null && !meant.usageHelp()) {
        return Optional.of(
            new ParameterException(
                command, "Unknown option: '" + name + "'; did you mean -" + name + "?"));
      }
      isValue = !isValue && options.containsKey(word) && options.get(word).arity().min() > 0;
    }
    return Optional.empty();
  }

  private static List<String> namesIn(CommandLine command) {
    List<String> names = new ArrayList<>();
    for (OptionSpec option : command.getCommandSpec().options()) {
      if (!option.hidden()) {
        names.addAll(List.of(option.names()));
      }
    }
    return names;
  }

  private static Optional<String> outputs(List<String> options, String name, String value) {
    List<Output> offered =
        OUTPUTS.stream()
            .filter(each -> options.contains(each.option()))
            .filter(each -> !(name.endsWith("format") && each.option().equals("--out")))
            .toList();
    List<Output> fitting =
        offered.stream().filter(each -> each.fits(value) || each.fits(name)).toList();
    return (fitting.isEmpty() ? offered : fitting)
        .stream().limit(2).map(Output::advice).reduce((one, other) -> one + "; " + other);
  }

  /** Empty at the prompt, because the shell's commands are not those of the command line. */
  private static Optional<String> ofOtherCommands(String name, Console console) {
    if (console.printable().isAtPrompt()) {
      return Optional.empty();
    }
    List<String> commands =
        CommandTree.names().stream()
            .filter(command -> namesIn(CommandTree.command(command, console)).contains(name))
            .toList();
    return commands.isEmpty()
        ? Optional.empty()
        : Optional.of("it is an option of " + Words.and(commands));
  }

  private static Optional<String> nearest(String name, List<String> options) {
    String word = name.replaceFirst("^-+", "").toLowerCase(Locale.ROOT);
    ToIntFunction<String> edits = option -> NearestNames.distance(option.substring(2), word);
    return options.stream()
        .filter(option -> option.startsWith("--") && word.length() > 2)
        .filter(option ->
            option.contains(word) || edits.applyAsInt(option) <= (word.length() > 3 ? 2 : 1))
        .min(Comparator.comparingInt(edits))
        .map(option -> "did you mean " + option + "?");
  }
}
