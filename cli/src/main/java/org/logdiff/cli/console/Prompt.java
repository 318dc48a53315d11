package org.logdiff.cli.console;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.logdiff.analysis.advice.plan.words.Command;
import org.logdiff.analysis.advice.plan.words.OutputArguments;
import org.logdiff.analysis.evidence.words.PosixShell;

/**
 * Decides how a hint is spelled in the shell. All sentences and commands are written for the
 * command line, because the JSON and the HTML report have many of them too.
 *
 * @param commands the commands of the command line that the shell has
 * @param running the words of the command that prints the hints
 * @param takes whether that command has an option
 * @param directories the ways to name the shell's own directories
 * @param implies whether the command of a name takes all those directories if it is given none. The
 *     second argument says whether it names partitions.
 */
public record Prompt(
    Collection<String> commands,
    List<String> running,
    Predicate<String> takes,
    Collection<String> directories,
    BiPredicate<String, Boolean> implies) {
  private static final String COMPARISON = "diff";
  private static final int LONGEST_REPEATED = 40;

  private static final Map<String, String> SETTINGS =
      Map.of("-k", "set keys", "--show-keys", "set keys", "--show-values", "set values");

  /** The options that show another view of the same answer. */
  private static final List<String> VIEWS =
      List.of("--plan", "--verbose", "--by-partition", "--keys -", "--deleted-keys FILE");

  private static final String OPTION = "--?[a-z][a-z-]*+(?: -(?!\\S)| FILE\\b)?";

  /** Quoted text is matched only to be skipped: it is a key, a name, or a hint for the shell. */
  private static final Pattern HINT =
      Pattern.compile(
          "\"(?:[^\"\\\\]++|\\\\.)*+\"|(?<!\\w)'[^']*+'(?!\\w)"
              + "|(?<![\\w/.-])logdiff(?: (explain [a-z]+(?:-[a-z]+)++|[a-z][a-z-]*+))?"
              + ("((?: (?:" + OPTION + "|[A-Z/][A-Z_/-]++))*+)(?! on the broker)")
              + ("|(?:\\b([a-z]+) )?(?<![^ (])(" + OPTION + "(?: " + OPTION + ")*+)"));

  /** A sentence in which commands, settings and other views are named as they are typed here. */
  String spelled(String sentence) {
    if (!sentence.contains("logdiff") && !sentence.contains("-")) {
      return sentence; // the pattern is slow, and each line of a long listing comes here
    }
    return HINT.matcher(sentence)
        .replaceAll(hint ->
            Matcher.quoteReplacement(hint.group(4) == null ? ofCommand(hint) : ofOption(hint)));
  }

  /** The same for the commands alone. A complaint names options as the user has typed them. */
  String withCommandsSpelled(String sentence) {
    return HINT.matcher(sentence).replaceAll(hint -> Matcher.quoteReplacement(ofCommand(hint)));
  }

  private String ofCommand(MatchResult hint) {
    String words = hint.group(1);
    String options = hint.group(2);
    if (options == null || (words == null && !options.startsWith(" -"))) {
      return hint.group();
    }
    String command = words == null || words.equals("compare") ? COMPARISON : words;
    if (command.equals("start") && options.isEmpty() && !running.get(0).equals(command)) {
      return quoted("cd BROKER; start"); // it answers for the broker of the current place
    }
    return commands.contains(command.split(" ", 2)[0]) ? quoted(command + options) : hint.group();
  }

  private String ofOption(MatchResult hint) {
    String before = hint.group(3);
    String option = hint.group(4);
    Optional<String> typed =
        before != null && commands.contains(before)
            ? Optional.empty()
            : VIEWS.contains(option) ? view(option) : Optional.ofNullable(SETTINGS.get(option));
    String lead = before == null ? "" : before.equals("add") ? "run " : before + " ";
    return typed.map(command -> lead + quoted(command)).orElse(hint.group());
  }

  /** Empty if the running command is too long to be repeated in a sentence. */
  private Optional<String> view(String option) {
    if (!takes.test(option.split(" ", 2)[0])) {
      return Optional.of(COMPARISON + " " + option);
    }
    List<String> words = OutputArguments.without(running);
    String again = String.join(" ", words);
    return again.length() <= LONGEST_REPEATED
            && words.stream().allMatch(word -> PosixShell.word(word).equals(word))
        ? Optional.of(again + " " + option)
        : Optional.empty();
  }

  private static String quoted(String command) {
    return "'" + command + "'";
  }

  /** A command as it is typed at the prompt; empty if the shell does not have it. */
  Optional<GivenInputs.Pasted> typed(Command general, GivenInputs inputs) {
    GivenInputs.Pasted pasted = inputs.in(general);
    List<String> parts = new ArrayList<>(pasted.command().parts());
    String program = parts.remove(0);
    if (program.startsWith("logdiff ")) {
      parts.add(0, program.substring("logdiff ".length()));
    } else if (parts.isEmpty() || !commands.contains(parts.get(0))) {
      parts.add(0, COMPARISON);
    }
    String name = parts.get(0).split(" ", 2)[0];
    if (!GivenInputs.isLogdiff(program)
        || !commands.contains(name)
        || general.text().contains("$")) {
      return Optional.empty();
    }
    boolean needsDirectories =
        !directories.containsAll(inputs.directories())
            || !implies.test(name, parts.stream().anyMatch(part -> part.matches("-[pt] .*")));
    if (!needsDirectories) {
      inputs.directories().stream().map(PosixShell::path).forEach(parts::remove);
      parts.removeAll(List.of(GivenInputs.OTHERS, Command.ALL_BROKERS, Command.DIRS));
    }
    // The prompt does not join lines that end with a backslash.
    return Optional.of(
        new GivenInputs.Pasted(
            Command.of(String.join(" ", parts)), pasted.note().filter(note -> needsDirectories)));
  }
}
