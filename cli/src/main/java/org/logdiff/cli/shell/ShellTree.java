package org.logdiff.cli.shell;

import java.util.ArrayList;
import java.util.List;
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

  @Command(
      name = "",
      synopsisHeading = "Usage: ",
      customSynopsis = "COMMAND [ARGUMENT...]; 'help COMMAND' tells more of one",
      commandListHeading = "%nCommands:%n",
      footerHeading = "%n",
      footer = {
        "A command without a directory uses those of the session, or the current",
        "place. ';' separates commands, '#' begins a comment, TAB completes.",
        "'inspect *.txnindex' decodes the transaction indexes, as any other file.",
        "'> FILE' saves a command's output. Ctrl-C stops a command, 'q' leaves."
      })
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
