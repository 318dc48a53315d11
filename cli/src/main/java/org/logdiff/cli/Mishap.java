package org.logdiff.cli;

import java.util.List;
import java.util.Optional;
import org.logdiff.cli.command.ExitStatus;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.console.Interruption;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** What the user is told when a run could not do its work. */
public final class Mishap {
  private Mishap() {}

  /** The arguments make no sense. */
  static ExitStatus ofArguments(
      ParameterException problem, List<String> arguments, Console console) {
    if (console.wantsStackTraces() && problem.getCause() != null) {
      console.complain(problem.getCause());
    }
    console.complain(
        problem instanceof UnmatchedArgumentException unmatched && unmatched.isUnknownOption()
            ? UnknownOption.complaint(unmatched, arguments, console)
            : problem.getMessage() + ofBareJson(problem));
    CommandLine command = problem.getCommandLine();
    console.advise("Try '" + help(command, arguments) + "' for more information.");
    return ExitStatus.NOT_DONE;
  }

  private static String ofBareJson(ParameterException problem) {
    return problem instanceof MissingParameterException
            && problem.getMessage().contains("option '--json'")
        ? "; --json - prints to standard output"
        : "";
  }

  /** What shows the help of a command; in the shell it is asked for without the program's name. */
  private static String help(CommandLine command, List<String> arguments) {
    CommandLine root = command;
    while (root.getParent() != null) {
      root = root.getParent();
    }
    boolean isShell = root.getCommandName().isEmpty();
    if (root == command) {
      // The program's own help lists commands, and none of the comparison's options.
      boolean hasOptions = arguments.stream().anyMatch(word -> word.startsWith("-"));
      return isShell ? "help" : hasOptions ? "logdiff help compare" : "logdiff --help";
    }
    return (isShell ? "help " : "logdiff help ") + command.getCommandName();
  }

  /** Something was thrown that no command expected. */
  public static ExitStatus of(Throwable problem, Console console) {
    if (isBehind(problem, Interruption.Interrupted.class)) {
      console.complain("interrupted");
      return ExitStatus.NOT_DONE;
    }
    OutOfMemoryError outOfMemory = outOfMemoryBehind(problem);
    if (console.wantsStackTraces()) {
      console.complain(problem);
    }
    Optional<String> nativeLibrary = NativeLibraryFailure.behind(problem);
    if (nativeLibrary.isPresent()) {
      console.complain(nativeLibrary.get());
    } else if (outOfMemory == null) {
      console.complain("internal error: " + problem + hint(console));
    } else if (String.valueOf(outOfMemory.getMessage()).contains("direct buffer")) {
      console.complain(
          "out of off-heap memory: try a smaller --memory or fewer --threads, or allow more"
              + " with LOGDIFF_OPTS=-XX:MaxDirectMemorySize=SIZE");
    } else {
      console.complain(
          "out of memory: try fewer --threads, or allow more with LOGDIFF_OPTS=-Xmx"
              + Main.largerHeapGib(Runtime.getRuntime().maxMemory())
              + "g");
    }
    return ExitStatus.NOT_DONE;
  }

  private static boolean isBehind(Throwable problem, Class<? extends Throwable> kind) {
    for (Throwable cause = problem; cause != null; cause = cause.getCause()) {
      if (kind.isInstance(cause)) {
        return true;
      }
    }
    return false;
  }

  private static String hint(Console console) {
    return console.wantsStackTraces() ? "" : " (LOGDIFF_DEBUG=1 prints the stack trace)";
  }

  private static OutOfMemoryError outOfMemoryBehind(Throwable problem) {
    for (Throwable cause = problem; cause != null; cause = cause.getCause()) {
      if (cause instanceof OutOfMemoryError found) {
        return found;
      }
    }
    return null;
  }
}
