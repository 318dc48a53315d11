package org.logdiff.cli;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.logdiff.analysis.evidence.replica.UnreadFiles;
import org.logdiff.cli.command.Build;
import org.logdiff.cli.command.ExitStatus;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.option.ConfigOption;
import org.logdiff.cli.option.SchemaOptions;
import org.logdiff.format.disk.EvidenceView;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * One run of logdiff, from arguments to exit status. Touches nothing that the JVM has only once.
 */
public final class Program {
  private Program() {}

  /** Returns the exit status. Everything for the user has gone to the console. */
  public static int run(Console console, String... arguments) {
    if (arguments.length == 1 && arguments[0].equals("--version")) {
      // Scripts ask this often, and setting up the command line would more than double its time.
      console.out().println(Build.current());
      return finish(console, ExitStatus.CLEAN);
    }
    EvidenceView ofProcess = console.view();
    try (EvidenceView ofRun = ofProcess.newRun()) {
      console.use(ofRun);
      return run(console, () -> CommandTree.of(console, arguments), arguments);
    } finally {
      console.use(ofProcess);
    }
  }

  static int run(Console console, Supplier<CommandLine> commands, String... arguments) {
    int status = finish(console, execute(console, commands, arguments));
    if (status == ExitStatus.NOT_DONE.code()) {
      reportFailure(console, arguments);
    }
    return status;
  }

  private static void reportFailure(Console console, String... arguments) {
    try {
      FailedRun.report(console, arguments);
      console.out().flush();
    } catch (Throwable problem) { // left to the JVM, this would be status 1: an error was found
      Mishap.of(problem, console);
    }
  }

  private static ExitStatus execute(
      Console console, Supplier<CommandLine> commands, String... arguments) {
    try {
      UnreadFiles unread = UnreadFiles.fromNowOn(console.view());
      Optional<String> undecoded = UndecodedArgument.among(arguments);
      if (undecoded.isPresent()) {
        console.complain(undecoded.get());
        return ExitStatus.NOT_DONE;
      }
      CommandLine tree = commands.get();
      Optional<ParameterException> typo = UnknownOption.withOneDash(tree, List.of(arguments));
      if (typo.isPresent()) {
        return Mishap.ofArguments(typo.get(), List.of(arguments), console);
      }
      Mishaps mishaps = new Mishaps(console);
      tree.setParameterExceptionHandler(mishaps);
      tree.setExecutionExceptionHandler(mishaps);
      tree.setExecutionStrategy(new BriefHelp.Strategy(tree.getExecutionStrategy()));
      ExitStatus status = ExitStatus.ofCode(tree.execute(arguments));
      if (status == ExitStatus.CLEAN && !unread.isEmpty()) {
        return reportUnread(console, unread, tree.getParseResult());
      }
      if (status != ExitStatus.NOT_DONE) {
        tree.getParseResult().asCommandLineList().forEach(ConfigOption::reportUnused);
        tree.getParseResult().asCommandLineList().forEach(SchemaOptions::reportUnused);
      }
      return status;
    } catch (Throwable problem) { // the last stop for errors of the JVM too
      return Mishap.of(problem, console);
    }
  }

  /** For the reads that belong to no report, such as those of {@code inspect} and the shell. */
  private static ExitStatus reportUnread(Console console, UnreadFiles unread, ParseResult parsed) {
    ParseResult command = parsed.hasSubcommand() ? parsed.subcommand() : parsed;
    if (command.hasMatchedOption("--redact")) {
      console.complain("some files could not be read; a run without --redact names them");
    } else {
      unread.failures().forEach(console::complain);
    }
    // The status of a shard says only that its rows were stored, and that of a session that it
    // ended.
    boolean isVerdict =
        !command.hasMatchedOption("--shard")
            && !(command.commandSpec().name().equals("shell") && console.isInteractive());
    return isVerdict ? ExitStatus.NOT_DONE : ExitStatus.CLEAN;
  }

  private static int finish(Console console, ExitStatus status) {
    return (console.finish() ? status : status.and(ExitStatus.NOT_DONE)).code();
  }

  /**
   * Tells them. Not lambdas: the JVM would link picocli's interfaces for those when it archives
   * classes, and then leaves them out, since they were compiled for Java 5.
   */
  private record Mishaps(Console console)
      implements IParameterExceptionHandler, IExecutionExceptionHandler {
    @Override
    public int handleParseException(ParameterException problem, String[] arguments) {
      return Mishap.ofArguments(problem, List.of(arguments), console).code();
    }

    @Override
    public int handleExecutionException(
        Exception problem, CommandLine command, ParseResult parsed) {
      return Mishap.of(problem, console).code();
    }
  }
}
