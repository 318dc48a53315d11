package org.logdiff.cli.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * The tree of commands in a shell: those of the command line, and the shell's own beside them. As
 * there, only what a line names is looked at.
 */
final class ShellTree {
  private static final Set<String> HELP_WORDS = Set.of("help", "--help", "-h");

  /** One screen of a small terminal. {@code ShellHelpTest} checks that it names every command. */
  private static final String HELP =
      """
      Begin with 'findings'. 'help COMMAND' explains a command.

        findings, finding N   what is wrong, and one finding
        around, why, txn      an offset on all replicas, why it is
                              there or gone, and its transaction
        batches, markers      lists from the current offset on
        next, prev, goto      moves within a log
        find, key             a key or value; a key's history
        show, hex             a record or a batch, and its bytes
        ls, cd                brokers, partitions and files
        set                   shows keys and values
        mark, note, export    places and notes for your report
        diff, compare         the verdict and the plan
        history, clear, exit, quit, help

      As in logdiff: inspect, txns, clean, risk, start, check,
      usage, explain, verify-evidence, schema. Without a
      directory, they use the session's, or the current place.

      ';' separates commands, '#' begins a comment, TAB completes.
      '> FILE' saves a command's output. Ctrl-C stops a command.
      """;

  @Command(name = "")
  private static final class Root {}

  private final ShellSession session;
  private final CommandLineCommands base;
  private final LineRunner runner;

  ShellTree(ShellSession session, CommandLineCommands base, LineRunner runner) {
    this.session = session;
    this.base = base;
    this.runner = runner;
  }

  List<String> names() {
    List<String> names = new ArrayList<>(ShellCommands.names());
    names.addAll(base.names());
    return names;
  }

  /** Names of commands that somebody may have meant, the likeliest first; at most two. */
  List<String> similar(String word) {
    CommandLine all = new CommandLine(CommandSpec.create());
    names().forEach(name -> all.addSubcommand(name, CommandSpec.create()));
    return new UnmatchedArgumentException(all, List.of(word))
        .getSuggestions().stream()
            .filter(name -> name.charAt(0) == word.charAt(0))
            .limit(2)
            .toList();
  }

  /** The tree as far as words name it. */
  CommandLine of(List<String> words) {
    CommandLine tree = base.settled(new Root(), session.console());
    tree.getCommandSpec()
        .usageMessage()
        .sectionKeys(List.of("shell"))
        .sectionMap(Map.of("shell", _ -> HELP));
    boolean isWhole = HELP_WORDS.stream().anyMatch(words::contains);
    for (String name : names()) {
      if (isWhole || words.contains(name)) {
        tree.addSubcommand(name, command(name));
      }
    }
    return tree;
  }

  CommandLine command(String name) {
    return ShellCommands.names().contains(name)
        ? base.settled(ShellCommands.of(name, session, runner), session.console())
        : base.command(name, session.console(), session::remember);
  }
}
