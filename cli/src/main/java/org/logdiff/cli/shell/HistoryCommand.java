package org.logdiff.cli.shell;

import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Lists what was typed. */
@Command(
    name = "history",
    description = {"Lists the last commands.", "Includes those of earlier interactive sessions."},
    synopsisHeading = "Usage: ",
    customSynopsis = "history [N]")
final class HistoryCommand extends SessionCommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "NUMBER",
      defaultValue = "20",
      description = "How many. Default: 20.")
  private int most;

  HistoryCommand(ShellSession session) {
    super(session);
  }

  @Override
  int run() {
    if (most < 1) {
      throw problem("'" + most + "' is not at least 1");
    }
    List<String> lines = session().history();
    lines.subList(Math.max(0, lines.size() - most), lines.size()).forEach(session()::say);
    return DONE;
  }
}
