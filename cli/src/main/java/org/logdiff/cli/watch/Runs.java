package org.logdiff.cli.watch;

import java.util.List;
import org.logdiff.cli.console.Console;

/** How {@code watch} runs logdiff's other commands. */
public interface Runs {
  /** Runs a command in this process, and returns its exit status. */
  int inThisProcess(Console console, List<String> arguments);

  /** The command line of a process that runs a command, and ends if its standard input ends. */
  List<String> inOwnProcess(List<String> arguments);
}
