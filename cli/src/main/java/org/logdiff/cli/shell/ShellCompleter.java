package org.logdiff.cli.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jline.reader.Candidate;
import org.jline.reader.Completer;
import org.jline.reader.LineReader;
import org.jline.reader.ParsedLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Completes commands, their options, and what these take. */
final class ShellCompleter implements Completer {
  private final ShellTree tree;
  private final CandidateWords candidates;

  ShellCompleter(ShellSession session, ShellTree tree) {
    this.tree = tree;
    this.candidates = new CandidateWords(session, tree);
  }

  @Override
  public void complete(LineReader reader, ParsedLine line, List<Candidate> found) {
    List<String> before = words(line);
    String word = line.word().substring(0, Math.min(line.wordCursor(), line.word().length()));
    if (before.isEmpty()) {
      tree.names().forEach(name -> found.add(new Candidate(name)));
      return;
    }
    if (!tree.names().contains(before.get(0))) {
      return;
    }
    CommandSpec command = tree.command(before.get(0)).getCommandSpec();
    Optional<ArgSpec> argument = argument(command, before, word);
    if (argument.isPresent()) {
      candidates
          .of(before.get(0), argument.get().paramLabel(), word, before)
          .forEach(each -> found.add(candidate(each)));
    } else if (word.startsWith("-")) {
      command.options().stream()
          .filter(option -> !option.hidden())
          .forEach(option -> found.add(new Candidate(option.longestName())));
    }
  }

  /** What can be entered further is not finished with a blank. */
  private static Candidate candidate(String word) {
    return new Candidate(word, word, null, null, null, null, !word.endsWith("/"));
  }

  /** The words of the last command on the line, before the one at the cursor. */
  private static List<String> words(ParsedLine line) {
    List<String> words = new ArrayList<>();
    for (String word : line.words().subList(0, Math.min(line.wordIndex(), line.words().size()))) {
      words.add(word);
      if (word.endsWith(";")) {
        words.clear();
      }
    }
    return words;
  }

  /** What stands at the cursor: the value of an option or a positional parameter. */
  static Optional<ArgSpec> argument(CommandSpec command, List<String> before, String word) {
    int position = 0;
    OptionSpec waiting = null;
    for (String each : before.subList(1, before.size())) {
      if (waiting != null) {
        waiting = null;
      } else if (each.startsWith("-")) {
        OptionSpec option = command.findOption(each);
        waiting = option != null && option.arity().max() > 0 ? option : null;
      } else {
        position++;
      }
    }
    if (waiting != null) {
      return Optional.of(waiting);
    }
    if (word.startsWith("-")) {
      return Optional.empty();
    }
    for (PositionalParamSpec parameter : command.positionalParameters()) {
      if (parameter.index().contains(position)) {
        return Optional.of(parameter);
      }
    }
    return Optional.empty();
  }
}
