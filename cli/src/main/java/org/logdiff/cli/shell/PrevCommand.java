package org.logdiff.cli.shell;

import java.io.IOException;
import picocli.CommandLine.Command;

/** Goes to the record before. */
@Command(
    name = "prev",
    description = {
      "Goes to the previous record.",
      "Without a current offset, goes to the last record. On all brokers of a partition,"
          + " goes to the previous offset that any of them has."
    },
    synopsisHeading = "Usage: ",
    customSynopsis = "prev")
final class PrevCommand extends ShowingCommand {
  PrevCommand(Session session) {
    super(session);
  }

  @Override
  int run() throws NotHere, IOException {
    Steps steps = new Steps(session());
    long below = session().position().offset().orElse(Long.MAX_VALUE);
    return steps.go(
        steps.nearest(true, log -> log.below(below, 1).stream().findFirst()),
        below < Long.MAX_VALUE ? "there is nothing before " + below + " here" : "nothing is here");
  }
}
