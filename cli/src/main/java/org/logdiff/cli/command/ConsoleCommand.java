package org.logdiff.cli.command;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.option.BrokerArgument;
import org.logdiff.cli.output.json.ToolJson;
import org.logdiff.cli.output.redact.Redaction;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** What the commands that read evidence have in common. */
public abstract class ConsoleCommand implements Callable<Integer> {
  protected final Console console;

  @Spec protected CommandSpec spec;

  @Option(
      names = {"-h", "--help"},
      order = 1,
      usageHelp = true,
      description = "Show this help.")
  private boolean help;

  protected ConsoleCommand(Console console) {
    this.console = console;
  }

  /** The directories that one argument names. */
  protected final List<Path> paths(String argument) {
    try {
      return BrokerArgument.paths(argument);
    } catch (TypeConversionException e) {
      throw problem(e.getMessage());
    }
  }

  protected final List<List<Path>> brokers(List<String> arguments) {
    return arguments.stream().map(this::paths).toList();
  }

  protected final ParameterException problem(String message) {
    return new ParameterException(spec.commandLine(), message);
  }

  /** Says why nothing is done, and gives the exit status. */
  protected final int refuse(String why) {
    console.complain(why);
    return ExitStatus.NOT_DONE.code();
  }

  /** This program and its arguments, for the head of a document. */
  protected final ToolJson tool() {
    return tool(Redaction.NONE);
  }

  protected final ToolJson tool(Redaction redaction) {
    return Build.current()
        .tool(redaction.ofArguments(spec.root().commandLine().getParseResult().originalArgs()));
  }
}
