package org.logdiff.cli.shell;

import java.io.IOException;
import picocli.CommandLine.Command;

/** Goes to the record before. */
@Command(
    name = "prev",
    description = {
      "Goes to the record before.",
      "Without an offset, to the last one. On all brokers of a partition, to the offset before at"
          + " which any of them has something."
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
