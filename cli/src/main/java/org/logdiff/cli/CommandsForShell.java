package org.logdiff.cli;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.cli.command.Build;
import org.logdiff.cli.command.ExitStatus;
import org.logdiff.cli.compare.CompareCommand;
import org.logdiff.cli.compare.ReportRecipe;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.output.json.ToolJson;
import org.logdiff.cli.shell.CommandLineCommands;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** What the command line lends the shell. */
final class CommandsForShell implements CommandLineCommands {

  private final CommandSpec shell;

  /**
   * @param shell the command that started the shell
   */
  CommandsForShell(CommandSpec shell) {
    this.shell = shell;
  }

  @Override
  public Collection<String> names() {
    List<String> names = new ArrayList<>(CommandTree.names());
    names.add(1, CommandTree.COMPARISON.get(1));
    // The shell has an export of its own, of the session.
    names.removeAll(List.of(shell.name(), "collect", "fleet", "watch", "export", "salvage"));
    return names;
  }

  @Override
  public CommandLine command(
      String name, Console console, BiConsumer<ReportRecipe, Result<ComparisonReport>> keeper) {
    return CommandTree.COMPARISON.contains(name)
        ? CommandTree.settled(
                new CompareCommand(
                        console,
                        // The session may export the report as JSON or HTML later.
                        (request, progress) ->
                            Comparison.result(console.view(), request.withItemized(true), progress),
                        CommandTree.questions())
                    .keptBy(keeper),
                console)
            .setCommandName(name)
        : CommandTree.command(name, console);
  }

  @Override
  public CommandLine settled(Object command, Console console) {
    return CommandTree.settled(command, console);
  }

  @Override
  public int run(Console console, Supplier<CommandLine> tree, String... words) {
    return Program.run(console, tree, words);
  }

  @Override
  public int graver(int one, int other) {
    return ExitStatus.ofCode(one).and(ExitStatus.ofCode(other)).code();
  }

  @Override
  public ToolJson tool() {
    return Build.current().tool(shell.root().commandLine().getParseResult().originalArgs());
  }
}
