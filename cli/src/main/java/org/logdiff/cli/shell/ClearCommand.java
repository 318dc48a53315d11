package org.logdiff.cli.shell;

import picocli.CommandLine.Command;

/** Clears the terminal. */
@Command(
    name = "clear",
    description = {"Clears the screen.", "Does nothing unless the terminal can move its cursor."},
    synopsisHeading = "Usage: ",
    customSynopsis = "clear")
final class ClearCommand extends SessionCommand {
  ClearCommand(ShellSession session) {
    super(session);
  }

  @Override
  int run() {
    session().clearScreen();
    return DONE;
  }
}
