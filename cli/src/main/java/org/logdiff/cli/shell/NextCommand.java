package org.logdiff.cli.shell;

import java.io.IOException;
import java.util.OptionalLong;
import picocli.CommandLine.Command;

/** Goes to the next record. */
@Command(
    name = "next",
    description = {
      "Goes to the next record.",
      "An empty batch counts too. On all brokers of a partition, goes to the next offset"
          + " that any of them has."
    },
    synopsisHeading = "Usage: ",
    customSynopsis = "next")
final class NextCommand extends ShowingCommand {
  NextCommand(Session session) {
    super(session);
  }

  @Override
  int run() throws NotHere, IOException {
    OptionalLong here = session().position().offset();
    Steps steps = new Steps(session());
    long from = here.isPresent() ? here.getAsLong() + 1 : 0;
    return steps.go(
        steps.nearest(false, log -> log.from(from, 1).stream().findFirst()),
        here.isPresent()
            ? "there is nothing after " + here.getAsLong() + " here"
            : "nothing is here");
  }
}
