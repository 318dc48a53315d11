package org.logdiff.cli.shell;

import java.util.Collection;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.cli.compare.ReportRecipe;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.output.json.ToolJson;
import picocli.CommandLine;

/** What the command line lends the shell: its commands, and how a run of one ends. */
public interface CommandLineCommands {
  /** The names of its commands, with {@code diff} for the main job. */
  Collection<String> names();

  /**
   * A command for the shell's tree.
   *
   * @param keeper takes the result if the command is the comparison
   */
  CommandLine command(
      String name, Console console, BiConsumer<ReportRecipe, Result<ComparisonReport>> keeper);

  /** A command of the shell's own, with the settings that hold for all. */
  CommandLine settled(Object command, Console console);

  /**
   * Runs a command.
   *
   * @return its exit status; everything for the user has gone to the console
   */
  int run(Console console, Supplier<CommandLine> tree, String... words);

  /** What remains of two exit statuses: the graver one. */
  int graver(int one, int other);

  /** What writes documents, and the command line that started the shell. */
  ToolJson tool();
}
