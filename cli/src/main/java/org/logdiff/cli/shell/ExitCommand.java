package org.logdiff.cli.shell;

import picocli.CommandLine.Command;

/** Leaves the shell. */
@Command(
    name = "exit",
    description = {"Leaves the shell.", "Asks first if there are notes that no export has saved."},
    synopsisHeading = "Usage: ",
    customSynopsis = "exit")
final class ExitCommand extends SessionCommand {
  ExitCommand(ShellSession session) {
    super(session);
  }

  @Override
  int run() {
    session().leave();
    return DONE;
  }
}
