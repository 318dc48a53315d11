package org.logdiff.cli.shell;

import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows all replicas side by side. */
@Command(
    name = "around",
    description = {
      "Shows all replicas side by side around an offset.",
      "Beside them are each record's time, transactional producer (p2000), key and value, as far"
          + " as 'set' allows. _ is absent, ? unreadable, and . outside the log."
    },
    synopsisHeading = "Usage: ",
    customSynopsis = "around [OFFSET] [--rows N]")
final class AroundCommand extends ShowingCommand {
  private static final int MOST_ROWS = 10_000;

  @Parameters(arity = "0..1", paramLabel = "OFFSET", description = "Default: where you are.")
  private Long offset;

  @Option(
      names = "--rows",
      paramLabel = "N",
      defaultValue = "6",
      description = "How many entries to show before and after the offset. Default: 6.")
  private int rows;

  AroundCommand(ShellSession session) {
    super(session);
  }

  @Override
  int run() throws NotHere, IOException {
    if (rows < 0 || rows > MOST_ROWS) {
      throw problem("--rows: " + rows + " is not between 0 and " + MOST_ROWS);
    }
    session().replicas();
    long middle = session().offset(offset);
    session().move(session().position().at(middle));
    new EntryView(session()).around(middle, rows, rows);
    return DONE;
  }
}
